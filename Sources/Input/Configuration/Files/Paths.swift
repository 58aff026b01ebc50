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

  /// The folder that stands for the host of a file: the one above its `/etc`, or else its own.
  var host: String { firstRange(of: "/etc/").map { String(self[..<$0.lowerBound]) } ?? folder }

  var isTemplateName: Bool { ["in", "j2", "tmpl", "tpl", "template"].contains { hasSuffix("." + $0) } }
  var isDockerfileName: Bool { fileName.lowercased().contains("dockerfile") }
  var isYAMLName: Bool { hasSuffix(".yml") || hasSuffix(".yaml") }

  /// Whether it means nothing to a shell, to SQL or as an option.
  var isPlain: Bool {
    !hasPrefix("-") && allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "._-/:,".contains($0)) }
  }
}

extension Array {
  /// All that share the longest beginning with a path.
  func nearest(to path: String, by location: (Element) -> String) -> [Element] {
    let lengths = map { location($0).nearness(to: path) }
    let longest = lengths.max()
    return zip(self, lengths).filter { $1 == longest }.map(\.0)
  }
}

extension Document.Origin {
  private static let copyWords = Set(
    "bak backup backups bk old orig save dpkg ucf rpmsave rpmnew rpmorig disabled example sample dist".words
  )

  /// `path` begins below the folder that the user has named.
  public init(foundAt path: Substring) {
    let endings = path.fileName.lowercased().split(separator: ".").dropFirst()
    let words = endings.flatMap { $0.split { !$0.isLetter } }
    let isDated = endings.drop { !["yml", "yaml", "cfg", "ini", "conf", "json"].contains(where: $0.hasPrefix) }
      .contains { $0 != "j2" && $0.contains(where: \.isNumber) }
    let isPutAside = path.folder.split(separator: "/").contains {
      ["bak", "backup", "backups", "old"].contains($0.split(separator: ".").last)
    }
    self =
      path.hasSuffix("~") || isDated || isPutAside || words.contains { Self.copyWords.contains(String($0)) }
      ? .copy : .found
  }
}
