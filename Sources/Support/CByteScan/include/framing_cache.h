/* The fast path for lines with a framing that an earlier line had, or with none. */
#pragma once

#include "byte_scan.h"
#include "line_text.h"

/* Sixteen bytes of a framing. A byte matches if XOR with `text` gives at most `most`: 0 for itself, 9 with '0' for a digit. */
struct framing_row {
  uint8_t text[16], most[16];
};

/* What stands around the lines of one writer on one day. */
struct cached_framing {
  /* The first row of the prefix; those of the suffix, which only JSON has, follow. */
  uint32_t row;
  uint32_t prefix, suffix;
  /* Where the text begins: behind the prefix, or at 0 in a record that names its writer itself. */
  uint32_t text;
  /* The position of the collector's `hh:mm:ss`; negative from the end of the line. */
  int32_t clock;
  int32_t source, program;
  struct line_time midnight;
};

struct framing_cache {
  /* The entry that last matched, by a hash of the bytes at `name`, which is at most TEXT_PADDING - 16. */
  uint8_t by_hash[2048];
  uint32_t name;
  uint32_t latest;
};

/* Writes records up to the first line without a cached framing, and returns their number. Ends a text in JSON with a line feed. */
size_t strip_framing(
  struct framing_cache *cache, const struct cached_framing *entries, size_t entry_count, const struct framing_row *rows, uint8_t *bytes,
  size_t count, const struct line_range *lines, size_t line_count, int64_t number, struct line_record *records
);

/* Whether a line begins with a component's time or the tab of a continuation line, and so with no collector's prefix. */
bool is_plain_line(const uint8_t *bytes, struct line_range line);

/* Writes records for as long as lines are plain, or begin with the first `own_length` bytes of `own` unless that is NULL. */
size_t plain_lines(
  int32_t source, int32_t program, const uint8_t *bytes, const struct line_range *lines, size_t line_count, int64_t number,
  const uint8_t *own, size_t own_length, struct line_record *records
);
