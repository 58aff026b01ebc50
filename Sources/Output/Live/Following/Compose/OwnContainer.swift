import Platform
import Reading

/// The container in which this program runs, if it is a service of a compose project.
struct OwnContainer {
  /// Its line prefix: `failscope-1`, `failscope_1` with version 1, or the name from the project file.
  let name: String
  let project: String

  static var current: OwnContainer? {
    guard let id else { return nil }
    let format = #"{{.Name}} {{index .Config.Labels "com.docker.compose.project"}}"#
    let end = ShortProgram.run("docker", ["inspect", "--format", format, id], seconds: 5)
    return end.isSuccess ? OwnContainer(inspection: end.output) : nil
  }

  /// Reads `/PROJECT-SERVICE-NUMBER PROJECT`, the output of `docker inspect`.
  init?(inspection: String) {
    let words = inspection.split(whereSeparator: \.isWhitespace).map(String.init)
    guard words.count == 2 else { return nil }
    project = words[1]
    let container = words[0].drop { $0 == "/" }
    let hasProject = ["-", "_"].contains { container.hasPrefix(words[1] + $0) }
    name = String(hasProject ? container.dropFirst(project.count + 1) : container)
  }

  /// The container's id, from the files that Docker and podman mount into it; else its host name if that is an id.
  private static var id: String? {
    let marks: [String] = ["/.dockerenv", "/run/.containerenv"]
    guard marks.contains(where: System.exists) else { return nil }
    let host = text(of: "/proc/sys/kernel/hostname").filter { $0 != "\n" }
    return id(mounts: text(of: "/proc/self/mountinfo"))
      ?? (host.count == 12 && host.allSatisfy(\.isHexDigit) ? host : nil)
  }

  private static func text(of path: String) -> String {
    String(decoding: (try? FileContents.decompressed(path)) ?? [], as: UTF8.self)
  }

  /// The id in the path of `/etc/hostname`, such as `/var/lib/docker/containers/ID/hostname`.
  static func id(mounts: String) -> String? {
    let mount = mounts.split(separator: "\n").first { $0.contains(" /etc/hostname ") }
    let words = mount?.split { character in character == "/" || character == " " } ?? []
    return words.first { $0.count == 64 && $0.allSatisfy(\.isHexDigit) }.map(String.init)
  }
}
