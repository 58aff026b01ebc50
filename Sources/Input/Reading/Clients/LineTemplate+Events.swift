import Model

extension LineTemplate {
  init(of event: Event) {
    var stamps = StampReader()
    let bytes = Array(event.text.utf8)
    self.init(bytes.span, without: LooseTime(in: bytes.span, &stamps)?.range)
  }

  /// Equal for the lines that tell of one kind of success; those that say so may name any user or product.
  static func series(saysWrite: Bool, saysRead: Bool, isTotal: Bool) -> UInt64 {
    [saysWrite, saysRead, isTotal].reduce(1) { $0 * 2 + ($1 ? 1 : 0) }
  }

  static func series(of success: Event) -> UInt64 {
    guard success.shows(.saysSuccess) || success.shows(.goodTotal) else { return LineTemplate(of: success).words }
    return series(
      saysWrite: success.shows(.saysWrite),
      saysRead: success.shows(.saysRead),
      isTotal: success.shows(.goodTotal)
    )
  }
}
