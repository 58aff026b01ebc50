/* Finds the cells of JSON and of tables, for records, collectors' objects and exports alike. Nothing is read from `end` on. */
#pragma once

#include "bytes.h"

enum cell_encoding { CELL_ABSENT, CELL_VERBATIM, CELL_JSON, CELL_QUOTED };

/* Offsets into a text, without the quotes. */
struct text_cell {
  size_t start, end;
  enum cell_encoding encoding;
};

/* Writes the plain text, which is never longer than the cell, and returns its length. `quote` is doubled in a quoted cell. */
size_t cell_decode(const uint8_t *text, struct text_cell cell, uint8_t quote, uint8_t *plain);

/* MARK: Tables */

/* Skips doubled quotes; `end` if the value is not closed. */
static inline size_t closing_quote(const uint8_t *text, size_t start, size_t end) {
  for (size_t at = start + 1;; at += 2) {
    at += byte_find(text + at, end - at, text[start], text[start]);
    if (at + 1 >= end || text[at + 1] != text[start]) return at;
  }
}

/* Reads a cell (RFC 4180), and leaves `at` on the byte behind it. */
static inline struct text_cell table_cell(const uint8_t *text, size_t *at, size_t end, uint8_t separator) {
  size_t first = *at;
  if (first >= end || text[first] == separator) return (struct text_cell){first, first, CELL_VERBATIM};
  if (text[first] == '"') {
    const size_t close = closing_quote(text, first, end);
    *at = close + (close < end);
    return (struct text_cell){first + 1, close, CELL_QUOTED};
  }
  size_t last = *at = first + byte_find(text + first, end - first, separator, '\n');
  // Tables drawn with bars are padded with blanks.
  const uint8_t filler = separator == '|' ? ' ' : '\r';
  while (last > first && (text[last - 1] == '\r' || text[last - 1] == filler)) last--;
  while (first < last && text[first] == filler) first++;
  return (struct text_cell){first, last, CELL_VERBATIM};
}

/* MARK: JSON */

/* It accepts truncated text, and what Python (`{'a': 1}`), Ruby (`{"a"=>1}`) and Node.js (`{ a: 1 }`) print. */
struct json_walk {
  size_t at, end;
  struct text_cell key, value;
  bool is_list;
};

/* The rarer parts: a key without quotes, a string in three quotes, and any value but a string. */
void json_bare_key(const uint8_t *text, struct json_walk *walk);
bool json_long_string(const uint8_t *text, struct json_walk *walk, struct text_cell *cell);
bool json_other(const uint8_t *text, struct json_walk *walk);

static inline bool is_quote(uint8_t byte) { return byte == '"' || byte == '\''; }

static inline void json_space(const uint8_t *text, struct json_walk *walk) {
  while (walk->at < walk->end && text[walk->at] <= ' ') walk->at++;
}

static inline bool json_skip(const uint8_t *text, struct json_walk *walk, uint8_t byte) {
  if (walk->at >= walk->end || text[walk->at] != byte) return false;
  walk->at++;
  return true;
}

/* False unless an object or a list begins there. */
static inline bool json_enter(const uint8_t *text, struct json_walk *walk) {
  json_space(text, walk);
  walk->is_list = json_skip(text, walk, '[');
  return walk->is_list || json_skip(text, walk, '{');
}

/* False if the string is not closed. */
static inline bool json_string(const uint8_t *text, struct json_walk *walk, struct text_cell *cell) {
  const size_t start = walk->at + 1, end = walk->end;
  const uint8_t quote = text[walk->at];
  for (size_t at = start; at < end; at += 2) {
    at += byte_find(text + at, end - at, quote, '\\');
    if (at == end || text[at] != quote) continue;
    walk->at = at + 1;
    *cell = (struct text_cell){start, at, CELL_JSON};
    return at > start || !json_skip(text, walk, '"') || json_long_string(text, walk, cell);
  }
  return false;
}

/* Goes to the next value; false at the end, or at invalid JSON. */
static inline bool json_key(const uint8_t *text, struct json_walk *walk) {
  json_space(text, walk);
  if (json_skip(text, walk, ',')) json_space(text, walk);
  if (walk->is_list || walk->at >= walk->end) return walk->at < walk->end;
  if (!is_quote(text[walk->at])) json_bare_key(text, walk); else if (!json_string(text, walk, &walk->key)) return false;
  json_space(text, walk);
  if (!json_skip(text, walk, ':') && !(json_skip(text, walk, '=') && json_skip(text, walk, '>'))) return false;
  json_space(text, walk);
  return walk->at < walk->end;
}

static inline bool json_value(const uint8_t *text, struct json_walk *walk) {
  return walk->at < walk->end && (is_quote(text[walk->at]) ? json_string(text, walk, &walk->value) : json_other(text, walk));
}

/* Goes to the value of the next key with this name. */
bool json_find(const uint8_t *text, struct json_walk *walk, const uint8_t *name, size_t length);
