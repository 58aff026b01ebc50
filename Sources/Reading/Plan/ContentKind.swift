enum ContentKind {
  case text, archive, journal, document, binary

  /// A few NULs are no reason to refuse a log.
  init(_ head: ArraySlice<UInt8>) {
    if head.starts(with: "LPKSHHRH".utf8) {
      self = .journal
    } else if head.starts(with: "{\\rtf".utf8) {
      self = .document
    } else if head.starts(with: "PK\u{3}\u{4}".utf8) || head.dropFirst(257).starts(with: "ustar".utf8)
      || head.starts(with: [0x37, 0x7A, 0xBC, 0xAF, 0x27, 0x1C])
    {
      // Zip, tar and 7z.
      self = .archive
    } else {
      // Of random bytes, one in ten is a control character.
      let sample = head.prefix(4096)
      let controls = sample.count { $0 < 0x20 && !(0x08...0x0D).contains($0) && $0 != 0x1B }
      self = controls * 20 > sample.count && TransferFormat(head) == nil ? .binary : .text
    }
  }

  /// Nil for text.
  var obstacle: FileError? {
    switch self {
    case .text: nil
    case .archive: FileError(reason: "this is an archive", help: "give its path, since it is not read from a pipe")
    case .journal:
      FileError(
        reason: "this is a binary journal of systemd",
        help: "print it: journalctl --file FILE -o json | failscope analyze -"
      )
    case .document: FileError(reason: "this is a document of a word processor", help: "save it as text")
    case .binary: FileError(reason: "this is no text", help: "give text logs, or .gz or .zst of them")
    }
  }
}
