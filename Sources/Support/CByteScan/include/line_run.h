/* The loop for every line: it counts noise and buffers routine lines, and returns any other line to Swift. */
#pragma once

#include "head_steps.h"
#include "record_head.h"
#include "retention.h"
#include "line_message.h"
#include "trouble_signs.h"

enum { LATEST_HEADS = 4 };

/* A source's last message that needed a search, as heartbeats repeat it word for word. */
struct message_cache {
  uint8_t text[128];
  size_t length;
  int32_t head, level, slot;
  enum line_routine routine;
};

struct line_source {
  /* The heads that matched last, the latest first; -1 for an empty place. */
  int32_t heads[LATEST_HEADS];
  /* The compiled latest head if it alone decides lines of this program, else NULL. */
  head_function function;
  int32_t program;
  /* The first slot of that head's group. */
  int32_t first_slot;
  /* The component whose name the server's lines had, as Patroni passes them on, and the server's component; or -1. */
  int32_t relay, relayed;
  /* The head whose program a message has identified, or -1. */
  int32_t named_head;
  struct time_cache minute;
  struct message_cache message;
  struct clock_sampler clock;
  int64_t lines;
  int64_t events;
  int64_t recognized_lines;
  /* A bit for each component that had lines. */
  uint64_t components;
  /* For each slot the index of its latest buffer plus one, or 0; allocated when first needed. */
  int32_t *buffers;
  /* Continuation lines count as recognised if their record was. */
  bool is_record_recognized;
  bool has_open_record;
  /* Whether it may be a client without a parser, all of whose lines Swift must see. */
  bool is_watched;
  /* Whether its last record tells of trouble, so that Swift must see the lines that may give the reason. */
  bool awaits_reason;
};

/* Whether a recent head of another component is tried with those of the named one. */
static inline bool line_source_relays(const struct line_source *source, int32_t component, int32_t named) {
  return component == source->relayed && named == source->relay;
}

/* Patroni's heads may fit a line that it passes on, but only PostgreSQL prints two blanks before its message. */
static inline bool is_relayed(struct line_text line, const uint8_t *message) {
  return message >= line.start + 2 && message <= line.end && message[-2] == ' ';
}

struct line_counts {
  size_t bytes, lines, sources, programs, functions;
};

/* The line at which `line_run` stopped; `head` is -1 if head and slot are unknown. */
struct line_found {
  size_t index;
  int32_t head;
  int32_t slot;
};

/* Handles lines from `index` on, up to the first that may be an event. `programs` maps each program to a component, or to -1. */
struct line_found line_run(
  struct line_parsers parsers, const head_function *functions, struct retention_state *retention, struct line_source *sources,
  const int32_t *programs, const uint8_t *bytes, const struct line_record *lines, struct line_counts counts, int64_t first_arrival,
  size_t index
);

/* Tries the source's latest heads, with the result of a `head_function`. `named` is a component, or -1. */
int32_t line_latest_head(
  const struct parser_tables *tables, const head_function *functions, int32_t named, struct line_text line, struct line_source *source,
  struct head_fit *fit
);

void line_source_remember(struct line_source *source, int32_t head);

struct line_source line_source_new(void);

void line_source_free(struct line_source source);
