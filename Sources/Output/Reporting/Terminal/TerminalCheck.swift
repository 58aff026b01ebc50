public import Remediation

/// The check for a terminal.
///
/// Only commands may be wider than the terminal. Control characters in answers of the cluster are escaped.
public func terminal(_ check: Check, options: TerminalOptions = TerminalOptions()) -> String {
  var page = TerminalPage(options: options)
  page.item(check.word + "  ", check.headline, style: check.outcome.style)
  for section in check.sections { page.section(section) }
  page.footer("\(check.sourceText) To have a word explained, run for example: failscope explain 'restart member'")
  return page.text
}
