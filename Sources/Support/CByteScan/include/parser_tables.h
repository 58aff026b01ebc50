/*
 * The compiled parsers: one block of memory without pointers, which `TableWriter` writes.
 *
 * The build embeds the block for the bundled parsers, so the start has nothing to prepare.
 */
#pragma once

#include "line_text.h"

/* `offset` is in bytes from the start of the block; TEXT_PADDING bytes are readable after the items. */
struct table_list {
  int32_t offset;
  int32_t count;
};

static inline const void *_Nonnull table_items(const void *_Nonnull tables, struct table_list list) {
  return (const uint8_t *)tables + list.offset;
}

/* The block's header. */
struct parser_tables {
  /* Of `table_head`, in the order in which they are tried. */
  struct table_list heads;
  /* For each first byte of a line, the list of possible heads. */
  struct table_list candidates;
  /* Of `table_group`: one per component, and the last one for lines without a head. */
  struct table_list groups;
  /* Of `table_message`, whose position is called its slot; within a group, the lowest matching slot wins. */
  struct table_list messages;
  /* Of `table_sign`; of `sign_key`, bucket by bucket; where each bucket begins; the signs that are too short for keys. */
  struct table_list signs, sign_keys, sign_starts, unindexed_signs;
  /* For each kind of event, the list of the numbers of its rules. */
  struct table_list event_rules;
  int64_t has_users_signs;
};

/* When a head is tried: always, only if the framing names its component, or only then and after everything else. */
enum head_use { HEAD_ALWAYS, HEAD_IF_NAMED, HEAD_LAST_RESORT };

/* What a key or a column holds; a forbidden key marks another head's objects. */
enum record_part { PART_TIME, PART_LEVEL, PART_MESSAGE, PART_PID, PART_ALSO, PART_FIELD, PART_REQUIRED, PART_FORBIDDEN };

struct table_place {
  struct table_list key;
  int32_t column;
  enum record_part part;
  /* The number of a field, or for a further message the level word that is its name in capitals; else -1. */
  int32_t number;
};

struct table_head {
  /* Of `layout_step`; none for records in JSON or columns. */
  struct table_list steps;
  /* Of lists of steps: the layouts that the time of such a record may have. */
  struct table_list times;
  /* Of `table_place`, in the order of the columns. */
  struct table_list places;
  /* Of lists of bytes: the keys that lead to a nested record. */
  struct table_list inside;
  int32_t is_table, needs_time;
  /* Whether more specific heads would find the same message, so that noise need not be tried with them. */
  int32_t decides_message;
  /* Of `table_specific_head`. */
  struct table_list more_specific;
  int32_t component;
  int32_t index;
  /* The index of its compiled function, or -1. */
  int32_t function;
  enum head_use use;
};

/* An earlier head with the same beginning and more parts, whose lines the less specific head would match, too. */
struct table_specific_head {
  int32_t head;
  /* Up to eight bytes that it has where the other head's message begins; 0 if it has no literal there. */
  int32_t length;
  uint64_t text;
};

struct table_literal {
  struct table_list text;
  /* The slot of the message, or the position of the level word in its component. */
  int32_t owner;
  /* Whether the literal proves a match without the pattern. */
  bool suffices;
  /* Whether an earlier message with an inner literal may match first. */
  bool yields;
  /* Whether no earlier message may match first, with an inner literal or without any. */
  bool is_final;
  /* Where the four bytes begin by which it is in its bucket. */
  uint8_t shift;
};

/* Literals in buckets, by a hash of four of their bytes. */
struct literal_index {
  struct table_list literals;
  /* For each bucket the position of its first literal, then the total. */
  struct table_list starts;
  /* Each literal is in it with every shift below this, so that a search can advance by so many bytes. */
  int64_t step;
};

static inline uint32_t literal_bucket(uint32_t first_bytes, int32_t bucket_count) {
  return (uint32_t)((uint64_t)(first_bytes * 0x9E3779B1u) * (uint32_t)bucket_count >> 32);
}

struct table_group {
  /* The prefixes of messages, and the inner literals of messages without a prefix. */
  struct literal_index beginnings;
  struct literal_index inner;
  /* The slots of messages without literals. */
  struct table_list unconditional;
  int32_t first_slot;
  int32_t slot_count;
  /* Whether no user's file has added messages, so that the compiled functions apply. */
  int64_t is_bundled;
  /* Of `table_literal`, each before its own prefixes. */
  struct table_list levels;
  /* A bit for the low six bits of each level word's first byte. */
  uint64_t level_initials;
  /* A bit per level word at which an unknown message may tell of trouble. */
  uint64_t noticed_levels;
};

/* `Vocabulary.Routine`, and noise for a message without an event. */
enum line_routine { ROUTINE_NEVER, ROUTINE_RHYTHMIC, ROUTINE_REPEATING, ROUTINE_PASSING, ROUTINE_SPORADIC, ROUTINE_NOISE };

struct table_message {
  /* A bit for each level word, and for each head, that it accepts. */
  uint64_t levels;
  uint64_t heads;
  int32_t component;
  int32_t index;
  enum line_routine routine;
  /* Whether the following lines without a head belong to it. */
  int32_t is_block;
  /* The levels at which noise may tell of trouble: in any case, or if it has a sign. */
  uint64_t noticed_levels, searched_levels;
  /* The numbers of the rules that name it. */
  struct table_list rules;
};
