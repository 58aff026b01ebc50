public import Model

extension [ClusterTimeline] {
  /// The format `failscope.timeline/1`; names and paths pass the redactor.
  public func json(_ redactor: Redactor) -> JSONValue {
    func text(_ text: String?) -> JSONValue { text.map { .string(redactor.redacted($0)) } ?? .null }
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
    let clusters: [JSONValue] = map { ["name": text($0.name), "tracks": .array($0.lanes.map(value))] }
    return ["schema": "failscope.timeline/1", "clusters": .array(clusters)]
  }
}
