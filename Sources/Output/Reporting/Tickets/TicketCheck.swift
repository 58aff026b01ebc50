public import Remediation

/// The check as Markdown for a ticket of GitHub or GitLab.
public func markdown(_ check: Check) -> String {
  var ticket = Ticket<MarkdownText>()
  ticket.add("\(MarkdownText.strong(check.word)) \(MarkdownText.prose(check.headline))")
  for section in check.sections { ticket.add(section, level: 3) }
  ticket.add(MarkdownText.emphasised(MarkdownText.prose(check.sourceText, limit: 4_000)))
  return ticket.text
}
