import Model

enum ResizeDCS: SingleRemedy {
  static let kind = RemedyKind(.resizeDCS, .changesSurroundings, isForPatroni: true)
  static let meanings: Glossary = """
    resize_dcs: Run the DCS with three or five members
      What it does: Extends the DCS to an odd number of members on different hosts.
      Why it helps: A DCS with n members tolerates the loss of (n − 1) / 2: one of three, two of five, none of one or
      two.
      When to do it: The DCS has a single member.
      Before and after: Add members one by one, and list all of them in the Patroni configuration of every member.
      See dcs_single_member
    """

  static func remedy(in advice: Advice) -> Step? {
    guard advice.has(.dcsSingleMember) else { return nil }
    return Step(
      code: code,
      urgency: .later,
      summary:
        "Run the DCS with three members on three hosts: with only one, the primary steps down when that one fails.",
      commands: advice.context.store.name == "etcd" ? [Command("etcdctl member list", .reads)] : [],
      risk: "Add the members one at a time and start each one before you add the next, or the DCS loses its quorum.",
      verify: ["the DCS lists three healthy members"],
      answers: [.dcsSingleMember]
    )
  }

  static func check(_ question: Question) -> RemedyAnswer { question.storeNotQueried }
}
