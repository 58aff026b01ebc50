import Model

enum FixKnownProblem: RemedyDefinition {
  static let kind = RemedyKind(.fixKnownProblem, .changesSurroundings)
  static let meanings: Glossary = """
    fix_known_problem: Correct a known problem
      What it does: Takes the step that a parser file gives for these lines, or corrects the setting that is named.
      Why it helps: A restart or a new copy does not remove such a cause, and the trouble would return.
      When to do it: A line tells of a trouble that is not over, or the report has the finding misconfiguration.
      Before and after: Read the cited line first. Afterwards, the log should not repeat it.
      In failscope check: Undecided: only the log shows whether the lines have stopped.
      See known_problem, misconfiguration
    """

  /// The advice comes with the problem.
  static func remedies(in advice: Advice) -> [Remedy] { [] }

  static func check(_ question: Question) -> Decision {
    .unclear("Only the log shows whether the problem is still there.", tell: "Run failscope on the newest lines.")
  }
}
