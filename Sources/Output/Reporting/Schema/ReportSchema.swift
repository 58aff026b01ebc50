public import Model

/// The JSON Schema (draft 2020-12) of the report, which `failscope schema` prints.
///
/// The keys of 0.1.0 are required, as a report writes `null` for what is not known; later versions may add others. A test compares
/// the keys with those that the encoder writes.
public enum ReportSchema {
  /// The version of the contract, which every report names.
  public static let identifier = "failscope.report/1"

  public static let summaryIdentifier = "failscope.summary/1"

  public static let value = SchemaBuilder(identifier, contract: contract).schema

  /// The schema of `--format summary`.
  public static let summary = SchemaBuilder(summaryIdentifier, contract: summaryContract).schema

  /// The schema as text, with a line break at the end.
  public static var text: String { value.text }
}

private struct SchemaBuilder {
  private struct Part {
    let name: String
    let description: String
    /// Whether other parts refer to it, instead of containing it.
    let isShared: Bool
    var properties: [(key: String, type: Substring, description: String?)] = []
  }

  private var parts: [Part] = []

  private let identifier: String

  init(_ identifier: String, contract: String) {
    self.identifier = identifier
    for line in contract.split(separator: "\n") {
      let colon = line.firstRange(of: ": ")
      let head = line[..<(colon?.lowerBound ?? line.endIndex)]
      let description = colon.map { String(line[$0.upperBound...]) }
      if line.hasPrefix("  ") {
        let words = head.split(separator: " ")
        parts[parts.count - 1].properties.append((String(words[0]), words[1], description))
      } else {
        let name = String(head.drop { $0 == "$" })
        parts.append(Part(name: name, description: description ?? "", isShared: head.hasPrefix("$")))
      }
    }
  }

  var schema: JSONValue {
    let head: [JSONMember] = [
      JSONMember("$schema", "https://json-schema.org/draft/2020-12/schema"),
      JSONMember("$id", .string("urn:failscope:" + identifier.replacing("/", with: ":"))),
      JSONMember("title", .string(identifier)),
    ]
    let instant: JSONValue = [
      "description": "RFC 3339 in UTC with milliseconds, corrected by the offset of the source's clock",
      "type": "string",
      "pattern": #"^-?[0-9]{4,}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}\.[0-9]{3}Z$"#,
    ]
    let shared = parts.filter(\.isShared).map { JSONMember($0.name, .object(members(of: $0))) }
    let definitions = JSONMember("$defs", .object([JSONMember("instant", instant)] + shared))
    return .object(head + members(of: parts[0]) + [definitions])
  }

  private func members(of part: Part) -> [JSONMember] {
    let properties = part.properties.map { property in
      let description = property.description.map { [JSONMember("description", .string($0))] } ?? []
      return JSONMember(property.key, .object(description + members(of: property.type.prefix { $0 != "+" })))
    }
    return [
      JSONMember("description", .string(part.description)),
      JSONMember("type", "object"),
      JSONMember("required", .array(part.properties.filter { $0.type.last != "+" }.map { .string($0.key) })),
      JSONMember("properties", .object(properties)),
    ]
  }

  /// `text`, `[text]` for a list, `text?` for one that may be null.
  private func members(of type: Substring) -> [JSONMember] {
    if type.hasSuffix("?") {
      var members = members(of: type.dropLast())
      guard members[0].key == "type", members.last?.key != "enum" else {
        return [JSONMember("anyOf", [.object(members), ["type": "null"]])]
      }
      members[0].value = [members[0].value, "null"]
      return members
    }
    if type.hasPrefix("[") {
      return [JSONMember("type", "array"), JSONMember("items", .object(members(of: type.dropFirst().dropLast())))]
    }
    if let words = Self.words[type] {
      return [JSONMember("type", "string"), JSONMember("enum", .array(words.map { .string($0) }))]
    }
    if type == "schema" { return [JSONMember("const", .string(identifier))] }
    if let plain = Self.plain[type] { return plain }
    guard let part = parts.first(where: { $0.name == type && !$0.isShared }) else {
      return [JSONMember("$ref", .string("#/$defs/\(type)"))]
    }
    return members(of: part)
  }

  private static let plain: [Substring: [JSONMember]] = [
    "flag": [JSONMember("type", "boolean")],
    "text": [JSONMember("type", "string")],
    "number": [JSONMember("type", "number")],
    "length": [JSONMember("type", "number"), JSONMember("minimum", 0)],
    "share": [JSONMember("type", "number"), JSONMember("minimum", 0), JSONMember("maximum", 1)],
    "count": [JSONMember("type", "integer"), JSONMember("minimum", 0)],
  ]

  private static let words: [Substring: [String]] = [
    "IncidentKind": words(IncidentKind.self), "IncidentStatus": words(IncidentStatus.self),
    "RiskCode": words(RiskCode.self), "PhaseName": words(PhaseName.self), "RootCauseCode": words(RootCauseCode.self),
    "ContributingCode": words(ContributingCode.self), "FindingCode": words(FindingCode.self),
    "RemedyCode": words(RemedyCode.self), "Severity": words(Severity.self), "Urgency": words(Urgency.self),
    "VerdictStatus": words(VerdictStatus.self), "MemberRole": words(MemberRole.self),
    "MemberState": words(MemberState.self), "Observer": words(Observer.self),
    "LostWritesVerdict": words(LostWritesVerdict.self), "DualPrimaryVerdict": words(DualPrimaryVerdict.self),
    "ZoneOrigin": words(ZoneOrigin.self), "OffsetOrigin": words(OffsetOrigin.self),
    "SettingOrigin": words(SettingOrigin.self), "LostWritesScope": words(LostWrites.Scope.self),
    "ClientUse": words(ClientUse.self), "PartKind": words(SitePart.Kind.self), "Placement": words(PartPlacement.self),
    "Tie": words(Tie.self), "RouteUse": words(RouteUse.self),
  ]

  private static func words<Words>(_ type: Words.Type) -> [String]
  where Words: CaseIterable & RawRepresentable, Words.RawValue == String {
    type.allCases.map(\.rawValue)
  }
}

/// The keys of each part of the report in their order, with type and description.
///
/// A `+` marks keys that reports of 0.1.0 lack.
/// Lengths are in seconds. A `$` marks parts that are defined once for several places.
private let contract = """
  report: What failscope says about a log
    schema schema
    generator generator
    input input
    cluster cluster
    incidents [incident]: In time order
    undated_incidents [incident]?+: Incidents seen only in lines without a time, in a log whose other lines have times
    timeline_outside_incidents [timeline_entry]?+: The timeline rows that belong to no incident
    findings [finding]: Findings that belong to no incident
    remediation [remedy]: What to do about those findings, in order of urgency
    plan [remedy]?+: The steps for the state at the end of the log, in the order in which to take them
    notable [notable]: The line marked `deciding`, then the others by severity
    coverage [coverage]
    settings_observed [observed_setting]
    verdict verdict
  $evidence: A line of the input that shows a claim
    source text: The source's name: a service, a pod, a file
    line count: The 1-based line number in that input
    at instant?
    path text?+: The file with the line, if several files have lines of this source
    text text: The line itself
  $finding: A condition that the lines show
    code FindingCode
    severity Severity
    member text?
    summary text
    confidence share
    evidence [evidence]
    over flag?+: Outside incidents: true if a later line shows that it is over
  $incident: One chain of cause and effect
    id text: The same in every run over the same incident
    key text?+: For a change of leader: the new leader and the minute; the same whichever logs were read
    kind IncidentKind
    risk risk?+: For the kind lasting_trouble: which problem it is
    status IncidentStatus
    severity Severity
    title text
    planned_stop flag?+: True if it is open only because programs were stopped cleanly and not started again
    short_title text?+: The title without the outage
    summary text
    started_at instant?
    ended_at instant?
    duration_s length?
    root_cause root_cause
    milestones milestones
    old_primary text?
    new_primary text?
    interim_leaders [interim_leader]?+: The members that led between those two
    timeline_from count?
    timeline_to count?
    last_replayed_lsn text?+: Up to where the new primary had replayed WAL when it was promoted
    impact impact
    phases [phase]: They may overlap
    downtime [downtime_segment]: Consecutive segments that partition the write outage exactly
    other_outages [other_outage]?+: Cause and waits of the other write outages; of very many, the longest
    what_if what_if?: What the write outage would have been with other settings; null without --what-if or without an outage
    timeline [timeline_entry]
    findings [finding]
    remediation [remedy]: In order of urgency
  other_outage: Why a shorter write outage began, and what it was spent on
    from instant
    cause root_cause
    downtime [downtime_segment]
  risk: A persistent problem, during which writes may still work
    code RiskCode
    subject text: A member, a slot or a program
  interim_leader: A member that took over and was replaced in turn
    member text?
    from instant
  $root_cause: The most likely cause, and the rejected alternatives
    code RootCauseCode
    member text?
    component text?
    confidence share
    explanation text
    conclusion text?+: The first sentence of the explanation
    presumed flag?+: True if no line states the cause
    evidence [evidence]
    contributing [contributing_cause]
    alternatives [alternative_cause]
  contributing_cause: What made it worse
    code ContributingCode
    explanation text
  alternative_cause: A cause that was weighed and rejected
    code RootCauseCode
    confidence share
    rejected_because text
  $milestones: The key times of the incident
    fault_at instant?
    first_error_at instant?
    lock_free_at instant?
    leader_elected_at instant?
    writable_at instant?
    routed_at instant?
    client_recovered_at instant?
    redundancy_restored_at instant?
  $phase: One phase
    name PhaseName
    member text?
    from instant
    to instant?
    duration_s length?
    min_s length?: For a phase without an end: how long it lasted at least
    uncertainty_s length
    slack_s number?: How much longer it could have taken without lengthening the write outage; 0 on the critical path
    explanation text
    evidence [evidence]
  $downtime_segment: A part of the write outage and what it was spent on
    from instant
    to instant?: null for the last segment of an outage that the log does not show to end
    duration_s length?
    waiting_for text
    explanation text
    settings [setting_advice]
  setting_advice: A setting that bounds the segment
    component text
    setting text
    observed text?
    suggested text?
  $what_if: What a write outage would have been with other settings
    settings [asked_setting]
    duration_s length?: null if the log is not enough to calculate it
    min_s length?
    max_s length?
    segments [what_if_segment]: Their durations add up to duration_s
    unanswered [text]: What could not be calculated, and settings that have no effect on this outage
    violations [text]: Rules of the components that the settings break
  asked_setting: A setting given with --what-if
    component text
    setting text
    value text: The value given with --what-if
    observed text?: The value that the log shows
  what_if_segment: One wait of the outage, as it was and as it would have been
    waiting_for text
    recorded_s length?: null if it was not on the critical path
    duration_s length: 0 if it would not have been on the critical path
    min_s length
    max_s length
    explanation text
  $timeline_entry: A row of the timeline
    at instant
    uncertainty_s length
    source text
    component text
    member text?
    kind text
    summary text
    evidence evidence
    count count?+: The number of events in this row, if there are several
    deciding flag?+: True for a role change, the start or end of an outage, or evidence of the cause or of a long wait
  $remedy: What to do about findings
    code RemedyCode
    urgency Urgency
    member text?+: Null if it is for the whole cluster
    summary text
    commands [text]: Commands after a comment need a decision by a person; failscope runs none of them
    risk text?
    preconditions [text]
    verify [text]
    answers [FindingCode]
    brief brief?+: Null for a preventive step that can wait
  brief: The step as the first screen gives it to a person
    text text: What to do, with the condition and the risk that matter
    command [text]: The lines to type; unlike `commands`, they have no comments that ask for a decision
    hints [text]: Where to find the values of placeholders
  $impact: What the incident did to clients
    write_outage impact_window?: The longest
    other_write_outages [impact_window]
    read_outage impact_window?
    other_read_outages [impact_window]
    read_only_window impact_window?: From the first to the last write that was refused as read-only
    routing_outage impact_window?
    failed_writes count?
    failed_reads count?
    errors [error]
    lost_writes lost_writes
    dual_primary DualPrimaryVerdict
  error: An error text and how often clients met it
    text text
    count count
  $impact_window: A span in which clients could not work; it took min_s to max_s, or longer if max_s is null
    from instant
    to instant?
    duration_s length?
    min_s length?
    max_s length?
    observed_by Observer: The most reliable source that shows it
  $lost_writes: Whether confirmed writes are missing on the new primary
    verdict LostWritesVerdict
    scope LostWritesScope?+: For whose writes `none` is proven
    lower count?
    upper count?
    wal_bytes count?: WAL that the fork discards
    explanation text
    evidence [evidence]
    of_logged_clients logged_loss?+
    wal diverged_wal?+
    why loss_reason?+
  loss_reason: Why the new primary lacks the writes, and which setting prevents that
    text text
    evidence [evidence]
  logged_loss: The lost writes of the clients that log each write
    lower count
    upper count?: null if they may have lost more than their logs show
    clients [client_loss]
  client_loss: The lost writes of one client
    name text
    lower count
    upper count?
    first evidence?: The line of the first lost write
    last evidence?
  diverged_wal: The commits that a member has beyond the fork, as `check` has read them
    member text
    timeline count?: The last one that it shares with the leader
    commits count?: null if no WAL could be read
    complete flag: If false, `commits` is a lower bound
    reason text?: Why the count is not complete
    from instant?
    to instant?
    schema_commits count: Those that change the schema
    tables [changed_table]
    more_tables count: Changed tables that are not listed
    whole_transactions flag?+: If this or `complete` is false, the counts in `tables` are lower bounds
    counted_at instant?+: When an earlier run of `check` counted the commits
  changed_table: The changes to the rows of one table
    database text?
    name text?: null if the table is unidentified; its counts may then be of TOAST chunks
    inserts count
    updates count
    deletes count
  generator: The program that wrote it
    name text
    version text
  input: What was read
    sources [source]
    lines count
    bytes count
    recognised_lines count: Lines that a parser recognised, with their continuation lines
    prose_lines count?+: Lines of a pasted text that a person wrote; null for plain logs
    configuration_lines count?+: Lines of configurations in it
    event_count count: Lines that became events
    first_at instant?
    last_at instant?
    warnings [text]
  source: One stream of lines with a clock of its own
    name text
    path text
    framing text: What stands around each line, such as compose or journald_short
    components [text]
    member text?
    lines count
    recognised_lines count
    events count
    first_at instant?
    last_at instant?
    clock clock
    client client?+: null unless it was read as a client that has no parser
  client: How a client's log was interpreted
    shows ClientUse
    evidence evidence: Its first success, or else its first failure
  clock: The source's time zone, and its clock's offset from the others
    zone text
    zone_from ZoneOrigin
    offset_s number?: How far it is ahead of the others
    lower_s number?
    upper_s number?
    offset_from OffsetOrigin
  cluster: The cluster as the log shows it
    name text?
    system_identifier text?
    dcs text?
    members [member]
    parts [part]?+: The programs and backends in the logs, with those that were left out
    primary_at_start text?
    primary_at_end text?
    timeline_at_start count?
    timeline_at_end count?
  member: One member of the cluster
    name text
    aliases [text]: Every name that the logs use for it
    role_at_start MemberRole
    role_at_end MemberRole
    state_at_end MemberState
    timeline_at_end count?
  part: A program or a backend, and whether it belongs to the cluster
    name text
    kind PartKind
    placement Placement: Only the lines of an own part count
    tie Tie: What the placement rests on
    source text?: The source of the line that shows the tie
    line count?: The number of that line
    proxy text?: For a backend: the proxy that has it
    use RouteUse?: For a client, a pooler or a backend, if a line or its name shows it
    lost flag?: True for a proxy or a pooler that passes no write at the end of the log
    leads_to [text]: The parts to which it sends its sessions, as far as lines show them; for a backend, the servers in its lines
  notable: A line that reports a problem or a change; incidents cite only the one marked `deciding`
    evidence evidence: The first line that says it
    count count: How often it is said
    severity Severity
    member text?
    meaning text
    advice text?: What to do about it; null where nothing need be done
    detail text?+: The continuation lines that give the reason
    cause flag?+: True if it names a cause to fix, not just a symptom
    open flag?+: True if it lasts, and false if a later line shows that it is over
    deciding flag?+: True for the one line that says most about what is wrong
    noise flag?+: True if no part of the cluster failed at that time
  coverage: What the log of one component of one member covers
    member text?
    component text
    source text?: null where the log is missing
    first_at instant?
    last_at instant?
    lines count
    unrecognised_lines count
    gaps [gap]
    would_change text?: Which conclusion the missing part could change, and how to fetch it
    command text?+: The command that fetches a missing or cut log
    lacks text?+: What is missing from the log: its beginning, its end, its routine lines (routine), or the file that it goes to (file)
  gap: A silence in a log that should have had lines
    from instant
    to instant
    duration_s length
  observed_setting: A setting that the log states or implies
    component text
    setting text
    value text?
    lower number?
    upper number?
    from SettingOrigin
    evidence [evidence]
    problem text?: The rule that it breaks
  verdict: The state at the end of the log
    status VerdictStatus
    headline text
    state text?+: The headline without the title of an incident or a step
    presumption text?+: What a healthy or recovered status assumes without proof; the headline ends with it
    parts verdict_parts?+
    asked instant?+: When `failscope check` queried the cluster; `parts.service` then says what works
    clusters [cluster_verdict]?+: If `failscope check` has found several clusters, the verdict on each, the worst first
  cluster_verdict: The state of one of several clusters
    name text: Patroni's scope; under Citus, `scope/group`
    status VerdictStatus
    headline text
  verdict_parts: The verdict in pieces, so that a screen can say each fact once
    title text: The most serious current condition
    explained flag: Whether an incident accounts for the state
    lack text?: What is still broken, as a clause
    service text?: What clients get, as a sentence
    doubts [text]: What the log leaves unproven
    evidence [evidence]: The lines that support the title
  """
