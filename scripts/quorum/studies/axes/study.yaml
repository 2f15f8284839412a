question: Other bias axes (add --configfile config/axes.yaml)
time: 17 min
position: 13
checks: settings.problems
# A decision axis has a narrower parity band than the others.
baseline: {rows: "pool_size == 0 and (axis != 'triage' or 0.45 <= exact_share <= 0.55)", by: [axis]}
empty_by_default: [""] # the section itself, which is a list

tables:
  axes: {schema: tables.AXES}
  spill_over: {schema: tables.SPILL_OVER, summary: summary.spill_over}

figures:
  axes:
    module: figure
    tables: [axes, spill_over]
    width: 300
    height: 220
