/// Metrics in the text format of Prometheus (version 0.0.4).
public struct MetricsPage: Sendable, Hashable {
  public typealias Sample = (labels: KeyValuePairs<String, String>, value: Double)

  public private(set) var text = ""

  public init() {}

  public mutating func counter(_ name: String, _ help: String, _ samples: [Sample]) {
    family(name, help, "counter", samples)
  }

  public mutating func gauge(_ name: String, _ help: String, _ samples: [Sample]) {
    family(name, help, "gauge", samples)
  }

  private mutating func family(_ name: String, _ help: String, _ kind: String, _ samples: [Sample]) {
    text += "# HELP \(name) \(help)\n# TYPE \(name) \(kind)\n"
    for sample in samples {
      let labels = sample.labels.map { "\($0.key)=\"\(Self.escaped($0.value))\"" }.joined(separator: ",")
      text += labels.isEmpty ? name : "\(name){\(labels)}"
      text += " \(Self.number(sample.value))\n"
    }
  }

  /// Escapes backslash, quote and line feed; the format has no escapes for other control characters.
  private static func escaped(_ value: String) -> String {
    var result = ""
    for scalar in value.unicodeScalars.prefix(200) {
      switch scalar {
      case "\\": result += "\\\\"
      case "\"": result += "\\\""
      case "\n": result += "\\n"
      case _ where scalar.value < 0x20 || scalar.value == 0x7F: result += "?"
      default: result.unicodeScalars.append(scalar)
      }
    }
    return result
  }

  private static func number(_ value: Double) -> String {
    if value.isNaN { return "NaN" }
    if value.isInfinite { return value > 0 ? "+Inf" : "-Inf" }
    return value == value.rounded() && abs(value) < 1e15 ? String(Int(value)) : String(value)
  }
}
