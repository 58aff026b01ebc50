import Model
import ClusterFacts

/// What `member.py` or `follow_up.py` has printed.
struct MemberReply {
  /// The outcome of one question.
  struct Answer {
    let json: JSONValue

    var failure: String? { json["failure"]?.string }
    var connects: Bool { (json["port"] ?? json)["connects"]?.boolean == true }
    /// Tells one server from all others.
    var identity: String? { json["identity"]?.string }

    /// Whether a server or pooler has replied, so that a proxy before it has let the session in.
    var isAdmitted: Bool { json["admitted"]?.boolean == true }

    /// In parentheses, or empty.
    private var reason: String {
      let words = json["reason"]?.string?.prefix(160).filter { " ,-".contains($0) || String($0).isHarmless }
      return words.map { " (\($0))" } ?? ""
    }

    var place: Place? {
      guard let host = json["place"]?[0]?.word, let port = json["place"]?[1]?.integer else { return nil }
      return Place(host: host, port: port)
    }

    /// Whether the fault is with the question, so that it says nothing about the program.
    var isUnasked: Bool {
      ["login", "clear text", "md5", "setting", "tls", "driver", "configuration", nil].contains(failure)
    }

    /// These are OpenSSL's words about the server's certificate, not about the client's.
    var hasExpiredCertificate: Bool { failure == "tls" && json["reason"]?.string == "certificate has expired" }

    var unanswered: Unanswered {
      switch failure {
      case "refused": Unanswered(.refused, "connection refused")
      case "timeout": Unanswered(.silent, "timeout")
      case "dropped": Unanswered(.silent, "the connection was closed")
      case "busy": Unanswered(.unwilling, "it is starting up or shutting down")
      case "full": Unanswered(.unwilling, "too many clients already")
      case "login": Unanswered(.unwilling, "it refuses Patroni's login")
      case "clear text": Unanswered(.unwilling, "it wants the password in clear text")
      case "md5": Unanswered(.unwilling, "it wants MD5, but the superuser is not known to have an MD5 password")
      case "setting": Unanswered(.unwilling, "Patroni's login has a setting that failscope does not support" + reason)
      case "tls": Unanswered(.unwilling, "TLS failed" + reason)
      case "driver": Unanswered(.unwilling, "Patroni's psycopg was not found")
      case "configuration": Unanswered(.unwilling, MemberReply.unconfigured)
      default: Unanswered(.unwilling, MemberReply.unreadable)
      }
    }
  }

  static let unconfigured = "Patroni's configuration cannot be read"
  static let unreadable = "its answer was not understood"
  private let json: JSONValue

  /// Modules may print before the answer does.
  init?(_ text: String, having key: String) {
    guard let line = text.utf8.split(separator: 0x0A).last, let json = JSONValue(parsing: line), json[key] != nil
    else { return nil }
    self.json = json
  }

  subscript(key: String) -> String? { json[key]?.word }

  var cluster: String? { self["scope"].map { $0 + (json["group"]?.integer.map { "/\($0)" } ?? "") } }
  var postmaster: Int? { json["postmaster"]?.integer }
  var freeBytes: Int? { json["disk"]?["free"]?.integer }
  var data: InsideAnswers.Lineage? {
    json["lineage"]?["system"]?.word.map {
      InsideAnswers.Lineage(systemIdentifier: $0, timeline: json["lineage"]?["timeline"]?.integer)
    }
  }
  var refusesReads: Bool { rest("patroni")?.json["body"]?["tags"]?["noloadbalance"]?.boolean == true }
  var serverFacts: ServerFacts? { json["server"]?["facts"].flatMap(ServerReader.facts) }
  var isLeading: Bool {
    serverFacts?.isInRecovery == false || rest("patroni")?.json["body"]?["role"]?.string == "standby_leader"
  }
  /// Whether a server that refuses new sessions can commit in old ones, or starts as a primary; nil if that is not known.
  var mayBusyServerCommit: Bool? {
    serverAnswer.flatMap { $0.failure == "busy" ? $0.json["may_commit"]?.boolean : nil }
  }
  var isLoopRunning: Bool? { rest("liveness")?.json["status"]?.integer.flatMap { [200: true, 503: false][$0] } }
  var reachesSender: Bool? { json["sender"].map { Answer(json: $0).connects } }
  var watchedPosition: LSN? { json["watch"]?["position"]?.integer.map { LSN(bytes: UInt64(clamping: $0)) } }
  /// Whether its server stores the superuser's password as an MD5 hash; nil if it has not told.
  var hasMD5Secret: Bool? { json["server"]?["has_md5_secret"]?.boolean }
  var usesEtcd: Bool { json["is_etcd"]?.boolean == true }
  var serverAnswer: Answer? { json["server"].flatMap { $0.keys.isEmpty ? nil : Answer(json: $0) } }
  var stores: [Answer] { answers("stores").map(\.answer) }

  func rest(_ path: String) -> Answer? { json["rest"]?[path].map(Answer.init) }
  func answer(_ topic: String) -> Answer? { json[topic].map(Answer.init) }
  func way(_ id: String) -> Answer? { json["ways"]?[id].map(Answer.init) }

  var paths: [String: String] {
    var paths: [String: String] = json["paths"]?["PATRONI_YML"]?.string == "" ? ["PATRONI_YML": ""] : [:]
    for key in [
      "PATRONI_YML", "DATA_DIRECTORY", "PG_BIN", "CLUSTER", "CERTIFICATE_FILE", "PGHOST", "PGPORT", "PGDATABASE",
      "ETCD_CACERT", "ETCD_CERT", "ETCD_KEY", "ETCDCTL",
    ] {
      if let path = json["paths"]?[key]?.word { paths[key] = path }
    }
    return paths
  }

  var reachesStore: Bool? {
    if stores.contains(where: \.connects) || rest("cluster")?.json["body"]?["members"] != nil { return true }
    return stores.isEmpty || stores.contains(where: \.isUnasked) ? nil : false
  }

  /// Whether a connection that fails from here may be the fault of this place.
  var mayBeCutOff: Bool { !(stores + answers("peers").map(\.answer)).contains(where: \.connects) }

  var unreached: [String: String] {
    let failed = answers("peers").filter { $0.key.isHarmless && !$0.answer.connects }
    return Dictionary(failed.map { ($0.key, $0.answer.place?.description) }) { $1 }.compactMapValues(\.self)
  }

  func agent(named name: String) -> PatroniAnswers? {
    guard let own = rest("patroni") else { return nil }
    var answers = PatroniAnswers(place: Place(host: name, port: own.place?.port ?? 8008), givenName: name)
    answers.facts = own.json["body"].flatMap(PatroniReader.agent)
    answers.listing = rest("cluster")?.json["body"].flatMap(PatroniReader.cluster)
    answers.history = rest("history")?.json["body"].flatMap(PatroniReader.history)
    answers.configuration = rest("config")?.json["body"].flatMap(PatroniReader.configuration)
    if answers.facts == nil { answers.unanswered = own.unanswered }
    return answers.facts == nil && own.isUnasked ? nil : answers
  }

  func server(named name: String) -> ServerAnswers? {
    guard let own = serverAnswer else { return nil }
    var answers = ServerAnswers(place: Place(host: name, port: own.place?.port ?? 5432), givenName: name)
    guard let first = own.json["facts"], var facts = ServerReader.facts(first) else {
      answers.unanswered = own.unanswered
      return own.isUnasked ? nil : answers
    }
    if let control = own.json["control"] { ServerReader.addControlData(control, to: &facts) }
    if let later = own.json["later"] { ServerReader.addSecondLook(later, after: first, to: &facts) }
    answers.facts = facts
    return answers
  }

  private func answers(_ topic: String) -> [(key: String, answer: Answer)] {
    guard case .object(let members)? = json[topic] else { return [] }
    return members.prefix(64).map { ($0.key, Answer(json: $0.value)) }
  }
}

extension JSONValue {
  /// A text that may stand in a command.
  var word: String? { string.flatMap { $0.isHarmless && !$0.isEmpty ? $0 : nil } }
}
