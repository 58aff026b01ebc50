import FoundationEssentials
import Hashing
import Model

/// Maps names to pseudonyms.
///
/// A redacted log must give the same report, so a pseudonym looks like the original: hosts become words, IP addresses
/// become addresses from reserved blocks (240.0.0.0/4, RFC 1112; 2001:db8::/32, RFC 3849).
struct Pseudonyms {
  private let key: [UInt8]?
  private var names: [ArraySlice<UInt8>: String] = [:]
  /// For the first word of each name, the lengths of the names that begin with it, longest first.
  private var lengths: [ArraySlice<UInt8>: [Int]] = [:]
  private var addresses: [String: String] = [:]

  /// Assigns a pseudonym to every collected name that is to be hidden.
  init(_ collector: NameCollector, plan: RedactionPlan) {
    key = plan.key.map { Array($0.utf8) }
    var given: [String: String] = [:]
    for kind in NameKind.allCases where plan.hidden.contains(kind.redactable) {
      let names = (collector.names[kind] ?? []).filter { given[$0] == nil }.sorted()
      for (name, pseudonym) in pseudonyms(of: Self.roots(names, known: given), kind: kind) { given[name] = pseudonym }
    }
    addresses = given.filter { AddressScanner.isAddress($0.key) }
    addForms(&given)
    for (name, pseudonym) in given where addresses[name] == nil { add(name, pseudonym) }
    if plan.hidden.contains(.names) {
      for path in collector.paths { add(path, self.pseudonym(ofPath: path)) }
    }
  }

  // MARK: - Replacing

  func replacingNames(in text: String, andAddresses hidesAddresses: Bool = false) -> String {
    var text = ByteText(text)
    var replacements: [Replacement] = []
    var index = 0
    while index < text.count {
      if let found = match(in: text, at: index) {
        let end = Self.endOfDomain(text, from: index + found.length)
        let domain = end > index + found.length ? ".example" : ""
        replacements.append(Replacement(range: index..<end, replacement: found.pseudonym + domain))
        index = end
      } else if hidesAddresses, let address = AddressScanner.address(in: text, at: index) {
        replacements.append(
          Replacement(range: address, replacement: addresses[text.text(address)] ?? Self.unknownAddress)
        )
        index = address.upperBound
      } else {
        index += 1
      }
    }
    text.replace(replacements)
    return text.text
  }

  /// The longest name at `index`, and its pseudonym.
  private func match(in text: ByteText, at index: Int) -> (length: Int, pseudonym: String)? {
    guard text.isBoundary(index), let lengths = lengths[text.firstWord(from: index)] else { return nil }
    for length in lengths where index + length <= text.count && text.isBoundary(index + length) {
      if let pseudonym = names[text.bytes[index..<index + length]] { return (length, pseudonym) }
    }
    return nil
  }

  /// Includes the domain after a host name, but not a file extension.
  private static func endOfDomain(_ text: ByteText, from start: Int) -> Int {
    var end = start
    var last = start..<start
    while text.at(end) == .dot, ByteText.isLetter(text.at(end + 1)) {
      var index = end + 1
      while ByteText.isWord(text.at(index)) || text.at(index) == UInt8(ascii: "-") { index += 1 }
      last = end + 1..<index
      end = index
    }
    return fileEndings.contains(text.text(last)) ? start : end
  }

  static let fileEndings: Set<String> = [
    "log", "gz", "zst", "json", "jsonl", "csv", "txt", "out", "err", "conf", "yml", "yaml", "py", "go", "c", "history",
    "service", "pid", "old", "backup", "sql", "example",
  ]

  /// The pseudonym of an address that was not collected.
  private static let unknownAddress = "240.255.255.255"

  // MARK: - Assigning

  private func pseudonyms(of names: [String], kind: NameKind) -> [(String, String)] {
    var counts: [String: Int] = [:]
    let digits = String(names.count).count
    return names.map { name in
      let lead = kind.lead(for: name)
      counts[lead, default: 0] += 1
      return (name, pseudonym(of: name, kind: kind, lead: lead, number: counts[lead] ?? 1, digits: digits))
    }
  }

  private func pseudonym(of name: String, kind: NameKind, lead: String, number: Int, digits: Int) -> String {
    let digest = key.map { SHA256.hmac("\(kind.rawValue)|\(name)".utf8, key: $0) }
    switch kind {
    case .address: return Self.address(digest, number: number, isIPv6: name.contains(":"))
    case .number:
      let figure = digest.map { $0.prefix(7).reduce(0) { $0 << 8 | Int($1) } } ?? number
      let length = max(1, name.utf8.count - 1)
      return "9" + figure.digits(length).suffix(length)
    case .cluster, .node, .database, .user:
      let mark = digest.map { String(decoding: $0.prefix(4).flatMap(Self.letters), as: UTF8.self) }
      return "\(lead)-" + (mark ?? number.digits(digits))
    }
  }

  private static func address(_ digest: [UInt8]?, number: Int, isIPv6: Bool) -> String {
    if isIPv6 {
      let groups = digest.map { bytes in
        stride(from: 0, to: 8, by: 2).map { String(Int(bytes[$0]) << 8 | Int(bytes[$0 + 1]), radix: 16) }
      }
      return groups.map { "2001:db8:\($0.joined(separator: ":")):0:1" } ?? "2001:db8::\(String(number, radix: 16))"
    }
    if let digest { return "\(240 + Int(digest[0] % 15)).\(digest[1]).\(digest[2]).\(digest[3])" }
    return "240.\(number >> 16 & 255).\(number >> 8 & 255).\(number & 255)"
  }

  /// Two letters per byte: digits could be mistaken for a date or counter.
  private static func letters(_ byte: UInt8) -> [UInt8] { [0x61 + byte >> 4, 0x61 + byte & 15] }

  // MARK: - Variants of a name

  /// Leaves out names that extend another one by a number or domain, such as `pg1-0` or `pg1.example.org`.
  private static func roots(_ names: [String], known: [String: String]) -> [String] {
    let all = Set(names).union(known.keys)
    return names.filter { name in
      !name.indices.contains { index in
        guard name[index] == "-" || name[index] == ".", all.contains(String(name[..<index])) else { return false }
        let rest = name[name.index(after: index)...]
        return name[index] == "." || !rest.isEmpty && rest.allSatisfy { $0.isASCII && $0.isNumber }
      }
    }
  }

  /// Patroni names slots after members, with underscores (`slot_name_from_member_name` in `patroni/utils.py`).
  private func addForms(_ given: inout [String: String]) {
    for (name, pseudonym) in given.sorted(by: { $0.key < $1.key }) where name.contains("-") || name.contains(".") {
      let slot = Self.slotName(name)
      if given[slot] == nil, !AddressScanner.isAddress(name) { given[slot] = Self.slotName(pseudonym) }
    }
  }

  private static func slotName(_ name: String) -> String {
    String(name.lowercased().map { $0 == "-" || $0 == "." ? "_" : $0 })
  }

  /// Folders may identify somebody, so only the redacted file name is kept.
  private func pseudonym(ofPath path: String) -> String {
    let file = String(path.split(separator: "/").last ?? "log")
    return CasePaths.hidingWords(of: file, in: replacingNames(in: file))
  }

  private mutating func add(_ name: String, _ pseudonym: String) {
    let text = ByteText(name)
    guard text.count > 0 else { return }
    names[text.bytes[...]] = pseudonym
    let word = text.firstWord(from: 0)
    let known = lengths[word] ?? []
    if !known.contains(text.count) { lengths[word] = (known + [text.count]).sorted(by: >) }
  }
}

extension NameKind {
  /// The value of `--redact` that hides this kind.
  var redactable: Redactable {
    switch self {
    case .cluster, .node, .database, .number: .names
    case .user: .users
    case .address: .addresses
    }
  }
}
