/// The meaning of a log line, independent of the program that logged it.
///
/// Most properties are in a shared box so that copies are cheap. Those that passes over all events read are stored
/// inline or inlinable, because a call would retain the box and wait for its cache miss.
public struct Event: Hashable, Sendable {
  public private(set) var kind: EventKind
  public private(set) var role: ComponentRole
  public let reason: Reason?
  public let statedRole: StatedRole?
  public let state: StatedState?
  public let action: Action?
  public let mode: Mode?
  package let concernsRules: Bool
  public private(set) var source: SourceID
  /// Position among all lines of all inputs, in reading order.
  public private(set) var arrival: Int
  @usableFromInline let fieldBits: UInt64
  @usableFromInline var parts: Parts

  public init(
    kind: EventKind,
    source: SourceID,
    line: Int,
    arrival: Int,
    stamp: Stamp? = nil,
    outer: Stamp? = nil,
    component: Component,
    message: String,
    level: Level? = nil,
    processID: Int? = nil,
    fields: Fields = Fields(),
    traits: [Trait: String] = [:],
    text: String
  ) {
    self.init(
      kind: kind,
      source: source,
      line: line,
      arrival: arrival,
      stamp: stamp,
      outer: outer,
      component: component,
      message: message,
      level: level,
      processID: processID,
      fields: fields,
      traits: traits,
      text: text,
      matches: [],
      record: nil
    )
  }

  package init(
    kind: EventKind,
    source: SourceID,
    line: Int,
    arrival: Int,
    stamp: Stamp?,
    outer: Stamp?,
    component: Component,
    message: String,
    level: Level?,
    processID: Int?,
    fields: Fields,
    traits: [Trait: String] = [:],
    text: String,
    matches: [RuleMatch],
    record: Int?,
    skipped: UInt16 = 0
  ) {
    self.kind = kind
    concernsRules = !matches.isEmpty || record != nil
    role = component.role
    reason = Reason(fields[.reason])
    statedRole = StatedRole(fields[.role])
    state = StatedState(fields[.state])
    action = Action(fields[.action])
    mode = Mode(fields[.mode])
    self.source = source
    self.arrival = arrival
    fieldBits = fields.bits
    let values = Values(
      stamp: stamp,
      outer: outer,
      line: line,
      component: component,
      message: message,
      level: level,
      processID: processID,
      fields: fields,
      traits: traits,
      text: text,
      matches: matches,
      record: record,
      skipped: skipped
    )
    parts = Parts(values)
  }

  /// 1-based number of the line in its input.
  public var line: Int { parts.values.line }
  /// The component's own time, if the line has one.
  @inlinable public var stamp: Stamp? { parts.values.stamp }
  /// The collector's time (docker, journald, kubelet), if the line's wrapper has one.
  @inlinable public var outer: Stamp? { parts.values.outer }
  public var component: Component { parts.values.component }
  /// The parser's message, such as `patroni.promoted_acquired_lock`.
  public var message: String { parts.values.message }
  public var level: Level? { parts.values.level }
  public var processID: Int? { parts.values.processID }
  public var fields: Fields { parts.values.fields }
  /// Nil if the line does not contain the field.
  @inlinable public subscript(field: Field) -> String? { has(field) ? fields[field] : nil }
  /// Each with its value, which is empty for most.
  public var traits: [Trait: String] { parts.values.traits }
  public func shows(_ trait: Trait) -> Bool { traits[trait] != nil }
  /// The line without its wrapper; invalid UTF-8 is replaced, but control characters remain.
  public var text: String { parts.values.text }
  /// Similar events dropped since the last one kept.
  @inlinable public var folded: FoldedRun? { parts.values.folded }

  /// A fast client's successes that closely followed its previous one, and were dropped.
  package var skipped: Int { Int(parts.values.skipped) }

  package var matches: [RuleMatch] { parts.values.matches }
  /// The number of the line whose record this one continues, as a DETAIL or the end of a traceback does.
  package var record: Int? { parts.values.record }

  @inlinable func has(_ field: Field) -> Bool { fieldBits & field.bit != 0 }

  /// A copy that records the similar events dropped before it.
  public func telling(of folded: FoldedRun?) -> Event {
    guard let folded else { return self }
    var values = parts.values
    values.folded = folded
    var event = self
    event.parts = Parts(values)
    return event
  }

  /// A copy whose text and field values have passed `change`.
  public func changingTexts(_ change: (String) -> String) -> Event {
    let (newText, newFields) = (change(text), fields.changingValues(change))
    guard newText != text || newFields != fields else { return self }
    var values = parts.values
    (values.text, values.fields, values.traits) = (newText, newFields, traits.mapValues(change))
    var event = self
    event.parts = Parts(values)
    return event
  }

  /// A copy of another kind, for a line that means something else in its context.
  public func meaning(_ kind: EventKind) -> Event {
    var event = self
    event.kind = kind
    return event
  }

  /// A copy that counts as a client's line, although a server's tool may print the same.
  public var ofClient: Event {
    var event = self
    event.role = .client
    return event
  }

  /// A copy with a new source and position, for merging inputs.
  public func placed(in source: SourceID, arrival: Int) -> Event {
    var event = self
    event.source = source
    event.arrival = arrival
    return event
  }

  public static func == (left: Event, right: Event) -> Bool {
    left.kind == right.kind && left.source == right.source && left.arrival == right.arrival
      && (left.parts === right.parts || left.parts.values == right.parts.values)
  }

  public func hash(into hasher: inout Hasher) {
    hasher.combine(kind)
    hasher.combine(source)
    hasher.combine(arrival)
    hasher.combine(parts.values)
  }

  @usableFromInline struct Values: Hashable, Sendable {
    @usableFromInline var stamp: Stamp?
    @usableFromInline var outer: Stamp?
    var line: Int
    var component: Component
    var message: String
    var level: Level?
    var processID: Int?
    var fields: Fields
    var traits: [Trait: String]
    var text: String
    @usableFromInline var folded: FoldedRun?
    var matches: [RuleMatch] = []
    var record: Int?
    var skipped: UInt16
  }

  @usableFromInline final class Parts: Sendable {
    @usableFromInline let values: Values

    init(_ values: Values) { self.values = values }
  }
}

/// The values that a pattern captured or its parser file set, a handful per event.
public struct Fields: Hashable, Sendable {
  private struct Entry: Hashable, Sendable {
    var field: Field
    var value: String
  }

  private var entries: [Entry] = []

  public init() {}

  /// Creates empty fields with capacity for `count` entries.
  public init(room count: Int) { entries.reserveCapacity(count) }

  public init(_ values: KeyValuePairs<Field, String>) {
    for (field, value) in values { self[field] = value }
  }

  public subscript(field: Field) -> String? {
    get {
      // Uses an index because passing an entry to a closure would copy it.
      for index in entries.indices where entries[index].field == field { return entries[index].value }
      return nil
    }
    set {
      let place = entries.indices.first { entries[$0].field == field }
      if let place { entries.remove(at: place) }
      if let newValue { entries.append(Entry(field: field, value: newValue)) }
    }
  }

  fileprivate var bits: UInt64 { entries.indices.reduce(0) { $0 | entries[$1].field.bit } }

  fileprivate func changingValues(_ change: (String) -> String) -> Fields {
    var changed = self
    for index in entries.indices {
      let value = change(entries[index].value)
      // Writing an equal value would copy the array.
      if value != entries[index].value { changed.entries[index].value = value }
    }
    return changed
  }

  /// Nil also for a number so large that adding a few of them could overflow.
  public func integer(_ field: Field) -> Int? {
    self[field].flatMap { Int($0) }.flatMap { $0.magnitude < 1 << 61 ? $0 : nil }
  }

  public func lsn(_ field: Field) -> LSN? { self[field].flatMap { LSN($0) } }

  /// All fields with their values, in the order of `Field`.
  public var all: [(field: Field, value: String)] {
    entries.sorted { $0.field.number < $1.field.number }.map { ($0.field, $0.value) }
  }
}

/// Routine events of one kind and source that were counted but dropped.
public struct FoldedRun: Hashable, Sendable {
  public var count: Int
  /// Time from the first dropped event to the kept one, by the source's own clock.
  public var milliseconds: Int64

  public init(count: Int, milliseconds: Int64) {
    self.count = count
    self.milliseconds = milliseconds
  }
}
