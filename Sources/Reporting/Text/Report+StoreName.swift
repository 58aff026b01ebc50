import Model

extension Report {
  /// The report with "etcd" or another name instead of "the DCS", if the log shows which one the cluster uses.
  var withStoreName: Report {
    // Raft runs within Patroni, so its name would not help.
    guard let code = cluster.dcs, code != "raft" else { return self }
    let names = [
      "consul": "Consul", "zookeeper": "ZooKeeper", "exhibitor": "ZooKeeper", "kubernetes": "Kubernetes API",
    ]
    let store = names[code] ?? code
    let (opening, inner) = code == "kubernetes" ? ("The \(store)", "the \(store)") : (store, store)
    var report = self
    report.changeTexts { text, origin in
      guard origin == .sentence || origin == .step, text.contains("DCS") else { return }
      text = text.replacing("The DCS", with: opening).replacing("the DCS", with: inner)
        .replacing("DCS outage", with: "\(store) outage")
    }
    return report
  }
}
