import Platform

/// Reads secrets from the environment or a file, so that they are not on the command line.
package enum SecretText {
  private static let longest = 1 << 16

  /// The text at `env:NAME` or `file:PATH`, without the line break at its end.
  package static func read(_ place: String, option: String) throws -> String {
    if place.hasPrefix("env:") {
      let name = String(place.dropFirst(4))
      guard let value = System.environment(name) else {
        throw Failure("\(option): the environment variable \(name) is not set.", status: .usage)
      }
      return try checked(value, option)
    }
    guard place.hasPrefix("file:") else {
      throw Failure(
        "\(option): write env:NAME or file:PATH, to keep the secret out of the process list.",
        status: .usage
      )
    }
    let path = String(place.dropFirst(5))
    guard let bytes = try? FileContents.decompressed(path, limit: longest + 1), bytes.count <= longest else {
      throw Failure("\(option): cannot read \(path). Check the name and the permissions.")
    }
    let text = String(decoding: bytes, as: UTF8.self)
    return try checked(text.split(whereSeparator: \.isNewline).first.map(String.init) ?? "", option)
  }

  /// The value itself, or the one at `env:NAME` or `file:PATH`.
  package static func resolved(_ value: String, option: String) throws -> String {
    isPlace(value) ? try read(value, option: option) : value
  }

  package static func isPlace(_ value: String) -> Bool { value.hasPrefix("env:") || value.hasPrefix("file:") }

  private static func checked(_ value: String, _ option: String) throws -> String {
    guard !value.isEmpty, !value.contains(where: \.isNewline) else {
      throw Failure("\(option): the value is empty or has several lines.", status: .usage)
    }
    return value
  }
}
