#include "line_run.h"

#include <stdlib.h>

/* MARK: Sources */

struct line_source line_source_unseen(void) {
  struct line_source source = {.heads = {-1, -1, -1, -1}};
  line_clock_begin(&source.clock);
  return source;
}

void line_source_end(struct line_source source) {
  free(source.clock.waiting.items);
  free(source.lanes);
}

void line_source_remember(struct line_source *source, int32_t head) {
  source->function = NULL;
  int32_t next = head;
  for (int i = 0; i < LATEST_HEADS; i++) {
    const int32_t here = source->heads[i];
    source->heads[i] = next;
    if (here == head) return;
    next = here;
  }
}

/* MARK: Heads */

/* Whether a head that says more fits a line, too. */
static bool has_rival(
  const struct parser_tables *tables, const struct table_head *head, struct line_text line, struct line_minute *minute,
  const uint8_t *message
) {
  const struct table_head *heads = table_items(tables, tables->heads);
  const struct table_rival *rival = table_items(tables, head->rivals);
  for (const struct table_rival *last = rival + head->rivals.count; rival < last; rival++) {
    struct head_fit ignored;
    if (rival->length == 0 && head_match(tables, heads[rival->head].steps, head->component, line, minute, &ignored, NULL)) return true;
    if (rival->length > 0 && has_word(message, rival->text, rival->length) && message + rival->length <= line.end) return true;
  }
  return false;
}

int32_t line_latest_head(
  const struct parser_tables *tables, const head_function *functions, int32_t named, struct line_text line, struct line_source *source,
  struct head_fit *fit
) {
  for (int i = 0; i < LATEST_HEADS && source->heads[i] >= 0; i++) {
    const struct table_head *head = (const struct table_head *)table_items(tables, tables->heads) + source->heads[i];
    if (named >= 0 && named != head->component) continue;
    // Records in JSON or columns are taken apart elsewhere.
    if (head->steps.count == 0) break;
    const head_function function = functions && head->function >= 0 ? functions[head->function] : NULL;
    int32_t usual = function ? function(line.start, &source->minute, fit) : HEAD_UNFIT;
    if (usual == HEAD_UNFIT) {
      if (!head_match(tables, head->steps, head->component, line, &source->minute, fit, NULL)) continue;
      if (fit->is_weak) break;
      usual = MESSAGE_UNUSUAL;
    }
    if (has_rival(tables, head, line, &source->minute, fit->message)) break;
    line_source_remember(source, source->heads[i]);
    const struct table_group *group = (const struct table_group *)table_items(tables, tables->groups) + head->component;
    source->first_slot = group->first_slot;
    if (group->is_bundled && head->rivals.count == 0) source->function = function;
    return group->is_bundled ? usual : MESSAGE_UNUSUAL;
  }
  return HEAD_UNFIT;
}

/* MARK: Lines */

/* What `line_run` was given, and what it has come to. */
struct line_run {
  struct line_parsers parsers;
  const head_function *functions;
  struct line_calm *calm;
  const int32_t *programs;
  size_t program_count;
  const uint8_t *bytes;
  int64_t arrival;
  struct line_found found;
};

/* Counts a line that is no usual noise, or lets it wait; false if Swift has to see it. `usual`: what its source's function has told. */
__attribute__((noinline)) static bool settles(
  struct line_run *run, struct line_source *source, const struct line_record *record, int32_t usual, struct head_fit *fit
) {
  const struct parser_tables *tables = run->parsers.tables;
  const struct line_text line = {run->bytes + record->start, run->bytes + record->start + record->length};
  if (usual == HEAD_UNFIT) {
    const int32_t named = (uint32_t)record->program < run->program_count ? run->programs[record->program] : -1;
    if (source->is_awaited || (usual = line_latest_head(tables, run->functions, named, line, source, fit)) == HEAD_UNFIT) return false;
    source->program = record->program;
  }
  const struct line_text message = {fit->message, line.end};
  int32_t slot = source->first_slot + usual;
  bool is_alarming = false;
  if (usual == MESSAGE_UNUSUAL) {
    const struct table_head *head = (const struct table_head *)table_items(tables, tables->heads) + source->heads[0];
    const struct table_group *group = (const struct table_group *)table_items(tables, tables->groups) + head->component;
    const uint64_t level = (uint64_t)1 << (fit->level & 63);
    is_alarming = (group->error_levels & level) || message.start == message.end;
    slot = message_find(&run->parsers, group, message, level, (uint64_t)1 << head->index);
  }
  const bool is_known = slot != NO_MESSAGE;
  const enum line_routine routine = is_known ? table_message_at(tables, slot)->routine : is_alarming ? ROUTINE_NEVER : ROUTINE_NOISE;
  const struct line_reading reading = {fit->time, record->outer, record->number, run->arrival, record->source};
  if (routine != ROUTINE_NOISE) {
    const bool may_wait = routine != ROUTINE_NEVER && run->calm->allowance <= 0 && record->length <= LONGEST_HELD_LINE;
    struct line_lane *lane = may_wait ? line_lane_find(run->calm, &source->lanes, record->source, routine, slot, message) : NULL;
    if (!lane || !line_lane_hold(run->calm, lane, line, source->heads[0], &reading)) {
      run->found = (struct line_found){.head = source->heads[0], .slot = slot};
      return false;
    }
    source->events++;
  }
  line_clock_note(&source->clock, run->calm, &reading);
  source->lines++;
  source->recognized_lines += is_known;
  source->is_record_recognized = is_known;
  return true;
}

struct line_found line_run(
  struct line_parsers parsers, const head_function *functions, struct line_calm *calm, struct line_source *sources, const int32_t *programs,
  const uint8_t *bytes, const struct line_record *lines, struct line_counts counts, int64_t first_arrival, size_t index
) {
  struct line_run run = {parsers, counts.functions > 0 ? functions : NULL, calm, programs, counts.programs, bytes};
  run.found = (struct line_found){.head = -1, .slot = NO_MESSAGE};
  const struct table_message *messages = table_message_at(parsers.tables, 0);
  const struct line_record *record = lines + index, *last = lines + counts.lines;
  for (int64_t arrival = first_arrival + (int64_t)index; record < last; record++, arrival++) {
    const size_t end = (size_t)record->start + record->length;
    if ((uint32_t)record->source >= counts.sources || record->length - 1 >= LONGEST_LINE || end + TEXT_PADDING > counts.bytes) break;
    // A line feed follows, and no blank stands before it.
    if ((uint16_t)(word_of(bytes + end - 1) - ('\n' << 8 | '!')) > 0xFF - '!') break;
    __builtin_prefetch(bytes + end + 256);
    __builtin_prefetch(bytes + end + 320);
    struct line_source *source = sources + (uint32_t)record->source;
    struct head_fit fit;
    const bool is_compiled = USUALLY(source->function && source->program == record->program);
    const int32_t usual = is_compiled ? source->function(bytes + record->start, &source->minute, &fit) : HEAD_UNFIT;
    if (USUALLY(usual >= 0 && messages[source->first_slot + usual].routine == ROUTINE_NOISE)) {
      if (!line_clock_pass(&source->clock, fit.time, record, arrival)) {
        line_clock_note(&source->clock, calm, &(struct line_reading){fit.time, record->outer, record->number, arrival, record->source});
      }
      source->lines++;
      source->recognized_lines++;
      source->is_record_recognized = true;
      continue;
    }
    run.arrival = arrival;
    if (!settles(&run, source, record, usual, &fit)) break;
  }
  run.found.index = (size_t)(record - lines);
  return run.found;
}
