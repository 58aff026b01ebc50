#include "byte_scan.h"

typedef uint8_t byte_block __attribute__((vector_size(64)));
typedef bool byte_block_bits __attribute__((ext_vector_type(64)));

/* With these bits flipped, tab and line feed are the highest control characters, so that one limit tells the others. */
enum { FLIPPED = 22, LOWEST_PLAIN = '\n' ^ FLIPPED };

/* Multiplied by this, a place is in both halves of a word. */
static const uint64_t both_halves = 0x100000001;

/* Writes the end of a line and the start of the next one at once; `block` has these for the first byte of a block. */
static inline void cut_line(struct line_cut *cut, uint64_t block, uint64_t offset) {
  const uint64_t ends = block + offset * both_halves;
  memcpy((uint8_t *)cut + offsetof(struct line_cut, end), &ends, sizeof ends);
}

/* It is compiled for each kind of processor. */
__attribute__((always_inline)) static inline size_t scan_lines(
  const uint8_t *p, size_t to, struct line_scan *scan, struct line_cut *cuts, size_t capacity
) {
  struct line_cut *cut = cuts, *full = cuts + capacity - 64;
  byte_block lowest = (byte_block){0} + UINT8_MAX;
  const uint8_t *at = p + scan->scanned, *last = at + (to - scan->scanned) / 64 * 64;
  uint64_t place = scan->scanned * both_halves + ((uint64_t)1 << 32);
  cut->start = (uint32_t)scan->line_start;
  for (; at != last && cut < full; at += 64, place += 64 * both_halves) {
    byte_block block;
    memcpy(&block, at, sizeof block);
    lowest = __builtin_elementwise_min(lowest, block ^ FLIPPED);
    const byte_block_bits found = __builtin_convertvector(block == '\n', byte_block_bits);
    uint64_t feeds;
    memcpy(&feeds, &found, sizeof feeds);
    // Whether a line ends here cannot be predicted, so one is written anyway and only counted if it does.
    cut_line(cut, place, feeds ? (size_t)__builtin_ctzll(feeds) : 64);
    cut += feeds != 0;
    while (__builtin_expect((feeds &= feeds - 1) != 0, false)) cut_line(cut++, place, (size_t)__builtin_ctzll(feeds));
  }
  bool has_controls = __builtin_reduce_min(lowest) < LOWEST_PLAIN;
  size_t i = (size_t)(at - p);
  for (; i < to && cut < full; i++) {
    has_controls |= (p[i] ^ FLIPPED) < LOWEST_PLAIN;
    if (p[i] == '\n') cut_line(cut++, (uint64_t)1 << 32, i);
  }
  *scan = (struct line_scan){i, cut->start, scan->has_controls || has_controls};
  return (size_t)(cut - cuts);
}

#if defined(__x86_64__)
__attribute__((target("avx2,bmi"))) static size_t wide_scan_lines(
  const uint8_t *p, size_t to, struct line_scan *scan, struct line_cut *cuts, size_t capacity
) {
  return scan_lines(p, to, scan, cuts, capacity);
}
#endif

size_t byte_scan_lines(const uint8_t *p, size_t to, struct line_scan *scan, struct line_cut *cuts, size_t capacity) {
#if defined(__x86_64__)
  if (__builtin_cpu_supports("avx2") && __builtin_cpu_supports("bmi")) return wide_scan_lines(p, to, scan, cuts, capacity);
#endif
  return scan_lines(p, to, scan, cuts, capacity);
}
