@_exported public import Parsers

extension ParserFile {
  /// In the order in which their messages are tried.
  public static func all(in directory: String) -> (files: [ParserFile], diagnostics: [ParserDiagnostic]) {
    var found: [ParserFile] = []
    var diagnostics: [ParserDiagnostic] = []
    guard let names = try? FileContents.names(inFolder: directory) else {
      return ([], [ParserDiagnostic(file: directory, "the directory cannot be read")])
    }
    for name in inOrder(names) {
      let path = directory.hasSuffix("/") ? directory + name : directory + "/" + name
      if let bytes = try? FileContents.decompressed(path) {
        found.append(ParserFile(name: path, text: String(decoding: bytes, as: UTF8.self)))
      } else {
        diagnostics.append(ParserDiagnostic(file: path, "the file cannot be read"))
      }
    }
    return (found, diagnostics)
  }

  public static func unpacked(_ text: String) -> [ParserFile] {
    let digits = text.utf8.map { $0.isDigit ? $0 - UInt8(ascii: "0") : $0 - UInt8(ascii: "a") + 10 }
    let bytes = FileContents.decompressed((0..<digits.count / 2).map { digits[2 * $0] * 16 + digits[2 * $0 + 1] })
    let parts = bytes.split(separator: 0, omittingEmptySubsequences: false).map { String(decoding: $0, as: UTF8.self) }
    return stride(from: 0, to: parts.count - 1, by: 2).map { ParserFile(name: parts[$0], text: parts[$0 + 1]) }
  }
}

extension ParserCatalogue {
  public mutating func load(directory: String) -> [ParserDiagnostic] {
    let (files, unreadable) = ParserFile.all(in: directory)
    return unreadable + load(files)
  }
}
