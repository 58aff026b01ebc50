import Model
import Platform

/// A container has ended, was paused or has come back.
struct ContainerEvent: Hashable {
  /// Nanoseconds since 1970.
  let time: Int64
  let action: String
  var exitCode: Int?

  static let actions = ["oom", "die", "start", "pause", "unpause"]
}

/// Keeps the events of containers in the user's cache, since Docker forgets all but its last 256.
///
/// A cache that cannot be read or written only costs those events.
struct EventMemory {
  private let cache = System.cacheFolder
  private var folder: String? { cache.map { $0 + "/failscope/events" } }

  private static let (mostEvents, lifetime) = (1000, 30 * 86_400.0)

  init() {
    guard let folder, let names = try? System.names(inFolder: folder) else { return }
    for path in names.map({ "\(folder)/\($0)" }) where System.age(ofFile: path) ?? 0 > Self.lifetime {
      System.delete(path)
    }
  }

  func events(of container: Container) -> [ContainerEvent] {
    guard let path = path(of: container), let bytes = try? Descriptor.open(path).read(upTo: 64 * Self.mostEvents) else {
      return []
    }
    return String(decoding: bytes, as: UTF8.self).split(separator: "\n").compactMap { line in
      let words = line.split(separator: " ").map(String.init)
      guard words.count == 3, let time = Int64(words[0]), time > 0, ContainerEvent.actions.contains(words[1]) else {
        return nil
      }
      return ContainerEvent(time: time, action: words[1], exitCode: Int(words[2]))
    }
  }

  func keep(_ events: [ContainerEvent], of container: Container) {
    guard let cache, let folder, let path = path(of: container) else { return }
    for step in [cache, cache + "/failscope", folder] { try? System.makeFolder(step) }
    let lines = events.suffix(Self.mostEvents).map {
      "\($0.time) \($0.action) \($0.exitCode.map(String.init) ?? "-")\n"
    }
    try? System.replaceFile(path, with: Array(lines.joined().utf8))
  }

  private func path(of container: Container) -> String? {
    folder.flatMap { folder in container.createdAt.map { "\(folder)/\(container.id)-\($0.milliseconds)" } }
  }
}
