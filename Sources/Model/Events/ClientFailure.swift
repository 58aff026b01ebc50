/// The ports by which a bare address is taken for the cluster's.
public enum DatabasePort {
  /// Whether it is that of PostgreSQL or PgBouncer, also with a digit added as in published ports: 15432, 54320.
  public static func isOfPostgres(_ port: Int) -> Bool {
    [port, port % 10_000, port / 10].contains { [5432, 5433, 6432].contains($0) }
  }

  /// Patroni's examples let HAProxy listen on 5000 and 5001, but so do many web servers.
  public static func isUsual(_ port: Int) -> Bool { isOfPostgres(port) || port == 5000 || port == 5001 }
}

/// What the server has said in a client's failure.
extension Event {
  /// Whether the server has refused this client's login, so that it runs and can be reached.
  package var isRefusedLogin: Bool { shows(.loginRefused) && (!shows(.serverUnavailable) || shows(.ownLimit)) }

  /// Whether the failure is an answer that only a working server gives.
  package var isAnswerOfServer: Bool {
    kind.isClientFailure && (isRefusedLogin || shows(.statementError) && !shows(.serverUnavailable))
  }

  /// The words of that answer.
  package var answerOfServer: String? {
    let words: String? = traits[.loginRefused] ?? traits[.statementError]
    return isAnswerOfServer && words?.isEmpty == false ? words : nil
  }

  /// Whether the answer concerns one statement or session, and is no trouble that others would meet, too.
  package var isStatementError: Bool {
    let shared: [Trait] = [
      .loginRefused, .statementCanceled, .outOfMemory, .outOfDescriptors, .storageFailed, .dataDamaged,
    ]
    return isAnswerOfServer && !shared.contains(where: shows)
  }

  /// The port that a client's failure names.
  package var namedPort: Int? { traits[.namesPort].flatMap { Int($0) } }
}
