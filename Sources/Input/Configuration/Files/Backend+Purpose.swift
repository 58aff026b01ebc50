import Model

extension Backend {
  enum Purpose { case writes, reads, unclear }

  /// For all backends of one cluster; `isStandby` says whether that follows another, and is nil if it is not known.
  static func withPurposes(_ backends: [Backend], isStandby: Bool?) -> [Backend] {
    let stated = backends.map { $0.statedPurpose(isStandby: isStandby) }
    let served = Set(zip(backends, stated).filter { $1 == .writes }.map(\.0.location.folder))
    let open = Dictionary(grouping: zip(backends, stated).filter { $1 == nil }, by: \.0.location.folder)
    return zip(backends, stated).map { backend, purpose in
      var known = backend
      let (path, folder) = (backend.checkPath?.text ?? "", backend.location.folder)
      if let purpose {
        known.purpose = purpose
      } else if path.hasPrefix("/read-only") || standbyLeaderPaths.contains(path) {
        known.purpose = served.contains(folder) ? .reads : .unclear
      } else {
        // The only way to a cluster carries its writes.
        known.purpose = !served.contains(folder) && open[folder]?.count == 1 ? .writes : .unclear
      }
      return known
    }
  }

  /// What its check or its name says.
  private func statedPurpose(isStandby: Bool?) -> Purpose? {
    let path = checkPath?.text ?? ""
    if Self.leaderPaths.contains(path) || expectsRole { return .writes }
    if Self.standbyLeaderPaths.contains(path), isStandby != false { return isStandby == true ? .writes : nil }
    let use: RouteUse? = ServiceName(name).use
    if use == .writes { return .writes }
    if Self.replicaPaths.contains(path) || use == .reads { return .reads }
    return name.lowercased().contains("write") ? .writes : nil
  }
}
