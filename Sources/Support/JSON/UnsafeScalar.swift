extension Unicode.Scalar {
  /// Whether a terminal could act on the scalar instead of showing it.
  ///
  /// These are controls, format characters, line separators and unassigned scalars.
  public var isUnsafe: Bool {
    if value < 0x7F { return value < 0x20 }
    switch properties.generalCategory {
    case .control, .format, .lineSeparator, .paragraphSeparator, .surrogate, .unassigned: return true
    default: return false
    }
  }
}
