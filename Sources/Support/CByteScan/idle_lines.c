#include "idle_lines.h"

#include <stdlib.h>

#include "bytes.h"

enum { WORDING_BITS = 13, MOST_PASSED = 255, BLOCK = 16 };

/* A bit for each of sixteen bytes for which a comparison holds. */
static inline uint32_t bits_of(signed_vector holds) {
  const byte_vector_bits bits = __builtin_convertvector(holds, byte_vector_bits);
  uint16_t word;
  memcpy(&word, &bits, sizeof word);
  return word;
}

static inline uint64_t mixed(uint64_t hash, uint64_t value) {
  const __uint128_t product = (__uint128_t)(hash ^ value) * 0x9E3779B97F4A7C15u;
  return (uint64_t)product ^ (uint64_t)(product >> 64);
}

static inline uint64_t with_word(uint64_t hash, const uint8_t *word, size_t length) {
  for (; length > 8; word += 8, length -= 8) hash = mixed(hash, load_word(word));
  return mixed(hash, load_word(word) << (64 - 8 * length));
}

/*
 * Hashes the words of a line, without those that vary: words with a digit, and those of only the letters a to f, which may
 * be parts of a hexadecimal id. The first byte counts, too, since indentation has a meaning.
 */
static uint64_t wording_of(struct line_text line) {
  uint64_t hash = is_blank(*line.start) ? 1 : 2;
  for (const uint8_t *start = line.start; start < line.end;) {
    const size_t length = line.end - start < 63 ? (size_t)(line.end - start) : 63;
    uint64_t digits = 0, letters = 0, hexadecimal = 0;
    for (size_t at = 0; at < length; at += BLOCK) {
      const byte_vector row = load_vector(start + at), letter = (row | 0x20) - 'a';
      digits |= (uint64_t)bits_of((byte_vector)(row - '0') < 10) << at;
      letters |= (uint64_t)bits_of((letter < 26) | (row >= 0x80)) << at;
      hexadecimal |= (uint64_t)bits_of(letter < 6) << at;
    }
    uint64_t words = (digits | letters) & (((uint64_t)1 << length) - 1);
    const uint8_t *next = start + length;
    while (words) {
      const uint64_t word = words & ~(words + (words & -words));
      const size_t first = (size_t)__builtin_ctzll(word), end = 64 - (size_t)__builtin_clzll(word);
      words ^= word;
      if (end == length && first > 0 && next < line.end) {
        // The word may go on behind these bytes.
        next = start + first;
      } else if (!(word & digits) && (word & ~hexadecimal)) {
        hash = with_word(hash, start + first, end - first);
      }
    }
    start = next;
  }
  return mixed(hash, 0) | 2;
}

static inline uint64_t *place_of(const struct idle_lines *lines, uint64_t wording) { return lines->wordings + (wording >> (64 - WORDING_BITS)); }

void idle_lines_add(struct idle_lines *lines, struct line_text line, bool is_recognized) {
  if (!lines->wordings) lines->wordings = calloc((size_t)1 << WORDING_BITS, sizeof *lines->wordings);
  if (!lines->wordings) return;
  const uint64_t wording = wording_of(line);
  *place_of(lines, wording) = (wording & ~(uint64_t)1) | is_recognized;
}

bool idle_lines_has(const struct idle_lines *lines, struct line_text line) {
  if (!lines->wordings) return false;
  const uint64_t wording = wording_of(line);
  return (*place_of(lines, wording) | 1) == (wording | 1);
}

enum idle_line idle_lines_find(struct idle_lines *lines, struct line_text line) {
  if (!lines->wordings || lines->passed++ == MOST_PASSED) {
    lines->passed = 0;
    return LINE_NOT_IDLE;
  }
  const uint64_t wording = wording_of(line), known = *place_of(lines, wording);
  if ((known | 1) != (wording | 1)) {
    lines->passed = 0;
    return LINE_NOT_IDLE;
  }
  return known & 1 ? LINE_IDLE_AND_RECOGNIZED : LINE_IDLE;
}
