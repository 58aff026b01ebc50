/// The keys of the summary, in the notation of the report's contract.
let summaryContract = """
  summary: The short report, for tickets
    schema schema
    cluster text?
    status VerdictStatus: The state at the end of the log
    title text: For a list of tickets; at most 100 characters
    now text: The state at the end of the log, in words
    zone text: The time zone of times in sentences
    incidents [incident]: The most important one and the latest, in time order
    omitted_incidents count
    next_steps [step]: In the order in which to take them
    omitted_steps count
    notes [text]: What else the first screen says
  incident: One chain of cause and effect
    id text
    key text?+: Of a change of leader: the new leader and the minute, whichever other sources were read
    title text
    kind IncidentKind
    severity Severity
    status IncidentStatus
    started_at instant?
    ended_at instant?
    old_primary text?
    new_primary text?
    timeline_to count?+: The ID of the new timeline
    last_replayed_lsn text?+: Up to where the new primary had replayed WAL when it was promoted
    write_outage_s length?: The longest time without writes; a lower bound where the title says so
    total_write_outage_s length?+: All its times without writes, one that has not ended as far as the log goes
    clients text?: null where title and timeline say it all
    cause cause
    lost_writes lost_writes
    dual_primary DualPrimaryVerdict
    why_so_long text?
    phases [phase]
    timeline [moment]
  cause: The root cause
    code RootCauseCode
    text text
  lost_writes: Whether confirmed writes are missing
    verdict LostWritesVerdict
    text text?: null where the primary was never in question
    lower count?+: The fewest lost writes
    upper count?+: The most lost writes
    scope LostWritesScope?+: Whose writes were counted; null if nobody's were
  phase: A phase that belongs to a moment of the timeline
    name PhaseName
    from instant?
    duration_s length?
  moment: One of the moments that mattered
    at instant?: null for pasted text without a time
    text text
  step: What to do
    code RemedyCode
    member text?
    text text
    is_whole flag: false if risk, preconditions and commands are only in the full report
    instruction text?+: For a person: what to do, with the condition and the risk that matter
    plain_command text?+: What that person types; unlike commands, it waits for no decision
    risk text?
    preconditions [text]
    commands [text]: The lines of one block for a shell, which stops at the first failure
  """
