#include "cells.h"

void json_bare_key(const uint8_t *text, struct json_walk *walk) {
  const size_t start = walk->at;
  while (walk->at < walk->end && (is_word(text[walk->at]) || text[walk->at] == '-' || text[walk->at] == '.')) walk->at++;
  walk->key = (struct text_cell){start, walk->at, CELL_VERBATIM};
}

/* Kibana's console puts three quotes around a value with quotes in it. */
bool json_long_string(const uint8_t *text, struct json_walk *walk, struct text_cell *cell) {
  for (size_t at = walk->at; at + 3 <= walk->end; at++) {
    if (memcmp(text + at, "\"\"\"", 3) != 0 || (at + 3 < walk->end && text[at + 3] == '"')) continue;
    *cell = (struct text_cell){walk->at, at, CELL_JSON};
    walk->at = at + 3;
    return true;
  }
  walk->at = walk->end;
  return false;
}

bool json_other(const uint8_t *text, struct json_walk *walk) {
  const size_t start = walk->at, end = walk->end;
  size_t at = start, depth = 0;
  bool is_whole = false;
  while (at < end && !is_whole) {
    const uint8_t byte = text[at];
    if (is_quote(byte)) {
      struct text_cell ignored;
      walk->at = at;
      if (depth == 0) return false;
      at = json_string(text, walk, &ignored) ? walk->at : end;
    } else if (byte == '}' || byte == ']' || (byte == ',' && depth == 0)) {
      if (depth > 0) depth--, at++;
      is_whole = depth == 0;
    } else {
      depth += byte == '{' || byte == '[';
      at++;
    }
  }
  walk->at = at;
  // A truncated number would have a wrong value.
  if (at == start || (!is_whole && depth == 0)) return false;
  walk->value = (struct text_cell){start, at, CELL_VERBATIM};
  return true;
}

bool json_find(const uint8_t *text, struct json_walk *walk, const uint8_t *name, size_t length) {
  while (json_key(text, walk)) {
    if (walk->key.end - walk->key.start == length && memcmp(text + walk->key.start, name, length) == 0) return true;
    if (!json_value(text, walk)) return false;
  }
  return false;
}

/* The number in an escape of six bytes, or -1. */
static int32_t code_unit(const uint8_t *p, const uint8_t *end) {
  if (end - p < 6 || p[0] != '\\' || p[1] != 'u') return -1;
  int32_t unit = 0;
  for (int i = 2; i < 6; i++) {
    const uint8_t letter = (uint8_t)((p[i] | 0x20) - 'a');
    if (!is_digit(p[i]) && letter >= 6) return -1;
    unit = unit << 4 | (is_digit(p[i]) ? p[i] - '0' : letter + 10);
  }
  return unit;
}

static uint8_t *put_utf8(uint8_t *out, int32_t scalar) {
  static const uint8_t leads[] = {0, 0xC0, 0xE0, 0xF0};
  int more = (scalar >= 0x80) + (scalar >= 0x800) + (scalar >= 0x10000);
  *out++ = leads[more] | (uint8_t)(scalar >> 6 * more);
  while (more-- > 0) *out++ = 0x80 | (scalar >> 6 * more & 0x3F);
  return out;
}

/* Decodes the escape at p, and returns its end. */
static const uint8_t *unescape(const uint8_t *p, const uint8_t *end, uint8_t **out) {
  const int32_t unit = code_unit(p, end);
  if (unit >= 0) {
    const int32_t next = code_unit(p + 6, end);
    const bool is_pair = (unit & 0xFC00) == 0xD800 && (next & 0xFC00) == 0xDC00;
    *out = put_utf8(*out, is_pair ? 0x10000 + ((unit & 0x3FF) << 10 | (next & 0x3FF)) : (unit & 0xF800) == 0xD800 ? 0xFFFD : unit);
    return p + (is_pair ? 12 : 6);
  }
  // Python's escaped apostrophe stands for itself, and a broken number is kept.
  static const uint8_t controls[256] = {['b'] = '\b', ['f'] = '\f', ['n'] = '\n', ['r'] = '\r', ['t'] = '\t'};
  if (p[1] == 'u') *(*out)++ = '\\';
  *(*out)++ = controls[p[1]] ? controls[p[1]] : p[1];
  return p + 2;
}

size_t cell_decode(const uint8_t *text, struct text_cell cell, uint8_t quote, uint8_t *plain) {
  const uint8_t mark = cell.encoding == CELL_JSON ? '\\' : quote;
  uint8_t *out = plain;
  for (const uint8_t *p = text + cell.start, *end = text + cell.end; p < end;) {
    const size_t length = byte_find(p, (size_t)(end - p), mark, mark);
    memcpy(out, p, length);
    out += length, p += length;
    if (p < end && cell.encoding == CELL_QUOTED) *out++ = quote;
    if (end - p < 2) break;
    p = cell.encoding == CELL_JSON ? unescape(p, end, &out) : p + 2;
  }
  return (size_t)(out - plain);
}
