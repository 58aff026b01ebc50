#pragma once

#include <stdlib.h>

#include "retention.h"

static inline void *ring_item(const struct ring_buffer *ring, int32_t index, size_t size) {
  return (uint8_t *)ring->items + (size_t)(uint32_t)((ring->oldest + index) & (ring->capacity - 1)) * size;
}

__attribute__((cold)) static inline void ring_grow(struct ring_buffer *ring, size_t size) {
  const int32_t capacity = ring->items ? ring->capacity * 2 : 16;
  uint8_t *items = calloc((size_t)capacity, size);
  if (!items) abort();
  for (int32_t i = 0; i < ring->count; i++) memcpy(items + (size_t)i * size, ring_item(ring, i, size), size);
  free(ring->items);
  ring->items = items;
  ring->capacity = capacity;
  ring->oldest = 0;
}

static inline void *ring_append(struct ring_buffer *ring, size_t size) {
  if (ring->count == ring->capacity) ring_grow(ring, size);
  return ring_item(ring, ring->count++, size);
}

static inline void ring_remove_first(struct ring_buffer *ring) {
  ring->oldest = (ring->oldest + 1) & (ring->capacity - 1);
  ring->count--;
}

/* No time: far from every real one, but distances to it do not overflow. */
static const int64_t NEVER = INT64_MIN / 2;

static inline int64_t distance(int64_t one, int64_t other) { return llabs(one - other); }

static inline struct line_time stamp_of(const struct clock_reading *line) { return line->own.kind != TIME_NONE ? line->own : line->outer; }

/* 0 if there is none. */
static inline int64_t time_of(const struct clock_reading *reading) { return stamp_of(reading).milliseconds; }

static inline bool is_recent(const struct retention_state *retention, int64_t time, int64_t now) {
  return (uint64_t)(now - time) <= (uint64_t)retention->window;
}
