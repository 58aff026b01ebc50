import ArgumentParser
import Platform
import Remediation
import Model
import Postgres
import Probing
import Reading
import WebClient

/// The servers, Patroni APIs and files that `failscope check` reads.
struct CheckSources: ParsableArguments {
  @Option(
    help: """
      PostgreSQL server: 'host=… user=…' or postgresql://…, env:NAME or file:PATH. To name the member, write \
      pg1='host=…'. Can be repeated.
      """
  )
  var dsn: [String] = []

  @Option(help: ArgumentHelp("Patroni's REST API on a member, such as pg1:8008. Can be repeated.", valueName: "url"))
  var patroni: [String] = []

  @Option(
    help: ArgumentHelp("Output of 'patronictl list --format json', or - for standard input.", valueName: "file"),
    completion: .file()
  )
  var patronictlList: String?

  @Option(help: ArgumentHelp("Output of 'patronictl history --format json'.", valueName: "file"), completion: .file())
  var patronictlHistory: String?

  @Option(help: ArgumentHelp("CA certificates for HTTPS, in a PEM file.", valueName: "file"), completion: .file())
  var cacert: String?

  @Option(help: ArgumentHelp("Client certificate for HTTPS.", valueName: "file"), completion: .file())
  var cert: String?

  @Option(help: ArgumentHelp("Key of the client certificate.", valueName: "file"), completion: .file())
  var key: String?

  @Flag(help: "Accept any server certificate.")
  var insecure = false

  @Option(
    help: ArgumentHelp("Seconds to wait for each answer. (default: 5)", valueName: "seconds"),
    transform: OptionValues.number(in: 1...60, "Write a whole number from 1 to 60")
  )
  var timeout = 5

  var isEmpty: Bool { dsn.isEmpty && patroni.isEmpty && patronictlList == nil }
  var needsReport: Bool { !isEmpty || insecure || [patronictlHistory, cacert, cert, key].contains { $0 != nil } }

  /// Throws `Failure` for wrong arguments and unreadable files.
  func ask(for report: Report) throws -> ClusterAnswers {
    let files = try savedFiles()
    let agents = try patroni.map { text in
      guard let address = AgentAddress(text) else {
        throw Failure("--patroni: write the address as pg1:8008 or https://pg1:8008, without a path.", status: .usage)
      }
      return address
    }
    for path in [cacert, cert, key].compactMap({ $0 }) {
      if let obstacle = System.obstacle(toReading: path) { throw Failure("\(path): \(obstacle).") }
    }
    if !agents.isEmpty, !waitFor({ await Curl.isAvailable() }) {
      throw Failure("--patroni needs curl, which is not installed.", status: .unavailable)
    }
    let library = try dsn.isEmpty ? nil : ServerAccess.library()
    let servers = try library.map { library in try dsn.map { try server($0, library: library) } } ?? []
    let tls = Curl.tls(caFile: cacert, certificate: cert, key: key, isInsecure: insecure)
    let prober = Prober(tls: tls, timeout: timeout) { System.now }
    var answers = waitFor { await prober.ask(servers: servers, agents: agents) }
    answers.files = files
    return answers
  }

  private func server(_ text: String, library: Library) throws -> Prober.Server {
    let (name, dsn) = Self.split(text, library: library)
    let connection = try ServerAccess.target(dsn, library: library)
    guard !connection.hasSeveralHosts else {
      throw Failure("--dsn: give one host, and repeat the option for the others.", status: .usage)
    }
    return (name, connection)
  }

  /// Splits `pg1=host=…` into the member's name and the connection string, since libpq knows no names.
  private static func split(_ text: String, library: Library) -> (name: String?, dsn: String) {
    guard !SecretText.isPlace(text), (try? ConnectionString(text, library: library)) == nil,
      let equals = text.firstIndex(of: "=")
    else { return (nil, text) }
    let name = String(text[..<equals])
    let isName = !name.isEmpty && !name.contains { $0 == " " || $0 == ":" || $0 == "/" || $0 == "'" }
    return isName ? (name, String(text[text.index(after: equals)...])) : (nil, text)
  }

  private static let maxFileBytes = 1 << 20

  private func savedFiles() throws -> [SavedFile] {
    let list = try patronictlList.map { path in
      SavedFile(name: path, age: System.age(ofFile: path), listing: try read(path, as: "list", PatroniReader.list))
    }
    let history = try patronictlHistory.map { path in
      SavedFile(
        name: path,
        age: System.age(ofFile: path),
        history: try read(path, as: "history", PatroniReader.history)
      )
    }
    return [list, history].compactMap { $0 }
  }

  private func read<Answer>(_ path: String, as command: String, _ parse: (JSONValue) -> Answer?) throws -> Answer {
    let bytes: [UInt8]
    do {
      bytes = try FileContents.decompressed(path, limit: Self.maxFileBytes + 1)
    } catch {
      throw Failure("\(path): \(error). Check the name and the permissions.")
    }
    guard bytes.count <= Self.maxFileBytes, let json = JSONValue(parsing: bytes) else {
      throw Failure("\(path) is not JSON. Run patronictl with --format json.")
    }
    guard let answer = parse(json) else {
      throw Failure("\(path) is not the output of 'patronictl \(command) --format json'.")
    }
    return answer
  }
}
