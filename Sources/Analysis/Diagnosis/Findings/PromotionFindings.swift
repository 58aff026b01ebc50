import Model

extension FindingDetectors {
  static let promotionMeanings: Glossary = """
    promotion_stalled: The promotion waited for something other than replay
      Between the promote request and the end of recovery, more time passed than the WAL to replay explains.
      Why it happens: PostgreSQL waits until the WAL receiver has stopped. The WAL receiver may hang while it connects
      to the failed primary or looks up its name.
      In the logs: `received promote request`, then nothing, then `could not connect to the primary server` together
      with `redo done`.
      What to do next: Limit that attempt: set a connect timeout for the connection, and make sure that name lookups
      fail quickly.
      See set_connect_timeout, fix_dns, read_only_window
    promotion_failed: A promotion did not finish
      A member held the leader lock but did not become a working primary.
      Why it happens: The server crashed or was stopped during recovery, a pre_promote script failed, or the member lost
      the lock again.
      In the logs: `promoted self to leader` without a `ready to accept connections` after it, or `lost leader before
      promote`.
      What to do next: Read that member's PostgreSQL log, and check whether another member took over.
      See promote_manually, recovery_stuck
    timeline_switch: A new timeline began
      A promotion ended the old timeline and began the next one. That is normal.
      Why it happens: Each promotion begins a timeline of its own, so that WAL of the old and the new primary cannot be
      mixed up.
      In the logs: `selected new timeline ID: 3`.
      What to do next: Check that every member follows: patronictl list must show the same TL for all.
      See timeline_split
    timeline_skipped: The log does not show a promotion
      The timeline numbers in the log have a gap, so at least one change of leader is missing.
      Why it happens: The log of the promoted member, or of that time, was not read.
      In the logs: A switch from timeline 2 to 4, or a leader on a timeline that no line shows to begin.
      What to do next: patronictl history lists all promotions. Fetch the logs of those times.
      See collect_more_logs
    timeline_split: A member has WAL that the new primary does not have
      Its data continues past the point where the new timeline branched off. It cannot follow the new primary, and
      writes past that point exist nowhere else.
      Why it happens: It was primary and wrote more WAL than the promoted member had received. If that is only a
      shutdown checkpoint, no data is lost.
      In the logs: `new timeline 3 forked off current database system timeline 2 before current recovery point
      0/4015F28`. The WAL between the fork and that position would be discarded.
      What to do next: Copy the data directory or read the WAL with pg_waldump, then rewind or reinitialise the member.
      See salvage_diverged_writes, rewind_member, reinit_member
    """

  var promotionStalled: Finding? {
    guard let stall = facts.promotionStall else { return nil }
    let seconds = Int(stall.seconds.rounded())
    return facts.finding(.promotionStalled, .warning, member: facts.newPrimary, by: stall.evidence) {
      "The promotion took \(seconds) s because the WAL receiver was still trying to connect to the lost primary."
    }
  }

  var promotionFailed: Finding? {
    if let failed = facts.episode(.failedPromotion)?.first {
      return facts.finding(.promotionFailed, .critical, member: failed.member, by: [failed]) {
        "The promotion of \(failed.member ?? "a member") was abandoned"
          + (failed.reason == .prePromote ? " because its pre_promote script failed." : ".")
      }
    }
    guard let change = facts.change, facts.milestones.writableAt == nil,
      facts.log.lastAt.seconds(since: change.acquiredAt) > facts.tracks.timing.failover,
      facts.tracks.servers[change.newPrimary]?.hasServerLog == true,
      let requested = facts.first(.promotion, of: change.newPrimary)
    else { return nil }
    return facts.finding(.promotionFailed, .critical, member: change.newPrimary, confidence: 0.7, by: [requested]) {
      "\(change.newPrimary) received a promote request, but the log does not show it accepting writes."
    }
  }

  var timelineSwitch: Finding? {
    let timelines = facts.timelineIDs
    guard let line = timelines?.by ?? facts.last(.newTimeline), let timeline = line[.timeline],
      Sign.newTimeline.fits(line) || timelines?.from != nil
    else { return nil }
    let member = Sign.newTimeline.fits(line) ? line.member : facts.newPrimary
    return facts.finding(.timelineSwitch, .info, member: member, by: [line]) {
      "\(member ?? "The new primary") started timeline \(timeline)."
    }
  }

  var timelineSkipped: Finding? {
    guard let selected = facts.last(.newTimeline), let to = selected.integer(.timeline) else { return nil }
    let known = facts.changes.knownTimeline(upTo: selected.at)
    guard let known, let from = known.integer(.timeline), to > from + 1 else { return nil }
    return facts.finding(.timelineSkipped, .warning, by: [known, selected]) {
      "The log jumps from timeline \(from) to \(to): it does not show the promotion in between."
    }
  }

  var timelineSplits: [Finding] {
    let nameless = facts.draft.all(.split).filter { $0.member == nil }.map { split in
      facts.finding(.timelineSplit, .critical, by: split.evidence) {
        "A member wrote WAL that is not part of the primary's history."
      }
    }
    return nameless
      + facts.splits.map { split in
        let isHarmless = split.discardedBytes.map { $0 <= TimelineFork.shutdownCheckpointBytes } ?? false
        let size = split.discardedBytes.map { " (\(bytesText($0)) after the fork)" } ?? ""
        return facts.finding(.timelineSplit, isHarmless ? .info : .critical, member: split.member, by: split.evidence) {
          "\(split.member) has WAL that is not part of the primary's history\(size)."
        }
      }
  }
}
