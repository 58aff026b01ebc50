#include "head_steps.h"

struct head_date {
  int16_t year, month, day;
  bool has_year, has_month, has_day;
};

/* 1972 is a leap year, so that the 29th of February is a day. */
static const struct head_date no_date = {.year = 1972, .month = 1, .day = 1};

struct head_matcher {
  const struct parser_tables *tables;
  int32_t component;
  const struct layout_step *last;
  struct line_text text;
  struct time_cache *minute;
  struct head_fit *fit;
  struct head_field *fields;
  struct head_date date;
  /* The attempts left for all `{skip}` of the line, which limits backtracking. */
  int32_t budget;
};

static bool run_steps(struct head_matcher *m, const struct layout_step *step, const uint8_t *p);

/* MARK: Times */

/* -1 unless all are digits; the caller ensures that they are readable. */
static inline int number(const uint8_t *p, int digits) {
  int value = 0;
  for (int i = 0; i < digits; i++) {
    if (!is_digit(p[i])) return -1;
    value = value * 10 + (p[i] - '0');
  }
  return value;
}

/* Days from 1970-01-01 to a date. */
static int64_t day_number(int year, int month, int day) {
  const int shifted = month <= 2 ? year - 1 : year;
  const int era = shifted / 400;
  const int year_of_era = shifted - era * 400;
  const int day_of_year = (153 * (month + (month > 2 ? -3 : 9)) + 2) / 5 + day - 1;
  return (int64_t)era * 146097 + year_of_era * 365 + year_of_era / 4 - year_of_era / 100 + day_of_year - 719468;
}

static bool is_date(int year, int month, int day) {
  static const uint8_t lengths[12] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
  if (month < 1 || month > 12 || day < 1) return false;
  const bool is_leap = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
  return day <= lengths[month - 1] + (month == 2 && is_leap);
}

bool time_cache_read(struct time_cache *minute, const uint8_t *p) {
  const int year = number(p, 4), month = number(p + 5, 2), day = number(p + 8, 2);
  const int hour = number(p + 11, 2), minutes = number(p + 14, 2);
  if (p[4] != p[7] || p[13] != ':' || year < 0 || hour < 0 || hour > 23 || minutes < 0 || minutes > 59) return false;
  if (!is_date(year, month, day)) return false;
  memcpy(minute->text, p, sizeof minute->text);
  minute->milliseconds = ((day_number(year, month, day) * 24 + hour) * 60 + minutes) * 60000;
  return true;
}

/* The first digit is known to be there. */
static const uint8_t *fraction(struct head_fit *fit, const uint8_t *p) {
  static const uint8_t weights[] = {0, 100, 10, 1};
  int value = 0, digits = 0;
  for (; is_digit(*p); p++) {
    if (digits < 3) value = value * 10 + (*p - '0'), digits++;
  }
  fit->time.milliseconds += value * weights[digits];
  fit->time.resolution = weights[digits];
  return p;
}

static const uint8_t *marked_fraction(struct head_fit *fit, const struct layout_step *step, const uint8_t *p) {
  if (step->fraction_mark == 0) return p;
  if (*p == step->fraction_mark && is_digit(p[1])) return fraction(fit, p + 1);
  return step->is_fraction_optional ? p : NULL;
}

static const uint8_t *date_time(struct head_matcher *m, const struct layout_step *step, const uint8_t *p) {
  if (p[4] != step->number || p[10] != step->text || p[16] != ':') return NULL;
  if (!time_cache_has(m->minute, p) && !time_cache_read(m->minute, p)) return NULL;
  const int second = number(p + 17, 2);
  if (second < 0 || second > 60) return NULL;
  m->fit->time = (struct line_time){.milliseconds = m->minute->milliseconds + second * 1000, .resolution = 1000, .kind = TIME_UNZONED};
  return marked_fraction(m->fit, step, p + 19);
}

static const uint8_t *clock_time(struct head_fit *fit, const struct layout_step *step, const uint8_t *p) {
  const unsigned hour = (unsigned)number(p, 2), minute = (unsigned)number(p + 3, 2), second = (unsigned)number(p + 6, 2);
  if (p[2] != ':' || p[5] != ':' || hour > 23 || minute > 59 || second > 60) return NULL;
  fit->time.milliseconds += ((hour * 60 + minute) * 60 + second) * 1000;
  if (fit->time.kind == TIME_NONE) fit->time.kind = TIME_UNZONED;
  return marked_fraction(fit, step, p + 8);
}

static const uint8_t *epoch(struct head_matcher *m, const uint8_t *p) {
  const uint8_t *start = p;
  int64_t value = 0;
  for (; is_digit(*p) && p - start < 12; p++) value = value * 10 + (*p - '0');
  if (p - start < 8) return NULL;
  m->fit->time = (struct line_time){.milliseconds = value * 1000, .resolution = 1000, .kind = TIME_ZONED};
  return *p == '.' && is_digit(p[1]) ? fraction(m->fit, p + 1) : p;
}

static const uint8_t *month_name(struct head_date *date, const uint8_t *p) {
  const char *names = "janfebmaraprmayjunjulaugsepoctnovdec";
  for (int month = 0; month < 12; month++) {
    const char *name = names + month * 3;
    if ((p[0] | 0x20) != name[0] || (p[1] | 0x20) != name[1] || (p[2] | 0x20) != name[2]) continue;
    date->month = (int16_t)(month + 1);
    date->has_month = true;
    return p + 3;
  }
  return NULL;
}

static const uint8_t *loose_day(struct head_date *date, const uint8_t *p) {
  if (*p == ' ') p++;
  if (!is_digit(*p)) return NULL;
  date->day = *p++ - '0';
  if (is_digit(*p)) date->day = (int16_t)(date->day * 10 + (*p++ - '0'));
  date->has_day = true;
  return p;
}

static const uint8_t *time_part(struct head_matcher *m, const struct layout_step *step, const uint8_t *p) {
  static const int most[] = {[LAYOUT_HOUR] = 23, [LAYOUT_MINUTE] = 59, [LAYOUT_SECOND] = 60};
  static const int lengths[] = {[LAYOUT_HOUR] = 3600000, [LAYOUT_MINUTE] = 60000, [LAYOUT_SECOND] = 1000};
  if (m->fit->time.kind == TIME_NONE) m->fit->time.kind = TIME_UNZONED;
  switch (step->kind) {
  case LAYOUT_MONTH_NAME: return month_name(&m->date, p);
  case LAYOUT_LOOSE_DAY: return loose_day(&m->date, p);
  case LAYOUT_FRACTION: return is_digit(*p) ? fraction(m->fit, p) : NULL;
  default: break;
  }
  const int digits = step->kind == LAYOUT_YEAR ? 4 : 2;
  const int value = number(p, digits);
  if (value < 0) return NULL;
  p += digits;
  switch (step->kind) {
  case LAYOUT_YEAR: m->date.year = (int16_t)value, m->date.has_year = true; return p;
  case LAYOUT_MONTH: m->date.month = (int16_t)value, m->date.has_month = true; return p;
  case LAYOUT_DAY: m->date.day = (int16_t)value, m->date.has_day = true; return p;
  default:
    if (value > most[step->kind]) return NULL;
    m->fit->time.milliseconds += (int64_t)value * lengths[step->kind];
    return marked_fraction(m->fit, step, p);
  }
}

/* Adds a date that was printed in separate parts; false if there is no such day. */
static bool finish_date(const struct head_date *date, struct line_time *time) {
  if (!date->has_year && !date->has_month && !date->has_day) return true;
  if (!is_date(date->year, date->month, date->day)) return false;
  time->missing = date->has_year ? 0 : date->has_month ? 1 : 2;
  if (date->has_month) time->milliseconds += day_number(date->year, date->month, date->day) * 86400000;
  return true;
}

const uint8_t *read_month_day(const uint8_t *p, struct line_time *time) {
  struct head_date date = no_date;
  if (!(p = month_name(&date, p)) || *p != ' ' || !(p = loose_day(&date, p + 1))) return NULL;
  return finish_date(&date, time) ? p : NULL;
}

/* MARK: Zones */

/*
 * Abbreviations that mean one offset the world over, in quarters of an hour, from the IANA time zone database. Names that several
 * zones share (CST, IST, BST, PST, AST, MST …) are not here: the clock's zone is then found from other evidence.
 */
static const struct {
  char name[6];
  int8_t quarters;
} zones[] = {
  {"UTC", 0}, {"GMT", 0}, {"UCT", 0}, {"Z", 0}, {"WET", 0}, {"WEST", 4}, {"CET", 4}, {"CEST", 8}, {"MET", 4},
  {"MEST", 8}, {"EET", 8}, {"EEST", 12}, {"MSK", 12}, {"SAST", 8}, {"EAT", 12}, {"WAT", 4}, {"CAT", 8}, {"PKT", 20},
  {"NPT", 23}, {"WIB", 28}, {"WITA", 32}, {"WIT", 36}, {"HKT", 32}, {"JST", 36}, {"KST", 36}, {"AEST", 40},
  {"AEDT", 44}, {"ACST", 38}, {"ACDT", 42}, {"AWST", 32}, {"NZST", 48}, {"NZDT", 52}, {"EST", -20}, {"EDT", -16},
  {"MDT", -24}, {"PDT", -28}, {"AKST", -36}, {"AKDT", -32}, {"HST", -40}, {"NST", -14}, {"NDT", -10}, {"BRT", -12},
  {"ART", -12}, {"CLT", -16}, {"IDT", 12},
};

static inline bool is_zone_byte(uint8_t byte) { return is_word(byte) || byte == '/' || byte == '-' || byte == '+'; }

static inline void note_offset(struct line_time *time, int32_t seconds) {
  time->kind = TIME_ZONED;
  time->zone_offset = seconds;
}

/* `+02`, `+0200` or `+02:00`. */
static const uint8_t *zone_offset(struct line_time *time, const uint8_t *p) {
  const int hours = number(p + 1, 2);
  if (hours < 0 || hours > 15) return NULL;
  const bool is_west = *p == '-';
  p += 3;
  const int colon = *p == ':';
  int minutes = number(p + colon, 2);
  if (minutes >= 0 && minutes < 60) p += colon + 2; else minutes = 0;
  note_offset(time, (is_west ? -60 : 60) * (hours * 60 + minutes));
  return p;
}

/* An abbreviation, an offset or a region's name. */
static const uint8_t *read_zone(struct line_time *time, const uint8_t *p) {
  if (*p == '+' || *p == '-') return zone_offset(time, p);
  size_t length = 0;
  while (length < 40 && is_zone_byte(p[length])) length++;
  if (length == 0 || (uint8_t)((*p | 0x20) - 'a') >= 26) return NULL;
  /* An application's logger prints its level here, and may quote a server's error behind it. */
  if ((length == 5 && memcmp(p, "ERROR", 5) == 0) || (length >= 4 && memcmp(p, "WARN", 4) == 0)) return NULL;
  for (size_t i = 0; length <= 5 && i < sizeof zones / sizeof *zones; i++) {
    if (zones[i].name[length] != 0 || memcmp(zones[i].name, p, length) != 0) continue;
    note_offset(time, zones[i].quarters * 900);
    break;
  }
  return p + length;
}

/* Caches a zone that fits into a word together with the byte that ends it. */
static const uint8_t *zone(struct head_matcher *m, const uint8_t *p) {
  struct time_cache *minute = m->minute;
  struct line_time found = minute->zone;
  const uint8_t *end = p + minute->zone_length;
  if (end == p || !time_cache_has_zone(minute, p)) {
    found = (struct line_time){.kind = TIME_UNZONED};
    end = read_zone(&found, p);
    if (end && end - p < 8 && !is_digit(*end) && (*end != ':' || is_letter(*p))) {
      minute->zone_text = load_word(p);
      minute->zone_length = (size_t)(end - p);
      minute->zone_other = ~(UINT64_MAX >> (56 - minute->zone_length * 8));
      minute->zone = found;
    }
  }
  if (found.kind == TIME_ZONED) note_offset(&m->fit->time, found.zone_offset);
  return end;
}

/* MARK: Words */

const struct table_literal *head_level(const struct parser_tables *tables, int32_t component, struct line_text text) {
  const struct table_group *group = (const struct table_group *)table_items(tables, tables->groups) + component;
  if ((group->level_initials >> (*text.start & 63) & 1) == 0) return NULL;
  const struct table_literal *level = table_items(tables, group->levels);
  for (const struct table_literal *last = level + group->levels.count; level < last; level++) {
    const uint8_t *word = table_items(tables, level->text), *end = text.start + level->text.count;
    if (*word != *text.start || end > text.end) continue;
    if (bytes_equal(word, text.start, (size_t)level->text.count) && !is_letter(*end)) return level;
  }
  return NULL;
}

static const uint8_t *level(struct head_matcher *m, const uint8_t *p) {
  const struct table_literal *found = head_level(m->tables, m->component, (struct line_text){p, m->text.end});
  if (found) m->fit->level = found->owner;
  return found ? p + found->text.count : NULL;
}

static const uint8_t *pid(struct head_fit *fit, const uint8_t *start) {
  const uint8_t *p = start;
  for (fit->pid = 0; is_digit(*p) && p - start < 10; p++) fit->pid = fit->pid * 10 + (*p - '0');
  return p == start ? NULL : p;
}

static const uint8_t *literal_place(const struct layout_step *step, const uint8_t *p, const uint8_t *limit) {
  for (; p < limit; p++) {
    p += byte_find(p, (size_t)(limit - p), (uint8_t)step->text, (uint8_t)step->text);
    if (p < limit && has_word(p, step->text, step->number)) return p;
  }
  return limit;
}

static const uint8_t *blank_place(const uint8_t *p, const uint8_t *end) {
  return p < end ? p + byte_find(p, (size_t)(end - p), ' ', '\t') : end;
}

/* MARK: Skipped text */

/* The next position from p on where a step could match, or the end. */
static const uint8_t *candidate(const struct head_matcher *m, const struct layout_step *step, const uint8_t *p, const uint8_t *start) {
  const uint8_t *end = m->text.end;
  if (step->kind == LAYOUT_LITERAL) return literal_place(step, p, end);
  if (step->kind == LAYOUT_BLANKS) return blank_place(p, end);
  // A level word counts only at the start of a word.
  while (step->kind == LAYOUT_LEVEL && p < end) {
    if ((p == start || !is_word(p[-1])) && head_level(m->tables, m->component, (struct line_text){p, end})) break;
    p++;
  }
  return p;
}

/* Takes a number in brackets in the skipped text for the process id, unless the layout has found one. */
static void take_pid(struct head_fit *fit, const uint8_t *start, const uint8_t *end) {
  for (const uint8_t *open = start; fit->pid < 0 && open < end; open++) {
    open += byte_find(open, (size_t)(end - open), '[', '[');
    int64_t value = 0;
    const uint8_t *p = open + 1;
    for (; p < end && is_digit(*p) && p - open <= 10; p++) value = value * 10 + (*p - '0');
    if (p > open + 1 && p < end && *p == ']') fit->pid = value;
  }
}

/* libpq quotes a server's message with its level after these words, which no prefix of a log has. */
static bool is_quoted(const uint8_t *start, const uint8_t *level) {
  static const char words[] = "failed: ";
  const size_t count = sizeof words - 1;
  return (size_t)(level - start) >= count && memcmp(level - count, words, count) == 0;
}

/* Finds the shortest text after which the remaining steps match. */
static bool skip(struct head_matcher *m, const struct layout_step *step, const uint8_t *start) {
  if (step >= m->last) return false;
  const struct head_fit before = *m->fit;
  const struct head_date date = m->date;
  bool has_passed_level = false;
  for (const uint8_t *p = start; p <= m->text.end; p++) {
    p = candidate(m, step, p, start);
    if (p >= m->text.end || m->budget-- <= 0) return false;
    if (step->kind == LAYOUT_LEVEL && is_quoted(start, p)) return false;
    if (run_steps(m, step, p)) {
      m->fit->is_weak |= has_passed_level;
      take_pid(m->fit, start, p);
      return true;
    }
    has_passed_level |= step->kind == LAYOUT_LEVEL;
    *m->fit = before;
    m->date = date;
  }
  return false;
}

/* MARK: Steps */

static const uint8_t *blanks(const uint8_t *p, const uint8_t *end) {
  const uint8_t *start = p;
  while (p < end && is_blank(*p)) p++;
  return p == start && p != end ? NULL : p;
}

static const uint8_t *field(struct head_matcher *m, const struct layout_step *step, const uint8_t *p) {
  const uint8_t *limit = blank_place(p, m->text.end);
  if (!step->takes_blanks && step + 1 < m->last && step[1].kind == LAYOUT_LITERAL) limit = literal_place(step + 1, p, limit);
  if (limit <= p) return NULL;
  if (m->fields && m->fit->field_count < HEAD_FIELDS) {
    const uint32_t start = (uint32_t)(p - m->text.start), end = (uint32_t)(limit - m->text.start);
    m->fields[m->fit->field_count++] = (struct head_field){step->number, start, end};
  }
  return limit;
}

static bool run_steps(struct head_matcher *m, const struct layout_step *step, const uint8_t *p) {
  for (; step < m->last; step++) {
    switch (step->kind) {
    case LAYOUT_BLANKS: break;
    case LAYOUT_LITERAL: p = has_word(p, step->text, step->number) ? p + step->number : NULL; break;
    case LAYOUT_DATE_TIME: p = date_time(m, step, p); break;
    case LAYOUT_CLOCK: p = clock_time(m->fit, step, p); break;
    case LAYOUT_ZONE: p = zone(m, p); break;
    case LAYOUT_LEVEL: p = level(m, p); break;
    case LAYOUT_PID: p = pid(m->fit, p); break;
    case LAYOUT_EPOCH: p = epoch(m, p); break;
    case LAYOUT_SKIP: return skip(m, step + 1, p);
    case LAYOUT_FIELD: p = field(m, step, p); break;
    case LAYOUT_MESSAGE: m->fit->message = p; return finish_date(&m->date, &m->fit->time);
    default: p = time_part(m, step, p); break;
    }
    if (!p || p > m->text.end || (step->takes_blanks && !(p = blanks(p, m->text.end)))) return false;
  }
  return p == m->text.end && finish_date(&m->date, &m->fit->time);
}

bool head_match(
  const struct parser_tables *tables, struct table_list steps, int32_t component, struct line_text text, struct time_cache *minute,
  struct head_fit *fit, struct head_field *fields
) {
  const struct layout_step *first = table_items(tables, steps);
  *fit = (struct head_fit){.time = {.resolution = 1000, .missing = 2}, .pid = -1, .level = -1};
  struct head_matcher m = {tables, component, first + steps.count, text, minute, fit, fields, no_date, .budget = 4096};
  return run_steps(&m, first, text.start);
}
