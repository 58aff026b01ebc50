import ArgumentParser
import Live
import Platform

enum TailFormat: String, OptionWord {
  case screen
  case text
  case ndjson
  case summary
}

enum EventChoice: String, OptionWord {
  case all
  /// All but routine events, which say that nothing has changed.
  case notable
  case none
}

/// Where to start reading a file that already exists.
enum TailStart: String, OptionWord {
  case recent
  case beginning
  case end

  /// Enough to know the state of the cluster before the first new line.
  private static let recentBytes = 1 << 20

  var fileStart: FileFollower.Start {
    switch self {
    case .recent: .recent(bytes: Self.recentBytes)
    case .beginning: .beginning
    case .end: .end
    }
  }
}

extension WebhookFormat: OptionWord {}

struct TailOutputOptions: ParsableArguments {
  @Option(
    help: """
      screen: a full-screen view. text: one line per event, phase and incident. ndjson: one JSON object for each. \
      summary: the short report as one line of JSON, whenever an incident changes and at the end. \
      (default: screen on a terminal, else text)
      """
  )
  var format: TailFormat?

  @Option(
    help: ArgumentHelp(
      "Events to print as text or ndjson. (default: notable as text, all as ndjson)",
      valueName: "which"
    )
  )
  var events: EventChoice?

  @Option(
    help: ArgumentHelp(
      "At the end, write the report to FILE. Its name decides the format: .html, .json, .md or .csv, else text.",
      valueName: "file"
    ),
    completion: .file()
  )
  var report: String?

  @Option(help: "Whether to use colours on the screen. auto follows NO_COLOR and TERM=dumb.")
  var color = ColorChoice.auto

  @Flag(help: "Use only ASCII characters on the screen.")
  var ascii = false

  @Flag(
    help: "Show passwords, SQL statements and clients' data, which are hidden otherwise; also in alerts and files."
  )
  var showSecrets = false
}

/// What to do when an incident opens, changes its state, or closes.
struct TailActionOptions: ParsableArguments, ActionOptions {
  @Option(
    help: ArgumentHelp(
      "Run CMD for each change of an incident, with the report as JSON on standard input and FAILSCOPE_* variables. For a "
        + "shell, write --exec \"sh -c '…'\". Can be repeated.",
      valueName: "cmd"
    )
  )
  var exec: [String] = []

  @Option(
    help: ArgumentHelp(
      "Send each change of an incident to URL. To keep a secret URL out of the process list, write env:NAME or file:PATH. "
        + "Needs curl. Can be repeated.",
      valueName: "url"
    )
  )
  var webhook: [String] = []

  @Option(help: "Format of the request.")
  var webhookFormat = WebhookFormat.generic

  @Option(
    help: ArgumentHelp(
      "Secret for the webhook, as env:NAME or file:PATH: PagerDuty's routing key, otherwise a bearer token.",
      valueName: "where"
    )
  )
  var webhookSecret: String?

  @Option(
    help: ArgumentHelp("Write a JSON and a Markdown file for each incident to DIR.", valueName: "dir"),
    completion: .directory
  )
  var reportDir: String?

  @Option(
    help: ArgumentHelp(
      "Serve metrics for Prometheus at http://HOST:PORT/metrics, and /healthz. Without HOST, only for this machine.",
      valueName: "host:port"
    )
  )
  var metrics: String?

  mutating func validate() throws {
    for line in exec where Command.words(of: line) == nil {
      throw ValidationError("--exec '\(line)' is empty, or a quote in it is not closed.")
    }
    if let reportDir, !System.isDirectory(reportDir) {
      throw ValidationError("There is no directory '\(reportDir)'. Create it, or change --report-dir.")
    }
    if let metrics, MetricsServer.Address(metrics) == nil {
      throw ValidationError("Write --metrics as HOST:PORT, such as 127.0.0.1:9187.")
    }
  }
}

struct TailStateOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Keep positions, incidents and undelivered alerts in DIR, so that the next run goes on where this one ends. "
        + "(default: $STATE_DIRECTORY, which systemd sets)",
      valueName: "dir"
    ),
    completion: .directory
  )
  var stateDir: String?

  @Option(
    help: ArgumentHelp(
      "Keep the log lines of the last hour in DIR, and pack a bundle there for each incident.",
      valueName: "dir"
    ),
    completion: .directory
  )
  var bundleDir: String?

  @Option(
    help: ArgumentHelp("Disk space for the log lines of --bundle-dir, in MB. (default: 256)", valueName: "megabytes"),
    transform: Self.size
  )
  var keptLines: Int = 256

  private static func size(_ text: String) throws -> Int {
    guard let size = Int(text), (16...1_000_000).contains(size) else {
      throw ValidationError("'\(text)' is not a number of megabytes from 16 on.")
    }
    return size
  }

  /// The folder for the state; systemd separates several ones by colons.
  var statePath: String? {
    stateDir ?? System.environment("STATE_DIRECTORY")?.split(separator: ":").first.map(String.init)
  }
}
