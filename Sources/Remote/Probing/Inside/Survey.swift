import HostAccess

/// What `survey.sh` has found in a container or on a host.
struct Survey {
  struct Account: Hashable {
    let user: UInt32
    let group: UInt32

    init?(_ words: ArraySlice<String>) {
      guard case let numbers = words.compactMap({ UInt32($0) }), numbers.count == 2 else { return nil }
      (user, group) = (numbers[0], numbers[1])
    }
  }

  struct Process: Hashable {
    /// PostgreSQL's children are `backend`, and are listed only if they are stopped.
    let program: String
    let id: Int
    let parent: Int
    let isStopped: Bool
    let age: Int
    let account: Account
    let unit: String?

    init?(_ words: [String]) {
      guard words.count >= 7, let id = Int(words[1]), id > 0, let parent = Int(words[2]), let age = Int(words[4]),
        let account = Account(words[5...6])
      else { return nil }
      (self.id, self.parent, self.age, self.account) = (id, parent, max(0, age), account)
      (program, isStopped, unit) = (words[0], words[3].lowercased() == "t", words.dropFirst(7).first { $0.isHarmless })
    }
  }

  /// A configuration of Patroni that has data, and that no process is seen to use.
  struct IdleMember {
    let file: String
    let account: Account
    let unit: String?
  }

  /// Whom the script ran as.
  private(set) var user: UInt32?
  /// That of a member's data on a host.
  private(set) var owner: Account?
  private(set) var processes: [Process] = []
  /// By program, why a process of that name is not among them.
  private(set) var unasked: [String: String] = [:]
  private(set) var idleMembers: [IdleMember] = []
  private(set) var addresses: [String] = []
  /// Those on which something listens.
  private(set) var ports: Set<Int> = []
  /// Those of an account that is not trusted with a login.
  private(set) var foreignPorts: Set<Int> = []
  private(set) var units: [String: (name: String, isEnabled: Bool)] = [:]
  /// By program, its name under supervisord and supervisord's file.
  private(set) var supervised: [String: (name: String, file: String)] = [:]
  private(set) var paths: [String: String] = [:]
  /// By program, one text for each instance.
  private(set) var configurations: [String: [String]] = [:]
  /// The only users that its pooler knows; nil if it may know any.
  private(set) var logins: [String]?
  /// What may not be read.
  private(set) var closed: Set<String> = []

  /// Of a place where no program runs.
  init() {}

  init(_ reply: ScriptRun.Reply) {
    for section in reply.sections {
      let words = section.value.split(separator: " ").map(String.init)
      let isPlain = words.allSatisfy(\.isHarmless)
      switch (section.word, words.count) {
      case ("user", 1): user = UInt32(words[0])
      case ("owner", 2): owner = Account(words[...])
      case ("process", 3) where words[0] == "unasked":
        unasked[words[1]] =
          words[2] == "container" ? "it runs in a container" : "its account or executable is not trusted"
      case ("idle", 3...4) where isPlain:
        guard let account = Account(words[1...2]) else { break }
        idleMembers.append(IdleMember(file: words[0], account: account, unit: words.dropFirst(3).first))
      case ("process", _): if let process = Process(words) { processes.append(process) }
      case ("address", 1) where isPlain && !words[0].isLoopback: addresses.append(words[0])
      case ("port", 1): if let port = Int(words[0], radix: 16) { ports.insert(port) }
      case ("foreign", 1): if let port = Int(words[0], radix: 16) { foreignPorts.insert(port) }
      case ("unit", 3) where isPlain: units[words[0]] = (words[1], words[2] == "enabled")
      case ("supervised", 3) where isPlain: supervised[words[0]] = (words[1], words[2])
      case ("path", 2) where isPlain && ["PATRONI", "PATRONI_YML", "HAPROXY_CFG"].contains(words[0]):
        paths[words[0]] = words[1]
      case ("configuration", 1): configurations[words[0], default: []].append(section.text)
      case ("logins", 0): logins = (logins ?? []) + section.text.split(separator: "\n").map(String.init)
      case ("closed", 1): closed.insert(words[0])
      default: break
      }
    }
  }

  static let mostInstances = 8

  /// The first process of each instance; one more than the limit shows that there are too many.
  func mains(of program: String) -> [Process] {
    var own = processes.filter { $0.program == program }
    // As a container's first process, Patroni only waits for its child.
    if program == "patroni", own.contains(where: { $0.parent == 1 }) { own.removeAll { $0.id == 1 } }
    let ids = Set(own.map(\.id))
    return Array(own.filter { !ids.contains($0.parent) }.prefix(Self.mostInstances + 1))
  }

  func stopped(under main: Process) -> [Int] {
    let kinds = main.program == "postgresql" ? [main.program, "backend"] : [main.program]
    return processes.filter { $0.isStopped && kinds.contains($0.program) && [$0.id, $0.parent].contains(main.id) }
      .map(\.id).sorted()
  }
}
