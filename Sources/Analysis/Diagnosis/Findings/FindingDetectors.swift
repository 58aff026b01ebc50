public import Model

/// Finds what else was wrong during an incident, and what follows from it.
struct FindingDetectors {
  fileprivate static let meanings = [
    leadershipMeanings, promotionMeanings, recoveryMeanings, agentMeanings, serverMeanings, replicationMeanings,
    resourceMeanings, storeMeanings, clientMeanings,
  ]

  let facts: IncidentFacts
  let lostWrites: LostWrites

  private static let places = Dictionary(uniqueKeysWithValues: zip(FindingCode.allCases, 0...))

  /// Findings of the same severity are in the order of their codes.
  func findings() -> [Finding] {
    let single = [
      leaderLost, dualPrimary, noPromotableMember, clusterPaused,
      promotionStalled, promotionFailed, timelineSwitch, timelineSkipped,
      replicaCreationFailed, bootstrapFailed, waitingForLeader,
      patroniStartFailed, patroniKilled, watchdogUnavailable,
      postgresStalled, uncleanStop, crashRestart, standbyAhead, commitsWaiting,
      diskFull, connectionsExhausted, transactionWraparound, poolExhausted, nameResolutionFailed,
      demotedWithoutStore, failsafeActive,
      readOnlyWrites, slowProxyDetection, noServerAvailable, proxyMissedPrimary, poolerStuck,
      writesLost, sequenceGap, rowCountChanged,
    ]
    // A DCS that was stopped with everything else has not failed.
    let ofStore = facts.draft.stackStop == nil ? [storeQuorumLost, storeUnreachable, storeSlow, storeMemberLost] : []
    let several = [
      timelineSplits, rewinds, rebuiltMembers, stuckRecoveries, failedStarts, damagedData,
      removedWAL, foreignData, laggingReplicas, brokenReplication, flappingServers,
    ]
    return ((single + ofStore).compactMap(\.self) + several.joined()).sorted {
      ($0.severity.rank, Self.places[$0.code] ?? 0) < ($1.severity.rank, Self.places[$1.code] ?? 0)
    }
  }
}

/// What `failscope explain` says about the words that describe an incident.
public let incidentMeanings: [CodeMeaning] = [
  [IncidentClassifier.meanings], PhaseReader.meanings, RootCauseReader.meanings,
  FindingDetectors.meanings, [LogFindings.meanings, ReservationFinder.meanings, RiskSpan.meanings],
].joined().flatMap(\.meanings)

extension IncidentFacts {
  /// A finding with its evidence.
  func finding(
    _ code: FindingCode,
    _ severity: Severity,
    member: String? = nil,
    confidence: Double = 0.95,
    by lines: [Occurrence?],
    _ summary: () -> String
  ) -> Finding {
    observations.finding(code, severity, member: Unnamed.name(member), confidence: confidence, by: lines, summary)
  }
}

extension Observations {
  /// A finding with its evidence, about an incident or the log as a whole.
  func finding(
    _ code: FindingCode,
    _ severity: Severity,
    member: String? = nil,
    confidence: Double = 0.8,
    by lines: [Occurrence?],
    _ summary: () -> String
  ) -> Finding {
    Finding(
      code: code,
      severity: severity,
      member: member,
      summary: Unnamed.capitalised(summary()),
      confidence: confidence,
      evidence: tracks.evidence(lines.compactMap { $0 })
    )
  }
}
