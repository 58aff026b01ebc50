import Model

extension Report {
  /// The report with "etcd" or another name instead of "the DCS", if the log shows which one the cluster uses.
  var withStoreName: Report {
    guard let store = cluster.dcs else { return self }
    var report = self
    report.changeTexts { text, origin in
      guard origin == .sentence || origin == .step, text.contains("DCS") else { return }
      text = text.replacing("The DCS", with: store).replacing("the DCS", with: store)
        .replacing("DCS outage", with: "\(store) outage")
    }
    return report
  }
}
