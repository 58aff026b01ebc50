extension AnalyzeCommand {
  /// The command without any option, for which ArgumentParser would take longer than a small report does.
  init(paths: [String]) {
    var (input, reading, parsers) = (InputOptions(), ReadingOptions(), ParserOptions())
    parsers.parserDirectories = []
    (reading.parsers, reading.timezones, reading.quietPeriod) = (parsers, [], ReadingOptions.defaultQuietPeriod)
    (input.paths, input.reading, input.threads) = (paths, reading, InputOptions.defaultThreads)
    (input.since, input.until, input.year, input.readsAll) = (nil, nil, nil, false)

    var (report, redaction) = (ReportOptions(), RedactionOptions())
    (redaction.redact, redaction.redactKey, redaction.showSecrets) = ([], nil, false)
    (report.redaction, report.chosenFormat, report.output, report.failOn) = (redaction, nil, nil, nil)
    (report.full, report.color, report.width, report.ascii) = (false, .auto, nil, false)

    self.init()
    (self.input, self.report, whatIf) = (input, report, [])
  }
}
