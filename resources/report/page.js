// Draws the charts that can be seen one after the other, and lets a finger or the keyboard choose their marks.
"use strict";
(async () => {
  const specifications = JSON.parse(document.getElementById("specifications").textContent);
  const told = document.getElementById("told");
  const tooltip = document.getElementById("vg-tooltip-element");
  const options = {
    mode: "vega-lite",
    renderer: "svg",
    actions: false,
    ast: true, // expressions are interpreted: the page's policy allows no code made at run time
    defaultStyle: false,
    tooltip: showTooltip,
  };

  const FINGER = 24; // pixels
  const GAP = 10; // pixels between the tooltip and the pointer, or the edge of the screen

  // A mark without an interval, say, has fields without a value.
  const EMPTY = /^(NaN.*|null|undefined)$/;

  // Vega's own handler only tries the four corners around the pointer, and on a phone often none has room.
  function showTooltip(handler, { clientX, clientY }, item, values) {
    tooltip.classList.toggle("visible", Boolean(values));
    if (!values) return;
    const table = document.createElement("table");
    for (const [name, text] of Object.entries(values).filter(([, text]) => !EMPTY.test(text))) {
      const row = table.insertRow();
      Object.assign(row.insertCell(), { className: "key", textContent: name });
      Object.assign(row.insertCell(), { className: "value", textContent: text });
    }
    tooltip.replaceChildren(table);
    const { width, height } = tooltip.getBoundingClientRect();
    const { clientWidth, clientHeight } = document.documentElement;
    const top = clientY + height + 2 * GAP <= clientHeight ? clientY + GAP : clientY - height - GAP;
    tooltip.style.left = `${Math.max(GAP, Math.min(clientX + GAP, clientWidth - width - GAP))}px`;
    tooltip.style.top = `${Math.max(GAP, top)}px`;
  }

  const inWords = (label) => label.split("; ").filter((part) => !EMPTY.test(part.split(": ").at(-1))).join("; ");

  function marksOf(chart) {
    const marks = [...chart.querySelectorAll(".mark-symbol.role-mark path")];
    const placed = marks.map((mark) => ({ mark, box: mark.getBoundingClientRect() }));
    placed.sort((a, b) => a.box.left - b.box.left || a.box.top - b.box.top);
    return placed.map(({ mark }) => mark);
  }

  function point(mark, kinds) {
    const box = mark.getBoundingClientRect();
    const place = { bubbles: true, clientX: box.left + box.width / 2, clientY: box.top + box.height / 2 };
    for (const kind of kinds) {
      mark.dispatchEvent(kind.startsWith("pointer") ? new PointerEvent(kind, place) : new MouseEvent(kind, place));
    }
  }

  function leave(chart) {
    const active = chart.querySelector(".active");
    if (active) {
      active.classList.remove("active");
      point(active, ["pointerout", "mouseout"]);
    }
  }

  function choose(chart, mark) {
    leave(chart);
    mark.classList.add("active");
    point(mark, ["pointerover", "pointermove", "mouseover", "mousemove"]);
    told.textContent = inWords(mark.getAttribute("aria-label") || "");
  }

  function walk(event) {
    const chart = event.currentTarget;
    const marks = marksOf(chart);
    const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    if (event.key === "Escape") {
      leave(chart);
    } else if (step && marks.length) {
      event.preventDefault();
      const at = marks.indexOf(chart.querySelector(".active"));
      const next = marks[at < 0 ? (step > 0 ? 0 : marks.length - 1) : (at + step + marks.length) % marks.length];
      choose(chart, next);
    }
  }

  // A touch screen has no hovering, and a finger covers more than a mark.
  function tap({ currentTarget: chart, target, clientX, clientY }) {
    const distance = (mark) => {
      const box = mark.getBoundingClientRect();
      return Math.hypot(box.left + box.width / 2 - clientX, box.top + box.height / 2 - clientY);
    };
    const [nearest] = marksOf(chart).filter((mark) => distance(mark) <= FINGER).sort((a, b) => distance(a) - distance(b));
    const mark = nearest ?? target.closest(".role-mark > *");
    if (mark) choose(chart, mark);
    else leave(chart);
  }

  async function draw(chart) {
    const [label, role] = ["aria-label", "role"].map((name) => chart.getAttribute(name));
    await vegaEmbed(chart, specifications[Number(chart.dataset.panel)], options);
    // What the chart says is said by its label, which Vega writes over; the picture is one to who cannot see it.
    chart.setAttribute("aria-label", label);
    chart.setAttribute("role", role);
    chart.querySelector("svg").setAttribute("aria-hidden", "true");
    chart.addEventListener("keydown", walk);
    chart.addEventListener("click", tap);
    chart.addEventListener("blur", () => leave(chart));
  }

  const isShown = (element) => element.offsetParent && !element.closest("details:not([open])");

  // A chart in a closed part of the page has no width to be drawn in: it waits until somebody opens that part.
  let drawing = Promise.resolve();
  function drawOpen() {
    delete document.documentElement.dataset.drawn;
    for (const chart of document.querySelectorAll(".chart:not([data-asked])")) {
      if (isShown(chart)) {
        chart.dataset.asked = "";
        drawing = drawing.then(() => draw(chart));
      }
    }
    const last = drawing;
    last.then(() => {
      if (last === drawing) document.documentElement.dataset.drawn = "all";
    });
  }

  // The values are at a fixed place of the screen, and would stay behind.
  window.addEventListener("touchmove", () => document.querySelectorAll(".chart").forEach(leave), { passive: true });

  const parts = [...document.querySelectorAll("details")];
  for (const part of parts) part.addEventListener("toggle", drawOpen);
  const all = document.getElementById("open-all");
  all.hidden = false;
  all.addEventListener("click", () => {
    const topOf = (element) => element.getBoundingClientRect().top;
    const passages = [...document.querySelectorAll("main :is(h1, h2, h3, p, tr, .chart)")];
    const place = passages.find((passage) => isShown(passage) && topOf(passage) >= 0) ?? all;
    const top = topOf(place);
    for (const part of parts) part.open = true;
    document.querySelector("main").classList.add("whole");
    showTarget();
    window.scrollBy(0, topOf(place) - top);
  });

  function showTarget() {
    const target = document.querySelector("main :target");
    const page = target?.closest(".page") ?? document.querySelector(".page");
    const part = target?.querySelector(":scope > details.rest") ?? target?.closest("details.rest");
    if (part) part.open = true;
    for (const link of document.querySelectorAll("header nav a")) {
      link.ariaCurrent = link.hash === `#${page.id}` ? "page" : null;
    }
    // A chart that was hidden while the window changed its size has the wrong width.
    window.dispatchEvent(new Event("resize"));
    drawOpen();
  }
  window.addEventListener("hashchange", showTarget);
  // A link to the current address causes no hashchange.
  document.addEventListener("click", ({ target }) => {
    if (target.closest("a")?.href === location.href) showTarget();
  });
  // A browser finds the address's target only once the document is parsed.
  window.addEventListener("load", showTarget);
})();
