/// What `failscope audit` looks for.
public enum AuditRule: String, CaseIterable, Sendable {
  case settingIgnored = "setting_ignored"
  case settingInvalid = "setting_invalid"
  case bootstrapDiffers = "bootstrap_differs"
  case settingOverridden = "setting_overridden"
  case timingRuleBroken = "timing_rule_broken"
  case ttlCapped = "ttl_capped"
  case failsafeOff = "failsafe_off"
  case rewindOff = "rewind_off"
  case watchdogOff = "watchdog_off"
  case noFailoverCandidate = "no_failover_candidate"
  case failoverManual = "failover_manual"
  case memberDuplicate = "member_duplicate"
  case loopbackAdvertised = "loopback_advertised"
  case syncWithoutSpare = "sync_without_spare"
  case syncUnmanaged = "sync_unmanaged"
  case replicationNotAllowed = "replication_not_allowed"
  case walNotKept = "wal_not_kept"
  case slotWALUnlimited = "slot_wal_unlimited"
  case patroniLogQuiet = "patroni_log_quiet"
  case dcsTooFewMembers = "dcs_too_few_members"
  case dcsNoCompaction = "dcs_no_compaction"
  case dcsV2API = "dcs_v2_api"
  case checkIgnoresRole = "check_ignores_role"
  case checkCannotPass = "check_cannot_pass"
  case proxyModeHTTP = "proxy_mode_http"
  case proxyMissesMember = "proxy_misses_member"
  case sessionsNotClosed = "sessions_not_closed"
  case proxySlowCheck = "proxy_slow_check"
  case proxyCutsSessions = "proxy_cuts_sessions"
  case proxyResolvesOnce = "proxy_resolves_once"
  case poolerPinned = "pooler_pinned"
  case poolExceedsConnections = "pool_exceeds_connections"

  /// Whether it may be intended, unless a finding says otherwise.
  var isChoice: Bool {
    [.bootstrapDiffers, .failsafeOff, .watchdogOff, .syncWithoutSpare, .slotWALUnlimited, .patroniLogQuiet].contains(
      self
    )
  }

  /// Whether it keeps a cluster from doing its job, and is not only a risk.
  public var breaksCluster: Bool {
    [
      .settingIgnored, .noFailoverCandidate, .failoverManual, .memberDuplicate, .loopbackAdvertised,
      .replicationNotAllowed, .dcsV2API, .checkIgnoresRole, .checkCannotPass, .proxyModeHTTP, .proxyMissesMember,
    ].contains(self)
  }

  public var consequence: String {
    switch self {
    case .settingIgnored: "Patroni does not read it there, and logs nothing about that."
    case .settingInvalid: "Patroni logs one warning, and uses the default."
    case .bootstrapDiffers:
      "bootstrap.dcs counts only when the cluster is created, so editing it later changes nothing. That is harmless if only the file is old."
    case .settingOverridden: "If another member lacks it, a failover changes how the database behaves."
    case .timingRuleBroken:
      "Since 3.2, Patroni runs with other values than the written ones; before, the lock may expire under a working primary."
    case .ttlCapped: "Patroni does not notice the shorter session. A primary that is cut off may outlive its lock."
    case .failsafeOff: "When the DCS is out, a healthy primary steps down."
    case .rewindOff: "A former primary that has diverged stays out until it is copied anew."
    case .watchdogOff: "If Patroni hangs or is killed, its server stays primary beside the next one."
    case .noFailoverCandidate: "When the primary fails, no member takes over."
    case .failoverManual: "repmgrd watches the primary fail, and promotes nobody."
    case .memberDuplicate: "Both take the leader lock for their own, which makes two primaries."
    case .loopbackAdvertised: "Whoever uses this address reaches its own host."
    case .syncWithoutSpare: "All commits wait while one member is down."
    case .syncUnmanaged:
      "Commits hang without that standby, and Patroni may promote a member that lacks confirmed writes."
    case .replicationNotAllowed: "That member cannot follow; for the first primary, this shows only after a failover."
    case .walNotKept: "A replica that was away for a while has to be copied anew."
    case .slotWALUnlimited: "A consumer that stops fills the disks with WAL."
    case .patroniLogQuiet: "The log will not show promotions, nor why a member was not promoted."
    case .dcsTooFewMembers: "One failure stops failovers, and without failsafe mode writes, too."
    case .dcsNoCompaction: "etcd's database grows until it is full and refuses writes."
    case .dcsV2API:
      "Since 3.4, etcd does not serve that API by default, and since 3.6 not at all; Patroni waits for it for ever."
    case .checkIgnoresRole: "Writes also reach replicas, which refuse them."
    case .checkCannotPass: "The server is DOWN for the proxy, however healthy it is."
    case .proxyModeHTTP: "The checks pass, and no client can connect."
    case .proxyMissesMember: "A failover to that member succeeds, and clients still cannot write."
    case .sessionsNotClosed: "Sessions stay on a lost or deposed primary until they time out."
    case .proxySlowCheck: "Each failover lasts up to that much longer."
    case .proxyCutsSessions: "Long queries and idle sessions end as if the server had crashed."
    case .proxyResolvesOnce: "A container that comes back with a new address stays DOWN."
    case .poolerPinned: "After a failover, writes go to a replica or nowhere."
    case .poolExceedsConnections: "When all clients reconnect, PostgreSQL refuses some: too many clients."
    }
  }
}
