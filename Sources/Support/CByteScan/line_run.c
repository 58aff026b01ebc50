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

static inline bool has_more_specific(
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
      // A record in JSON or columns is tried only as the latest head, by `absorb_record`.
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
    if (group->is_bundled && head->decides_message && !is_doubtful && !tables->has_users_signs) source->function = function;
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
  /* Behind the last line, and behind the last byte that padding follows. */
  const struct line_record *last;
  int64_t limit;
};

static inline int32_t named_component(const struct line_run *run, const struct line_record *record) {
  return (uint32_t)record->program < run->program_count ? run->programs[record->program] : -1;
}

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

static inline const struct table_head *latest_head(const struct line_run *run, const struct line_source *source) {
  return (const struct table_head *)table_items(run->parsers.tables, run->parsers.tables->heads) + source->heads[0];
}

struct line_message {
  struct line_text text;
  int32_t slot;
  enum line_routine routine;
};

/* Whether Swift must see a message without an event. */
static inline bool may_be_trouble(
  const struct parser_tables *tables, const struct table_group *group, int32_t component, struct line_text text,
  const uint8_t *start, int32_t slot, uint64_t level
) {
  const uint64_t scope = program_scope(component) | SCOPE_GRAVE_REASONS;
  if (slot == NO_MESSAGE) return (group->noticed_levels & level) || start == text.end || has_sign(tables, text, start, scope | SCOPE_REASONS);
  const struct table_message *message = table_message_at(tables, slot);
  return (message->noticed_levels & level) || ((message->searched_levels & level) && has_sign(tables, text, start, scope));
}

/* Searches the messages of the source's latest head; what may tell of trouble counts as an event. `line` is NULL for a cell. */
static inline struct line_message find_message(
  struct line_run *run, struct line_source *source, const uint8_t *line, struct line_text text, int32_t level
) {
  const struct parser_tables *tables = run->parsers.tables;
  const struct table_head *head = latest_head(run, source);
  const struct table_group *group = (const struct table_group *)table_items(tables, tables->groups) + head->component;
  const uint64_t level_bit = (uint64_t)1 << (level & 63);
  struct message_cache *last = &source->message;
  const size_t length = (size_t)(text.end - text.start);
  const bool is_alike = last->length == length && last->head == source->heads[0] && last->level == level;
  if (is_alike && bytes_equal(last->text, text.start, length)) return (struct line_message){text, last->slot, last->routine};
  const int32_t slot = message_find(&run->parsers, group, text, level_bit, (uint64_t)1 << head->index);
  enum line_routine routine = slot == NO_MESSAGE ? ROUTINE_NOISE : table_message_at(tables, slot)->routine;
  const struct line_text searched = line ? with_level(line, text) : text;
  if (routine == ROUTINE_NOISE && may_be_trouble(tables, group, head->component, searched, text.start, slot, level_bit)) routine = ROUTINE_NEVER;
  if (length <= sizeof last->text) {
    memcpy(last->text, text.start, length);
    last->length = length, last->head = source->heads[0], last->level = level, last->slot = slot, last->routine = routine;
  }
  return (struct line_message){text, slot, routine};
}

/* False if the line has to become an event now. */
static inline bool buffer_line(
  struct line_run *run, struct line_source *source, const struct line_record *record, struct line_message message, struct line_time time
) {
  const struct line_text line = {run->bytes + record->start, run->bytes + record->start + record->length};
  const bool may_buffer = message.routine != ROUTINE_NEVER && run->retention->allowance <= 0 && record->length <= LONGEST_BUFFERED_LINE;
  struct routine_buffer *buffer =
    may_buffer ? routine_buffer_find(run->retention, &source->buffers, record->source, message.routine, message.slot, message.text) : NULL;
  const struct clock_reading reading = {time, record->number, record->outer, run->arrival, record->source};
  if (!buffer || !routine_buffer_add(run->retention, buffer, line, source->heads[0], &reading)) {
    run->found = (struct line_found){.head = source->heads[0], .slot = message.slot};
    return false;
  }
  source->events++;
  return true;
}

/* The number of lines of a row; 0 unless they are the source's own, lie side by side, and none may begin another row. */
static size_t lines_of_row(const struct line_run *run, const struct line_record *first, size_t length) {
  const struct line_record *line = first;
  for (size_t end; (end = (size_t)line->start + line->length) != first->start + length;) {
    if (++line == run->last || line - first >= MOST_LINES_OF_RECORD || line->source != first->source || line->start != end + 1) return 0;
    const uint8_t *text = run->bytes + line->start;
    if (end + line->length >= first->start + length || is_digit(text[1]) || is_blank(text[(ptrdiff_t)line->length - 1])) return 0;
  }
  return (size_t)(line - first) + 1;
}

/* As `absorb`, for a record in JSON or columns. */
__attribute__((noinline)) static size_t absorb_record(
  struct line_run *run, struct line_source *source, const struct line_record *line, struct head_fit *fit
) {
  const struct table_head *head = latest_head(run, source);
  const int64_t rest = run->limit - line->start, reach = !head->is_table ? line->length : rest < LONGEST_LINE ? rest : LONGEST_LINE;
  const struct line_text text = {run->bytes + line->start, run->bytes + line->start + reach};
  struct text_cell cells[head->places.count + 1];
  const struct record_fit record = record_match(run->parsers.tables, head, text, &source->minute, fit, cells);
  const size_t lines = record.state == RECORD_WHOLE && record.message.encoding != CELL_ABSENT ? lines_of_row(run, line, record.length) : 0;
  if (lines == 0) return 0;

  uint8_t room[record.length + TEXT_PADDING];
  const struct table_place *places = table_items(run->parsers.tables, head->places);
  bool is_known = false, is_simple = lines == 1;
  for (int32_t i = 0; i < head->places.count; i++) {
    if (!is_further_message(head, places[i], cells[i])) continue;
    const struct line_message further = find_message(run, source, NULL, record_text(text, cells[i], room), places[i].number);
    if (further.routine != ROUTINE_NOISE) return 0;
    is_known |= further.slot != NO_MESSAGE, is_simple = false;
  }
  const struct line_message message = find_message(run, source, NULL, record_text(text, record.message, room), fit->level);
  if (message.routine != ROUTINE_NOISE && !(is_simple && buffer_line(run, source, line, message, fit->time))) return 0;
  source->is_record_recognized = is_known || message.slot != NO_MESSAGE;
  if (source->is_record_recognized) source->recognized_lines += (int64_t)lines;
  return lines;
}

/*
 * Counts or buffers a record that is not known to be noise, and returns the number of its lines; 0 if Swift must handle it.
 * `compiled` is the result of its head's function.
 */
__attribute__((noinline)) static size_t absorb(
  struct line_run *run, struct line_source *source, const struct line_record *record, int32_t compiled, struct head_fit *fit
) {
  const struct parser_tables *tables = run->parsers.tables;
  const struct line_text line = {run->bytes + record->start, run->bytes + record->start + record->length};
  const bool is_head_sure = compiled == HEAD_MISMATCH;
  if (compiled == HEAD_MISMATCH) {
    // A user's sign may stand in any line, also in noise.
    if (source->is_watched || (tables->has_users_signs && has_sign(tables, line, NULL, SCOPE_USERS))) return 0;
    const int32_t named = named_component(run, record);
    fit->time = (struct line_time){0};
    if (is_blank(*line.start) && absorb_continuation(&run->parsers, source, line, named)) return 1;
    if (source->has_open_record || source->awaits_reason || source->heads[0] < 0) return 0;
    const struct table_head *head = latest_head(run, source);
    if (head->steps.count == 0) return named < 0 || named == head->component ? absorb_record(run, source, record, fit) : 0;
    compiled = line_latest_head(tables, run->functions, named, line, source, fit);
    if (compiled == HEAD_MISMATCH) return 0;
    source->program = record->program;
  }
  struct line_message message = {{fit->message, line.end}, source->first_slot + (compiled & (MESSAGE_IS_NOISE - 1))};
  if (compiled == MESSAGE_UNDECIDED) {
    message = find_message(run, source, line.start, message.text, fit->level);
  } else {
    message.routine = table_message_at(tables, message.slot)->routine;
  }
  if (message.routine != ROUTINE_NOISE) {
    if (!is_head_sure && has_more_specific(tables, latest_head(run, source), line, &source->minute, fit->message)) return 0;
    if (!buffer_line(run, source, record, message, fit->time)) return 0;
  }
  source->is_record_recognized = message.slot != NO_MESSAGE;
  source->recognized_lines += source->is_record_recognized;
  return 1;
}

static inline void sample_clock(struct line_run *run, struct line_source *source, const struct line_record *record, struct line_time time, int64_t arrival) {
  if (clock_sampler_skip(&source->clock, time, record, arrival)) return;
  const struct clock_reading reading = {time, record->number, record->outer, arrival, record->source};
  clock_sampler_add(&source->clock, run->retention, &reading);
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
  run.last = last, run.limit = limit;
  for (int64_t arrival = first_arrival + (int64_t)index; record < last; record++, arrival++) {
    const int64_t end = (int64_t)record->start + record->length;
    if ((uint32_t)record->source >= counts.sources) break;
    if (!LIKELY(record->length - 1 < LONGEST_LINE && end <= limit)) {
      // A bundle has an empty line for each one that it leaves out.
      if (record->length > 0 || sources[record->source].has_open_record) break;
      sources[record->source].lines++, sources[record->source].recognized_lines++;
      continue;
    }
    struct line_source *source = sources + (uint32_t)record->source;
    struct head_fit fit;
    // Compiled heads need a line feed after the line, and no trailing blank.
    if (!LIKELY(bytes[end] == '\n' && bytes[end - 1] > ' ')) break;
    __builtin_prefetch(bytes + end + 256);
    __builtin_prefetch(bytes + end + 320);
    const bool is_compiled = LIKELY(source->function && source->program == record->program);
    const int32_t compiled = is_compiled ? source->function(bytes + record->start, &source->minute, &fit) : HEAD_MISMATCH;
    if (LIKELY(compiled >= MESSAGE_IS_NOISE)) {
      source->recognized_lines++;
      source->is_record_recognized = true;
      source->lines++;
      sample_clock(&run, source, record, fit.time, arrival);
      continue;
    }
    run.arrival = arrival;
    const size_t taken = absorb(&run, source, record, compiled, &fit);
    if (taken == 0) break;
    source->lines += (int64_t)taken;
    sample_clock(&run, source, record, fit.time, arrival);
    record += taken - 1, arrival += (int64_t)taken - 1;
  }
  run.found.index = (size_t)(record - lines);
  return run.found;
}
