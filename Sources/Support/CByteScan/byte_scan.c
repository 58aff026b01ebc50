#include "byte_scan.h"

typedef uint8_t byte_block __attribute__((vector_size(64)));
typedef bool byte_block_bits __attribute__((ext_vector_type(64)));

/* With these bits flipped, tab and line feed are the highest control characters, so one comparison finds all others. */
enum { FLIPPED = 22, LOWEST_PLAIN = '\n' ^ FLIPPED };

/* Multiplying by this copies an offset into both halves of a word. */
static const uint64_t both_halves = 0x100000001;

/* Writes one line's end and the next one's start in a single store; `block` holds both for the block's first byte. */
static inline void end_line(struct line_range *line, uint64_t block, uint64_t offset) {
  const uint64_t ends = block + offset * both_halves;
  memcpy((uint8_t *)line + offsetof(struct line_range, end), &ends, sizeof ends);
}

/* Inlined so that it is compiled once for each width of vectors. */
__attribute__((always_inline)) static inline size_t scan_lines(
  const uint8_t *p, size_t to, struct line_scan *scan, struct line_range *lines, size_t capacity
) {
  struct line_range *line = lines, *full = lines + capacity - 64;
  byte_block lowest = (byte_block){0} + UINT8_MAX;
  const uint8_t *at = p + scan->scanned, *last = at + (to - scan->scanned) / 64 * 64;
  uint64_t place = scan->scanned * both_halves + ((uint64_t)1 << 32);
  line->start = (uint32_t)scan->line_start;
  for (; at != last && line < full; at += 64, place += 64 * both_halves) {
    byte_block block;
    memcpy(&block, at, sizeof block);
    lowest = __builtin_elementwise_min(lowest, block ^ FLIPPED);
    const byte_block_bits found = __builtin_convertvector(block == '\n', byte_block_bits);
    uint64_t feeds;
    memcpy(&feeds, &found, sizeof feeds);
    // A branch here would often be mispredicted, so a line is always written and counted only if it ends here.
    end_line(line, place, feeds ? (size_t)__builtin_ctzll(feeds) : 64);
    line += feeds != 0;
    while (__builtin_expect((feeds &= feeds - 1) != 0, false)) end_line(line++, place, (size_t)__builtin_ctzll(feeds));
  }
  bool has_controls = __builtin_reduce_min(lowest) < LOWEST_PLAIN;
  size_t i = (size_t)(at - p);
  for (; i < to && line < full; i++) {
    has_controls |= (p[i] ^ FLIPPED) < LOWEST_PLAIN;
    if (p[i] == '\n') end_line(line++, (uint64_t)1 << 32, i);
  }
  *scan = (struct line_scan){i, line->start, scan->has_controls || has_controls};
  return (size_t)(line - lines);
}

#if defined(__x86_64__)
#define SCAN_LINES_WITH(features, name) \
  __attribute__((target(features), min_vector_width(512))) static size_t name( \
    const uint8_t *p, size_t to, struct line_scan *scan, struct line_range *lines, size_t capacity \
  ) { return scan_lines(p, to, scan, lines, capacity); }
SCAN_LINES_WITH("avx2,bmi", wide_scan_lines)
SCAN_LINES_WITH("avx512bw,bmi", widest_scan_lines)
#endif

size_t byte_scan_lines_plainly(const uint8_t *p, size_t to, struct line_scan *scan, struct line_range *lines, size_t capacity) {
  return scan_lines(p, to, scan, lines, capacity);
}

size_t byte_scan_lines(const uint8_t *p, size_t to, struct line_scan *scan, struct line_range *lines, size_t capacity) {
#if defined(__x86_64__)
  // Processors from before VBMI2 lower their clock for AVX-512.
  if (__builtin_cpu_supports("avx512vbmi2")) return widest_scan_lines(p, to, scan, lines, capacity);
  if (__builtin_cpu_supports("avx2") && __builtin_cpu_supports("bmi")) return wide_scan_lines(p, to, scan, lines, capacity);
#endif
  return byte_scan_lines_plainly(p, to, scan, lines, capacity);
}
