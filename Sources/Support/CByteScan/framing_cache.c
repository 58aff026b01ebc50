#include "framing_cache.h"

#include "head_steps.h"

static inline bool matches(const struct framing_row *row, const uint8_t *p, uint32_t length) {
  for (uint32_t i = 0;; i += 16, row++) {
    if (vector_mask((byte_vector)((load_vector(p + i) ^ load_vector(row->text)) > load_vector(row->most)))) return false;
    if (i + 16 >= length) return true;
  }
}

/* Whether the prefix may go on: with a stream's name, a type of `docker events`, `#011`, a byte order mark or syslog's `[12-1]`. */
static inline bool may_continue_prefix(const uint8_t *text) {
  return !is_digit(*text) && (*text == '[' ? text[1 + digit_count(text + 1)] == '-' : strchr("cnivs#\xEF", *text) != NULL);
}

/* Takes the suffix and the collector's time; false if the line has another framing. */
__attribute__((noinline)) static bool finish_record(
  const struct cached_framing *entry, const struct framing_row *rows, uint8_t *bytes, struct line_range line, struct line_record *record
) {
  uint8_t *text = bytes + record->start, *end = text + record->length;
  if (entry->suffix == 0 && may_continue_prefix(text)) return false;
  if (entry->suffix > 0 && !matches(rows + (entry->prefix + 15) / 16, end, entry->suffix)) return false;
  // Escapes in JSON need decoding, which Swift does, and a quote means further members; the suffix begins with one of both.
  if (entry->suffix > 0 && byte_find(text, record->length + 16, '\\', '"') < record->length) return false;
  const uint8_t *clock = bytes + (entry->clock < 0 ? line.end : line.start) + entry->clock;
  const uint64_t digits = load_word(clock) ^ 0x30303A30303A3030, pairs = digits * 10 + (digits >> 8);
  const uint32_t hour = pairs & 0xFF, minute = pairs >> 24 & 0xFF, second = pairs >> 48 & 0xFF;
  if (hour > 23 || minute > 59 || second > 59) return false;
  const int fraction = entry->midnight.resolution == 1 ? (clock[9] - '0') * 100 + (clock[10] - '0') * 10 + clock[11] - '0' : 0;
  record->outer.milliseconds += ((hour * 60 + minute) * 60 + second) * 1000 + fraction;
  if (entry->suffix > 0) *end = '\n';
  return true;
}

/* Whether a text with a `T` behind ten bytes may begin with a collector's time: one with many digits, or before a record. */
__attribute__((noinline)) static bool may_have_collectors_time(const uint8_t *text, const uint8_t *end) {
  if (end - text < 20 || text[4] != '-') return false;
  if (digit_count(text + 20) > 6) return true;
  const uint8_t *next = memchr(text + 19, ' ', (size_t)(end - text - 19));
  if (!next++) return true;
  if (*next != '[') return is_digit(*next) || *next == '<' || *next == '{' || *next == '+' || *next == '-';
  if (is_digit(next[1])) return true;
  // HAProxy's lines begin with `[WARNING]  (8)`.
  next = memchr(next, ']', (size_t)(end - next));
  if (!next++) return false;
  while (next < end && is_blank(*next)) next++;
  return *next == '(';
}

/* Writes the line's record; false if it has another framing. */
__attribute__((always_inline)) static inline bool try_framing(
  const struct cached_framing *entry, const struct framing_row *rows, uint8_t *bytes, struct line_range line, int64_t number,
  struct line_record *record
) {
  const uint32_t start = line.start + entry->text, end = line.end - entry->suffix;
  if (!LIKELY(entry->prefix + entry->suffix <= line.end - line.start && matches(rows + entry->row, bytes + line.start, entry->prefix))) {
    return false;
  }
  *record = (struct line_record){start, end - start, entry->source, entry->program, number, entry->midnight};
  if (!LIKELY(entry->midnight.kind == TIME_NONE)) return finish_record(entry, rows + entry->row, bytes, line, record);
  // Syslog's `#011` needs decoding, and `--timestamps` puts a time after the name.
  return LIKELY(bytes[start] != '#') && (LIKELY(bytes[(size_t)start + 10] != 'T') || !may_have_collectors_time(bytes + start, bytes + end));
}

size_t strip_framing(
  struct framing_cache *cache, const struct cached_framing *entries, size_t entry_count, const struct framing_row *rows, uint8_t *bytes,
  size_t count, const struct line_range *lines, size_t line_count, int64_t number, struct line_record *records
) {
  while (line_count > 0 && (size_t)lines[line_count - 1].end + TEXT_PADDING > count) line_count--;
  const uint8_t *names = bytes + cache->name;
  size_t done = 0, latest = cache->latest;
  for (; done < line_count; done++, number++) {
    // The next line's writer cannot be predicted, so a hash is faster than a search.
    const uint8_t *name = names + lines[done].start;
    __builtin_prefetch(name + 1024), __builtin_prefetch(name + 1088);
    uint8_t *slot = cache->by_hash + ((load_word(name) + load_word(name + 8) * 5) * 0x9E3779B97F4A7C15 >> 53);
    size_t entry = *slot;
    if (!LIKELY(try_framing(entries + entry, rows, bytes, lines[done], number, records + done))) {
      for (entry = entry_count; entry > 0 && !try_framing(entries + entry - 1, rows, bytes, lines[done], number, records + done);) entry--;
      if (entry == 0) break;
      *slot = (uint8_t)--entry;
    }
    latest = entry;
  }
  cache->latest = (uint32_t)latest;
  return done;
}

bool is_plain_line(const uint8_t *bytes, struct line_range line) {
  const uint8_t *p = bytes + line.start, *end = bytes + line.end;
  if (end - p < 24) return p < end && *p == '\t';
  if (*p == '[') return is_digit(p[1]) && (p[3] == ':' || (p[5] == '-' && p[11] == ' '));
  // A syslog daemon would have put a host between the time and `haproxy[8]:`.
  if (*p == '<') return end - p > 29 && p[4] == '>' && p[14] == ':' && p[20] == ' ' && memcmp(p + 21, "haproxy[", 8) == 0;
  // A digit after whole seconds means a collector's time followed by the component's.
  const bool is_dated = is_digit(p[0]) && p[4] == '-' && p[7] == '-' && p[10] == ' ' && p[13] == ':' && p[16] == ':';
  return is_dated ? p[19] != ' ' || is_letter(p[20]) : *p == '\t';
}

size_t plain_lines(
  int32_t source, int32_t program, const uint8_t *bytes, const struct line_range *lines, size_t line_count, int64_t number,
  const uint8_t *own, size_t own_length, struct line_record *records
) {
  size_t i = 0;
  for (; i < line_count; i++) {
    const bool is_own = own && lines[i].end - lines[i].start >= own_length && memcmp(bytes + lines[i].start, own, own_length) == 0;
    if (!is_own && !is_plain_line(bytes, lines[i])) break;
    records[i] = (struct line_record){lines[i].start, lines[i].end - lines[i].start, source, program, number + (int64_t)i};
  }
  return i;
}
