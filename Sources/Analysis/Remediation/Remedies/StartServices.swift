import Algorithms
import Model

enum StartServices: RemedyDefinition {
  static let kind = RemedyKind(.startServices, .changesSurroundings)
  static let meanings: Glossary = """
    start_services: Start the other services
      What it does: Starts the containers of a Compose project that are still stopped, such as those of the application.
      Why it helps: They were stopped with the cluster, and the steps for the cluster do not start them.
      When to do it: The whole project was stopped, and all members run again.
      Before and after: It also runs a job again that had finished, such as a migration. Name the services to avoid that.
      See restart_member, restart_proxy, start_pooler
    """

  static func remedies(in advice: Advice) -> [Step] {
    let context: AdviceContext = advice.context
    let known: [ContainerFacts] = context.origin.containers
    let mayOthersBeStopped: Bool =
      known.isEmpty || known.contains { ($0.programs ?? []).isEmpty && $0.state != "running" }
    let isWholeProject: Bool = context.isStackStopped && (context.store.needsRestoring || context.stoppedProxy != nil)
    guard isWholeProject, context.isOfCompose, mayOthersBeStopped else { return [] }
    let compose: String = context.members.firstNonNil(\.runtime.container)?.compose ?? context.origin.compose
    let step = Step(
      code: code,
      urgency: .now,
      summary: "Start the other services, such as the application; this changes nothing for those that run.",
      commands: [Command("\(compose) start")],
      risk: "A job that had finished runs again.",
      // The command would also start a member that has to wait for another.
      conditions: [.decision("when all members run")],
      purpose: .attempt
    )
    return [step]
  }

  static func check(_ question: Question) -> RemedyAnswer {
    question.notQueried("the other services", tell: "Run docker compose ps --all.")
  }
}
