/* Header-only so that it inlines into Swift, whose own SIMD types are not specialised across modules. */
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

static inline bool is_digit(uint8_t byte) { return (uint8_t)(byte - '0') < 10; }

static inline bool is_blank(uint8_t byte) { return byte == ' ' || byte == '\t'; }

static inline bool is_letter(uint8_t byte) { return (uint8_t)((byte | 0x20) - 'a') < 26 || byte == '_'; }

static inline bool is_word(uint8_t byte) { return is_digit(byte) || is_letter(byte); }

/* Little-endian. */
static inline uint64_t load_word(const uint8_t *p) {
  uint64_t word;
  memcpy(&word, p, 8);
  return word;
}

/* The number of leading digits in eight bytes. */
static inline size_t digit_count(const uint8_t *p) {
  const uint64_t digits = load_word(p) ^ 0x3030303030303030;
  const uint64_t others = ((digits + 0x7676767676767676) | digits) & 0x8080808080808080;
  return others ? (size_t)__builtin_ctzll(others) / 8 : 8;
}

/* Clang compares all sixteen bytes in one instruction. */
typedef uint8_t byte_vector __attribute__((vector_size(16)));
typedef int8_t signed_vector __attribute__((vector_size(16)));
typedef bool byte_vector_bits __attribute__((ext_vector_type(16)));

static inline byte_vector load_vector(const uint8_t *p) {
  byte_vector row;
  memcpy(&row, p, sizeof row);
  return row;
}

static inline uint32_t vector_mask(byte_vector comparison) {
  const byte_vector_bits found = __builtin_convertvector(comparison != 0, byte_vector_bits);
  uint16_t bits;
  memcpy(&bits, &found, sizeof bits);
  return bits;
}

/* The offset of the first `a` or `b`, or `count`. */
static inline size_t byte_find(const uint8_t *p, size_t count, uint8_t a, uint8_t b) {
  size_t i = 0;
  for (; i + 16 <= count; i += 16) {
    const uint32_t found = vector_mask((byte_vector)((load_vector(p + i) == a) | (load_vector(p + i) == b)));
    if (found) return i + (size_t)__builtin_ctz(found);
  }
  while (i < count && p[i] != a && p[i] != b) i++;
  return i;
}

/* Reads up to sixteen bytes past the end of both texts. */
static inline bool bytes_equal(const uint8_t *one, const uint8_t *other, size_t length) {
  for (size_t i = 0;; i += 16) {
    const uint32_t different = vector_mask((byte_vector)(load_vector(one + i) != load_vector(other + i)));
    if (different) return i + (size_t)__builtin_ctz(different) >= length;
    if (i + 16 >= length) return true;
  }
}
