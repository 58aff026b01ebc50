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
  function length(text) {
    ruler.font = `${text.matches(".name") ? 600 : 400} ${text.matches(".value") ? 11 : 12}px system-ui, sans-serif`;
    return ruler.measureText(text.textContent).width;
  }

  // Swimlanes: draw() places every part by its times, data-a and data-b, after zooming and panning.
  for (const chart of document.querySelectorAll(".chart[data-from]")) lanes(chart);
  function lanes(chart) {
    const svg = chart.querySelector("svg");
    const plot = { left: Number(svg.dataset.left), width: Number(svg.dataset.width) };
    const home = { from: Number(chart.dataset.from), to: Number(chart.dataset.to) };
    const full = { from: Number(chart.dataset.first), to: Number(chart.dataset.last) };
    let view = { ...home };
    const place = (time) => plot.left + (time - view.from) / (view.to - view.from) * plot.width;
    const clamp = (x) => Math.max(plot.left, Math.min(plot.left + plot.width, x));

    function draw() {
      for (const part of svg.querySelectorAll("[data-a]")) {
        const a = Number(part.dataset.a);
        const b = part.dataset.b === undefined ? a : Number(part.dataset.b);
        const start = clamp(place(a)), end = clamp(place(b));
        const isOut = b < view.from || a > view.to;
        part.setAttribute("visibility", isOut ? "hidden" : "visible");
        if (part.tagName === "rect") {
          part.setAttribute("x", start);
          part.setAttribute("width", Math.max(1.5, end - start));
        } else if (part.tagName === "line") {
          part.setAttribute("x1", start);
          part.setAttribute("x2", end);
        } else if (part.classList.contains("value")) {
          part.setAttribute("x", start + 3);
          if (end - start < length(part) + 5) part.setAttribute("visibility", "hidden");
        } else if (part.tagName === "text") {
          caption(part, start, end, b < view.from ? "earlier: " : a > view.to ? "later: " : "");
        } else {
          part.setAttribute("transform", `translate(${place(a)} ${part.dataset.y})`);
        }
      }
      axis();
    }

    /** In its bar, after it or before it, or else wherever it has room. */
    function caption(part, start, end, direction) {
      part.textContent = direction + part.dataset.text;
      const right = plot.left + plot.width, room = squeeze(part, right - 8) + 8;
      const x = room <= end - start ? start : end + room <= right ? end : room <= start ? start - room : Math.min(start, right - room);
      for (const [name, value] of [["x", x + 4], ["text-anchor", "start"], ["visibility", "visible"]]) part.setAttribute(name, value);
    }
    function squeeze(text, most) {
      const taken = Math.min(length(text), most);
      text.setAttribute("textLength", taken);
      text.setAttribute("lengthAdjust", "spacingAndGlyphs");
      return taken;
    }

    function axis() {
      const steps = [10, 50, 100, 500, 1e3, 2e3, 5e3, 1e4, 3e4, 6e4, 3e5, 9e5, 36e5, 216e5, 864e5];
      const span = view.to - view.from;
      const step = steps.find((s) => span / s <= Math.max(3, plot.width / 105)) || 864e5 * Math.ceil(span / 864e5 / 8);
      const group = svg.querySelector(".ticks");
      group.replaceChildren();
      let free = 0;
      for (let t = Math.ceil(view.from / step) * step; t <= view.to; t += step) {
        const line = document.createElementNS(svg.namespaceURI, "line");
        for (const [name, value] of [["x1", place(t)], ["x2", place(t)], ["y1", 18], ["y2", svg.dataset.height]]) line.setAttribute(name, value);
        line.setAttribute("class", "grid");
        const label = document.createElementNS(svg.namespaceURI, "text");
        label.setAttribute("y", 12);
        label.setAttribute("class", "axis");
        const text = new Date(t + Number(chart.dataset.offset)).toISOString();
        label.textContent = step >= 1e3 ? text.slice(11, 19) : text.slice(11, 23);
        group.append(line);
        const x = Math.min(place(t) - length(label) / 2, plot.left + plot.width + 10 - length(label));
        if (x < free) continue;
        label.setAttribute("x", x);
        group.append(label);
        free = x + length(label) + 8;
      }
    }

    function zoom(factor, at) {
      const middle = at === undefined ? (view.from + view.to) / 2 : at;
      const span = Math.max(20, Math.min((full.to - full.from) * 1.2, (view.to - view.from) * factor));
      const share = (middle - view.from) / (view.to - view.from);
      view = { from: middle - span * share, to: middle + span * (1 - share) };
      draw();
    }
    function pan(share) {
      const shift = (view.to - view.from) * share;
      view = { from: view.from + shift, to: view.to + shift };
      draw();
    }
    const acts = {
      in: () => zoom(0.6), out: () => zoom(1 / 0.6), left: () => pan(-0.25), right: () => pan(0.25),
      home: () => { view = { ...home }; draw(); }, all: () => { view = { ...full }; draw(); },
    };
    for (const button of chart.querySelectorAll("button[data-act]")) button.addEventListener("click", acts[button.dataset.act]);
    const timeAt = (event) => {
      const box = svg.getBoundingClientRect();
      const x = (event.clientX - box.left) / box.width * svg.viewBox.baseVal.width;
      return view.from + (x - plot.left) / plot.width * (view.to - view.from);
    };
    svg.addEventListener("wheel", (event) => {
      if (!event.ctrlKey && !event.shiftKey) return;
      event.preventDefault();
      zoom(event.deltaY < 0 ? 0.8 : 1.25, timeAt(event));
    }, { passive: false });
    let grip = null;
    svg.addEventListener("pointerdown", (event) => { grip = { time: timeAt(event) }; });
    window.addEventListener("pointerup", () => { grip = null; });
    svg.addEventListener("pointermove", (event) => {
      if (!grip) return;
      const shift = grip.time - timeAt(event);
      view = { from: view.from + shift, to: view.to + shift };
      draw();
    });

    /** Moves the view to a hidden mark, since hidden elements cannot be focused. */
    function reveal(mark) {
      const from = Number(mark.dataset.a);
      if (mark.getAttribute("visibility") !== "hidden") return;
      const shift = from - (view.from + view.to) / 2;
      view = { from: view.from + shift, to: view.to + shift };
      draw();
    }

    // The Tab key stops at one mark only; arrow keys move between marks.
    const marks = [...svg.querySelectorAll("[data-line]")].sort((a, b) => Number(a.dataset.a) - Number(b.dataset.a));
    const firstSeen = Math.max(0, marks.findIndex((mark) => mark.getAttribute("visibility") !== "hidden"));
    marks.forEach((mark, index) => mark.setAttribute("tabindex", index === firstSeen ? "0" : "-1"));
    const show = (mark) => go(mark.dataset.line);
    svg.addEventListener("click", (event) => {
      const mark = event.target.closest("[data-line]");
      if (mark) { show(mark); focusOn(marks.indexOf(mark)); }
    });
    function focusOn(index) {
      const next = marks[Math.max(0, Math.min(marks.length - 1, index))];
      reveal(next);
      for (const mark of marks) mark.setAttribute("tabindex", mark === next ? "0" : "-1");
      next.focus();
    }
    svg.addEventListener("keydown", (event) => {
      const index = marks.indexOf(event.target);
      const act = { ArrowRight: () => focusOn(index + 1), ArrowLeft: () => focusOn(index - 1), Home: () => focusOn(0),
        End: () => focusOn(marks.length - 1), Enter: () => show(event.target), " ": () => show(event.target),
        "+": acts.in, "-": acts.out, "0": acts.home }[event.key];
      if (!act || index < 0) return;
      event.preventDefault();
      act();
    });

    // The whole outage fits at any width, with text of the same size.
    new ResizeObserver(() => requestAnimationFrame(() => {
      const width = Math.max(240, svg.parentElement.clientWidth);
      plot.left = 14 + Math.max(...[...svg.querySelectorAll(".name")].map((name) => squeeze(name, width * 0.35)));
      plot.width = width - plot.left - 10;
      svg.viewBox.baseVal.width = width;
      draw();
    })).observe(svg.parentElement);
    draw();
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
