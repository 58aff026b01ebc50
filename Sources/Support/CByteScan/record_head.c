#include "record_head.h"

enum { MOST_COLUMNS = 256, LONGEST_FIRST_CELL = 48, LONGEST_PID = 10 };

/* A spreadsheet saves with the separator of its language, or with tabs. */
static uint8_t separator_of(const uint8_t *text, size_t length) {
  for (size_t i = 0; i < length && i < LONGEST_FIRST_CELL && text[i] != '\n'; i++) {
    if (text[i] == ',' || text[i] == ';' || text[i] == '\t') return text[i];
  }
  return ',';
}

static struct record_fit split_row(const struct table_place *places, int32_t count, const uint8_t *text, size_t end, struct text_cell *cells) {
  const uint8_t separator = separator_of(text, end);
  struct text_cell cell;
  size_t at = 0;
  for (int32_t column = 0, place = 0;; at++) {
    cell = table_cell(text, &at, end, separator);
    if (place < count && places[place].column == column) cells[place++] = cell;
    if (at >= end || text[at] != separator || ++column == MOST_COLUMNS) break;
  }
  const bool is_open = cell.encoding == CELL_QUOTED && cell.end == end;
  return (struct record_fit){is_open ? RECORD_OPEN : RECORD_WHOLE, .length = at + byte_find(text + at, end - at, '\n', '\n')};
}

static bool split_object(
  const struct parser_tables *tables, const struct table_head *head, const uint8_t *text, size_t end, struct text_cell *cells
) {
  struct json_walk walk = {.end = end};
  const struct table_list *path = table_items(tables, head->inside);
  for (int32_t i = 0; i < head->inside.count; i++) {
    if (!json_enter(text, &walk) || !json_find(text, &walk, table_items(tables, path[i]), (size_t)path[i].count)) return false;
  }
  if (!json_enter(text, &walk) || walk.is_list) return false;
  const struct table_place *places = table_items(tables, head->places);
  for (int32_t missing = head->places.count; missing > 0 && json_key(text, &walk) && json_value(text, &walk);) {
    const size_t length = walk.key.end - walk.key.start;
    for (int32_t i = 0; i < head->places.count; i++) {
      if ((size_t)places[i].key.count != length || cells[i].encoding != CELL_ABSENT) continue;
      if (!bytes_equal(table_items(tables, places[i].key), text + walk.key.start, length)) continue;
      if (places[i].part == PART_FORBIDDEN) return false;
      cells[i] = walk.value;
      missing--;
    }
  }
  return true;
}

static struct line_text part(struct line_text text, struct text_cell cell) {
  return (struct line_text){text.start + cell.start, text.start + cell.end};
}

static bool read_time(
  const struct parser_tables *tables, const struct table_head *head, struct line_text text, struct time_cache *minute, struct head_fit *fit
) {
  const struct table_list *layouts = table_items(tables, head->times);
  for (int32_t i = 0; i < head->times.count && text.start < text.end; i++) {
    if (head_match(tables, layouts[i], head->component, text, minute, fit, NULL)) return fit->time.kind != TIME_NONE;
  }
  fit->time = (struct line_time){0};
  return false;
}

static int64_t read_pid(struct line_text text) {
  int64_t pid = text.start < text.end && text.end - text.start <= LONGEST_PID ? 0 : -1;
  for (const uint8_t *p = text.start; p < text.end && pid >= 0; p++) pid = is_digit(*p) ? pid * 10 + (*p - '0') : -1;
  return pid;
}

struct record_fit record_match(
  const struct parser_tables *tables, const struct table_head *head, struct line_text text, struct time_cache *minute,
  struct head_fit *fit, struct text_cell *cells
) {
  const struct table_place *places = table_items(tables, head->places);
  const size_t length = (size_t)(text.end - text.start);
  const struct record_fit mismatch = {RECORD_MISMATCH};
  memset(cells, 0, (size_t)head->places.count * sizeof *cells);
  struct record_fit record = {RECORD_WHOLE, .length = length};
  if (head->is_table) record = split_row(places, head->places.count, text.start, length, cells);
  if (!head->is_table && !split_object(tables, head, text.start, length, cells)) return mismatch;

  // Of several keys for one part, the first one present counts.
  struct text_cell parts[PART_PID + 1] = {0};
  uint32_t expected = 0, present = 0;
  for (int32_t i = head->places.count - 1; i >= 0; i--) {
    if (cells[i].encoding == CELL_ABSENT && places[i].part == PART_REQUIRED) return mismatch;
    if (places[i].part > PART_PID) continue;
    expected |= 1u << places[i].part;
    if (cells[i].encoding != CELL_ABSENT) parts[places[i].part] = cells[i], present |= 1u << places[i].part;
  }
  record.message = parts[PART_MESSAGE];
  if (!head->is_table && ((expected & ~present & ~(1u << PART_PID)) || record.message.encoding != CELL_JSON)) return mismatch;

  // Columns have no names, so a valid time and level must confirm the head.
  if (!read_time(tables, head, part(text, parts[PART_TIME]), minute, fit) && head->needs_time) return mismatch;
  const struct text_cell level = parts[PART_LEVEL];
  const struct table_literal *word = head_level(tables, head->component, part(text, level));
  fit->level = word && (size_t)word->text.count == level.end - level.start ? word->owner : -1;
  const bool may_go_on = record.state == RECORD_OPEN && level.end == length;
  if (head->is_table && level.encoding != CELL_ABSENT && fit->level < 0 && !may_go_on) return mismatch;
  fit->pid = read_pid(part(text, parts[PART_PID]));
  fit->field_count = 0;
  return record;
}

static bool is_space(uint8_t byte) { return is_blank(byte) || byte == '\n' || byte == '\r'; }

struct line_text record_text(struct line_text record, struct text_cell cell, uint8_t *room) {
  struct line_text text = part(record, cell);
  const uint8_t mark = cell.encoding == CELL_JSON ? '\\' : '"';
  const size_t length = cell.end - cell.start;
  // The padding lets the search run in whole vectors.
  if (cell.encoding != CELL_VERBATIM && byte_find(text.start, length + 16, mark, '"') < length) {
    const size_t count = cell_decode(record.start, cell, '"', room);
    memset(room + count, 0, TEXT_PADDING);
    text = (struct line_text){room, room + count};
  }
  while (text.end > text.start && is_space(text.end[-1])) text.end--;
  while (text.start < text.end && is_space(*text.start)) text.start++;
  return text;
}
