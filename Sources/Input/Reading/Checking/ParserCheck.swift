import Model

/// Checks that parser files are well-formed, and that every example gives its stated result.
public struct ParserCheck: ~Copyable {
  private var explainer: LineExplainer
  private var diagnostics: [ParserDiagnostic]

  public static func check(_ files: [ParserFile], onTopOf base: ParserCatalogue = .init()) -> [ParserDiagnostic] {
    var catalogue = base
    let diagnostics = catalogue.load(files)
    let names = Set(files.map(\.name))
    let explainer = LineExplainer(catalogue: catalogue, isExhaustive: true)
    var check = ParserCheck(explainer: explainer, diagnostics: diagnostics)
    for component in catalogue.components {
      for head in component.heads where names.contains(head.location.file) {
        check.check(head, component)
      }
      for message in component.messages where names.contains(message.location.file) {
        check.check(message, component)
      }
    }
    check.diagnostics += TroubleCheck.mistakes(in: catalogue) { names.contains($0.location.file) }
    for definition in catalogue.traits where names.contains(definition.location.file) { check.check(definition) }
    return check.diagnostics
  }

  private mutating func check(_ definition: TraitDefinition) {
    var finder = TraitFinder([definition])
    let name = "trait '\(definition.trait.rawValue)'"
    if definition.examples.isEmpty { report(definition.location, "\(name) has no example") }
    for text in definition.examples where finder.value(of: 0, in: text) == nil {
      report(definition.location, "\(name) is not found in its example: \(text)")
    }
    for text in definition.nearMisses where finder.value(of: 0, in: text) != nil {
      report(definition.location, "\(name) is found in its near miss: \(text)")
    }
  }

  private mutating func report(_ location: ParserLocation, _ reason: String, help: String? = nil) {
    diagnostics.append(ParserDiagnostic(location, reason, help: help))
  }

  private mutating func check(_ head: HeadDefinition, _ component: CatalogueComponent) {
    guard let example = head.example else { return report(head.location, "head '\(head.id)' has no 'example'") }
    if head.isNamedOnly, component.programs.isEmpty {
      report(head.location, "head '\(head.id)' is for named lines only, but the component has no 'programs'")
    }
    let program = head.isNamedOnly ? component.programs.first ?? component.component.name : nil
    let found = explainer.explain(example, program: program, isFirst: true).first
    guard found?.component != component.component.name || found?.head != head.id else { return }
    var reason = found?.message.map { "the headless message '\($0)' claims it" } ?? "it does not fit"
    if let head = found?.head { reason = "head '\(found?.component ?? "").\(head)' fits it first" }
    report(head.location, "the example of head '\(head.id)' is not recognised: \(reason)")
  }

  private mutating func check(_ message: MessageDefinition, _ component: CatalogueComponent) {
    if message.meaning.isEmpty { report(message.location, "message '\(message.name)' has no 'meaning'") }
    if message.examples.isEmpty { report(message.location, "message '\(message.name)' has no example") }
    for example in message.examples { check(example, message, claims(of: example.line, component)) }
    for line in message.nearMisses where claims(of: line, component).contains(where: { $0.message == message.id }) {
      report(message.location, "message '\(message.name)' claims its near miss: \(line)")
    }
    if let line = HostileLines.exhausting(message) {
      let reason = "the pattern of '\(message.name)' takes too long on a line such as: \(line.prefix(60))…"
      let help = "Let no two repeated parts meet that match the same text; prefer [^\"]+ and \\S+ to .*"
      report(message.location, reason, help: help)
    }
  }

  /// Tries the line without a program's name first, then with it.
  private mutating func claims(of line: String, _ component: CatalogueComponent) -> [LineExplanation] {
    let unnamed = explainer.explain(line, isFirst: true)
    guard !unnamed.contains(where: { $0.message != nil }), component.heads.contains(where: \.isNamedOnly),
      let program = component.programs.first
    else { return unnamed }
    return explainer.explain(line, program: program, isFirst: true)
  }

  private mutating func check(_ example: ExampleDefinition, _ message: MessageDefinition, _ found: [LineExplanation]) {
    guard let own = found.first(where: { $0.message == message.id }) else {
      return report(example.location, "'\(message.name)' does not claim this example: \(fate(of: found))")
    }
    let contains = message.contains
    if !contains.isEmpty, !contains.contains(where: { own.text.contains($0) }) {
      report(example.location, "'\(message.name)' claims this example, which has no text of 'contains'")
    }
    check(own.fields, example, message)
    guard !message.isHeadless || found[0].head != nil else { return }
    for other in explainer.explainUnderEachHead(example.line) where other.component != own.component {
      guard let claim = other.message else { continue }
      report(example.location, "'\(claim)' claims this example of '\(message.id)', too")
    }
  }

  private func fate(of found: [LineExplanation]) -> String {
    guard let first = found.first, let component = first.component else { return "no head fits it" }
    if let claim = first.message { return "'\(claim)' does" }
    let head = first.head.map { "under head '\(component).\($0)'" } ?? "without a head"
    return "no message does, \(head), for the text '\(first.text)'"
  }

  private mutating func check(_ fields: Fields, _ example: ExampleDefinition, _ message: MessageDefinition) {
    let id = message.name
    if message.event == nil, !example.fields.isEmpty {
      report(example.location, "'\(id)' is noise and has no fields, but the example lists some")
    }
    for field in Field.allCases where message.event != nil {
      let wanted = example.fields.last { $0.field == field }?.value
      guard fields[field] != wanted else { continue }
      let (actual, expected) = (fields[field].map { "'\($0)'" }, wanted.map { "'\($0)'" })
      let difference = "is \(actual ?? "absent"), the example says \(expected ?? "absent")"
      report(example.location, "'\(id)': field '\(field.rawValue)' \(difference)")
    }
  }
}
