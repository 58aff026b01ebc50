package import Model
import Platform

extension HostAddress {
  /// Throws `Failure` for one that is malformed.
  package static func all(in paths: [String]) throws -> [HostAddress] {
    try paths.filter(isAddress).distinct.map { text in
      guard let address = HostAddress(text) else {
        throw Failure("write a host as ssh://db1 or ssh://user@db1:2222, without a path or a password.", status: .usage)
      }
      return address
    }
  }
}

extension HostFetcher {
  /// Replaces the paths of temporary files by those on the hosts.
  package func rename(_ text: inout String) {
    guard text.utf8.count > path.utf8.count, text.contains(path) else { return }
    for copy in copies {
      for file in copy.files {
        text.replace("\(path)/\(file.local)", with: "\(copy.title)/\(file.remote.trimmingPrefix("/"))")
      }
    }
    text.replace(path + "/", with: "")
  }

  /// Names come from the hosts, so they are only suggested.
  package func hint(for report: Report) -> String? {
    let known = Set(report.input.sources.compactMap(\.member) + copies.map(\.name))
    let others = report.cluster.members.filter { known.isDisjoint(with: [$0.name] + $0.aliases) }.compactMap {
      HostAddress("ssh://" + $0.name)?.text
    }
    return others.isEmpty
      ? nil : "the logs name further members; to read them too, add \(others.prefix(8).joined(separator: " "))"
  }
}
