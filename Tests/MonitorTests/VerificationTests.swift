@testable import Postgres
@testable import Monitor
import Testing

@Suite("Comparing the table with the server's answers")
struct VerificationTests {
  private static let report = PostgresError.Report(message: "…")

  private static var ledger: Ledger {
    var ledger = Ledger()
    let writes: [Result<Int, PostgresError>] = [
      .success(11), .failure(.refused(report)), .failure(.interrupted(report)), .success(13),
    ]
    for write in writes { _ = ledger.note(write) }
    return ledger
  }

  private func verification(_ rows: [(attempt: Int, id: Int)]) -> Verification {
    Verification(
      Self.ledger,
      with: StoredRows(rows: rows.map { StoredRows.Row(attempt: $0.attempt, id: $0.id, data: "row \($0.id)") })
    )
  }

  @Test("the result is clean if all confirmed writes are there, with or without one of unknown outcome")
  func clean() {
    #expect(verification([(1, 11), (4, 13)]).isClean)
    let withUnknown = verification([(1, 11), (3, 12), (4, 13)])
    #expect(withUnknown.isClean)
    #expect(withUnknown.phantoms.map(\.reason) == [.unknownOutcome])
    #expect(withUnknown.found == 2)
  }

  @Test("a confirmed write that is missing is lost")
  func lost() {
    let verification = verification([(4, 13)])
    #expect(!verification.isClean)
    #expect(verification.lost.map(\.id) == [11])
    #expect(verification.lost.map(\.data) == ["Test data #1"])
    #expect(verification.found == 1)
  }

  @Test("a write that is there twice is duplicated")
  func duplicated() {
    let verification = verification([(1, 11), (1, 20), (4, 13)])
    #expect(!verification.isClean)
    #expect(verification.duplicated.map(\.ids) == [[11, 20]])
    #expect(verification.lost.isEmpty)
  }

  @Test("refused writes that are there, and rows that were never sent, are phantoms")
  func phantoms() {
    let verification = verification([(1, 11), (2, 12), (4, 13), (5, 14)])
    #expect(!verification.isClean)
    #expect(verification.phantoms.map(\.reason) == [.refused, .neverSent])
    #expect(verification.phantoms.map(\.id) == [12, 14])
  }

  @Test("the number in the text skips refused writes, that of the attempt does not")
  func numbering() {
    let next = Self.ledger.nextRow(of: "run")
    #expect(next.attempt == 5)
    #expect(next.data == "Test data #4")
  }

  @Test("the first success says how many failures came before it")
  func restored() {
    var ledger = Ledger()
    #expect(ledger.note(.success(1)) == nil)
    _ = ledger.note(Result<Int, PostgresError>.failure(.notConnected(Self.report)))
    ledger.note(Result<TableContent, PostgresError>.failure(.interrupted(Self.report)))
    #expect(ledger.note(.success(2)) == 2)
    #expect(ledger.note(.success(3)) == nil)
  }
}
