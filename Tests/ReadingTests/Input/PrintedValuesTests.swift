import Foundation
import Model
@testable import Reading
import Testing

/// Times and texts as tools print them, with random values: they are read as what was meant.
@Suite struct PrintedValuesTests {
  private static let record = "2025-08-10 21:57:43,740 INFO: no action."

  struct Form: CustomTestStringConvertible {
    var name: String
    /// The step of the printed digits in milliseconds.
    var step: Int64 = 1
    var write: @Sendable (CivilTime, Int64) -> String

    var testDescription: String { name }
  }

  private static func two(_ number: Int) -> String { number < 10 ? "0\(number)" : "\(number)" }

  private static func clock(_ time: CivilTime) -> String { "\(two(time.hour)):\(two(time.minute)):\(two(time.second))" }

  private static func three(_ number: Int) -> String { String("\(1000 + number)".dropFirst()) }

  private static let forms = [
    Form(name: "RFC 3339") { time, _ in
      "\(time.year)-\(two(time.month))-\(two(time.day))T\(clock(time)).\(three(time.millisecond))000001Z"
    },
    Form(name: "a date and a time of day", step: 1000) { time, _ in
      "\(time.year)-\(two(time.month))-\(two(time.day)) \(clock(time))"
    },
    Form(name: "seconds since 1970", step: 1000) { _, milliseconds in "\(milliseconds / 1000)" },
    Form(name: "nanoseconds since 1970") { _, milliseconds in "\(milliseconds)000001" },
    Form(name: "day, month and year", step: 60_000) { time, _ in
      "\(two(time.day)).\(two(time.month)).\(time.year) \(two(time.hour)):\(two(time.minute))"
    },
    Form(name: "month, day and year with AM and PM") { time, _ in
      let hour = time.hour % 12 == 0 ? 12 : time.hour % 12
      let clock = "\(hour):\(two(time.minute)):\(two(time.second)).\(three(time.millisecond))"
      return "\"\(time.month)/\(time.day)/\(time.year), \(clock) \(time.hour < 12 ? "AM" : "PM")\""
    },
  ]

  @Test(arguments: forms)
  func times(form: Form) throws {
    var random = Generator(state: 11)
    let instants = (0..<60).map { _ in Int64.random(in: 1_000_000_000_000..<2_000_000_000_000, using: &random) }
      .sorted()
    let rows = instants.enumerated().map { index, instant in
      "\(form.write(CivilTime(milliseconds: instant), instant)),pg\(index % 2),\"\(Self.record)\"\n"
    }
    let folder = try TemporaryFolder()
    let path = try folder.write("table.csv", "at,who,line\n" + rows.joined())
    var reader = LineReader(plan: InputPlan(paths: [path]))
    var lines: [ReadLine] = []
    while let batch = reader.next() { lines += ReadLine.lines(batch, reader.sources) }
    #expect(lines.map(\.payload) == instants.map { _ in Self.record })
    #expect(lines.map { $0.outer?.milliseconds } == instants.map { $0 / form.step * form.step })
  }

  @Test func textsInObjects() throws {
    var random = Generator(state: 12)
    let characters = Array("ab 0\"\\/{}[],:'äß€𝄞日\u{7F}\u{2028}")
    for _ in 0..<300 {
      let text = String(
        (0..<Int.random(in: 1...40, using: &random)).map { _ in characters.randomElement(using: &random) ?? "a" }
      )
      var escaped = ""
      for unit in text.utf16 {
        // Any character may be written as its number, and some have to be.
        let isPlain = unit < 0x80 && unit != 0x22 && unit != 0x5C && Bool.random(using: &random)
        escaped +=
          isPlain ? String(UnicodeScalar(UInt8(unit))) : "\\u" + String(0x10000 + Int(unit), radix: 16).dropFirst()
      }
      let line = #"{"log":"x\#(escaped)x\n","stream":"stdout","time":"2025-08-10T21:57:43.742913446Z"}"#
      #expect(ReadLine.read(line).map(\.payload) == ["x\(text)x"])
    }
  }
}
