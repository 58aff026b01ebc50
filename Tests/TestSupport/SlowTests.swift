import Foundation
public import Testing

/// Marks a test that `make test` leaves to `make test-slow`, as a whole or for most of its cases.
public struct SlowTests: TestTrait, SuiteTrait {
  public static let areOn: Bool = ProcessInfo.processInfo.environment["FAILSCOPE_SLOW_TESTS"] == "1"

  fileprivate let runsSample: Bool

  public var isRecursive: Bool { true }

  public func prepare(for test: Test) async throws {
    guard !Self.areOn, !test.isSuite else { return }
    // Swift Testing cannot select by trait, so scripts/run-tests makes its filter from these lines.
    print("Left to the slow tests: \(test.id)")
    try await ConditionTrait.enabled(if: runsSample, "`make test-slow` runs it").prepare(for: test)
  }
}

extension Testing.Trait where Self == SlowTests {
  /// Takes many seconds, or needs a server, a right or a program that a build does not need.
  public static var slow: Self { Self(runsSample: false) }

  /// Takes its cases from `sample(_:)`.
  public static var sweep: Self { Self(runsSample: true) }
}

extension Sequence {
  /// All elements in the slow tests, else `count` of them, which are the same in each run.
  ///
  /// The test needs the trait `sweep`, without which the slow tests leave it out.
  public func sample(_ count: Int, seed: UInt64 = 1) -> [Element] {
    guard !SlowTests.areOn else { return Array(self) }
    var generator = SeededGenerator(seed: seed)
    return enumerated().shuffled(using: &generator).prefix(count).sorted { $0.offset < $1.offset }.map(\.element)
  }
}
