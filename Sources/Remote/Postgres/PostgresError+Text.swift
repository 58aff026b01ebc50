extension PostgresError.Report {
  /// Finds SQLSTATE and message in libpq's text for a failed connection.
  ///
  /// It looks like `connection to server at "pg1" (10.0.0.1), port 5432 failed: FATAL:  57P03: the database system is
  /// starting up`, followed by lines such as `DETAIL:`, for each address that was tried (`pqBuildErrorMessage3` in
  /// fe-protocol3.c, `emitHostIdentityInfo` in fe-connect.c).
  init(errorText text: String) {
    let lines = text.split(whereSeparator: \.isNewline).filter { line in
      !line.hasPrefix("\t") && !Self.detailPrefixes.contains { line.hasPrefix($0) }
    }
    let whole = Substring(lines.last ?? "no reason was given")
    var line = whole
    if line.hasPrefix("connection to server"), let attempt = line.firstRange(of: " failed: ") {
      line = line[attempt.upperBound...]
    }
    var state: Substring?
    if let severity = line.firstRange(of: ":  "), line[..<severity.lowerBound].allSatisfy(\.isLetter) {
      line = line[severity.upperBound...]
      let code = line.prefix(5)
      if code.allSatisfy({ $0.isASCII && ($0.isNumber || $0.isUppercase) }), line.dropFirst(5).hasPrefix(": ") {
        state = code
        line = line.dropFirst(7)
      }
    } else if whole.hasPrefix("connection to server on socket") {
      // The OS error alone does not say which socket is missing.
      line = whole
    }
    self.init(sqlState: state.map(String.init), message: String(line))
  }

  private static let detailPrefixes = ["DETAIL:", "HINT:", "LOCATION:", "CONTEXT:", "STATEMENT:"]
}
