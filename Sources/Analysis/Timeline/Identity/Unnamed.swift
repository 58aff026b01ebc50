import Model

/// Words for members whose names do not appear in the log.
public enum Unnamed {
  /// The member that led before a standby was promoted.
  static let formerPrimary = "the former primary"
  /// The member that won the race for the leader lock.
  static let successor = "another member"
  /// The server whose log this is.
  public static let server = "the server"

  private static let all: Set<String> = [formerPrimary, successor, server]

  /// The name of a member, or nil if it has none.
  public static func name(_ member: String?) -> String? {
    member.flatMap { all.contains($0) ? nil : $0 }
  }

  /// The sentence with a capital letter, if it begins with one of these words and not with a name.
  public static func capitalised(_ sentence: String) -> String {
    all.contains { sentence.hasPrefix($0) } ? sentence.capitalised : sentence
  }
}
