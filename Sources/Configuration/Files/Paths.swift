extension StringProtocol {
  var fileName: String { String(split(separator: "/").last ?? "") }
  var folder: String { String(dropLast(fileName.count)) }
}

extension String {
  /// From the root, without `.` and `..`.
  func resolved(in folder: String) -> String {
    var parts: [Substring] = []
    for part in (hasPrefix("/") ? self : folder + "/" + self).split(separator: "/") where part != "." {
      if part == ".." { _ = parts.popLast() } else { parts.append(part) }
    }
    return parts.map { "/" + $0 }.joined()
  }

  /// Whether it is the resolved path `other`, or lies below it.
  func isWithin(_ other: String) -> Bool { (self + "/").hasPrefix(other + "/") }

  /// The number of names with which both paths begin.
  func nearness(to other: String) -> Int {
    zip(split(separator: "/"), other.split(separator: "/")).prefix { $0 == $1 }.count
  }

  var isYAMLName: Bool { hasSuffix(".yml") || hasSuffix(".yaml") }

  /// Whether it means nothing to a shell, to SQL or as an option.
  var isPlain: Bool {
    !hasPrefix("-") && allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "._-/:,".contains($0)) }
  }
}
