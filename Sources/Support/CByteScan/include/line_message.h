/* Finds a text's message by its literals, with the same result as trying every pattern in turn. */
#pragma once

#include "parser_tables.h"

enum { NO_MESSAGE = INT32_MAX };

struct line_parsers {
  const struct parser_tables *tables;
  /* Calls PCRE2 where a literal alone does not decide. */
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

/* The slot of the group's first matching message, or NO_MESSAGE. */
int32_t message_find(
  const struct line_parsers *parsers, const struct table_group *group, struct line_text text, uint64_t level, uint64_t head
);
