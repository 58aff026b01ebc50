extension FileError {
  static let archive = FileError(reason: "this is an archive", help: "give its path, since it is not read from a pipe")
  package static let report = FileError(
    reason: "this is a report",
    help: "give the logs, or read it with 'failscope stats' or 'failscope diff'"
  )
  static let binary = FileError(reason: "this is no text", help: "give text logs, or .gz or .zst of them")
  static let mixedForms = FileError(reason: "a part in another form is not read", help: "give joined files one by one")
  static let lostSeconds = FileError(
    reason: "it was saved by a spreadsheet, which has removed the seconds from its times",
    help: "give the log as it was written"
  )
  static let slackSnippet = FileError(
    reason: "a file that was attached in Slack is not in the export",
    help: "download it, and give that"
  )
  static let large7z = FileError(reason: "a 7z of over 64 MB is not read in an archive", help: "unpack that archive")

  private static let unreadable = [
    "LPKSHHRH": (
      "a binary journal of systemd", "print it: journalctl --file FILE -o json | failscope analyze -", false
    ),
    "{\\rtf": ("a document of a word processor", "save it as text", true),
    "%PDF-": ("a PDF document", "save it as text", true),
    "Rar!\u{1A}": ("a RAR archive", "unpack it and give the folder", false),
  ]
  /// An office file is a zip whose first file has such a name.
  private static let officeParts = ["[Content_Types]", "_rels/", "docProps/", "word/", "xl/", "mimetype"]

  /// The complaint about a zip or 7z archive in the decoded text of a mail; nil if there is none.
  static func attachment(in text: [UInt8]) -> FileError? {
    guard text.indices.contains(where: { ArchiveReader.beginsZipOr7z(text[$0...]) }) else { return nil }
    return FileError(reason: "an attached archive is not read", help: "save it as a file, and give that")
  }

  /// Why a file that begins so is not read as text; NULs, which a crash leaves in any log, do not count.
  static func obstacle(in head: ArraySlice<UInt8>) -> FileError? {
    for (start, (kind, help, isDocument)) in unreadable where head.starts(with: start.utf8) {
      return FileError(reason: "this is \(kind)", help: help, isDocument: isDocument)
    }
    if head.starts(with: "PK\u{3}\u{4}".utf8) {
      let isOffice = officeParts.contains { head.dropFirst(30).starts(with: $0.utf8) }
      return isOffice
        ? FileError(reason: "this is an office file", help: "save it as CSV or text", isDocument: true) : .archive
    }
    if head.starts(with: ArchiveReader.sevenZip) || head.dropFirst(257).starts(with: "ustar".utf8) { return .archive }
    // Of random bytes, one in ten is a control character.
    let sample = Array(head.lazy.filter { $0 != 0 }.prefix(4096))
    let controls = sample.count { $0 < 0x20 && !(0x08...0x0D).contains($0) && $0 != 0x1B }
    let isBinary: Bool = controls * 20 > sample.count || sample.isEmpty && !head.isEmpty
    return isBinary && TransferFormat(head) == nil ? .binary : nil
  }
}
