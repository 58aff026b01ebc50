import Model

/// Draws a chart as SVG whose positions are percentages, so that it fits any width with text of the same size.
///
/// Each label names the share of the width that it may take, and the page's script picks the longest one that fits.
struct HTMLChart {
  let chart: Chart

  /// In pixels; the style sheet gives the names the same heights.
  private static let scaleHeight: Int = 24
  private static let bandHeight: Int = 32
  private static let markHeight: Int = 24
  /// The letters that fit across the chart in a page without its script.
  private static let letters: Double = 90
  /// A narrower piece is drawn only if it is a failure.
  private static let narrowest: Double = 0.0002

  var markup: String {
    let names: [String] =
      chart.bands.map { HTMLText.element("div", ["class": "band"], HTMLText.escaped($0.name, limit: 60)) }
      + chart.marks.map { HTMLText.element("div", ["class": "mark"], HTMLText.escaped($0.name, limit: 60)) }
    let rows: [String] =
      chart.bands.enumerated().map { states(of: $1, y: Self.scaleHeight + $0 * Self.bandHeight) }
      + chart.marks.enumerated().map { marks(of: $1, y: bandsEnd + $0 * Self.markHeight) }
    return """
      <div class="chart"><div class="frame"><div class="names">\(names.joined())</div>
      <div class="plot" tabindex="0"><svg width="100%" height="\(height)" role="group" aria-label="The cluster over time">
      \(outages)\(scale)
      \(rows.joined(separator: "\n"))\(skips)</svg></div></div>
      <div class="tools">\(legend)<span class="requires-script"><button type="button" data-zoom="2">Zoom in</button> \
      <button type="button" data-zoom="0.5">Zoom out</button></span></div></div>
      """
  }

  private var bandsEnd: Int { Self.scaleHeight + chart.bands.count * Self.bandHeight }
  private var height: Int { bandsEnd + chart.marks.count * Self.markHeight }

  private func percent(_ share: Double) -> String { "\(Double(Int(share * 100_000)) / 1000)%" }

  private func shares(of piece: Chart.Piece) -> (from: Double, to: Double) {
    (chart.axis.share(of: piece.from), chart.axis.share(of: piece.to))
  }

  private func rectangle(_ piece: Chart.Piece, _ style: String, y: Int, height: Int) -> String {
    let (from, to) = shares(of: piece)
    let title: String =
      "\(coarseClockText(piece.from)) to \(coarseClockText(piece.to)): \(piece.shownLabels.first ?? "")"
    let attributes: KeyValuePairs<String, String> = [
      "class": style, "x": percent(from), "width": percent(max(0.002, to - from)), "y": "\(y)", "height": "\(height)",
    ]
    let shape: String = HTMLText.element(
      "rect",
      attributes,
      HTMLText.element("title", [:], HTMLText.escaped(title, limit: 200))
    )
    // The list below the chart has the same links for the keyboard.
    return piece.link.map { HTMLText.element("a", ["href": $0, "tabindex": "-1", "aria-label": title], shape) } ?? shape
  }

  private func label(_ texts: [String], _ style: String, at share: Double, room: Double, y: Int) -> String {
    guard !texts.isEmpty, room > 0.002 else { return "" }
    let fitting: String? = texts.first { Double($0.count + 1) <= room * Self.letters }
    let attributes: KeyValuePairs<String, String> = [
      "class": style, "x": percent(share), "dx": style.hasSuffix("before") ? "-4" : "4", "y": "\(y)",
      "data-room": percent(room), "data-labels": JSONValue.array(texts.map { .visible($0, limit: 60) }).line,
    ]
    return HTMLText.element("text", attributes, HTMLText.escaped(fitting ?? "", limit: 60))
  }

  private func states(of band: Chart.Band, y: Int) -> String {
    band.pieces.map { piece in
      let (from, to) = shares(of: piece)
      guard to - from >= Self.narrowest || piece.style == .critical else { return "" }
      return rectangle(piece, "state \(piece.style.rawValue)", y: y + 3, height: Self.bandHeight - 6)
        + label(piece.shownLabels, "inside", at: from, room: to - from, y: y + 20)
    }.joined()
  }

  /// A label stands in its bar or beside it, wherever there is most room.
  private func marks(of band: Chart.Band, y: Int) -> String {
    band.pieces.enumerated().map { index, piece in
      let (from, to) = shares(of: piece)
      let next: Double = band.pieces.dropFirst(index + 1).first.map { shares(of: $0).from } ?? 1
      // Before a bar, a label could be taken for that of an earlier one.
      let places: [(style: String, at: Double, room: Double)] = [
        ("beside", from, min(to, next) - from), ("beside", to, next - to),
        ("beside before", from, band.pieces.count == 1 ? from : 0),
      ]
      let place = places.first { $0.room >= 0.3 } ?? places.max { $0.room < $1.room } ?? places[0]
      return rectangle(piece, "phase \(piece.style.rawValue)", y: y + 3, height: Self.markHeight - 6)
        + label(piece.shownLabels, place.style, at: place.at, room: place.room, y: y + 16)
    }.joined()
  }

  private var outages: String {
    chart.outages.map { rectangle($0, "outage", y: Self.scaleHeight, height: height - Self.scaleHeight) }.joined()
  }

  /// The script hides the times that would overlap at the reader's width.
  private var scale: String {
    var free: Double = 0
    return chart.ticks.map { tick in
      let share: Double = chart.axis.share(of: tick)
      let (place, width) = (percent(share), 9 / Self.letters)
      let isAtEnd: Bool = share + width > 1
      let isShown: Bool = (isAtEnd ? share - width : share) >= free
      if isShown { free = isAtEnd ? share : share + width }
      return "<g class=\"tick\" visibility=\"\(isShown ? "visible" : "hidden")\">"
        + "<line x1=\"\(place)\" x2=\"\(place)\" y1=\"4\" y2=\"\(height)\"/>"
        + "<text x=\"\(place)\" y=\"15\" dx=\"\(isAtEnd ? -3 : 3)\" text-anchor=\"\(isAtEnd ? "end" : "start")\">"
        + "\(coarseClockText(tick))</text></g>"
    }.joined()
  }

  private var skips: String {
    chart.axis.skipShares.map(percent).map { place in
      "<line class=\"skip-time\" x1=\"\(place)\" x2=\"\(place)\" y1=\"\(Self.scaleHeight - 4)\" y2=\"\(Self.scaleHeight + 8)\"/>"
    }.joined()
  }

  private var legend: String {
    let pieces: [Chart.Piece] = chart.bands.flatMap(\.pieces)
    let meanings: [(Style, String)] = [
      (.good, "leads or works"), (.plain, "runs"), (.warning, "impaired"), (.critical, "fails"),
    ]
    let colours: [String] = meanings.filter { style, _ in pieces.contains { $0.style == style } }.map { style, text in
      "<li><span class=\"key \(style.rawValue)\"></span>\(text)</li>"
    }
    let signs: [String] =
      ["<li><span class=\"key\"></span>not in the log</li>"]
      + (pieces.contains(where: \.isPresumed) ? ["<li>? presumed</li>"] : [])
      + (chart.axis.skips.isEmpty ? [] : ["<li><span class=\"key skip-time\"></span>time shortened</li>"])
    return "<ul class=\"legend\">\((colours + signs).joined())</ul>"
  }
}
