# Alert rules for the metrics of `failscope tail --metrics`; docs/reference/formats.md lists the metrics.
groups:
  - name: failscope
    rules:
      - alert: PostgresWritesFail
        expr: failscope_writes_failing == 1
        for: 15s
        labels: {severity: critical}
        annotations: {summary: "Writes to the PostgreSQL cluster fail."}
      - alert: PostgresDegraded
        expr: failscope_verdict{status="degraded"} == 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The PostgreSQL cluster is degraded, for example because a member is missing."}
      - alert: PostgresHasNoLeader
        expr: count(failscope_leader) > 0 and sum(failscope_leader) == 0
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "The PostgreSQL cluster has no leader."}
      - alert: PostgresTimelineChanged
        expr: changes(failscope_timeline[10m]) > 0
        labels: {severity: info}
        annotations: {summary: "The PostgreSQL cluster is on a new timeline."}
      - alert: FailscopeGetsNoLines
        expr: failscope_lag_seconds > 120 or absent(failscope_lines_total)
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "failscope receives no log lines."}
      - alert: FailscopeSourceIsSilent
        expr: failscope_source_silent_seconds > 0 or failscope_source_unreadable > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "failscope gets no lines from {{ $labels.source }}."}
      - alert: FailscopeCannotDeliver
        expr: min_over_time(failscope_delivery_waiting[5m]) > 0 or increase(failscope_delivery_failed_total[15m]) > 0
        labels: {severity: warning}
        annotations: {summary: "Alerts to {{ $labels.to }} could not be delivered."}
