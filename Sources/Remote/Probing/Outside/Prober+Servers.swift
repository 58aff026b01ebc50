public import Postgres
import Model
public import ClusterFacts

extension Prober {
  func ask(_ server: Server) async -> ServerAnswers {
    var answers = ServerAnswers(place: server.connection.place, givenName: server.name)
    do throws(PostgresError) {
      let target = server.connection.settingSession(ServerQuestions.session(milliseconds: timeout * 1000))
      let connection = try await Connection.open(target, timeout: .seconds(timeout))
      try await queryFacts(connection, into: &answers)
      await connection.close()
    } catch {
      answers.unanswered = Unanswered(error)
    }
    return answers
  }

  private func queryFacts(_ connection: Connection, into answers: inout ServerAnswers) async throws(PostgresError) {
    let start = ContinuousClock.now
    guard let json = try await queryJSON(ServerQuestions.facts, from: connection),
      var facts = ServerReader.facts(json)
    else {
      answers.unanswered = Unanswered(.unwilling, "this is not a PostgreSQL server")
      return
    }
    facts.answeredIn = (ContinuousClock.now - start) / .seconds(1)
    do throws(PostgresError) {
      if let json = try await queryJSON(ServerQuestions.controlData, from: connection) {
        ServerReader.addControlData(json, to: &facts)
      }
    } catch {
      answers.missing = "\(error.reason); grant pg_monitor to the role"
    }
    facts.clockOffset = await clockOffset(connection)
    answers.facts = facts
  }

  private func queryJSON(_ statement: String, from connection: Connection) async throws(PostgresError) -> JSONValue? {
    let rows = try await connection.query(statement, timeout: .seconds(timeout))
    guard let text = rows.value(0), text.utf8.count <= Self.maxResponseBytes else { return nil }
    return JSONValue(parsing: text.utf8)
  }

  private static let maxResponseBytes = 4 << 20

  /// Bounds the server's clock offset by the round trip, using the fastest of three queries.
  private func clockOffset(_ connection: Connection) async -> ClosedRange<Double>? {
    var best: ClosedRange<Double>?
    for _ in 0..<3 {
      let before = now()
      guard let rows = try? await connection.query(ServerQuestions.clock, timeout: .seconds(timeout)),
        let text = rows.value(0), let milliseconds = Int64(text)
      else { return best }
      let after = now()
      let serverTime = Instant(milliseconds: milliseconds)
      // Both clocks are read in whole milliseconds.
      let (low, high) = (serverTime.seconds(since: after) - 0.001, serverTime.seconds(since: before) + 0.001)
      guard low <= high else { continue }
      if let known = best, known.upperBound - known.lowerBound <= high - low { continue }
      best = low...high
    }
    return best
  }
}

extension ConnectionString {
  /// The server's address, to be printed.
  public var place: Place {
    Place(host: self["host"] ?? self["hostaddr"] ?? "local socket", port: self["port"].flatMap { Int($0) } ?? 5432)
  }

  /// libpq would connect to only one of several hosts.
  public var hasSeveralHosts: Bool { (self["host"] ?? self["hostaddr"] ?? "").contains(",") }
}

extension Unanswered {
  init(_ error: PostgresError) {
    self.init(Self.failure(of: error), error.reason)
  }

  private static func failure(of error: PostgresError) -> AskingFailure {
    let report = error.report
    if report.isTimeout { return .silent }
    if report.sqlState != nil { return .unwilling }
    if report.message.contains("Connection refused") { return .refused }
    // libpq's messages if a server answers, but refuses the login (fe-connect.c, fe-auth.c, fe-secure.c).
    let loginErrors = ["SSL", "password", "authentication", "certificate", "GSS"]
    return loginErrors.contains { report.message.contains($0) } ? .unwilling : .silent
  }
}
