import Model

/// Finds the log of a rotated file that lies in another folder, as with logrotate's `olddir`.
///
/// Only the folder's name tells it from that of another host, whose logs have the same names.
struct OldFolders {
  /// What the pieces of a log have in common, in whichever folder they lie.
  private struct Log: Hashable {
    let host: [Substring]
    let stem: String
    let suffix: String

    init(_ name: LogFileName) {
      host = name.folder.split(separator: "/").filter { !OldFolders.isOld($0) && !SourceName.isGeneric(String($0)) }
      (stem, suffix) = (name.stem, name.suffix)
    }
  }

  /// Of each log, the folders with the fewest old ones on their path.
  private var homes: [Log: (depth: Int, folders: Set<String>)] = [:]
  /// The keys of the logs that are still written to.
  private let current: Set<String>

  private static let words: Set<Substring> = [
    "old", "older", "olddir", "oldlog", "oldlogs", "archive", "archives", "archived", "archiv", "rotated", "rotate",
    "logrotate", "backup", "backups", "bak", "history", "previous", "attic",
  ]

  init(_ names: [LogFileName]) {
    current = Set(names.filter { $0.piece == .current }.map(\.key))
    guard names.contains(where: { Self.depth(of: $0.folder) > 0 }) else { return }
    for name in names {
      let (log, depth) = (Log(name), Self.depth(of: name.folder))
      if depth < homes[log]?.depth ?? .max { homes[log] = (depth, []) }
      if depth == homes[log]?.depth { homes[log]?.folders.insert(name.folder) }
    }
  }

  /// The folder in which the file was written.
  func home(of name: LogFileName) -> String {
    guard !homes.isEmpty, !current.contains(name.key), let home = homes[Log(name)],
      home.depth < Self.depth(of: name.folder)
    else { return name.folder }
    let parent = String(name.folder[..<(name.folder.lastIndex(of: "/") ?? name.folder.startIndex)])
    return home.folders.contains(parent) ? parent : home.folders.only ?? name.folder
  }

  private static func depth(of folder: String) -> Int { folder.split(separator: "/").count(where: isOld) }

  /// `old`, `archived_logs` or `2026-11`, but not `old-primary`.
  private static func isOld(_ folder: Substring) -> Bool {
    let parts = folder.lowercased().split { "-_.".contains($0) }.filter { $0 != "log" && $0 != "logs" }
    let isDate = parts.first.map { $0.count >= 4 && $0.hasPrefix("20") } == true && Int(parts.joined()) != nil
    return isDate || !parts.isEmpty && parts.allSatisfy { words.contains($0) }
  }
}
