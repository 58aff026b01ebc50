extension FileError {
  static let archive = FileError(reason: "this is an archive", help: "give its path, since it is not read from a pipe")
  static let binary = FileError(reason: "this is no text", help: "give text logs, or .gz or .zst of them")
  static let mixedForms = FileError(reason: "a part in another form is not read", help: "give joined files one by one")
  static let large7z = FileError(
    reason: "a 7z of over 64 MB is not read inside an archive",
    help: "unpack that archive"
  )

  /// Why a file that begins so is not read as text; a few NULs are no reason to refuse a log.
  static func obstacle(in head: ArraySlice<UInt8>) -> FileError? {
    if head.starts(with: "LPKSHHRH".utf8) {
      let help = "print it: journalctl --file FILE -o json | failscope analyze -"
      return FileError(reason: "this is a binary journal of systemd", help: help)
    }
    if head.starts(with: "{\\rtf".utf8) {
      return FileError(reason: "this is a document of a word processor", help: "save it as text")
    }
    let isZipOr7z = head.starts(with: "PK\u{3}\u{4}".utf8) || head.starts(with: ArchiveReader.sevenZip)
    if isZipOr7z || head.dropFirst(257).starts(with: "ustar".utf8) { return .archive }
    // Of random bytes, one in ten is a control character.
    let sample = head.prefix(4096)
    let controls = sample.count { $0 < 0x20 && !(0x08...0x0D).contains($0) && $0 != 0x1B }
    return controls * 20 > sample.count && TransferFormat(head) == nil ? .binary : nil
  }
}
