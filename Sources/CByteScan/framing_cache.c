#include "framing_cache.h"

#include "head_steps.h"

/* The length of a collector's time like `2025-08-10T21:57:43.742913446Z`, or 0 if there is none. */
static inline size_t read_time(struct time_cache *minute, const uint8_t *p, struct line_time *time) {
  if (!time_cache_has(minute, p) && (p[4] != '-' || p[10] != 'T' || !time_cache_read(minute, p))) return 0;
  struct line_time found = {.milliseconds = minute->milliseconds, .kind = TIME_ZONED};
  const uint8_t *end = time_seconds(p + 16, &found, '.', true);
  time_write(time, found, 0);
  return end && *end == 'Z' ? (size_t)(end + 1 - p) : 0;
}

/*
 * Collectors print nine digits of a second, or a component's date follows. `docker events` and the kubelet print the same form, followed
 * by an object's type or a stream's name.
 */
static inline bool is_collector_time(const uint8_t *text, size_t length, size_t time_length) {
  if (length > 10 && is_digit(text[0]) && text[4] == '-' && text[7] == '-') return true;
  return time_length > 27 && (length == 0 || !strchr("cnivs", text[0]));
}

/* Removes a collector's time from the start of a record; false if there is none. */
__attribute__((noinline)) static bool skip_time(struct time_cache *minute, const uint8_t *bytes, size_t end, struct line_record *record) {
  const size_t length = read_time(minute, bytes + record->start, &record->outer), start = record->start + length + 1;
  if (length == 0 || start > end || bytes[start - 1] != ' ' || !is_collector_time(bytes + start, end - start, length)) return false;
  record->start = (uint32_t)start;
  record->length = (uint32_t)(end - start);
  return true;
}

/* Finds the end of the text in a collector's JSON object; false if the rest differs from the cached bytes. */
__attribute__((noinline)) static bool end_text(
  const struct cached_framing *entry, struct time_cache *minute, const uint8_t *texts, uint8_t *text, struct line_record *record
) {
  const uint8_t *around = texts + entry->text + entry->prefix, *suffix = text + record->length - entry->suffix;
  if (entry->infix + entry->suffix >= record->length || !bytes_equal(around + entry->infix, suffix, entry->suffix)) return false;
  // Other escapes than the final `\n` need decoding, which Swift does.
  uint8_t *stop = memchr(text, '\\', (size_t)(suffix - text));
  if (!stop || stop + entry->infix >= suffix || !bytes_equal(around, stop, entry->infix)) return false;
  if (stop + entry->infix + read_time(minute, stop + entry->infix, &record->outer) != suffix) return false;
  record->length = (uint32_t)(stop - text);
  *stop = '\n';
  return true;
}

/* Writes the line's record; false if it has another framing. */
__attribute__((always_inline)) static inline bool try_framing(
  const struct cached_framing *entry, struct time_cache *minute, const uint8_t *texts, uint8_t *bytes, struct line_range line,
  int64_t number, struct line_record *record
) {
  const uint32_t start = line.start + entry->prefix;
  const uint8_t *own = texts + entry->text, *p = bytes + line.start;
  const uint32_t equal = vector_mask((byte_vector)(load_vector(own) == load_vector(p)));
  if (!LIKELY(start <= line.end && (equal | entry->ignored) == 0xFFFF)) return false;
  if (!LIKELY(entry->prefix <= 16) && !bytes_equal(own + 16, p + 16, entry->prefix - 16)) return false;
  *record = (struct line_record){start, line.end - start, entry->source, entry->program, number, {0}};
  if (LIKELY(entry->time == TIME_ABSENT)) return LIKELY(bytes[(size_t)start + 10] != 'T') || start + 10 >= line.end;
  return entry->time == TIME_IN_PREFIX ? skip_time(minute, bytes, line.end, record) : end_text(entry, minute, texts, bytes + start, record);
}

/* Tries all entries; returns `count` if none matches. */
__attribute__((noinline)) static size_t find_framing(
  const struct cached_framing *entries, size_t count, struct time_cache *minute, const uint8_t *texts, uint8_t *bytes,
  struct line_range line, int64_t number, struct line_record *record
) {
  size_t entry = 0;
  while (entry < count && !try_framing(entries + entry, minute, texts, bytes, line, number, record)) entry++;
  return entry;
}

/* The next line's writer cannot be predicted, so a hash is faster than a search. */
static inline uint8_t *hashed(struct framing_cache *cache, const uint8_t *p) {
  return cache->by_hash + ((load_word(p) + load_word(p + 8) * 5) * 0x9E3779B97F4A7C15 >> 56);
}

size_t strip_framing(
  struct framing_cache *cache, const struct cached_framing *entries, size_t entry_count, const uint8_t *texts, uint8_t *bytes, size_t count,
  const struct line_range *lines, size_t line_count, int64_t number, struct line_record *records
) {
  while (line_count > 0 && (size_t)lines[line_count - 1].end + TEXT_PADDING > count) line_count--;
  struct line_record *record = records;
  for (const struct line_range *line = lines; line < lines + line_count; line++, record++, number++) {
    uint8_t *slot = hashed(cache, bytes + line->start);
    if (LIKELY(try_framing(entries + *slot, &cache->minute, texts, bytes, *line, number, record))) continue;
    const size_t entry = find_framing(entries, entry_count, &cache->minute, texts, bytes, *line, number, record);
    if (entry == entry_count) break;
    *slot = (uint8_t)entry;
  }
  if (record > records) cache->latest = *hashed(cache, bytes + lines[record - records - 1].start);
  return (size_t)(record - records);
}

size_t plain_lines(
  int32_t source, int32_t program, const uint8_t *bytes, const struct line_range *lines, size_t line_count, int64_t number,
  struct line_record *records
) {
  for (size_t i = 0; i < line_count; i++) {
    const uint8_t *p = bytes + lines[i].start;
    const size_t length = lines[i].end - lines[i].start;
    if (length == 0) return i;
    if (*p != '\t') {
      if (length < 21 || !is_digit(p[0]) || p[4] != '-' || p[7] != '-' || p[10] != ' ' || p[13] != ':' || p[16] != ':') return i;
      /* A digit after whole seconds means a collector's time followed by the component's. */
      if (p[19] == ' ' && !is_letter(p[20])) return i;
    }
    records[i] = (struct line_record){
      .start = lines[i].start, .length = (uint32_t)length, .source = source, .program = program, .number = number + (int64_t)i
    };
  }
  return line_count;
}
