import Model

extension EventKind {
  var isDemotion: Bool { self == .leaderDemoting || self == .leaderDemoted || self == .leaderReleased }
}

/// The next step for each way in which Patroni's loop declines to promote a member, or demotes one.
extension Reason {
  var afterRefusal: String? {
    switch self {
    case .waiting: "Check what the other members logged at that time."
    case .lostRace: "Check with `patronictl list` which member was faster; if none leads, the DCS refuses writes."
    case .notHealthiest:
      "Check with `patronictl list` who leads. If nobody does and no line gives a reason, synchronous mode admits only the last synchronous standby: start that one, or the old leader."
    case .lag:
      "Start the old leader if you can. A manual failover to this member would lose what it lacks: see `failscope explain promote_manually`."
    case .timeline:
      "Start a member of the newest timeline in `patronictl history`; promoting this one would lose all that was written on it."
    case .tag: "Remove nofailover, or failover_priority 0, from the member's tags and reload it, if it should lead."
    case .watchdog: "Load softdog and give Patroni's user /dev/watchdog, or set watchdog.mode to automatic."
    case .peerAhead: "Read the log of the member that is ahead: it should take over, and says why it does not."
    case .priority: "Read the log of the member with the higher failover_priority: it should take over."
    case .primaryAlive:
      "The named member still runs as primary without the lock. Repair its Patroni: no standby takes over while its PostgreSQL answers."
    case .quorum: "Start more members: too few of those that confirmed commits answer."
    case .prePromote: "Run the pre_promote script by hand as Patroni's user, and correct why it fails."
    case .noPosition: "Check that PostgreSQL runs on that member, and that its REST API answers."
    default: nil
    }
  }

  var afterDemotion: String? {
    switch self {
    case .dcs, .renewFailed:
      "Check the DCS and the network to it at that time, and with `patronictl list` who leads now."
    case .lockLost, .noLock, .notHealthiest:
      "Check with `patronictl list` who leads now, and why this member missed the renewal: a stalled host, or a promotion by hand."
    case .request: "Check with `patronictl list` that the candidate has taken over."
    case .crash, .startFailed, .notRunning:
      "Read PostgreSQL's own log before that time: it shows why the server stopped or did not start."
    case .startupTimeout:
      "Recovery took longer than primary_start_timeout: raise that, or shorten recovery with more frequent checkpoints."
    case .notAllowed: Reason.tag.afterRefusal
    case .watchdog, .prePromote: afterRefusal
    case .standbyCluster: "Remove standby_cluster with `patronictl edit-config` if this cluster should accept writes."
    case .noData: "Check that the data directory is mounted before anything is initialised."
    case .systemID:
      "Compare the system identifier in pg_controldata with the cluster's in `patronictl list` before you delete anything."
    default: nil
    }
  }
}
