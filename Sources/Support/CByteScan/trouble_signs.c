#define _GNU_SOURCE
#include "trouble_signs.h"

/* Whether a message may begin here, or an error that it passes on. Without `message`, that is not known yet. */
static bool is_beginning(const uint8_t *p, struct line_text line, const uint8_t *message) {
  if (!message || p == message || p == line.start) return true;
  if (p - line.start < 3) return false;
  if (p[-1] == '"') return p[-2] == ':' && p[-3] == '"';
  return p[-1] == ' ' && (p[-2] == ':' || p[-2] == ']' || (p[-2] == ' ' && p[-3] == ':'));
}

static bool fits(const struct parser_tables *tables, const struct table_sign *sign, struct line_text line, const uint8_t *message) {
  const struct table_list *fragments = table_items(tables, sign->fragments);
  const uint8_t *p = line.start;
  for (int32_t i = 0; i < sign->fragments.count;) {
    p = memmem(p, (size_t)(line.end - p), table_items(tables, fragments[i]), (size_t)fragments[i].count);
    if (!p) return false;
    p += i == 0 && sign->is_anchored && !is_beginning(p, line, message) ? 1 : fragments[i++].count;
  }
  return true;
}

static bool is_among(const int32_t *numbers, size_t count, int32_t number) {
  while (count > 0 && numbers[count - 1] != number) count--;
  return count > 0;
}

size_t signs_find(
  const struct parser_tables *tables, struct line_text line, const uint8_t *message, uint64_t scope, int32_t *found, size_t room
) {
  if (line.end - line.start > SIGN_REACH) line.end = line.start + SIGN_REACH;
  const struct table_sign *signs = table_items(tables, tables->signs);
  const struct sign_key *keys = table_items(tables, tables->sign_keys);
  const int32_t *starts = table_items(tables, tables->sign_starts), *unindexed = table_items(tables, tables->unindexed_signs);
  // A line that repeats a fragment must not have its sign tried again and again.
  int32_t tried[4 * MOST_SIGNS];
  size_t count = 0, tries = 0;
  for (int32_t i = 0; i < tables->unindexed_signs.count && count < room; i++) {
    if ((signs[unindexed[i]].scope & scope) && fits(tables, signs + unindexed[i], line, message)) found[count++] = unindexed[i];
  }
  if (tables->sign_keys.count == 0) return count;
  for (const uint8_t *p = line.start; p + SIGN_KEY_LENGTH <= line.end; p += SIGN_STEP) {
    const int32_t *start = starts + sign_bucket(load_word(p));
    for (const struct sign_key *key = keys + start[0]; key < keys + start[1]; key++) {
      if (p - line.start < key->shift || (uint32_t)load_word(p - key->shift) != key->beginning) continue;
      const struct table_sign *sign = signs + key->sign;
      if (!(sign->scope & scope) || line.end - p < sign->longest.count - key->shift) continue;
      if (!bytes_equal(table_items(tables, sign->longest), p - key->shift, (size_t)sign->longest.count)) continue;
      if (count == room || tries == 4 * MOST_SIGNS) return count;
      if (is_among(tried, tries, key->sign)) continue;
      tried[tries++] = key->sign;
      if (fits(tables, sign, line, message)) found[count++] = key->sign;
    }
  }
  return count;
}

const uint8_t *quoted_error(struct line_text text) {
  static const char *const words[] = {"FATAL", "PANIC", "ERROR", "pg_rewind", "pg_basebackup", "pg_ctl", "initdb"};
  if (text.end - text.start > SIGN_REACH) text.end = text.start + SIGN_REACH;
  for (const uint8_t *colon = text.start; (colon = memchr(colon, ':', (size_t)(text.end - colon))); colon++) {
    if (text.end - colon < 3 || colon[1] != ' ') continue;
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
      const size_t length = strlen(words[i]);
      // Any program says ERROR, but only PostgreSQL with two blanks.
      if ((size_t)(colon - text.start) < length || (words[i][0] == 'E' && colon[2] != ' ')) continue;
      if (memcmp(colon - length, words[i], length) == 0) return colon - length;
    }
  }
  return NULL;
}
