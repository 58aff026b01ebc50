#pragma once

#include "bytes.h"

enum line_time_kind { TIME_NONE, TIME_UNZONED, TIME_ZONED };

/* A time as printed; `missing` is a `Stamp.Missing`. */
struct line_time {
  /* Since 1970, or since midnight, read as if it were UTC. */
  int64_t milliseconds;
  /* Seconds east of Greenwich, if there is a zone. */
  int32_t zone_offset;
  uint16_t resolution;
  uint8_t missing;
  uint8_t kind;
};

/* One line of a batch, without its framing. */
struct line_record {
  uint32_t start;
  uint32_t length;
  int32_t source;
  /* The program that the framing or the file's name gives, or -1. */
  int32_t program;
  /* The line number in the file, from 1. */
  int64_t number;
  /* The collector's time. */
  struct line_time outer;
};

struct time_cache {
  uint8_t text[16];
  int64_t milliseconds;
  /* The zone's bytes with the one after them, and the bits of the word that lie beyond them. */
  uint64_t zone_text, zone_other;
  size_t zone_length;
  /* Only its offset and kind, which is TIME_UNZONED for a name that several zones share. */
  struct line_time zone;
};

/* Parses and caches the `YYYY-MM-DD hh:mm` at p, with any separators in the date and before the time. */
bool time_cache_read(struct time_cache *_Nonnull minute, const uint8_t *_Nonnull p);

static inline bool time_cache_has(const struct time_cache *_Nonnull minute, const uint8_t *_Nonnull p) {
  return vector_mask((byte_vector)(load_vector(minute->text) == load_vector(p))) == 0xFFFF;
}

static inline bool time_cache_has_zone(const struct time_cache *_Nonnull minute, const uint8_t *_Nonnull p) {
  return ((load_word(p) ^ minute->zone_text) | minute->zone_other) == minute->zone_other;
}

enum {
  /* The rest of a longer line is ignored. */
  LONGEST_LINE = 65536,
  MOST_LINES_OF_RECORD = 1000,
  /* The number of readable bytes after a text, for wide loads. */
  TEXT_PADDING = 64,
};

/* The byte at `end` is no blank, digit or letter, so scans stop there without a bounds check. */
struct line_text {
  const uint8_t *_Nonnull start;
  const uint8_t *_Nonnull end;
};
