import Algorithms

/// The documents that are in force, and why the others are not.
struct Inventory {
  let stacks: [Stack]
  /// Without those that are skipped.
  let documents: [Document]
  /// In force and readable, though no service uses them.
  let loose: [Document]
  let omissions: [Omission]

  init(_ all: [Document]) {
    let given = all.uniqued(on: \.id).map { $0.withIncludedFiles(among: all) }
    let included = Set(given.flatMap(\.includedFiles))
    let whole = given.filter { !included.contains($0.id) }
    let stacks = Stack.all(in: whole.filter { !$0.isSnippet(among: all) })
    let used = Set(stacks.flatMap(\.documents).map(\.id))
    let others = whole.filter { !used.contains($0.id) }.map {
      (file: $0, omission: $0.reasonToSkip(all, stacks, used: used))
    }
    let kept = others.filter { $0.omission == nil }.flatMap { [$0.file] + $0.file.embedded }
    let inForce = kept + stacks.flatMap(\.documents)
    self.stacks = stacks
    documents = given.filter { file in !others.contains { $0.file.id == file.id && $0.omission != nil } }
    loose = kept.filter { $0.problem == nil }
    omissions =
      inForce.compactMap(\.problem).map { Omission(.unread, $0) } + stacks.flatMap(\.omissions)
      + inForce.flatMap(\.missingFiles) + others.compactMap(\.omission)
  }
}

extension Document {
  /// For one that no service uses.
  fileprivate func reasonToSkip(_ documents: [Document], _ stacks: [Stack], used: Set<String>) -> Omission? {
    func skipped(_ reason: Omission.Reason, _ why: String) -> Omission {
      Omission(reason, "\(path) is skipped: \(why)")
    }
    if isSnippet(among: documents) { return skipped(.unused, "Patroni's file beside it has that section") }
    guard origin != .named else { return nil }
    let hasOriginal = documents.of(kind).contains {
      $0.origin != .copy && $0.location.folder == location.folder && !$0.path.isTemplateName
    }
    if origin == .copy { return skipped(hasOriginal ? .unused : .unjudged, "its name is that of a backup") }
    if path.isTemplateName, hasOriginal { return skipped(.unused, "it is a template beside a real file") }
    // No Compose file shows a data directory, so its files share the fate of the nearest member.
    if [.cluster, .postgresql, .access].contains(kind) {
      let members = documents.of(.patroni).nearest(to: location, by: \.location)
      if members.isEmpty || members.contains(where: { used.contains($0.id) || $0.origin == .named }) { return nil }
    }
    let around = stacks.filter { $0.isWholeCluster && location.isWithin($0.folder) }
    guard let stack = around.nearest(to: location, by: \.folder).first
    else { return nil }
    let isIdle = embedded.isEmpty && (kind == .script || path.fileName.hasPrefix(".env"))
    return skipped(
      isIdle ? .unused : .unjudged,
      "no service of \(stack.files[0].path) uses it; name it if it is in force"
    )
  }

  /// Debian keeps the section for the DCS in a file of its own, and copies it into Patroni's file.
  fileprivate func isSnippet(among documents: [Document]) -> Bool {
    func isOfStore(_ setting: Setting) -> Bool {
      ["etcd", "consul", "zookeeper"].contains(where: setting.key.hasPrefix)
    }
    return kind == .patroni && problem == nil && settings.all.allSatisfy(isOfStore)
      && documents.of(.patroni).contains {
        $0.location.folder == location.folder && $0.settings.has("scope") && $0.settings.all.contains(where: isOfStore)
      }
  }
}
