/*
 * The steps of which the build makes a function for each bundled layout; they are inlined there with their constants.
 *
 * A step knows only the usual form of its part, and moves the cursor behind it. Where one fails, `head_match` decides.
 * A line feed has to follow the line: since no step takes one, none has to ask where the line ends.
 */
#pragma once

#include "line_head.h"

struct head_cursor {
  const uint8_t *p;
  const struct line_minute *minute;
  struct head_fit *fit;
  int32_t level;
};

/* What a compiled head tells instead of the position of a message in its group. */
enum { HEAD_UNFIT = -2, MESSAGE_UNUSUAL = -1 };

/* Tells the message of a line that the head certainly fits; of `fit`, only time, level and message are written. */
typedef int32_t (*head_function)(const uint8_t *start, const struct line_minute *minute, struct head_fit *fit);

#define HEAD_STEP static inline __attribute__((always_inline))
#define USUALLY(condition) __builtin_expect(condition, true)

HEAD_STEP struct head_cursor head_begin(const uint8_t *start, const struct line_minute *minute, struct head_fit *fit) {
  return (struct head_cursor){start, minute, fit, -1};
}

HEAD_STEP bool head_untimed(struct head_cursor *c) {
  c->fit->time = (struct line_time){.resolution = 1000, .missing = 2};
  return true;
}

HEAD_STEP bool head_take(struct head_cursor *c, bool fits, size_t length) {
  if (!USUALLY(fits)) return false;
  c->p += length;
  return true;
}

/* Whether up to eight bytes are next, the first one lowest. */
HEAD_STEP bool has_word(const uint8_t *p, uint64_t word, int length) { return (word_of(p) ^ word) << (64 - length * 8) == 0; }

HEAD_STEP bool has_word_at(const uint8_t *p, int offset, uint64_t word, int length) { return has_word(p + offset, word, length); }

HEAD_STEP bool has_bit(uint64_t bits, int32_t place) { return bits >> (place & 63) & 1; }

HEAD_STEP bool head_literal(struct head_cursor *c, uint64_t word, int length) {
  return head_take(c, has_word(c->p, word, length), (size_t)length);
}

/* Blanks behind a first one, if something follows them. */
HEAD_STEP bool head_more_blanks(struct head_cursor *c) {
  if (USUALLY(*c->p > ' ')) return true;
  while (*c->p == ' ') c->p++;
  return *c->p > ' ';
}

/* Writes a time in whole words: what is written in smaller parts takes long to be read in these soon after. */
HEAD_STEP void time_write(struct line_time *time, struct line_time value) {
  uint64_t rest;
  memcpy(&rest, &value.zone_offset, sizeof rest);
  __asm__("" : "+r"(rest));
  time->milliseconds = value.milliseconds;
  memcpy(&time->zone_offset, &rest, sizeof rest);
}

/* `:ss` behind the minute that `time` has, and three or more digits behind a mark unless that is 0; NULL if that is not there. */
HEAD_STEP const uint8_t *time_seconds(const uint8_t *p, struct line_time *time, uint8_t mark, bool is_optional) {
  // What is left of each byte is its digit, or 0 for a mark; adding the distance to 128 shows which are too high.
  const uint64_t found = word_of(p) ^ (0x303030300030303A | (uint64_t)mark << 24), pairs = found * 10 + (found >> 8);
  const uint64_t wrong = ((found + 0x767676767F767A7F) | found) & 0x8080808080808080;
  time->milliseconds += (int64_t)(pairs >> 8 & 0xFF) * 1000;
  time->resolution = 1000;
  if (mark == 0 || !USUALLY(wrong << 8 == 0)) return wrong << 40 == 0 && (mark == 0 || (is_optional && p[3] != mark)) ? p + 3 : NULL;
  time->milliseconds += (int64_t)((pairs >> 32 & 0xFF) * 10 + (found >> 48 & 0xFF));
  time->resolution = 1;
  return USUALLY(wrong != 0) ? p + 7 : digit_count(p + 7) < 8 ? p + 7 + digit_count(p + 7) : NULL;
}

/* The seconds of a time, and the source's current zone behind so many blanks unless that is -1. */
HEAD_STEP bool head_seconds(struct head_cursor *c, struct line_time time, uint8_t mark, bool is_optional, int zone) {
  if (!USUALLY((c->p = time_seconds(c->p, &time, mark, is_optional)) != NULL)) return false;
  if (zone >= 0) {
    time.kind = c->minute->zone_kind;
    time.zone_offset = c->minute->zone_offset;
    if (zone > 0 && !head_literal(c, ' ', 1)) return false;
    if (!head_take(c, (word_of(c->p) ^ c->minute->zone_text) << c->minute->zone_rest == 0, c->minute->zone_length)) return false;
  }
  time_write(&c->fit->time, time);
  return true;
}

/* `YYYY-MM-DD hh:mm:ss` in the source's current minute, with two marks of its own. */
HEAD_STEP bool head_date_time(struct head_cursor *c, uint8_t date, uint8_t between, uint8_t mark, bool is_optional, int zone) {
  return head_take(c, c->p[4] == date && c->p[10] == between && line_minute_is(c->minute, c->p), 16)
    && head_seconds(c, (struct line_time){.milliseconds = c->minute->milliseconds, .kind = TIME_UNZONED}, mark, is_optional, zone);
}

/* `hh:mm:ss`. */
HEAD_STEP bool head_clock(struct head_cursor *c, uint8_t mark, bool is_optional, int zone) {
  const uint64_t found = word_of(c->p) ^ 0x30303A3030, pairs = found * 10 + (found >> 8);
  const int64_t hour = pairs & 0xFF, minute = pairs >> 24 & 0xFF;
  const struct line_time time = {.milliseconds = (hour * 60 + minute) * 60000, .missing = 2, .kind = TIME_UNZONED};
  return head_take(c, (((found + 0x767A7F7676) | found) & 0x8080808080) == 0 && hour < 24, 5)
    && head_seconds(c, time, mark, is_optional, zone);
}

HEAD_STEP bool head_pid(struct head_cursor *c) {
  if (is_digit(c->p[0]) && !is_digit(c->p[1])) return head_take(c, true, 1);
  const size_t count = digit_count(c->p);
  return head_take(c, count > 0 && count < 8, count);
}

/* A level word of up to sixteen bytes; the next step has to see to it that no letter follows. */
HEAD_STEP bool head_is_level(struct head_cursor *c, uint64_t word, uint64_t rest, int length, int32_t level) {
  if (length <= 8 ? !has_word(c->p, word, length) : word_of(c->p) != word || !has_word(c->p + 8, rest, length - 8)) return false;
  c->level = level;
  return head_take(c, true, (size_t)length);
}

/* A bit for each of sixteen bytes that is `stop`, or `highest` at most. */
HEAD_STEP uint32_t row_stops(const uint8_t *p, uint8_t stop, uint8_t highest) {
  return row_bits((byte_row)((row_of(p) == stop) | (row_of(p) <= highest)));
}

/* How many bytes stand before the first such one; a line feed is one. */
HEAD_STEP size_t length_to(const uint8_t *p, uint8_t stop, uint8_t highest) {
  uint32_t found;
  if (USUALLY((found = row_stops(p, stop, highest)) != 0)) return (size_t)__builtin_ctz(found);
  if (USUALLY((found = row_stops(p + 16, stop, highest)) != 0)) return 16 + (size_t)__builtin_ctz(found);
  size_t length = 32;
  while ((found = row_stops(p + length, stop, highest)) == 0) length += 16;
  return length + (size_t)__builtin_ctz(found);
}

/* One or more bytes up to a blank or to `stop`, which the next step has to find there. */
HEAD_STEP bool head_word(struct head_cursor *c, uint8_t stop) {
  const size_t length = length_to(c->p, stop, ' ');
  return head_take(c, length > 0, length);
}

/* `{skip}`, up to the first place where what follows it may begin. */
HEAD_STEP bool head_skip_to(struct head_cursor *c, uint8_t stop) { return head_take(c, true, length_to(c->p, stop, '\n')); }

/* `{skip}` before a level word, none of which begins with a digit or a small letter. */
HEAD_STEP bool head_skip_to_level(struct head_cursor *c) {
  const uint8_t *start = c->p;
  while (*c->p != '\n' && *c->p < 0x80 && (uint8_t)(*c->p - 'A') >= 26) c->p++;
  return c->p == start || !is_word(c->p[-1]);
}

/* The message, which is all that is left. */
HEAD_STEP bool head_message(struct head_cursor *c) {
  c->fit->level = c->level;
  c->fit->message = c->p;
  return true;
}
