import Algorithms
import Model

/// A line that proves by itself that something happened, and that an incident must therefore account for.
package enum Landmark: Hashable, Sendable {
  case promotion(Promotion)
  /// A member has WAL that the leader's timeline lacks, or had it until a rewind.
  case split(Occurrence)
  /// patronictl reports that a switchover or a failover is done.
  case announcement(Occurrence)

  package var line: Occurrence {
    switch self {
    case .promotion(let promotion): promotion.line
    case .split(let line), .announcement(let line): line
    }
  }

  /// Whether the trouble of a standby cannot account for it.
  ///
  /// A standby that cannot follow a new timeline is accounted for by its own disturbance.
  package var concernsPrimary: Bool {
    switch self {
    case .promotion(let promotion): !promotion.isReportedByFollower || promotion.isFollowed
    case .announcement: true
    case .split: false
    }
  }
}

/// Finds the landmarks of a log, and the disturbances that only a landmark shows.
package struct LandmarkFinder: ReadsConditions {
  let conditions: Conditions

  /// In time order.
  package var landmarks: [Landmark] {
    let splits = log.occurrences.of(.timelineDiverged).filter(\.statesSplit) + changes.discardingRewinds(in: .always)
    let all =
      tracks.promotions.filter(isOfThisCluster).map(Landmark.promotion) + splits.map(Landmark.split)
      + log.occurrences.of(.operatorAnswered).filter(\.announcesLeader).map(Landmark.announcement)
    return all.filter { !tracks.leadership.outsiders.contains($0.line.member ?? "") }.sorted {
      $0.line.index < $1.line.index
    }
  }

  /// A standby cluster follows the timelines of its source, whose promotions are no incident here.
  private func isOfThisCluster(_ promotion: Promotion) -> Bool {
    let isOfSource = promotion.isReportedByFollower && conditions.isStandbyCluster(at: promotion.line.at)
    return !isOfSource && !isFounding(promotion) && !isLateReport(promotion)
  }

  /// Whether a member that was away only learns of a takeover that other lines have shown at its time.
  private func isLateReport(_ promotion: Promotion) -> Bool {
    guard promotion.isReportedByFollower else { return false }
    // A standby logs its old timeline for up to a round after the takeover.
    let absence = Window(
      from: (promotion.since?.at ?? log.firstAt) - tracks.timing.lateRound,
      to: promotion.line.at - Slack.report
    )
    return tracks.leadership.terms.within(absence).contains { $0.beginning != .found && $0.began != promotion.since }
  }

  /// Whether the promotion gave a new or restored cluster its first primary, so that none was lost.
  private func isFounding(_ promotion: Promotion) -> Bool {
    if tracks.startup?.contains(promotion.line.at) == true { return true }
    let member = promotion.line.member
    let start = log.occurrences.last(.serverStarting, member: member, in: .upTo(promotion.line.at))
    let run = Window(from: start?.at ?? log.firstAt, to: promotion.line.at)
    let isRestored = log.occurrences.of(.recoveryStarted, member: member, in: run).contains { $0.reason == .backup }
    let bootstrap = Window(from: promotion.line.at, to: promotion.line.at + tracks.timing.failover)
    return isRestored || log.occurrences.contains(.bootstrapSucceeded, member: member, in: bootstrap)
  }

  /// The disturbances for landmarks that no incident accounts for.
  ///
  /// `number` tells them from the disturbances that the readers have found.
  package func disturbances(provenBy landmarks: [Landmark], number: Int) -> [Disturbance] {
    var found: [Disturbance] = []
    for landmark in landmarks {
      let (line, moment) = (landmark.line, Window(from: landmark.line.at, to: landmark.line.at))
      switch landmark {
      case .promotion(let promotion): found.append(Disturbance(.promotion(promotion), in: moment, by: [line]))
      case .announcement: found.append(Disturbance(.promotion(nil), in: moment, by: [line]))
      case .split where found.contains { $0.kind == .split && $0.member == line.member }: continue
      case .split:
        let window = Window(from: line.at, to: repair(ofSplit: line))
        found.append(Disturbance(.split, of: line.member, in: window, by: [line]))
      }
      found[found.count - 1].number = number
    }
    return found
  }

  private func repair(ofSplit line: Occurrence) -> Instant? {
    if let member = line.member { return conditions.restoration(of: member, after: line.at, isDoubted: true) }
    let later = Window(from: line.at, to: nil)
    let repair = log.occurrences.first(.rewindSucceeded, .cloneSucceeded, .replicationStreaming, in: later)
    return conditions.hasNamelessStraggler ? nil : repair?.at ?? log.lastAt
  }
}

extension Occurrence {
  /// Whether a server says that its WAL is not in the history of the timeline that it should follow.
  var statesSplit: Bool {
    kind == .timelineDiverged && [.forkedBefore, .minRecovery, .notChild, .notInHistory, .sequence].contains(reason)
  }
}
