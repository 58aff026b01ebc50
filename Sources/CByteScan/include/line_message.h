/* Which message a text is: told by the literals in it, with the same answer as if every pattern were tried in turn. */
#pragma once

#include "parser_tables.h"

enum { NO_MESSAGE = INT32_MAX };

/* The tables, and whom to ask where a literal proves nothing. */
struct line_parsers {
  const struct parser_tables *tables;
  /* Whether the pattern of a slot matches a text. */
  bool (*matches)(void *patterns, int32_t slot, struct line_text text);
  void *patterns;
};

static inline const struct table_message *table_message_at(const struct parser_tables *tables, int32_t slot) {
  return (const struct table_message *)table_items(tables, tables->messages) + slot;
}

/* `level` and `head` are one bit each, or all of them for a line without a head. */
static inline bool message_accepts(const struct parser_tables *tables, int32_t slot, uint64_t level, uint64_t head) {
  return (table_message_at(tables, slot)->levels & level) && (table_message_at(tables, slot)->heads & head);
}

/* The slot of the first message of a group that claims a text, or NO_MESSAGE. */
int32_t message_find(
  const struct line_parsers *parsers, const struct table_group *group, struct line_text text, uint64_t level, uint64_t head
);
