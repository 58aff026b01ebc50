import TestSupport
import Testing

/// The recorded reports in the folder `Golden`.
enum GoldenFile {
  static func expect(_ text: String, is name: String, sourceLocation: SourceLocation = #_sourceLocation) {
    let difference = GoldenText("Tests/ReportingTests/Golden/\(name)").difference(from: text)
    #expect(difference == nil, sourceLocation: sourceLocation)
  }
}
