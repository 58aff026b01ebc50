/*
 * Buffers routine lines and clock readings, because they matter only near a disturbance: an event that is not routine.
 *
 * A disturbance flushes the buffers. Otherwise old entries are counted and evicted.
 */
#pragma once

#include "parser_tables.h"

struct ring_buffer {
  void *items;
  /* A power of two. */
  int32_t capacity;
  int32_t oldest;
  int32_t count;
};

/* MARK: Clocks */

struct clock_reading {
  struct line_time own;
  int64_t number;
  struct line_time outer;
  int64_t arrival;
  int32_t source;
  /* Whether lines of the source were skipped since its previous reading. */
  bool follows_others;
  /* Whether it borders on a silence, which only the readings show. */
  bool is_edge;
  /* A fast client's successes that were dropped since its previous one. */
  uint16_t skipped;
};

/* Samples one source's clocks: once a second, and every 200 ms where other sources' lines come in between. */
struct clock_sampler {
  /* Its number is 0 before the first line. */
  struct clock_reading latest;
  /* The times last sampled, by `line_time_kind`; the collector's is at TIME_NONE. */
  int64_t sampled[3];
  /* How far a clock must move until the next sample; `short_step` applies after another source's line. */
  int64_t step;
  int64_t short_step;
  /* From this length on, both ends of a pause between two lines are sampled; then the number of such pauses so far. */
  int64_t shortest_silence;
  int64_t silences;
  bool is_sampled;
  /* Whether readings were evicted since the last emitted one. */
  bool has_dropped;
  /* The first line with a time, or else the first line. */
  struct clock_reading first;
  /* The buffered readings; then the last disturbance seen, and until when and how many readings are emitted for it. */
  struct ring_buffer pending;
  int64_t epoch;
  int64_t until;
  int64_t remaining;
  /* A running estimate of the median of the longer pauses. */
  int64_t rhythm;
  /* The number of readings emitted, of those emitted in idle times, and the time of the last one. */
  int64_t emitted;
  int64_t idle;
  int64_t last_emitted;
  /* The interval between emitted readings in idle times. */
  int64_t idle_step;
};

/* MARK: Routine messages */

enum { LONGEST_BUFFERED_LINE = 384 };

/* Its text follows it in memory. */
struct buffered_line {
  /* By its source's own clock, else by its collector's. */
  int64_t time;
  struct clock_reading reading;
  int32_t head;
  uint32_t length;
};

/* The latest lines of one routine message of one source. */
struct routine_buffer {
  int32_t source;
  int32_t slot;
  enum line_routine routine;
  /* A hash of the message's text; 0 if lines may differ. */
  uint64_t text;
  /* The last disturbance seen, and how many lines are still kept for it, until when. */
  int64_t epoch;
  int64_t remaining;
  int64_t until;
  /* The times of the last two lines, and the usual pause. */
  int64_t last;
  int64_t second;
  int64_t rhythm;
  struct ring_buffer pending;
  /* The number of lines evicted since the last kept one, and the time of the first of them. */
  int64_t folded;
  int64_t folded_from;
};

struct retention_state {
  /* How many lines of each buffer, and how many milliseconds, are kept on both sides of a disturbance. */
  int64_t count;
  int64_t window;
  /* How many routine lines, and readings of each source, are kept before buffering begins. */
  int64_t allowance;
  int64_t readings;
  /* The number of readings that all sources have emitted. */
  int64_t emitted;
  /* The bounds of the chosen period, or 0; they count as disturbances. */
  int64_t since, until;
  /* False if arrival order is not time order; the sampling step then doubles as the log grows. */
  bool buffers_readings;
  int32_t slot_count;
  /* The number of disturbances so far. */
  int64_t epoch;
  struct routine_buffer *buffers;
  int32_t buffer_count;
  /* The emitted readings; it never wraps around. */
  struct ring_buffer output;
};

void clock_sampler_init(struct clock_sampler *clock);

void clock_sampler_restart(struct clock_sampler *clock);

void clock_sampler_add(struct clock_sampler *clock, struct retention_state *retention, const struct clock_reading *reading);

/* The fast path of `clock_sampler_add`; false if a clock has gone back, has paused, or is due for a sample. */
static inline bool clock_sampler_skip(
  struct clock_sampler *clock, struct line_time own, const struct line_record *record, int64_t arrival
) {
  const uint64_t step = arrival == clock->latest.arrival + 1 ? clock->step : clock->short_step;
  if (own.kind == TIME_NONE || (uint64_t)own.milliseconds - clock->sampled[own.kind] >= step) return false;
  if (own.milliseconds - clock->latest.own.milliseconds >= clock->shortest_silence) return false;
  if (record->outer.kind != TIME_NONE && (uint64_t)record->outer.milliseconds - clock->sampled[TIME_NONE] >= step) return false;
  clock->latest.own = own;
  clock->latest.outer = record->outer;
  clock->latest.number = record->number;
  clock->latest.arrival = arrival;
  clock->is_sampled = false;
  return true;
}

/* Flushes the buffer, and adds the last reading if large steps would hide the end of the log. */
void clock_sampler_finish(struct clock_sampler *clock, struct retention_state *retention);

/* Finds or creates a message's buffer; NULL if there are too many. `latest` is the source's `buffers`. */
struct routine_buffer *routine_buffer_find(
  struct retention_state *retention, int32_t **latest, int32_t source, enum line_routine routine, int32_t slot, struct line_text message
);

/* Buffers a line and evicts old ones; false, without any change, if the line must be kept. */
bool routine_buffer_add(
  struct retention_state *retention, struct routine_buffer *buffer, struct line_text text, int32_t head, const struct clock_reading *reading
);

/* Accounts for a line that was not buffered; true if it is a disturbance. */
bool routine_buffer_bypass(struct retention_state *retention, struct routine_buffer *buffer, const struct clock_reading *reading);

/* The oldest has index 0. */
const struct buffered_line *routine_buffer_line(const struct routine_buffer *buffer, int32_t index);

void retention_free(struct retention_state retention);
