/* What stands in front of a line's message, read step by step as the layouts of the parser files say. */
#pragma once

#include "parser_tables.h"

enum layout_kind {
  /* Nothing but the blanks that follow. */
  LAYOUT_BLANKS,
  /* The first `number` bytes of `text`, the first one lowest. */
  LAYOUT_LITERAL,
  /* `YYYY-MM-DD hh:mm:ss` with `number` between the date's parts and `text` before the time. */
  LAYOUT_DATE_TIME,
  /* `hh:mm:ss`. */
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
  /* The shortest text behind which the following steps fit. */
  LAYOUT_SKIP,
  /* The field `number`, up to a blank, or to the literal that follows. */
  LAYOUT_FIELD,
  /* The rest of the line. */
  LAYOUT_MESSAGE,
};

struct layout_step {
  uint8_t kind;
  /* The byte between this part of a time and a fraction behind it, or 0; and whether both may be missing. */
  uint8_t fraction_mark;
  bool is_fraction_optional;
  /* Whether one or more blanks or tabs follow, or the end of the line. */
  bool takes_blanks;
  int32_t number;
  uint64_t text;
};

enum { HEAD_FIELDS = 8 };

/* A part of the line, counted from its beginning. */
struct head_field {
  int32_t field;
  uint32_t start;
  uint32_t end;
};

/* What was found in front of a message. */
struct head_fit {
  struct line_time time;
  const uint8_t *message;
  /* The position of the level word in its component, or -1. */
  int32_t level;
  /* Whether a level word was passed over before the one that fitted: another head may fit better. */
  bool is_weak;
  uint8_t field_count;
  /* The process id, or -1. */
  int64_t pid;
};

/* Whether steps fit a text; `fields` takes up to HEAD_FIELDS of them, and may be NULL. */
bool head_match(
  const struct parser_tables *tables, struct table_list steps, int32_t component, struct line_text text, struct line_minute *minute,
  struct head_fit *fit, struct head_field *fields
);

/* The longest level word of a component with which a text begins and that no letter follows, or NULL. */
const struct table_literal *head_level(const struct parser_tables *tables, int32_t component, struct line_text text);
