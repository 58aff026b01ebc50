#include "line_message.h"

static inline bool begins_with(
  const struct parser_tables *tables, const uint8_t *p, const uint8_t *end, const struct table_literal *literal
) {
  return literal->text.count <= end - p && bytes_equal(table_items(tables, literal->text), p, (size_t)literal->text.count);
}

static inline void mark(uint64_t *bits, int32_t place) { bits[place / 64] |= (uint64_t)1 << place % 64; }

/* Sets a bit for each message whose inner literal occurs in the text. */
static void mark_inner(const struct parser_tables *tables, const struct table_group *group, struct line_text text, uint64_t *bits) {
  const struct table_literal *literals = table_items(tables, group->inner.literals);
  const int32_t *starts = table_items(tables, group->inner.starts), buckets = group->inner.starts.count - 1;
  for (const uint8_t *p = text.start + group->inner.step - 1; p + 4 <= text.end; p += group->inner.step) {
    const int32_t *start = starts + literal_bucket((uint32_t)load_word(p), buckets);
    if (__builtin_expect(start[0] == start[1], true)) continue;
    for (int32_t i = start[0]; i < start[1]; i++) {
      if (begins_with(tables, p - literals[i].shift, text.end, literals + i)) mark(bits, literals[i].owner - group->first_slot);
    }
  }
}

/* The prefix of the first matching message, or NULL. */
static const struct table_literal *first_beginning(
  const struct line_parsers *parsers, const struct literal_index *index, struct line_text text, uint64_t level, uint64_t head
) {
  const struct parser_tables *tables = parsers->tables;
  const struct table_literal *literals = table_items(tables, index->literals);
  const int32_t *starts = table_items(tables, index->starts);
  const int32_t *start = starts + literal_bucket((uint32_t)load_word(text.start), index->starts.count - 1);
  for (const struct table_literal *literal = literals + start[0]; literal < literals + start[1]; literal++) {
    if (!begins_with(tables, text.start, text.end, literal) || !message_accepts(tables, literal->owner, level, head)) continue;
    if (literal->suffices || parsers->matches(parsers->patterns, literal->owner, text)) return literal;
  }
  return NULL;
}

int32_t message_find(
  const struct line_parsers *parsers, const struct table_group *group, struct line_text text, uint64_t level, uint64_t head
) {
  const struct parser_tables *tables = parsers->tables;
  const struct table_literal *first = first_beginning(parsers, &group->beginnings, text, level, head);
  const int32_t winner = first ? first->owner : NO_MESSAGE;
  if (first && first->is_final) return winner;

  // Messages without a prefix may match first; a bit set avoids trying a pattern twice.
  const int32_t words = group->slot_count / 64 + 1;
  uint64_t candidates[words];
  memset(candidates, 0, sizeof candidates);
  const int32_t *unconditional = table_items(tables, group->unconditional);
  for (int32_t i = 0; i < group->unconditional.count; i++) mark(candidates, unconditional[i] - group->first_slot);
  if ((!first || first->yields) && group->inner.literals.count > 0) mark_inner(tables, group, text, candidates);
  for (int32_t word = 0; word < words; word++) {
    for (uint64_t bits = candidates[word]; bits; bits &= bits - 1) {
      const int32_t slot = group->first_slot + word * 64 + __builtin_ctzll(bits);
      if (slot >= winner) return winner;
      if (message_accepts(tables, slot, level, head) && parsers->matches(parsers->patterns, slot, text)) return slot;
    }
  }
  return winner;
}
