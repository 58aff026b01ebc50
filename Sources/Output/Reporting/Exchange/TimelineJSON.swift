package import Model

extension [ClusterStory] {
  /// The format `failscope.timeline/1`.
  package var json: JSONValue {
    func text(_ text: String?) -> JSONValue { text.map(JSONValue.string) ?? .null }
    func value(_ place: ClusterTimeline.Place) -> JSONValue {
      ["source": text(place.source), "path": text(place.path), "line": .integer(place.line)]
    }
    func value(_ span: ClusterTimeline.Span) -> JSONValue {
      [
        "from": .string(span.from.rfc3339), "to": .string(span.to.rfc3339), "value": text(span.value),
        "basis": span.basis == .shown ? "shown" : "presumed",
        "inference": span.basis.inference.map { .string($0.rawValue) } ?? .null,
        "links": .array(span.links.map { .string($0.rawValue) }),
        "evidence": .array(span.evidence.map(value)),
      ]
    }
    func value(_ lane: ClusterTimeline.Lane) -> JSONValue {
      ["subject": .string(lane.subject.rawValue), "member": text(lane.member), "spans": .array(lane.spans.map(value))]
    }
    func value(_ row: TimelineEntry, in story: ClusterStory, isShort: Bool) -> JSONValue {
      [
        "at": text(row.evidence.at == nil ? nil : row.at.rfc3339), "uncertainty_s": .number(row.uncertainty),
        "member": text(row.member), "component": text(row.component), "kind": text(row.kind),
        "summary": text(row.summary), "source": text(row.evidence.source),
        "path": text(row.evidence.path ?? story.paths[row.evidence.source]),
        "line": .integer(row.evidence.line),
        "count": .integer(row.count ?? 1),
        "short": .boolean(isShort),
      ]
    }
    let clusters: [JSONValue] = map { story in
      let short = story.shortRows
      return [
        "name": text(story.states.name), "tracks": .array(story.states.lanes.map(value)),
        "rows": .array(story.rows.map { value($0, in: story, isShort: short.contains($0)) }),
      ]
    }
    return ["schema": "failscope.timeline/1", "clusters": .array(clusters)]
  }
}
