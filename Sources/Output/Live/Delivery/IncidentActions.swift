package import Model
import Platform
import Reading
import WebClient

/// Who is told of incidents, as the user wrote it.
package protocol ActionOptions {
  var exec: [String] { get }
  var webhook: [String] { get }
  var webhookFormat: WebhookFormat { get }
  var webhookSecret: String? { get }
  var reportDir: String? { get }
  var metrics: String? { get }
}

/// Runs programs, calls webhooks and writes files when an incident changes.
package struct IncidentActions {
  /// Each receiver has a key that is the same in the next run.
  private var receivers: [(key: String, sender: AlertSender)] = []
  private var filter = DeliveryFilter()
  private var patience = Patience()

  /// For open incidents of the last run, the receivers that have not heard of them.
  private var untold: [String: Set<String>] = [:]
  /// Writes `--report-dir`, also for changes that cause no alert.
  private var reportWriter: AlertSender?
  /// Nil without `--metrics`.
  package private(set) var metrics: MetricsStore?
  package let warnings: WarningQueue
  private let store: IncidentStore?
  private let resolveDelay: Double
  private let clock: @Sendable () -> Instant
  private var lastReminder = -Double.infinity

  /// Seconds between repetitions of an open alert to Alertmanager.
  private static let reminderInterval = 60.0
  /// Seconds for which queued alerts are tried at exit.
  private static let shutdownTimeout = 10.0

  /// Sets up the receivers and starts the metrics server.
  ///
  /// `resolveDelay` is the seconds to wait before reporting that an incident is over. Throws `Failure`.
  package init(
    _ options: some ActionOptions,
    store: IncidentStore?,
    warnings: WarningQueue,
    resolveDelay: Double,
    clock: @escaping @Sendable () -> Instant
  ) throws {
    self.clock = clock
    self.store = store
    self.warnings = warnings
    self.resolveDelay = resolveDelay
    for line in options.exec {
      guard let words = Command.words(of: line), let program = words.first else { continue }
      let command = Command(words: words, folder: System.temporaryFolder)
      add(program, key: "exec \(line)") { await command.run($0) }
    }
    try addWebhooks(options)
    if let path = options.reportDir {
      reportWriter = AlertSender(name: path, warn: warnings.add) { alert in
        ReportDirectory.write(alert, to: path, replaceFile: System.replaceFile)
      }
    }
    try addMetrics(options.metrics)
    resume()
  }

  private mutating func add(
    _ name: String,
    key text: String,
    needsReminders: Bool = false,
    _ attempt: @escaping @Sendable (Alert) async -> AlertSender.Outcome
  ) {
    // The key may contain secrets, so only its hash is stored.
    let digest = text.utf8.reduce(0xCBF2_9CE4_8422_2325 as UInt64) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 }
    let key = String(digest, radix: 16)
    var policy = AlertSender.Policy()
    policy.resolveDelay = resolveDelay
    policy.needsReminders = needsReminders
    let store = store
    let sender = AlertSender(
      name: name,
      policy: policy,
      warn: warnings.add,
      persist: { store?.persist($1, for: key, about: $0) },
      attempt: { alert in
        await store?.waitUntilWritten(alert.id)
        return await attempt(alert)
      }
    )
    receivers.append((key, sender))
  }

  private mutating func addWebhooks(_ options: some ActionOptions) throws {
    guard !options.webhook.isEmpty else { return }
    guard waitFor({ await Curl.isAvailable() }) else {
      throw Failure("--webhook needs curl, which is not installed.")
    }
    let secret = try options.webhookSecret.map { try SecretText.read($0, option: "--webhook-secret") }
    let format = options.webhookFormat
    if format == .pagerduty, secret == nil {
      throw Failure("PagerDuty needs a routing key: add --webhook-secret env:NAME or file:PATH.", status: .usage)
    }
    for (index, text) in options.webhook.enumerated() {
      let url = try SecretText.resolved(text, option: "--webhook")
      guard url.hasPrefix("https://") || url.hasPrefix("http://") else {
        throw Failure("--webhook: the URL must begin with https:// or http://.", status: .usage)
      }
      let hook = Webhook(url: url, format: format, secret: secret, folder: System.temporaryFolder) { [clock] in clock()
      }
      add("webhook \(index + 1)", key: "\(format.rawValue) \(url)", needsReminders: format == .alertmanager) {
        await hook.post($0)
      }
    }
  }

  private mutating func addMetrics(_ text: String?) throws {
    guard let text, let address = MetricsServer.Address(text) else { return }
    let metrics = MetricsStore()
    do {
      _ = try MetricsServer(address: address, metrics: metrics)
    } catch {
      throw Failure("--metrics \(text): \(error.reason).")
    }
    self.metrics = metrics
  }

  /// Restores what the last run has reported, and queues its undelivered alerts.
  private mutating func resume() {
    for record in store?.records ?? [] {
      if let reported = record.reported { filter.remember(record.incident.id, reported) }
      if !filter.isOpen(record.incident.id), !record.incident.isClosed {
        patience.resume(record.incident.id, uptime: System.uptime)
      }
      let keys = Set(receivers.map(\.key))

      let told =
        record.receivers ?? (keys.isSuperset(of: record.waiting.keys) ? Array(keys) : Array(record.waiting.keys))
      if !record.incident.isClosed, !keys.isSubset(of: told) { untold[record.incident.id] = keys.subtracting(told) }
      for (key, notices) in record.waiting {
        guard let receiver = receivers.first(where: { $0.key == key }) else {
          store?.persist([], for: key, about: record.incident.id)
          continue
        }
        for notice in notices {
          receiver.sender.send(notice, age: notice.notedAt.map { clock().seconds(since: $0) } ?? 0)
        }
      }
    }
  }

  // MARK: - Incidents

  package mutating func handle(_ notice: IncidentNotice, in state: LiveState, uptime: Double) {
    guard let report = state.report else { return }
    if !notice.incident.isClosed { introduce(notice.incident, in: report) }
    reportWriter?.send(Alert(notice, in: report))
    let isKnown = filter.isOpen(notice.incident.id)
    for admitted in patience.admit(notice, isKnown: isKnown, in: state, uptime: uptime) { send(admitted, in: report) }
    record(notice.incident)
  }

  /// The uptime at which `releaseSuspicions` is due at the latest; nil if no alert is held back.
  package var nextRelease: Double? { patience.nextDeadline }

  /// Alerts on trouble that has not passed in time; `uptime` is infinite at the end of the input.
  package mutating func releaseSuspicions(in state: LiveState, uptime: Double) {
    guard let report = state.report else { return }
    for notice in patience.release(in: state, uptime: uptime) {
      send(notice, in: report)
      record(notice.incident)
    }
  }

  private mutating func send(_ notice: IncidentNotice, in report: Report) {
    let now = clock()
    var alert = Alert(notice, in: report)
    alert.notedAt = now
    guard let admitted = filter.admit(alert, age: alert.incident.endedAt.map { now.seconds(since: $0) }) else { return }
    for receiver in receivers { receiver.sender.send(admitted) }
  }

  private func record(_ incident: TrackedIncident) {
    store?.note(incident, reported: filter.reported(incident.id), to: receivers.map(\.key))
  }

  private mutating func introduce(_ incident: TrackedIncident, in report: Report) {
    guard let keys = untold.removeValue(forKey: incident.id), let alert = filter.opening(of: incident, in: report)
    else { return }
    for receiver in receivers where keys.contains(receiver.key) { receiver.sender.send(alert) }
    record(incident)
  }

  /// Repeats open alerts to receivers that would let them expire.
  package mutating func remind(_ state: LiveState, uptime: Double) {
    guard let report = state.report else { return }
    for incident in state.open { introduce(incident, in: report) }
    guard uptime - lastReminder >= Self.reminderInterval else { return }
    lastReminder = uptime
    for reminder in state.open.compactMap({ filter.reminder(of: $0, in: report) }) {
      for receiver in receivers { receiver.sender.remind(reminder) }
    }
  }

  package var tallies: [(name: String, tally: AlertSender.Tally)] { senders.map { ($0.name, $0.tally) } }

  private var senders: [AlertSender] { receivers.map(\.sender) + [reportWriter].compactMap { $0 } }

  /// Tries to deliver queued alerts for up to ten seconds, or until another Ctrl-C; stops programs that still run.
  ///
  /// `isComplete` is whether the input has ended. If not, the next run decides whether an incident is over.
  package func finish(isComplete: Bool) {
    for sender in senders { sender.stop(defersResolved: store != nil && !isComplete) }
    wait(seconds: Self.shutdownTimeout) { SignalQueue.isEndWanted }
    for sender in senders where !sender.isIdle {
      let count = sender.tally.waiting
      sender.cancel()
      let notices = count == 1 ? "1 notice" : "\(count) notices"
      let outcome = store != nil && sender !== reportWriter ? "left for the next run" : "not delivered"
      if count > 0 { warnings.add("\(sender.name): \(notices) \(outcome).") }
    }
    // A program gets two seconds to end by itself.
    wait(seconds: 4) { false }
    store?.finish()
  }

  private func wait(seconds: Double, until isEnough: () -> Bool) {
    let end = System.uptime + seconds
    while !senders.allSatisfy(\.isIdle), System.uptime < end, !isEnough() { System.sleep(milliseconds: 10) }
  }
}
