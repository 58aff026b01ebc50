import Algorithms
public import Model
import SystemPackage

/// Fetches a PostgreSQL cluster's pod logs, operator logs and events from Kubernetes.
public struct KubeFetcher: Sendable {
  /// Nil for the context's default namespace.
  private let namespace: String?
  /// Nil if the namespace has only one.
  private let cluster: String?
  private let kubectl: Kubectl
  /// Nil to read everything that Kubernetes still has.
  private let since: Instant?
  /// The directory for temporary files.
  private let folder: String
  /// Whether origins leave out what gets no pseudonym.
  private let hidesNames: Bool

  public init(namespace: String?, cluster: String?, context: String?, since: Instant?, folder: String, hidesNames: Bool)
  {
    self.hidesNames = hidesNames
    self.namespace = namespace
    self.cluster = cluster
    kubectl = Kubectl(context: context)
    self.since = since
    self.folder = folder
  }

  /// Number of container logs fetched concurrently.
  private static let concurrency = 8

  private struct Members {
    var name: String
    var namespace: String
    var pods: [Kubectl.Pod]
    var owner: ClusterOperator?
    /// Clusters whose names begin with this one's.
    var namesakes: Set<String> = []

    func includes(_ object: String) -> Bool {
      if namesakes.contains(where: { object == $0 || object.hasPrefix($0 + "-") }) { return false }
      return owner == nil || object == name || object.hasPrefix(name + "-") || pods.contains { $0.name == object }
    }

    /// Whether an operator's line is about this cluster; another namespace may have one of the same name.
    func isMeant(by line: String) -> Bool {
      if namesakes.contains(where: { line.contains($0) }) { return false }
      // Operators write `"namespace":"db"`, `namespace=db` or `cluster-name=db/shop`.
      let words = line.lowercased().split { !$0.isLetter && !$0.isNumber && $0 != "-" }
      let named = words.adjacentPairs().filter { $0.0 == "namespace" || $0.0 == "cluster-name" }
      return named.isEmpty || named.contains { $0.1 == namespace }
    }
  }

  public func run(progress: ProgressHandler) async -> StoredLog {
    do throws(StoreError) {
      return try await read(progress)
    } catch {
      return StoredLog(losses: [error.reason])
    }
  }

  private func read(_ progress: ProgressHandler) async throws(StoreError) -> StoredLog {
    let namespace = if let namespace { namespace } else { try await kubectl.defaultNamespace() }
    let members = try self.members(of: try await kubectl.pods(in: namespace), in: namespace)
    var tasks = members.pods.flatMap { pod in
      (pod.containers + pod.initContainers).flatMap { container in
        let task = ContainerLog(pod: pod.name, namespace: namespace, container: container)
        var previous = task
        previous.isPrevious = true
        return pod.restarted.contains(container) ? [previous, task] : [task]
      }
    }
    tasks += members.pods.filter { $0.labels["application"] == "spilo" }.compactMap { pod in
      pod.containers.first.map { ContainerLog(pod: pod.name, namespace: namespace, container: $0, isOfSpilo: true) }
    }
    let operators = await operatorTasks(members)
    tasks += operators
    var notes =
      operators.isEmpty && members.owner?.selectors.isEmpty == false
      ? ["The operator's log was not read: no pod of it is visible to you."] : []
    var sorter = LineSorter(folder: folder)
    var losses: [String] = []
    while !tasks.isEmpty, !Interruption.isRequested {
      let batch = Array(tasks.prefix(Self.concurrency))
      tasks.removeFirst(batch.count)
      let running = batch.map { task in Task { await log(task) } }
      var results: [LogResult] = []
      for fetch in running { results.append(await fetch.value) }
      for (task, result) in zip(batch, results) { try add(result, of: task, members, to: &sorter, &losses, &notes) }
      progress(sorter.byteCount, sorter.lineCount)
    }
    if !tasks.isEmpty { losses.append("\(tasks.count) more logs are missing: \(StoreError.stopped.reason)") }
    let events = try await addEvents(members, namespace, to: &sorter, &losses)
    let count = sorter.lineCount
    let summary =
      "Read \(count) lines of \(members.name) in the namespace \(namespace): \(members.pods.count) pods and "
      + "\(events) events."
    return StoredLog(
      file: count == 0 ? nil : try sorter.finish(),
      notes: hidesNames ? ["Read the logs and events from Kubernetes."] : [summary] + notes,
      losses: losses
    )
  }

  // MARK: - The cluster

  private func members(of pods: [Kubectl.Pod], in namespace: String) throws(StoreError) -> Members {
    guard !pods.isEmpty else {
      throw .failed("there are no pods in the namespace \(namespace); name another one with -n")
    }
    var owners: [String: ClusterOperator] = [:]
    var members: [String: [Kubectl.Pod]] = [:]
    for pod in pods {
      guard let owner = ClusterOperator.owner(of: pod.labels) else { continue }
      // Helm charts put the instance label on every pod; only an operator's label identifies a database.
      owners[owner.cluster] = owners[owner.cluster].flatMap { $0.selectors.isEmpty ? nil : $0 } ?? owner.operator
      members[owner.cluster, default: []].append(pod)
    }
    let databases = owners.filter { !$0.value.selectors.isEmpty }.keys.sorted()
    let names = databases.isEmpty ? owners.keys.sorted() : databases
    guard cluster != nil || names.count < 2 else {
      throw .failed("the namespace \(namespace) has several clusters; name one of \(names.joined(separator: ", "))")
    }
    guard let name = cluster ?? names.first else {
      return Members(name: "all programs", namespace: namespace, pods: pods, owner: nil)
    }
    guard let found = members[name] else {
      let known = names.isEmpty ? "" : "; there are \(names.joined(separator: ", "))"
      throw .failed("there is no cluster \(name) in the namespace \(namespace)\(known)")
    }
    let namesakes = Set(names.filter { $0.hasPrefix(name + "-") }).subtracting(found.map(\.name))
    return Members(name: name, namespace: namespace, pods: found, owner: owners[name], namesakes: namesakes)
  }

  /// The operator's logs; empty if the user lacks permission to list its pods.
  private func operatorTasks(_ members: Members) async -> [ContainerLog] {
    for selector in members.owner?.selectors ?? [] {
      var found = try? await kubectl.pods(in: nil, selector: selector)
      if found == nil { found = try? await kubectl.pods(in: members.namespace, selector: selector) }
      guard let pods = found, !pods.isEmpty else { continue }
      return pods.flatMap { pod in
        let namespace = pod.namespace ?? "default"
        return pod.containers.map {
          ContainerLog(pod: pod.name, namespace: namespace, container: $0, filter: members.name)
        }
      }
    }
    return []
  }

  // MARK: - Logs

  private typealias LogResult = Result<FileDescriptor, StoreError>

  private func log(_ task: ContainerLog) async -> LogResult {
    do throws(StoreError) {
      let file = try UnlinkedFile.make(in: folder)
      do throws(StoreError) {
        try await kubectl.write(task, since: since, to: file)
      } catch {
        try? file.close()
        throw error
      }
      return .success(file)
    } catch {
      return .failure(error)
    }
  }

  private func add(
    _ result: LogResult,
    of task: ContainerLog,
    _ members: Members,
    to sorter: inout LineSorter,
    _ losses: inout [String],
    _ notes: inout [String]
  ) throws(StoreError) {
    let name = "\(task.pod)/\(task.container)"
    switch result {
    case .failure(let error):
      // Kubernetes removes a previous log when it needs the space, and a container that never ran has none.
      let excuses = ["waiting to start"] + (task.isPrevious ? ["not found", "unable to retrieve container logs"] : [])
      let isExpected = excuses.contains { error.reason.contains($0) }
      if Interruption.isRequested {
        losses.append("the log of \(name) is missing: \(StoreError.stopped.reason)")
      } else if task.isOfSpilo || task.filter != nil && error.reason.contains("Forbidden") {
        // These need rights that a reader of logs often lacks.
        notes.append(
          "\(task.isOfSpilo ? "PostgreSQL's own log" : "The operator's log") in \(task.pod) was not read: \(error.reason)."
        )
      } else if !isExpected {
        losses.append("the log of \(name) is missing: \(error.reason)")
      }
    case .success(let file):
      defer { try? file.close() }
      _ = try? file.seek(offset: 0, from: .start)
      let stream = Stream(origin(of: task, members))
      let spilo = task.isOfSpilo ? SpiloLog(since: since) : nil
      let message = try StampedLines.read(file, spilo: spilo) { time, text throws(StoreError) in
        if let filter = task.filter, !text.contains(filter) || !members.isMeant(by: text) { return }
        try sorter.add(StoredLine(time: time, stream: stream, text: text))
      }
      // A kubelet sends its errors as the log.
      if let message { try add(.failure(.failed(message)), of: task, members, to: &sorter, &losses, &notes) }
    }
  }

  private func origin(of task: ContainerLog, _ members: Members) -> Origin {
    let isPercona = members.pods.contains { $0.labels["pgv2.percona.com/version"] != nil }
    var origin = Origin([
      .name: task.pod, .pod: task.pod, .container: task.container, .time: "written",
      .resource: isPercona ? "perconapgcluster" : members.owner?.resource,
    ])
    guard !hidesNames else { return origin }
    origin[.namespace] = task.namespace
    origin[.context] = kubectl.context
    if members.owner != nil { origin[.cluster] = members.name }
    return origin
  }

  // MARK: - Events

  /// Adds the events of the cluster's objects, and returns their number.
  private func addEvents(_ members: Members, _ namespace: String, to sorter: inout LineSorter, _ losses: inout [String])
    async throws(StoreError) -> Int
  {
    guard !Interruption.isRequested else { return 0 }
    let events: [Kubectl.Event]
    do throws(StoreError) {
      events = try await kubectl.events(in: namespace)
    } catch {
      losses.append("the events are missing: \(error.reason)")
      return 0
    }
    let stream = Stream(Origin([.name: "kubernetes", .container: "kubernetes", .time: "written"]))
    let start = since?.milliseconds ?? 0
    var count = 0
    for event in events {
      guard let time = event.time, time / 1_000_000 >= start, members.includes(event.object) else { continue }
      try sorter.add(StoredLine(time: time, stream: stream, text: event.text))
      count += 1
    }
    return count
  }
}
