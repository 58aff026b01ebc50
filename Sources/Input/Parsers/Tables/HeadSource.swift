import CByteScan
import Vocabulary

extension ParserCatalogue {
  /// Swift source of an array's elements: a function for each head, or `nil` if `head_steps.h` lacks a step for it.
  public var headFunctions: String {
    let functions = components.enumerated().flatMap { number, component in
      component.heads.enumerated().map { index, head in
        guard let condition = Self.condition(for: head.steps, component.levels) else { return "nil" }
        // Swift does not inline into a function with the C calling convention, so that one calls another.
        return """
          {
            @inline(never) func fits(_ start: UnsafePointer<UInt8>?, _ minute: UnsafePointer<time_cache>?,
              _ fit: UnsafeMutablePointer<head_fit>?) -> Int32 {
              var c = head_begin(start, minute, fit)
              return \(condition) ? message\(number)(c.p, c.level, \(index)) : Int32(HEAD_MISMATCH)
            }
            return fits($0, $1, $2)
          }
          """
      }
    }
    return functions.joined(separator: ",\n")
  }

  private static func condition(for steps: [LayoutStep], _ levels: [LevelWord]) -> String? {
    // Literals and the blanks between them are compared together.
    var (conditions, text): ([String], [UInt8]) = (steps.contains { $0.isTime } ? [] : ["head_untimed(&c)"], [])
    for (index, step) in steps.enumerated() {
      text += step.bytes
      let isZone = step.is(LAYOUT_ZONE) && index > 0 && steps[index - 1].is(LAYOUT_DATE_TIME, LAYOUT_CLOCK)
      if isZone || step.is(LAYOUT_LOOSE_DAY) && index > 0 && steps[index - 1].is(LAYOUT_MONTH_NAME) {
        // The time's step reads the zone, and the month's the day.
        text = []
      } else if !step.is(LAYOUT_LITERAL, LAYOUT_BLANKS) {
        conditions += stride(from: 0, to: text.count, by: 8).map {
          "head_literal(&c, \(text.word(from: $0)), \(min(8, text.count - $0)))"
        }
        if text.last == .blank, step.takesAnything, !step.is(LAYOUT_FIELD) { conditions.append("head_more_blanks(&c)") }
        guard let condition = condition(at: index, of: steps, levels) else { return nil }
        conditions.append(condition)
        text = []
      }
      if step.takes_blanks { text.append(.blank) }
    }
    return steps.isEmpty ? nil : conditions.joined(separator: " && ")
  }

  private static func condition(at index: Int, of steps: [LayoutStep], _ levels: [LevelWord]) -> String? {
    let (step, next) = (steps[index], steps[min(index + 1, steps.count - 1)])
    let stop = step.takes_blanks || next.is(LAYOUT_BLANKS) ? .blank : next.bytes.first
    let hasTime = steps[..<index].contains { $0.isTime }
    let times = steps.filter(\.isTime)
    let isSyslogTime =
      times.count == 3 && times[0].is(LAYOUT_MONTH_NAME) && times[0].takes_blanks
      && times[1].is(LAYOUT_LOOSE_DAY) && times[2].is(LAYOUT_CLOCK)
    let followsField = index > 1 && steps[index - 2].is(LAYOUT_FIELD) && steps[index - 1].is(LAYOUT_LITERAL)
    let blanks = followsField ? steps[index - 2..<index].count(where: \.takes_blanks) : -1
    let rest =
      "\(step.fraction_mark), \(step.is_fraction_optional), \(!next.is(LAYOUT_ZONE) ? -1 : step.takes_blanks ? 1 : 0)"
    switch layout_kind(UInt32(step.kind)) {
    case LAYOUT_DATE_TIME where !hasTime: return "head_date_time(&c, \(step.number), \(step.text), \(rest))"
    case LAYOUT_MONTH_NAME where isSyslogTime: return "head_month_day(&c)"
    case LAYOUT_CLOCK where !hasTime || isSyslogTime: return "head_clock(&c, \(rest))"
    case LAYOUT_LEVEL where stop?.isLetterByte == false: return condition(for: levels)
    case LAYOUT_PID: return "head_pid(&c)"
    case LAYOUT_FIELD: return stop.map { "head_text(&c, \(blanks), \($0))" }
    case LAYOUT_SKIP where next.is(LAYOUT_LEVEL):
      return levels.allSatisfy { $0.word.utf8.first.map { $0.isCapital || $0 >= 0x80 } == true }
        ? "head_skip_to_level(&c)" : nil
    case LAYOUT_SKIP: return stop.map { "head_skip_to(&c, \($0))" }
    case LAYOUT_MESSAGE: return "head_message(&c)"
    default: return nil
    }
  }

  /// Compares the usual level words in turn, except those that are a prefix of another.
  private static func condition(for levels: [LevelWord]) -> String? {
    let words = levels.enumerated().map { (text: Array($1.word.utf8), level: $1.level, index: $0) }
    let clear = words.filter { word in
      word.text.count <= 16 && word.level != .debug && words.count { $0.text.starts(with: word.text) } == 1
    }
    let comparisons = clear.prefix(12).sorted { $0.level < $1.level }.map { text, _, index in
      "head_is_level(&c, \(text.word(from: 0)), \(text.word(from: 8)), \(text.count), \(index))"
    }
    return comparisons.isEmpty ? nil : "(" + comparisons.joined(separator: " || ") + ")"
  }
}
