/* Finds the texts by which rules know a trouble, all in one pass over a line. */
#pragma once

#include "parser_tables.h"

/* Errors name their reason early, and a hostile line must not cost more than SIGN_REACH bytes. */
enum { SIGN_KEY_LENGTH = 4, SIGN_STEP = 4, SIGN_BUCKETS = 1 << 14, SIGN_REACH = 1024, MOST_SIGNS = 32 };

/* A scope says which signs are sought: a bit for each program, and these. */
static const uint64_t SCOPE_PROGRAMS = ((uint64_t)1 << 61) - 1;
static const uint64_t SCOPE_USERS = (uint64_t)1 << 61;
static const uint64_t SCOPE_REASONS = (uint64_t)1 << 62;
static const uint64_t SCOPE_GRAVE_REASONS = (uint64_t)1 << 63;

static inline uint64_t program_scope(int32_t component) { return (uint64_t)1 << (component < 60 ? component : 60); }

/* One alternative of a sign. */
struct table_sign {
  uint64_t scope;
  /* Of lists of bytes, which a line must have in this order. */
  struct table_list fragments;
  struct table_list longest;
  int32_t rule;
  /* Among the rule's signs; its `until` comes after them. */
  int16_t position;
  int16_t is_anchored;
};

/* Some bytes of a sign's longest fragment; it has SIGN_STEP keys in a row, so that a search can advance by so many bytes. */
struct sign_key {
  uint16_t sign;
  uint16_t shift;
  /* The fragment's first bytes, which rule out most lines without a look at the sign. */
  uint32_t beginning;
};

static inline uint32_t sign_bucket(uint64_t bytes) { return literal_bucket((uint32_t)bytes, SIGN_BUCKETS); }

/* Writes the positions in `signs` of up to `room` signs that the line has, and returns their number. */
size_t signs_find(
  const struct parser_tables *tables, struct line_text line, const uint8_t *message, uint64_t scope, int32_t *found, size_t room
);

static inline bool has_sign(const struct parser_tables *tables, struct line_text line, const uint8_t *message, uint64_t scope) {
  int32_t found;
  return signs_find(tables, line, message, scope, &found, 1) > 0;
}

/* A message with the end of its head, as a sign may begin with the level. */
static inline struct line_text with_level(const uint8_t *line, struct line_text message) {
  const ptrdiff_t longest = sizeof "WARNING:  " - 1;
  return (struct line_text){message.start - line > longest ? message.start - longest : line, message.end};
}

/* Where a text quotes an error of PostgreSQL or of its tools; NULL if it does not. */
const uint8_t *quoted_error(struct line_text text);
