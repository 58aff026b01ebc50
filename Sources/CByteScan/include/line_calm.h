/*
 * What is kept of lines near which nothing may happen: they wait until that is known.
 *
 * What happens near them gives out all that wait; where nothing does, they are counted and let go.
 */
#pragma once

#include "parser_tables.h"

/* Places that are used again, the oldest first. */
struct line_ring {
  void *items;
  /* A power of two. */
  int32_t capacity;
  int32_t oldest;
  int32_t count;
};

/* MARK: Clocks */

/* One look at the clocks of a line. */
struct line_reading {
  struct line_time own;
  struct line_time outer;
  int64_t number;
  int64_t arrival;
  int32_t source;
  /* Whether the source had other lines since its reading before. */
  bool follows_others;
  /* Whether it stands beside a silence, which nothing else would tell. */
  bool is_edge;
};

/* The looks at the clocks of one source: one a second is kept, and one every 200 ms where other sources speak in between. */
struct line_clock {
  /* The last one, whose number is 0 before the first line. */
  struct line_reading latest;
  /* The last times kept, by the kind of the time, and at TIME_NONE those of the collector. */
  int64_t kept[3];
  /* By how much a clock has to move until a time is kept, and by how much if another source spoke in between. */
  int64_t step;
  int64_t short_step;
  /* Whether the last line's times were kept. */
  bool is_kept;
  /* Whether any were let go since one was given out. */
  bool has_let_go;
  /* The first line with a time, or the first one. */
  struct line_reading first;
  /* Those that wait, and the disturbance that was noticed last: until when it concerns what comes, and how much of that at most. */
  struct line_ring waiting;
  int64_t epoch;
  int64_t until;
  int64_t remaining;
  /* The usual one of the longer pauses, which follows the middle one of those seen. */
  int64_t rhythm;
  /* How many were given out, how many of them where nothing happened, and the time of the last one. */
  int64_t given;
  int64_t calm;
  int64_t last_given;
  /* From one to the next where nothing happens. */
  int64_t calm_step;
};

/* MARK: Routine messages */

enum { LONGEST_HELD_LINE = 384 };

/* A line that waits; its text is behind it. */
struct held_line {
  /* By its source's own clock, else by its collector's. */
  int64_t time;
  int64_t number;
  int64_t arrival;
  struct line_time outer;
  int32_t head;
  uint32_t length;
};

static inline const uint8_t *held_text(const struct held_line *line) { return (const uint8_t *)(line + 1); }

/* The latest lines of one routine message of one source, and the rhythm in which they come. */
struct line_lane {
  int32_t source;
  int32_t slot;
  enum line_routine routine;
  /* What stands for what its lines say, where that has to be the same. */
  uint64_t text;
  /* The disturbance that was noticed last, how many lines are still kept for its sake, and until when. */
  int64_t epoch;
  int64_t remaining;
  int64_t until;
  /* The last time and the one before, and the usual pause. */
  int64_t last;
  int64_t second;
  int64_t rhythm;
  struct line_ring waiting;
  /* How many were let go since the last one that was kept, and when the first of them came. */
  int64_t folded;
  int64_t folded_from;
};

/* What all sources share. */
struct line_calm {
  /* How many lines of each kind, and for how many milliseconds, are kept on either side of what happens. */
  int64_t count;
  int64_t window;
  /* How many routine lines are still kept as they come, and looks at the clock of each source. */
  int64_t allowance;
  int64_t readings;
  /* Whether it is known what happens near a look at a clock; else steps double with the length of the log. */
  bool is_calming;
  /* Whether any routine line waits. */
  bool is_holding;
  int32_t slot_count;
  /* How many disturbances there were. */
  int64_t epoch;
  struct line_lane *lanes;
  int32_t lane_count;
  /* The looks at clocks that are given out, from the first place on. */
  struct line_ring kept;
};

/* A clock that has not been looked at. */
void line_clock_begin(struct line_clock *clock);

/* Makes the steps as short as at the beginning. */
void line_clock_restart(struct line_clock *clock);

/* Notes a look at the clocks of a line. */
void line_clock_note(struct line_clock *clock, struct line_calm *calm, const struct line_reading *reading);

/* Whether a time differs from another one by less than a step, in either direction. */
static inline bool is_within(int64_t time, int64_t other, int64_t step) {
  return (uint64_t)time - (uint64_t)other + (uint64_t)step - 1 < (uint64_t)step * 2 - 1;
}

/* The same for the usual look, after which no clock has moved far enough for it to be kept; false for any other. */
static inline bool line_clock_pass(struct line_clock *clock, struct line_time own, const struct line_record *record, int64_t arrival) {
  const int64_t step = arrival == clock->latest.arrival + 1 ? clock->step : clock->short_step;
  if (own.kind == TIME_NONE || !is_within(own.milliseconds, clock->kept[own.kind], step)) return false;
  if (record->outer.kind != TIME_NONE && !is_within(record->outer.milliseconds, clock->kept[TIME_NONE], step)) return false;
  clock->latest.own = own;
  clock->latest.outer = record->outer;
  clock->latest.number = record->number;
  clock->latest.arrival = arrival;
  clock->is_kept = false;
  return true;
}

/* Gives out what waits, and the last look where steps have become so large that the end of a log would be missed. */
void line_clock_finish(struct line_clock *clock, struct line_calm *calm);

/*
 * The lane of a source's lines of one message, and of one text if they repeat it; NULL if there are too many, which only hostile input has.
 * `latest`: per slot the number of the source's latest lane plus one, or 0; NULL as long as there was none.
 */
struct line_lane *line_lane_find(
  struct line_calm *calm, int32_t **latest, int32_t source, enum line_routine routine, int32_t slot, struct line_text message
);

/* Lets a line wait, and lets go of those that have waited for long enough; false, and nothing changes, if it has to be kept. */
bool line_lane_hold(
  struct line_calm *calm, struct line_lane *lane, struct line_text text, int32_t head, const struct line_reading *reading
);

/* Notes a line that could not wait; true if it disturbs, so that all that wait have to be kept with it. */
bool line_lane_keep(struct line_calm *calm, struct line_lane *lane, const struct line_reading *reading);

/* The line of a lane that so many came before. */
const struct held_line *line_lane_line(const struct line_lane *lane, int32_t index);

/* Frees the memory of what was shared. */
void line_calm_end(struct line_calm calm);
