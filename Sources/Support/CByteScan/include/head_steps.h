/*
 * The steps from which the build compiles a function for each bundled layout.
 *
 * A step knows only the usual form of its part; where one fails, `head_match` decides. A line feed must follow the line: no step accepts
 * one, so none needs a bounds check.
 */
#pragma once

#include "line_head.h"

struct head_cursor {
  const uint8_t *p;
  /* A bit for each blank from `words` on, beginning with the end of the current word. */
  const uint8_t *words;
  uint64_t blanks;
  const struct time_cache *minute;
  struct head_fit *fit;
  int32_t level;
  /* A date that was printed before the time of day. */
  struct line_time date;
};

/* What a compiled head returns if it has no message, and what it adds for a message without an event. */
enum { HEAD_MISMATCH = -2, MESSAGE_UNDECIDED = -1, MESSAGE_IS_NOISE = 1 << 30 };

/* Returns the message's position in its group; of `fit`, it writes only time, level and message. */
typedef int32_t (*head_function)(const uint8_t *start, const struct time_cache *minute, struct head_fit *fit);

#define HEAD_STEP static inline __attribute__((always_inline))
#define LIKELY(condition) __builtin_expect(condition, true)

HEAD_STEP struct head_cursor head_begin(const uint8_t *start, const struct time_cache *minute, struct head_fit *fit) {
  return (struct head_cursor){start, start, 0, minute, fit, -1, {.missing = 2}};
}

HEAD_STEP bool head_untimed(struct head_cursor *c) {
  c->fit->time = (struct line_time){.resolution = 1000, .missing = 2};
  return true;
}

HEAD_STEP bool head_take(struct head_cursor *c, bool fits, size_t length) {
  if (!LIKELY(fits)) return false;
  c->p += length;
  return true;
}

/* Compares up to eight bytes with a little-endian constant. */
HEAD_STEP bool has_word(const uint8_t *p, uint64_t word, int length) { return (load_word(p) ^ word) << (64 - length * 8) == 0; }

HEAD_STEP bool has_bit(uint64_t bits, int32_t place) { return bits >> (place & 63) & 1; }

HEAD_STEP bool head_literal(struct head_cursor *c, uint64_t word, int length) {
  return head_take(c, has_word(c->p, word, length), (size_t)length);
}

/* Skips further blanks; false at the end of the line. */
HEAD_STEP bool head_more_blanks(struct head_cursor *c) {
  if (LIKELY(*c->p > ' ')) return true;
  while (*c->p == ' ') c->p++;
  return *c->p > ' ';
}

/* Stores whole words, because a wide load soon after narrow stores stalls the processor; `zone` has bits of the second one. */
HEAD_STEP void time_write(struct line_time *time, struct line_time value, uint64_t zone) {
  uint64_t rest = load_word((const uint8_t *)&value.zone_offset) | zone;
  __asm__("" : "+r"(rest));
  time->milliseconds = value.milliseconds;
  memcpy(&time->zone_offset, &rest, sizeof rest);
}

/* Adds `:ss` to `time`, and a fraction of three or more digits after `mark` unless that is 0; NULL on a mismatch. */
HEAD_STEP const uint8_t *time_seconds(const uint8_t *p, struct line_time *time, uint8_t mark, bool is_optional) {
  // XOR leaves each digit's value and 0 for each mark; the addition sets the top bit of bytes that are out of range.
  const uint64_t found = load_word(p) ^ (0x303030300030303A | (uint64_t)mark << 24), pairs = found * 10 + (found >> 8);
  const uint64_t wrong = ((found + 0x767676767F767A7F) | found) & 0x8080808080808080;
  time->milliseconds += (int64_t)(pairs >> 8 & 0xFF) * 1000;
  time->resolution = 1000;
  if (mark == 0 || !LIKELY(wrong << 8 == 0)) return wrong << 40 == 0 && (mark == 0 || (is_optional && p[3] != mark)) ? p + 3 : NULL;
  time->milliseconds += (int64_t)((pairs >> 32 & 0xFF) * 10 + (found >> 48 & 0xFF));
  time->resolution = 1;
  return LIKELY(wrong != 0) ? p + 7 : digit_count(p + 7) < 8 ? p + 7 + digit_count(p + 7) : NULL;
}

/* The seconds, then `zone` blanks and the cached zone; -1 for no zone. */
HEAD_STEP bool head_seconds(struct head_cursor *c, struct line_time time, uint8_t mark, bool is_optional, int zone) {
  if (!LIKELY((c->p = time_seconds(c->p, &time, mark, is_optional)) != NULL)) return false;
  if (zone >= 0) {
    time.kind = 0;
    if (zone > 0 && !head_literal(c, ' ', 1)) return false;
    if (!head_take(c, time_cache_has_zone(c->minute, c->p), c->minute->zone_length)) return false;
  }
  time_write(&c->fit->time, time, zone >= 0 ? load_word((const uint8_t *)&c->minute->zone.zone_offset) : 0);
  return true;
}

/* `YYYY-MM-DD hh:mm:ss` in the cached minute, with the given separators. */
HEAD_STEP bool head_date_time(struct head_cursor *c, uint8_t date, uint8_t between, uint8_t mark, bool is_optional, int zone) {
  return head_take(c, c->p[4] == date && c->p[10] == between && time_cache_has(c->minute, c->p), 16)
    && head_seconds(c, (struct line_time){.milliseconds = c->minute->milliseconds, .kind = TIME_UNZONED}, mark, is_optional, zone);
}

HEAD_STEP bool head_month_day(struct head_cursor *c) { return (c->p = read_month_day(c->p, &c->date)) != NULL; }

HEAD_STEP bool head_clock(struct head_cursor *c, uint8_t mark, bool is_optional, int zone) {
  const uint64_t found = load_word(c->p) ^ 0x30303A3030, pairs = found * 10 + (found >> 8);
  const int64_t hour = pairs & 0xFF, minute = pairs >> 24 & 0xFF;
  struct line_time time = {.milliseconds = c->date.milliseconds, .missing = c->date.missing, .kind = TIME_UNZONED};
  time.milliseconds += (hour * 60 + minute) * 60000;
  return head_take(c, (((found + 0x767A7F7676) | found) & 0x8080808080) == 0 && hour < 24, 5)
    && head_seconds(c, time, mark, is_optional, zone);
}

HEAD_STEP bool head_pid(struct head_cursor *c) {
  if (is_digit(c->p[0]) && !is_digit(c->p[1])) return head_take(c, true, 1);
  const size_t count = digit_count(c->p);
  return head_take(c, count > 0 && count < 8, count);
}

/* A level word of up to sixteen bytes; the next step must ensure that no letter follows. */
HEAD_STEP bool head_is_level(struct head_cursor *c, uint64_t word, uint64_t rest, int length, int32_t level) {
  if (length <= 8 ? !has_word(c->p, word, length) : load_word(c->p) != word || !has_word(c->p + 8, rest, length - 8)) return false;
  c->level = level;
  return head_take(c, true, (size_t)length);
}

/* The distance to the first byte that equals `stop` or is at most `highest`, which is the line feed at the latest. */
HEAD_STEP size_t length_to(const uint8_t *p, uint8_t stop, uint8_t highest) {
  for (size_t length = 0;; length += 16) {
    const uint32_t found = vector_mask((byte_vector)((load_vector(p + length) == stop) | (load_vector(p + length) <= highest)));
    if (found) return length + (size_t)__builtin_ctz(found);
  }
}

/* A bit for each of sixteen bytes that is ASCII and above a blank. */
HEAD_STEP uint64_t text_mask(const uint8_t *p) { return vector_mask((byte_vector)((signed_vector)load_vector(p) > ' ')); }

HEAD_STEP uint64_t blank_mask(const uint8_t *p) {
  return ~(text_mask(p) | text_mask(p + 16) << 16 | text_mask(p + 32) << 32 | text_mask(p + 48) << 48);
}

/*
 * A field up to `stop`. The blanks after several fields are found at once; `passed` is the number of them since the last field, or -1
 * for a new search.
 */
HEAD_STEP bool head_text(struct head_cursor *c, int passed, uint8_t stop) {
  const uint8_t *start = c->p;
  for (int i = 0; i < passed; i++) c->blanks &= c->blanks - 1;
  if (passed < 0 || !LIKELY(c->blanks != 0)) {
    for (c->words = start; !LIKELY((c->blanks = blank_mask(c->words)) != 0);) c->words += 64;
  }
  const uint8_t *blank = c->words + __builtin_ctzll(c->blanks);
  const uint32_t found = vector_mask((byte_vector)(load_vector(start) == stop));
  c->p = stop == ' ' ? blank : start + (LIKELY(found != 0) ? (size_t)__builtin_ctz(found) : length_to(start, stop, ' '));
  return LIKELY(c->p > start) && LIKELY(c->p <= blank);
}

/* `{skip}`, up to the first byte of the next step. */
HEAD_STEP bool head_skip_to(struct head_cursor *c, uint8_t stop) { return head_take(c, true, length_to(c->p, stop, '\n')); }

/* `{skip}` before a level word, all of which begin with a capital or a byte beyond ASCII. */
HEAD_STEP bool head_skip_to_level(struct head_cursor *c) {
  const uint8_t *start = c->p;
  while (*c->p != '\n' && *c->p < 0x80 && (uint8_t)(*c->p - 'A') >= 26) c->p++;
  return c->p == start || !is_word(c->p[-1]);
}

HEAD_STEP bool head_message(struct head_cursor *c) {
  c->fit->level = c->level;
  c->fit->message = c->p;
  return true;
}
