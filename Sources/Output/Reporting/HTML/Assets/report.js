"use strict";
(() => {
  document.documentElement.classList.add("scripted");
  const data = JSON.parse(document.getElementById("events").textContent);

  // A copy button for each command.
  const copied = document.getElementById("status");
  for (const block of document.querySelectorAll(".command")) {
    const button = document.createElement("button");
    button.type = "button";
    button.textContent = "Copy";
    button.setAttribute("aria-label", "Copy the commands");
    button.addEventListener("click", () => copy(block.querySelector("pre").textContent));
    block.append(button);
  }
  async function copy(text) {
    try {
      await navigator.clipboard.writeText(text);
    } catch {
      const area = document.createElement("textarea");
      area.value = text;
      document.body.append(area);
      area.select();
      document.execCommand("copy");
      area.remove();
    }
    copied.textContent = "Copied.";
  }

  // A canvas measures text without a layout of the page.
  const ruler = document.createElement("canvas").getContext("2d");
  ruler.font = "13px system-ui, sans-serif";
  const length = (text) => ruler.measureText(text).width;

  for (const chart of document.querySelectorAll(".chart")) {
    const svg = chart.querySelector("svg"), plot = svg.parentElement;
    let zoom = 1;
    for (const button of chart.querySelectorAll("[data-zoom]")) button.addEventListener("click", () => {
      const middle = (plot.scrollLeft + plot.clientWidth / 2) / plot.scrollWidth;
      zoom = Math.max(1, Math.min(64, zoom * Number(button.dataset.zoom)));
      svg.setAttribute("width", zoom * 100 + "%");
      plot.scrollLeft = middle * plot.scrollWidth - plot.clientWidth / 2;
      fit(svg);
    });
    new ResizeObserver(() => fit(svg)).observe(plot);
  }

  /** Gives each piece of a chart the longest label that fits, and hides the times that would overlap. */
  function fit(svg) {
    const width = svg.getBoundingClientRect().width;
    const pixels = (percentage) => parseFloat(percentage) / 100 * width;
    for (const text of svg.querySelectorAll("[data-labels]")) {
      text.textContent = JSON.parse(text.dataset.labels).find((label) => length(label) + 6 <= pixels(text.dataset.room)) ?? "";
    }
    let free = 0;
    for (const tick of svg.querySelectorAll(".tick")) {
      const text = tick.querySelector("text"), x = pixels(text.getAttribute("x")), room = length(text.textContent) + 8;
      const isAtEnd = x + room > width, start = isAtEnd ? x - room : x;
      text.setAttribute("text-anchor", isAtEnd ? "end" : "start");
      text.setAttribute("dx", isAtEnd ? -3 : 3);
      tick.setAttribute("visibility", start >= free ? "visible" : "hidden");
      if (start >= free) free = start + room;
    }
  }

  // The lines of the log: only visible rows are in the document.
  const [pane, search, sources, count, whole] = ["log", "search", "source", "count", "chosen"].map((id) => document.getElementById(id));
  const box = pane.querySelector(".scroller"), spacer = document.createElement("div"), rowHeight = 22;
  const lines = data.map(([at, time, source, number, text, kind]) => (
    { at, time, source, number, text, kind, words: `${time} ${source}:${number} ${text} ${kind}`.toLowerCase() }));
  for (const name of [...new Set(lines.map((line) => line.source))].sort()) sources.add(new Option(name, name));
  box.style.setProperty("--time", lines.reduce((most, line) => Math.max(most, line.time.length), 0) + "ch");
  const address = (line) => `#line=${encodeURIComponent(line.source)}:${line.number}@${line.at}`;
  let found = lines, chosen = null;
  function render() {
    spacer.style.height = found.length * rowHeight + "px";
    const first = Math.max(0, Math.floor(box.scrollTop / rowHeight) - 10);
    const rows = found.slice(first, first + Math.ceil(box.clientHeight / rowHeight) + 20).map((line, offset) => {
      const row = document.createElement("div");
      row.className = line.kind ? "row" : "row soft";
      row.setAttribute("role", "listitem");
      if (line === chosen) row.setAttribute("aria-current", "true");
      row.style.top = (first + offset) * rowHeight + "px";
      const cells = ["span", "a", "span"].map((name) => document.createElement(name));
      [line.time, `${line.source}:${line.number}`, line.text].forEach((text, place) => { cells[place].textContent = text; });
      cells[1].href = address(line);
      row.append(...cells);
      return row;
    });
    // An empty element must not have the role of a list (WCAG).
    box.setAttribute("role", rows.length ? "list" : "group");
    box.replaceChildren(spacer, ...rows);
  }
  function filter() {
    const words = search.value.toLowerCase().split(/\s+/).filter(Boolean);
    found = lines.filter((line) => (!sources.value || line.source === sources.value) && words.every((word) => line.words.includes(word)));
    count.textContent = `${found.length} of ${lines.length} lines`;
    render();
    box.scrollTop = (found.indexOf(chosen) + 0.5) * rowHeight - box.clientHeight / 2;
    render();
  }

  /** Shows the line of the page's address among its neighbours; an address without a source means a time. */
  function open() {
    const match = /^#line=(.*):(\d+)@(-?\d+)$/.exec(location.hash);
    document.body.classList.toggle("reading", Boolean(match));
    if (!match) return filter();
    const [source, number, at] = [new URLSearchParams("s=" + match[1]).get("s"), Number(match[2]), Number(match[3])];
    const named = lines.filter((line) => line.source === source && line.number === number);
    chosen = (named.length ? named : lines).reduce((best, line) => best && Math.abs(best.at - at) <= Math.abs(line.at - at) ? best : line, null);
    whole.textContent = chosen && (named.length || !source) ? `${chosen.source}:${chosen.number}  ${chosen.text}`
      : "That line is not in this page; these are the lines of its time.";
    search.value = sources.value = "";
    filter();
  }
  function go(hash) {
    location.hash = hash;
    open();
  }
  const close = () => go("#report");
  document.getElementById("close").addEventListener("click", close);
  document.addEventListener("keydown", (event) => { if (event.key === "Escape") close(); });
  window.addEventListener("hashchange", open);
  window.addEventListener("beforeprint", () => document.querySelectorAll("details").forEach((fold) => { fold.open = true; }));
  for (const input of [search, sources]) input.addEventListener("input", filter);
  box.addEventListener("scroll", () => requestAnimationFrame(render));
  new ResizeObserver(render).observe(box);
  open();
})();
