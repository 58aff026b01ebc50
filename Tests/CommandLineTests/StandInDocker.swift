import Foundation
import TestSupport

/// A `docker` for the project shop, whose containers are folders.
struct StandInDocker: ~Copyable {
  let scratch: ScratchDirectory

  init() throws {
    let scratch = try ScratchDirectory()
    let script = #"""
      #!/bin/sh
      cd "${0%/*}"
      echo "$*" >> calls
      [ ! -e before ] || . ./before
      case "$*" in
        compose*' ps '*) ls inspections 2> /dev/null; true ;;
        compose*--follow*) cat logs; exec sleep 60 ;;
        compose*' logs '*) cat logs ;;
        inspect*) printf '[%s]' "$(cat inspections/* | paste -sd,)" ;;
        events*) cat events ;;
        exec*) exec sh -s ;;
        cp*)
          path=roots/${3%%:*}${3#*:}
          [ -e "$path" ] || { echo "Error response from daemon: Could not find the file ${3#*:} in container" >&2; exit 1; }
          tar --create --format=pax --owner=999 --directory "${path%/*}" "${path##*/}" ;;
      esac
      """#
    _ = try scratch.writeProgram(script, to: "docker")
    self.scratch = scratch
  }

  var environment: [String: String] {
    ["PATH": "\(scratch.url.path):/usr/bin:/bin", "XDG_CACHE_HOME": scratch.path("cache")]
  }
  var calls: [Substring] {
    ((try? String(contentsOfFile: scratch.path("calls"), encoding: .utf8)) ?? "").split(separator: "\n")
  }

  static func id(_ service: String) -> String { service.utf8.map { String($0, radix: 16) }.joined() + "abcdef012345" }

  func add(
    _ service: String,
    command: String,
    variables: [String] = [],
    state: [String: Any] = ["Status": "running"],
    files: [String: String] = [:]
  ) throws {
    let words = command.split(separator: " ").map(String.init)
    let labels = ["com.docker.compose.project": "shop", "com.docker.compose.service": service]
    let inspection: [String: Any] = [
      "Id": Self.id(service), "Name": "/shop-\(service)-1", "Created": "2026-05-01T00:00:00Z",
      "State": state, "Config": ["Cmd": words, "Env": variables, "Labels": labels] as [String: Any],
    ]
    let text = String(decoding: try JSONSerialization.data(withJSONObject: inspection), as: UTF8.self)
    try write(text + "\n", to: "inspections/\(Self.id(service))")
    for (path, text) in files { try write(text, to: "roots/\(Self.id(service))\(path)") }
  }

  /// `logs` and `events` are the output of these commands, and `before` is run before each.
  func write(_ text: String, to name: String) throws { _ = try scratch.write(text, to: name) }

  func run(_ line: String) throws -> BuiltProgram.Outcome { try failscope(line, environment: environment) }
}
