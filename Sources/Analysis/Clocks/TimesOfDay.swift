import Algorithms
import Model

/// Finds marks by time of day, to infer the date of a line that prints none.
struct TimesOfDay {
  private let marks: [Int]
  /// In milliseconds; sorted.
  private let times: [Int]
  /// For each mark, the end of the following ones on the same day.
  private let ends: [Int]

  init(_ moments: [(mark: Int, milliseconds: Int64)]) {
    let inOrder = moments.map { mark, milliseconds in
      let day = milliseconds.floorDivided(by: CivilTime.millisecondsPerDay)
      return (mark: mark, time: Int(milliseconds - day * CivilTime.millisecondsPerDay), day: day)
    }.sorted { ($0.time, $0.mark) < ($1.time, $1.mark) }
    var ends = [Int](repeating: inOrder.count, count: inOrder.count)
    for index in inOrder.indices.dropLast().reversed() {
      ends[index] = inOrder[index].day == inOrder[index + 1].day ? ends[index + 1] : index + 1
    }
    self.ends = ends
    marks = inOrder.map(\.mark)
    times = inOrder.map(\.time)
  }

  /// The first mark between two times of day; nil if there are marks on several days.
  func mark(in span: Range<Int>) -> Int? {
    let first = times.partitioningIndex { $0 >= span.lowerBound }
    let end = times.partitioningIndex { $0 >= span.upperBound }
    return first < end && ends[first] >= end ? marks[first] : nil
  }
}
