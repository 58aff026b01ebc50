#include "line_run.h"

#include <stdlib.h>

struct line_source line_source_new(void) {
  struct line_source source = {.heads = {-1, -1, -1, -1}, .relay = -1, .relayed = -1, .named_head = -1, .message.head = -1};
  clock_sampler_init(&source.clock);
  return source;
}

void line_source_free(struct line_source source) {
  free(source.clock.pending.items);
  free(source.buffers);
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

static bool has_more_specific(
  const struct parser_tables *tables, const struct table_head *head, struct line_text line, struct time_cache *minute,
  const uint8_t *message
) {
  const struct table_head *heads = table_items(tables, tables->heads);
  const struct table_specific_head *other = table_items(tables, head->more_specific);
  for (const struct table_specific_head *last = other + head->more_specific.count; other < last; other++) {
    struct head_fit ignored;
    if (other->length == 0 && head_match(tables, heads[other->head].steps, head->component, line, minute, &ignored, NULL)) return true;
    if (other->length > 0 && has_word(message, other->text, other->length) && message + other->length <= line.end) return true;
  }
  return false;
}

int32_t line_latest_head(
  const struct parser_tables *tables, const head_function *functions, int32_t named, struct line_text line, struct line_source *source,
  struct head_fit *fit
) {
  // Compiled heads know only the cached minute. The interpreter is slow, so it gets its turn after all of them.
  if (!time_cache_has(&source->minute, line.start)) time_cache_read(&source->minute, line.start);
  for (int turn = 0; turn < 2 * LATEST_HEADS; turn++) {
    const int32_t number = source->heads[turn % LATEST_HEADS];
    if (number < 0) continue;
    const struct table_head *head = (const struct table_head *)table_items(tables, tables->heads) + number;
    const bool is_foreign = named >= 0 && named != head->component;
    if (is_foreign && !line_source_relays(source, head->component, named)) continue;
    const head_function function = functions && head->function >= 0 ? functions[head->function] : NULL;
    int32_t compiled = function && turn < LATEST_HEADS ? function(line.start, &source->minute, fit) : HEAD_MISMATCH;
    if (compiled == HEAD_MISMATCH) {
      if (turn < LATEST_HEADS) continue;
      // Swift parses records in JSON or columns.
      if (head->steps.count == 0) break;
      if (!head_match(tables, head->steps, head->component, line, &source->minute, fit, NULL)) continue;
      if (fit->is_weak) break;
      compiled = MESSAGE_UNDECIDED;
    }
    // Without a time, `ERROR: ` may be another program's.
    const bool is_doubtful = is_foreign || (named < 0 && fit->time.kind == TIME_NONE && is_letter(*line.start));
    if ((is_doubtful && !is_relayed(line, fit->message)) || has_more_specific(tables, head, line, &source->minute, fit->message)) break;
    line_source_remember(source, number);
    const struct table_group *group = (const struct table_group *)table_items(tables, tables->groups) + head->component;
    source->first_slot = group->first_slot;
    if (group->is_bundled && head->more_specific.count == 0 && !is_doubtful) source->function = function;
    return group->is_bundled ? compiled : MESSAGE_UNDECIDED;
  }
  return HEAD_MISMATCH;
}

struct line_run {
  struct line_parsers parsers;
  const head_function *functions;
  struct retention_state *retention;
  const int32_t *programs;
  size_t program_count;
  const uint8_t *bytes;
  int64_t arrival;
  struct line_found found;
};

/* Counts an indented line of a statement or traceback; false if a head or a message may fit it. */
static bool absorb_continuation(const struct line_parsers *parsers, struct line_source *source, struct line_text line, int32_t named) {
  const struct parser_tables *tables = parsers->tables;
  const struct table_list candidates = ((const struct table_list *)table_items(tables, tables->candidates))[*line.start];
  const uint8_t *text = line.start;
  while (*text <= ' ') text++;
  if (source->has_open_record || *text == '{') return false;
  for (const int32_t *number = table_items(tables, candidates), *last = number + candidates.count; number < last; number++) {
    const struct table_head *head = (const struct table_head *)table_items(tables, tables->heads) + *number;
    struct head_fit fit;
    if (head->use != HEAD_ALWAYS && head->component != named) continue;
    if (head->steps.count == 0 || head_match(tables, head->steps, head->component, line, &source->minute, &fit, NULL)) return false;
  }
  const struct table_group *headless = (const struct table_group *)table_items(tables, tables->groups) + tables->groups.count - 1;
  if (message_find(parsers, headless, line, UINT64_MAX, UINT64_MAX) != NO_MESSAGE) return false;
  source->recognized_lines += source->is_record_recognized;
  return true;
}

/* Counts or buffers a line that is not known to be noise; false if Swift must handle it. `compiled`: its head function's result. */
__attribute__((noinline)) static bool absorb(
  struct line_run *run, struct line_source *source, const struct line_record *record, int32_t compiled, struct head_fit *fit
) {
  const struct parser_tables *tables = run->parsers.tables;
  const struct line_text line = {run->bytes + record->start, run->bytes + record->start + record->length};
  if (compiled == HEAD_MISMATCH) {
    const int32_t named = (uint32_t)record->program < run->program_count ? run->programs[record->program] : -1;
    fit->time = (struct line_time){0};
    if (is_blank(*line.start) && absorb_continuation(&run->parsers, source, line, named)) return true;
    if (!source->has_open_record) compiled = line_latest_head(tables, run->functions, named, line, source, fit);
    if (compiled == HEAD_MISMATCH) return false;
    source->program = record->program;
  }
  const struct line_text message = {fit->message, line.end};
  int32_t slot = source->first_slot + (compiled & (MESSAGE_IS_NOISE - 1));
  bool is_alarming = false;
  if (compiled == MESSAGE_UNDECIDED) {
    const struct table_head *head = (const struct table_head *)table_items(tables, tables->heads) + source->heads[0];
    const struct table_group *group = (const struct table_group *)table_items(tables, tables->groups) + head->component;
    const uint64_t level = (uint64_t)1 << (fit->level & 63);
    is_alarming = (group->error_levels & level) || message.start == message.end;
    struct message_cache *last = &source->message;
    const size_t length = (size_t)(message.end - message.start);
    const bool is_alike = last->length == length && last->head == source->heads[0] && last->level == fit->level;
    const bool is_cached = is_alike && bytes_equal(last->text, message.start, length);
    slot = is_cached ? last->slot : message_find(&run->parsers, group, message, level, (uint64_t)1 << head->index);
    if (!is_cached && length <= sizeof last->text) {
      memcpy(last->text, message.start, length);
      last->length = length, last->head = source->heads[0], last->level = fit->level, last->slot = slot;
    }
  }
  const bool is_known = slot != NO_MESSAGE;
  const enum line_routine routine = is_known ? table_message_at(tables, slot)->routine : is_alarming ? ROUTINE_NEVER : ROUTINE_NOISE;
  if (routine != ROUTINE_NOISE) {
    const bool may_buffer = routine != ROUTINE_NEVER && run->retention->allowance <= 0 && record->length <= LONGEST_BUFFERED_LINE;
    struct routine_buffer *buffer =
      may_buffer ? routine_buffer_find(run->retention, &source->buffers, record->source, routine, slot, message) : NULL;
    const struct clock_reading reading = {fit->time, record->number, record->outer, run->arrival, record->source};
    if (!buffer || !routine_buffer_add(run->retention, buffer, line, source->heads[0], &reading)) {
      run->found = (struct line_found){.head = source->heads[0], .slot = slot};
      return false;
    }
    source->events++;
  }
  source->recognized_lines += is_known;
  source->is_record_recognized = is_known;
  return true;
}

struct line_found line_run(
  struct line_parsers parsers, const head_function *functions, struct retention_state *retention, struct line_source *sources,
  const int32_t *programs, const uint8_t *bytes, const struct line_record *lines, struct line_counts counts, int64_t first_arrival,
  size_t index
) {
  struct line_run run = {parsers, counts.functions > 0 ? functions : NULL, retention, programs, counts.programs, bytes};
  run.found = (struct line_found){.head = -1, .slot = NO_MESSAGE};
  const struct line_record *record = lines + index, *last = lines + counts.lines;
  const int64_t limit = (int64_t)counts.bytes - TEXT_PADDING;
  for (int64_t arrival = first_arrival + (int64_t)index; record < last; record++, arrival++) {
    const int64_t end = (int64_t)record->start + record->length;
    if ((uint32_t)record->source >= counts.sources || record->length - 1 >= LONGEST_LINE || end > limit) break;
    // Compiled heads need a line feed after the line, and no trailing blank.
    if (bytes[end] != '\n' || bytes[end - 1] <= ' ') break;
    __builtin_prefetch(bytes + end + 256);
    __builtin_prefetch(bytes + end + 320);
    struct line_source *source = sources + (uint32_t)record->source;
    struct head_fit fit;
    const bool is_compiled = LIKELY(source->function && source->program == record->program);
    const int32_t compiled = is_compiled ? source->function(bytes + record->start, &source->minute, &fit) : HEAD_MISMATCH;
    if (LIKELY(compiled >= MESSAGE_IS_NOISE)) {
      source->recognized_lines++;
      source->is_record_recognized = true;
    } else {
      run.arrival = arrival;
      if (!absorb(&run, source, record, compiled, &fit)) break;
    }
    source->lines++;
    if (clock_sampler_skip(&source->clock, fit.time, record, arrival)) continue;
    const struct clock_reading reading = {fit.time, record->number, record->outer, arrival, record->source};
    clock_sampler_add(&source->clock, retention, &reading);
  }
  run.found.index = (size_t)(record - lines);
  return run.found;
}
