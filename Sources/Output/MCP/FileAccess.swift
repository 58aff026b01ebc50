import Platform
import Reading

/// The files that tools may read.
struct FileAccess {
  /// Folders without symbolic links in their paths; empty if every file is allowed.
  private let roots: [String]

  /// Throws `Failure` for a folder that does not exist.
  init(roots: [String]) throws {
    self.roots = try roots.map { root in
      guard System.isDirectory(root), let path = System.realPath(of: root) else {
        throw Failure("--root: there is no folder '\(root)'.", status: .usage)
      }
      return path
    }
  }

  /// Resolves a path from an agent; relative paths are looked up in the `--root` folders.
  ///
  /// Throws `Failure` if it cannot or must not be read.
  func readable(_ given: String) throws -> String {
    // A null byte would truncate the path after it was checked.
    guard !given.isEmpty, given != "-", !given.utf8.contains(0) else {
      throw Failure("'\(given)' is no path. Name a log file or a folder.")
    }
    let path = resolved(given)
    guard isAllowed(path) else { throw refusal(of: given) }
    // The path may go on inside an archive.
    if let obstacle = System.obstacle(toReading: path), (try? ByteStream(path)) == nil {
      let place = roots.isEmpty || given.hasPrefix("/") ? "" : " in \(folders)"
      throw Failure("\(given): \(obstacle)\(place). Check the name and the permissions.")
    }
    guard !System.isPipe(path) else { throw Failure("\(given) is a pipe or a device. Name a log file or a folder.") }
    if !roots.isEmpty, System.isDirectory(path) {
      let files = InputPlan(paths: [path]).inputs.flatMap(\.files)
      if let file = files.first(where: { !isAllowed($0) }) { throw refusal(of: file) }
    }
    return path
  }

  private func resolved(_ given: String) -> String {
    guard !given.hasPrefix("/"), let first = roots.first else {
      // The path must not be taken for an option.
      return given.hasPrefix("-") ? "./" + given : given
    }
    let places = roots.map { "\($0)/\(given)" }
    return places.first { System.obstacle(toReading: $0) == nil } ?? "\(first)/\(given)"
  }

  /// Whether a path stays in one of the folders when its symbolic links are followed.
  private func isAllowed(_ path: String) -> Bool {
    guard !roots.isEmpty else { return true }
    var path = path
    // For an archive member or a missing file, check the nearest ancestor that exists.
    while true {
      if let real = System.realPath(of: path) {
        return roots.contains { real == $0 || real.utf8.starts(with: ($0 == "/" ? $0 : $0 + "/").utf8) }
      }
      guard let slash = path.lastIndex(of: "/"), slash > path.startIndex else { return false }
      path = String(path[..<slash])
    }
  }

  private func refusal(of path: String) -> Failure {
    Failure("\(path) is outside of \(folders). Name another file, or ask your user to allow its folder with --root.")
  }

  private var folders: String { roots.joined(separator: ", ") }

  /// Tells the agent which folders it may read.
  var instructions: String {
    roots.isEmpty ? "" : "You may read files in \(folders). Relative paths begin there; '.' is the whole folder."
  }
}
