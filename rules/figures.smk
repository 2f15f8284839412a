# What a reader sees: one rule for every figure of the registry.


rule bundle_scripts:
    """Bundle Vega, Vega-Lite and Vega-Embed, which every page with a chart has inside."""
    input:
        code=code_of("bundle_scripts"),
    output:
        vega="results/machine/vega.js",
    log:
        "results/logs/bundle_scripts.log",
    benchmark:
        "results/benchmarks/bundle_scripts/table.tsv"
    script:
        "../scripts/bundle_scripts.py"


for figure in FIGURES:

    rule:
        """Draw the figure of that name from its tables, in four formats."""
        name:
            f"draw_{figure}"
        input:
            **shown.tables_of_figure(FIGURES[figure].tables, shipped("resources/paper_reference.csv")),
            vega=rules.bundle_scripts.output.vega,
            code=code_of("draw_figure", module_of(figure)),
        output:
            spec=update(f"results/figures/{figure}.vl.json"),
            svg=report(
                update(f"results/figures/{figure}.svg"),
                category="Figures",
                caption=str(caption_of("figure", figure)),
                labels={"figure": figure},
            ),
            png=update(f"results/figures/{figure}.png"),
            html=update(f"results/figures/{figure}.html"),
        log:
            f"results/logs/draw_figure/{figure}.log",
        benchmark:
            f"results/benchmarks/draw_figure/{figure}.tsv"
        group:
            cluster_group(FIGURES[figure].group)
        params:
            name=figure,
            axis=config["axis"],
            axis_labels=AXIS_LABELS,
            namesakes=NAMESAKES,
            style=shown.style_of_figure(figure, config),
        script:
            "../scripts/draw_figure.py"


rule figures:
    """Target: the figures of the language-model study."""
    input:
        collect("results/figures/{figure}.svg", figure=shown.main_figures(DECIDES)),
