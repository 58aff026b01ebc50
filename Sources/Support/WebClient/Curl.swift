import Platform
import Subprocess

/// Makes HTTP requests with the program `curl`.
///
/// All settings go through its standard input, so that URLs and keys do not show up in `ps`.
public enum Curl {
  /// Settings for a JSON request; the output ends with a line that has the HTTP status.
  public static let question = [
    "globoff", "silent", "verbose", "proto = \"=http,https\"", "write-out = \"\\n%{http_code}\"",
    "header = \"Accept: application/json\"",
  ]

  /// Settings for TLS; all texts are paths, and `isInsecure` accepts any server certificate.
  public static func tls(caFile: String?, certificate: String?, key: String?, isInsecure: Bool) -> [String] {
    let files = [("cacert", caFile), ("cert", certificate), ("key", key)]
    return files.compactMap { option, path in path.map { "\(option) = \(quoted($0))" } }
      + (isInsecure ? ["insecure"] : [])
  }

  public static func isAvailable() async -> Bool {
    (try? await Executable.name("curl").resolveExecutablePath(in: .inherit)) != nil
  }

  /// Runs curl with the lines of a configuration file.
  ///
  /// `body` is sent as it is, whatever its length. `readsUserFile` applies the user's `.curlrc`, too. Throws an error if
  /// curl cannot be run, or prints more than `limit` bytes.
  public static func run(
    _ configuration: String,
    body: String? = nil,
    limit: Int,
    readsUserFile: Bool = true,
    folder: String = "/tmp"
  ) async throws -> ProgramEnd {
    // Older versions refuse a line of more than 100 kB in their configuration, so the body needs a file of its own.
    let file = try body.map { try TemporaryFile(holding: $0, orIn: folder) }
    defer { file?.delete() }
    let all = file.map { "\(configuration)data-binary = \(quoted("@\($0.path)"))\n" } ?? configuration
    let instructions = try TemporaryFile.nameless(holding: all, orIn: folder)
    let result = try await Subprocess.run(
      .name("curl"),
      arguments: Arguments((readsUserFile ? [] : ["--disable"]) + ["--config", "-"]),
      input: .fileDescriptor(instructions, closeAfterSpawningProcess: true),
      output: .string(limit: limit),
      error: .string(limit: limit)
    )
    return ProgramEnd(result.terminationStatus, output: result.standardOutput, errors: result.standardError)
  }

  /// Quotes a value for curl's configuration file.
  public static func quoted(_ text: String) -> String {
    var result = "\""
    for character in text.unicodeScalars {
      switch character {
      case "\"": result += "\\\""
      case "\\": result += "\\\\"
      case "\n": result += "\\n"
      case "\r": result += "\\r"
      case "\t": result += "\\t"
      default: result.unicodeScalars.append(character)
      }
    }
    return result + "\""
  }
}
