public import Model

/// Everything about one remedy: when it is advised, its commands and their conditions, whether a live cluster still
/// needs it, and its explanation.
protocol RemedyDefinition: Sendable {
  static var kind: RemedyKind { get }
  /// What `failscope explain` says.
  static var meanings: Glossary { get }

  /// The advice for an incident, with the names from the log.
  static func remedies(in advice: Advice) -> [Step]

  /// Whether a live cluster still needs the remedy.
  static func check(_ question: Question) -> RemedyAnswer
}

extension RemedyDefinition {
  static var code: RemedyCode { kind.code }
}

struct RemedyKind: Sendable {
  let code: RemedyCode
  let effect: RemedyEffect
  /// Nil if it only looks, starts or reloads.
  let harm: Harm?
  /// Whether it makes sense only in a cluster that Patroni manages.
  let isForPatroni: Bool

  init(_ code: RemedyCode, _ effect: RemedyEffect, harm: Harm? = nil, isForPatroni: Bool = false) {
    self.code = code
    self.effect = effect
    self.harm = harm
    self.isForPatroni = isForPatroni
  }
}

/// A remedy that is advised at most once for an incident.
protocol SingleRemedy: RemedyDefinition {
  static func remedy(in advice: Advice) -> Step?
}

extension SingleRemedy {
  static func remedies(in advice: Advice) -> [Step] { remedy(in: advice).map { [$0] } ?? [] }
}

/// A remedy for each member whose repair has a certain step.
protocol MemberRepair: RemedyDefinition {
  static var step: RepairPlan { get }
  static func remedy(for member: MemberOutlook, in advice: Advice) -> Step?
}

extension MemberRepair {
  static func remedies(in advice: Advice) -> [Step] { repairs(in: advice) }

  static func repairs(in advice: Advice) -> [Step] {
    advice.concerned.filter { advice.plan(for: $0).contains(step) }.compactMap { remedy(for: $0, in: advice) }
  }
}

enum RemedyEffect: Sendable {
  /// Members or their data, so that it does harm in the wrong cluster.
  case changesCluster
  /// Proxies, clients or hosts.
  case changesSurroundings
  /// Nothing that restores service: it finds out more.
  case findsOut
}

/// All remedies, in the order in which an operator would carry them out; the last one is advised if no other helps.
let remedyDefinitions: [any RemedyDefinition.Type] = repairs + lessons + [RestoreDCSMember.self, InspectCluster.self]
/// Those that also have advice for an incident that is over.
let followUpDefinitions: [any RemedyDefinition.Type] = [FreeDiskSpace.self, VacuumDatabases.self] + lessons

private let repairs: [any RemedyDefinition.Type] = [
  FenceOldPrimary.self, SalvageDivergedWrites.self, StartPooler.self, StartServices.self, RestoreDCS.self,
  FreeDiskSpace.self, VacuumDatabases.self, RestartMember.self, RestartProxy.self, DisableStrictMode.self,
  ResumeCluster.self,
  RestartPatroni.self, ReinitMember.self, RewindMember.self, RebuildDataDirectory.self, PromoteManually.self,
  RemoveDCSState.self, RestoreFromBackup.self, FixKnownProblem.self, FixConfiguration.self, CheckCloneSource.self,
]

private let lessons: [any RemedyDefinition.Type] = [
  FixNetwork.self, FixDNS.self, InvestigateStall.self, InvestigateCrash.self, FixArchiving.self,
  AddConnectionHeadroom.self, EnlargePool.self, FixDCSLatency.self, FixClock.self, CollectMoreLogs.self,
  UseReplicationSlots.self, KeepMoreWAL.self, WalKeepSize.self, MemberSlotsTtl.self, EnableSynchronousMode.self,
  EnableFailsafe.self, EnableWatchdog.self, EnableRewind.self, RestartOnFailure.self, SetConnectTimeout.self,
  CheckWritableBeforeRouting.self, RetryInApplication.self, TuneHealthCheck.self, ResolveAtRuntime.self,
  TunePooler.self, ResizeDCS.self,
]

extension RemedyCode {
  /// A test makes sure that each code has its own.
  var definition: any RemedyDefinition.Type { remedyDefinitions.first { $0.code == self } ?? InspectCluster.self }

  /// Whether it mends something, instead of finding out more or taking a precaution.
  public var isCure: Bool { definition.kind.effect != .findsOut && self != .salvageDivergedWrites }
}

public let remedyMeanings: [CodeMeaning] = remedyDefinitions.flatMap { $0.meanings.meanings }
