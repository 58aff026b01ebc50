/* The fast path for lines with a framing that an earlier line had, or with none. */
#pragma once

#include "byte_scan.h"
#include "line_text.h"

/* The position of the collector's time. */
enum { TIME_ABSENT, TIME_IN_PREFIX, TIME_IN_SUFFIX };

/* The bytes around each line of one writer, except for the collector's time. */
struct cached_framing {
  /* The offset of prefix, infix and suffix, whose lengths follow; the infix lies between the text and a time after it. */
  uint32_t text;
  uint32_t prefix;
  /* A bit for each of a line's first sixteen bytes that lies after the prefix. */
  uint32_t ignored;
  uint32_t infix;
  uint32_t suffix;
  uint32_t time;
  int32_t source;
  int32_t program;
};

struct framing_cache {
  /* The entry that last matched, by a hash of the line's first bytes. */
  uint8_t by_hash[256];
  uint32_t latest;
  struct time_cache minute;
};

/*
 * Writes records up to the first line without a cached framing, and returns their number. Reads sixteen bytes past `texts`, and ends a
 * text in a JSON object with a line feed.
 */
size_t strip_framing(
  struct framing_cache *cache, const struct cached_framing *entries, size_t entry_count, const uint8_t *texts, uint8_t *bytes, size_t count,
  const struct line_range *lines, size_t line_count, int64_t number, struct line_record *records
);

/* Writes records for as long as lines begin with a component's time, or with the tab of a continuation line. */
size_t plain_lines(
  int32_t source, int32_t program, const uint8_t *bytes, const struct line_range *lines, size_t line_count, int64_t number,
  struct line_record *records
);
