/* The loop that every line goes through: those that have a head of their source's last ones and say nothing new end here. */
#pragma once

#include "head_steps.h"
#include "line_calm.h"
#include "line_message.h"

enum { LATEST_HEADS = 4 };

/* What is known of a source from line to line. */
struct line_source {
  /* The heads that fitted last, the latest first; -1 where there are fewer. */
  int32_t heads[LATEST_HEADS];
  /* What the build has made of the latest head, if that alone decides on lines with this program; else NULL. */
  head_function function;
  int32_t program;
  /* The first slot of that head's group. */
  int32_t first_slot;
  struct line_minute minute;
  struct line_clock clock;
  int64_t lines;
  int64_t events;
  int64_t recognized_lines;
  /* A bit per component whose lines there were. */
  uint64_t components;
  /* Per slot the number of its latest lane plus one, or 0; NULL as long as there was none. */
  int32_t *lanes;
  /* Whether the last record was recognised; its further lines are, too. */
  bool is_record_recognized;
  /* Whether a record waits for its further lines. */
  bool is_awaited;
};

/* How many items the lists have that `line_run` is given. */
struct line_counts {
  size_t bytes, lines, sources, programs, functions;
};

/* The line at which `line_run` ended, with its head and the slot of its message; the head is -1 if neither is known. */
struct line_found {
  size_t index;
  int32_t head;
  int32_t slot;
};

/*
 * Counts lines from `index` on that say nothing new, up to the first one that may.
 * `functions`: what the build has made of the heads. `programs`: the component of each, or -1.
 */
struct line_found line_run(
  struct line_parsers parsers, const head_function *functions, struct line_calm *calm, struct line_source *sources, const int32_t *programs,
  const uint8_t *bytes, const struct line_record *lines, struct line_counts counts, int64_t first_arrival, size_t index
);

/* Answers as a `head_function` does for the source's latest heads, and puts the one that fits first. `named`: a component, or -1. */
int32_t line_latest_head(
  const struct parser_tables *tables, const head_function *functions, int32_t named, struct line_text line, struct line_source *source,
  struct head_fit *fit
);

/* Moves a head to the front of those that fitted last. */
void line_source_remember(struct line_source *source, int32_t head);

/* A source of which no line was seen. */
struct line_source line_source_unseen(void);

/* Frees the memory of a source. */
void line_source_end(struct line_source source);
