/* Matches a line's head, the text before its message, by interpreting the steps of a layout. */
#pragma once

#include "parser_tables.h"

enum layout_kind {
  /* Only the blanks that follow. */
  LAYOUT_BLANKS,
  /* The first `number` bytes of `text`, little-endian. */
  LAYOUT_LITERAL,
  /* `YYYY-MM-DD hh:mm:ss`; `number` is the date's separator, and `text` the byte before the time. */
  LAYOUT_DATE_TIME,
  LAYOUT_CLOCK,
  LAYOUT_YEAR,
  LAYOUT_MONTH,
  LAYOUT_MONTH_NAME,
  LAYOUT_DAY,
  /* A day with or without a leading zero or blank. */
  LAYOUT_LOOSE_DAY,
  LAYOUT_HOUR,
  LAYOUT_MINUTE,
  LAYOUT_SECOND,
  LAYOUT_FRACTION,
  /* Seconds since 1970 with a fraction or without. */
  LAYOUT_EPOCH,
  LAYOUT_ZONE,
  LAYOUT_LEVEL,
  LAYOUT_PID,
  /* The shortest text after which the following steps match. */
  LAYOUT_SKIP,
  /* The field `number`, up to a blank, or to the literal that follows. */
  LAYOUT_FIELD,
  LAYOUT_MESSAGE,
};

struct layout_step {
  uint8_t kind;
  /* The byte before a fraction that follows this part of a time, or 0. */
  uint8_t fraction_mark;
  bool is_fraction_optional;
  /* Whether one or more blanks or tabs follow, or the end of the line. */
  bool takes_blanks;
  int32_t number;
  uint64_t text;
};

enum { HEAD_FIELDS = 8 };

struct head_field {
  int32_t field;
  uint32_t start;
  uint32_t end;
};

struct head_fit {
  struct line_time time;
  const uint8_t *message;
  /* The position of the level word in its component, or -1. */
  int32_t level;
  /* Whether `{skip}` passed over a level word, so that another head may match better. */
  bool is_weak;
  uint8_t field_count;
  /* -1 if there is none. */
  int64_t pid;
};

/* `fields` has room for HEAD_FIELDS, or is NULL. */
bool head_match(
  const struct parser_tables *tables, struct table_list steps, int32_t component, struct line_text text, struct time_cache *minute,
  struct head_fit *fit, struct head_field *fields
);

/* Reads a date like `Aug  9`, and returns its end or NULL. */
const uint8_t *read_month_day(const uint8_t *p, struct line_time *time);

/* The longest level word at the start of a text that no letter follows, or NULL. */
const struct table_literal *head_level(const struct parser_tables *tables, int32_t component, struct line_text text);
