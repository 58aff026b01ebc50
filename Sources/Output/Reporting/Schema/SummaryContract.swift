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
    key text?+: For a change of leader: the new leader and the minute; the same whichever logs were read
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
    total_write_outage_s length?+: The sum of its write outages; one that has not ended counts until the end of the log
    write_outage_min_s length?+: The longest time without writes lasted at least this long
    write_outage_max_s length?+: The longest time without writes lasted at most this long; null if the log gives no upper bound
    write_outage_so_far_s length?+: For how long writes have failed at least; null unless the log ends during an outage
    failed_writes count?+: The writes that failed in the clients' logs; null without such a log
    clients text?: The effect on clients; null if it would only repeat the title and the timeline
    cause cause
    lost_writes lost_writes
    dual_primary DualPrimaryVerdict
    why_so_long text?
    phases [phase]
    timeline [moment]: The rows of `failscope timeline`
    prevention [measure]+: Up to four steps that make a repeat less likely or shorter, the most urgent first
  cause: The root cause
    code RootCauseCode
    text text
  lost_writes: Whether confirmed writes are missing
    verdict LostWritesVerdict
    text text?: null if the incident did not affect the primary
    why text?+: Why the new primary lacks them, and which setting prevents that
    lower count?+: The fewest lost writes
    upper count?+: The most lost writes
    scope LostWritesScope?+: Whose writes were counted; null if nobody's were
  measure: A step that can wait
    code RemedyCode: `failscope explain CODE` has its commands
    text text
  phase: A phase that begins at a row of the timeline
    name PhaseName
    from instant?
    duration_s length?
  moment: A row of the timeline
    at instant?: null for pasted text without a time
    text text
    phase PhaseName?+: The phase that begins here
  step: What to do
    code RemedyCode
    member text?
    text text
    is_whole flag: false if risk, preconditions and commands are only in the full report
    instruction text?+: For a person: what to do, with the condition and the risk that matter
    plain_command text?+: The command to type; unlike `commands`, it has no comments that ask for a decision
    risk text?
    preconditions [text]
    commands [text]: The lines of one block for a shell, which stops at the first failure
  """
