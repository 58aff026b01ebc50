#pragma once

#include "bytes.h"

/* Without its line feed. */
struct line_range {
  uint32_t start;
  uint32_t end;
};

struct line_scan {
  size_t scanned;
  size_t line_start;
  /* Whether there was a NUL, an escape or a carriage return, which have to be removed. */
  bool has_controls;
};

/*
 * Writes the lines that end in p[scan->scanned..<to] and returns their number; `scanned` stays below `to` if `lines` is full. `to` must
 * be below 2^32, and `capacity` above 64.
 */
size_t byte_scan_lines(const uint8_t *p, size_t to, struct line_scan *scan, struct line_range *lines, size_t capacity);

/* The same without the wide vectors of x86, as other processors run it. */
size_t byte_scan_lines_plainly(const uint8_t *p, size_t to, struct line_scan *scan, struct line_range *lines, size_t capacity);
