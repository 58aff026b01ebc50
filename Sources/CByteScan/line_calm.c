#include "line_calm.h"

#include <stdlib.h>

/* MARK: Rings */

static inline void *ring_item(const struct line_ring *ring, int32_t index, size_t size) {
  return (uint8_t *)ring->items + (size_t)(uint32_t)((ring->oldest + index) & (ring->capacity - 1)) * size;
}

/* Doubles the places of a ring. */
__attribute__((cold)) static void ring_grow(struct line_ring *ring, size_t size) {
  const int32_t capacity = ring->items ? ring->capacity * 2 : 16;
  uint8_t *items = calloc((size_t)capacity, size);
  if (!items) abort();
  for (int32_t i = 0; i < ring->count; i++) memcpy(items + (size_t)i * size, ring_item(ring, i, size), size);
  free(ring->items);
  ring->items = items;
  ring->capacity = capacity;
  ring->oldest = 0;
}

/* The place of a new last item. */
static inline void *ring_append(struct line_ring *ring, size_t size) {
  if (ring->count == ring->capacity) ring_grow(ring, size);
  return ring_item(ring, ring->count++, size);
}

static inline void ring_remove_first(struct line_ring *ring) {
  ring->oldest = (ring->oldest + 1) & (ring->capacity - 1);
  ring->count--;
}

/* MARK: Clocks */

enum {
  SHORTEST_STEP = 1000,
  SHORTEST_SHORT_STEP = 200,
  /* A pause in which a source may have been silent. */
  GAP = 3000,
  /* Readings after which the step doubles. */
  GENERATION = 2048,
  /* Longer pauses are all alike. */
  LONGEST_PAUSE = 3600000,
  /* Readings that wait at most, and that one disturbance gives out at most afterwards. */
  MOST_READINGS = 128,
  /* From one reading to the next where nothing happens; it doubles with each generation of them, and so does the shortest silence. */
  SHORTEST_CALM_STEP = 30000,
  CALM_GENERATION = 128,
};

static const int64_t longest_step = (int64_t)1 << 40;
/* Stands for no time: it is far from every real one, and no distance to it overflows. */
static const int64_t NEVER = INT64_MIN / 2;

void line_clock_begin(struct line_clock *clock) {
  *clock = (struct line_clock){.kept = {NEVER, NEVER, NEVER}, .epoch = -1, .until = NEVER, .last_given = NEVER};
  line_clock_restart(clock);
}

void line_clock_restart(struct line_clock *clock) {
  clock->step = SHORTEST_STEP;
  clock->short_step = SHORTEST_SHORT_STEP;
  clock->calm = 0;
  clock->calm_step = SHORTEST_CALM_STEP;
}

static inline int64_t distance(int64_t one, int64_t other) { return llabs(one - other); }

/* By how much the times of a line differ from those kept last, at most. */
static inline int64_t moved(const struct line_clock *clock, const struct line_reading *reading) {
  const struct line_time *own = &reading->own, *outer = &reading->outer;
  const int64_t inside = own->kind == TIME_NONE ? 0 : distance(own->milliseconds, clock->kept[own->kind]);
  const int64_t outside = outer->kind == TIME_NONE ? 0 : distance(outer->milliseconds, clock->kept[TIME_NONE]);
  return inside > outside ? inside : outside;
}

/* A window may be without end. */
static inline int64_t later(int64_t time, int64_t window) { return (int64_t)((uint64_t)time + (uint64_t)window); }

static inline bool has_time(const struct line_reading *reading) { return (reading->own.kind | reading->outer.kind) != TIME_NONE; }

/* 0 if there is none. */
static inline int64_t time_of(const struct line_reading *reading) {
  return (reading->own.kind != TIME_NONE ? reading->own : reading->outer).milliseconds;
}

/* Notes a longer pause; true if it is longer than usual or long by itself, so that those on either side are to be kept. */
static bool is_silence(struct line_clock *clock, int64_t pause) {
  if (pause > LONGEST_PAUSE) pause = LONGEST_PAUSE;
  const int64_t usual = clock->rhythm, change = usual >= 16 ? usual / 8 : 1;
  clock->rhythm = usual == 0 ? pause : pause > usual ? usual + change : usual - change;
  const int64_t much = usual / 2 > 1000 ? usual / 2 : 1000;
  return pause >= clock->calm_step / 2 || (pause >= clock->calm_step / 10 && pause - usual > much);
}

static struct line_reading *give(struct line_clock *clock, struct line_calm *calm, const struct line_reading *reading) {
  struct line_reading *given = ring_append(&calm->kept, sizeof *given);
  *given = *reading;
  given->follows_others |= clock->has_let_go;
  clock->has_let_go = false;
  clock->last_given = time_of(reading);
  clock->given++;
  return given;
}

__attribute__((cold)) static void give_all(struct line_clock *clock, struct line_calm *calm) {
  for (int32_t i = 0; i < clock->waiting.count; i++) give(clock, calm, ring_item(&clock->waiting, i, sizeof(struct line_reading)));
  clock->waiting.count = 0;
}

static inline bool is_recent(const struct line_calm *calm, int64_t time, int64_t now) {
  return (uint64_t)(now - time) <= (uint64_t)calm->window;
}

/* Lets go of those that have waited for long enough, but for one now and then. */
__attribute__((always_inline)) static inline void let_go(struct line_clock *clock, struct line_calm *calm, int64_t time) {
  while (clock->waiting.count > 0) {
    const struct line_reading *first = ring_item(&clock->waiting, 0, sizeof *first);
    if (is_recent(calm, time_of(first), time) && clock->waiting.count <= MOST_READINGS) return;
    if (first->is_edge || distance(time_of(first), clock->last_given) >= clock->calm_step) {
      give(clock, calm, first);
      if (++clock->calm % CALM_GENERATION == 0 && clock->calm_step < longest_step) clock->calm_step *= 2;
    } else {
      clock->has_let_go = true;
    }
    ring_remove_first(&clock->waiting);
  }
}

/* Whether a look is given out at once: because it is not known what happens near it, or because something does. */
static inline bool is_due(struct line_clock *clock, struct line_calm *calm, int64_t time) {
  if (!calm->is_calming) {
    if (++clock->calm % GENERATION != 0 || clock->step >= longest_step) return true;
    clock->step *= 2;
    clock->short_step *= 2;
    return true;
  }
  if (clock->epoch != calm->epoch) {
    clock->epoch = calm->epoch;
    clock->until = later(time, calm->window);
    clock->remaining = MOST_READINGS;
    give_all(clock, calm);
  }
  const bool is_near = time <= clock->until && clock->remaining > 0 && time >= clock->until - 2 * calm->window;
  if (!is_near && clock->given >= calm->readings) return false;
  clock->remaining--;
  return true;
}

__attribute__((always_inline)) static inline void keep(
  struct line_clock *clock, struct line_calm *calm, const struct line_reading *look, bool is_edge
) {
  if (look->own.kind != TIME_NONE) clock->kept[look->own.kind] = look->own.milliseconds;
  if (look->outer.kind != TIME_NONE) clock->kept[TIME_NONE] = look->outer.milliseconds;
  const int64_t time = time_of(look);
  const bool is_given = is_due(clock, calm, time);
  struct line_reading *kept = is_given ? give(clock, calm, look) : memcpy(ring_append(&clock->waiting, sizeof *look), look, sizeof *look);
  kept->follows_others |= !clock->is_kept;
  kept->is_edge = is_edge;
  clock->is_kept = true;
  if (!is_given) let_go(clock, calm, time);
}

/* Keeps the first look at a clock, or those on either side of a pause. */
__attribute__((noinline)) static void keep_gap(
  struct line_clock *clock, struct line_calm *calm, const struct line_reading *reading, int64_t pause
) {
  const bool is_first = clock->latest.number == 0, is_edge = is_first || !calm->is_calming || is_silence(clock, pause);
  if (!has_time(&clock->latest)) clock->first = *reading;
  if (!is_first && !clock->is_kept) keep(clock, calm, &clock->latest, is_edge);
  if (is_edge && clock->waiting.count > 0) {
    ((struct line_reading *)ring_item(&clock->waiting, clock->waiting.count - 1, sizeof *reading))->is_edge = true;
  }
  keep(clock, calm, reading, is_edge);
}

void line_clock_note(struct line_clock *clock, struct line_calm *calm, const struct line_reading *reading) {
  const int64_t pause = moved(clock, reading);
  if (clock->latest.number == 0 || (pause >= GAP && pause >= clock->step)) {
    keep_gap(clock, calm, reading, pause);
  } else if (pause >= (reading->arrival == clock->latest.arrival + 1 ? clock->step : clock->short_step)) {
    keep(clock, calm, reading, false);
  } else if (has_time(reading)) {
    clock->is_kept = false;
  } else {
    return;
  }
  clock->latest = *reading;
}

void line_clock_finish(struct line_clock *clock, struct line_calm *calm) {
  if (clock->step > SHORTEST_STEP && !clock->is_kept && clock->latest.number > 0) keep(clock, calm, &clock->latest, true);
  give_all(clock, calm);
}

/* MARK: Routine messages */

enum {
  MOST_LANES = 512,
  MOST_HELD_LINES = 256,
  /* Three events within so many milliseconds are several at once. */
  BURST = 10000,
  DAY = 86400000,
};

/* What stands for a text. */
static uint64_t text_hash(struct line_text text) {
  uint64_t hash = 0xCBF29CE484222325;
  for (const uint8_t *p = text.start; p < text.end; p += 8) {
    const size_t unused = p + 8 > text.end ? (size_t)(p + 8 - text.end) * 8 : 0;
    hash = (hash ^ word_of(p) << unused) * 0x9E3779B97F4A7C15;
    hash ^= hash >> 32;
  }
  return hash;
}

/* Searches all lanes, and makes a new one if there is room. */
__attribute__((noinline)) static struct line_lane *lane_search(struct line_calm *calm, int32_t **latest, struct line_lane wanted) {
  if (!*latest && !(*latest = calloc((size_t)calm->slot_count, sizeof **latest))) abort();
  if (!calm->lanes && !(calm->lanes = malloc(MOST_LANES * sizeof *calm->lanes))) abort();
  struct line_lane *lane = calm->lanes, *end = lane + calm->lane_count;
  while (lane < end && (lane->source != wanted.source || lane->slot != wanted.slot || lane->text != wanted.text)) lane++;
  if (lane == calm->lanes + MOST_LANES) return NULL;
  if (lane == end) calm->lanes[calm->lane_count++] = wanted;
  (*latest)[wanted.slot] = (int32_t)(lane - calm->lanes) + 1;
  return lane;
}

struct line_lane *line_lane_find(
  struct line_calm *calm, int32_t **latest, int32_t source, enum line_routine routine, int32_t slot, struct line_text message
) {
  const uint64_t text = routine == ROUTINE_REPEATING ? text_hash(message) : 0;
  const int32_t number = *latest ? (*latest)[slot] : 0;
  if (number > 0 && calm->lanes[number - 1].text == text) return calm->lanes + number - 1;
  const struct line_lane wanted = {source, slot, routine, text, .epoch = -1, .until = NEVER, .last = NEVER, .second = NEVER};
  return lane_search(calm, latest, wanted);
}

/* The time since a lane's last line; a clock that prints no date begins anew at midnight. */
static inline int64_t pause_before(const struct line_lane *lane, int64_t time) {
  return time - lane->last < -80000000 ? time - lane->last + DAY : time - lane->last;
}

static inline bool has_rhythm(const struct line_lane *lane) {
  return lane->routine == ROUTINE_RHYTHMIC || lane->routine == ROUTINE_REPEATING;
}

/* Whether a pause is longer than usual, or the clock was set; far below what counts as a silence. */
static inline bool breaks_rhythm(const struct line_lane *lane, const struct line_reading *reading) {
  if (!has_rhythm(lane) || lane->last == NEVER) return has_rhythm(lane);
  // By the step of the printed digits, a pause may seem longer than it was.
  const int64_t digit = (reading->own.kind != TIME_NONE ? reading->own : reading->outer).resolution;
  const int64_t pause = pause_before(lane, time_of(reading));
  return pause < -1000 || (pause > lane->rhythm * 2 && pause > lane->rhythm + 1000 + (digit > 1 ? digit : 0));
}

/* Several at once tell something of themselves, but not that anything else happened. */
static inline bool is_burst(const struct line_lane *lane, int64_t time) {
  return lane->routine == ROUTINE_SPORADIC && distance(time, lane->second) < BURST;
}

static inline void follow_rhythm(struct line_lane *lane, int64_t time) {
  if (has_rhythm(lane) && lane->last != NEVER) {
    const int64_t pause = pause_before(lane, time), usual = lane->rhythm, change = usual >= 16 ? usual / 8 : 1;
    if (usual == 0) lane->rhythm = pause > 0 ? pause : 0;
    else if (pause > usual) lane->rhythm += change;
    else if (pause < usual && usual > 1) lane->rhythm -= change;
  }
  lane->second = lane->last;
  lane->last = time;
}

bool line_lane_keep(struct line_calm *calm, struct line_lane *lane, const struct line_reading *reading) {
  const int64_t time = time_of(reading);
  const bool is_break = breaks_rhythm(lane, reading), is_alone = !is_break && !is_burst(lane, time);
  follow_rhythm(lane, time);
  calm->epoch += is_break;
  if (lane->epoch != calm->epoch) {
    lane->epoch = calm->epoch;
    lane->remaining = calm->count;
    lane->until = later(time, calm->window);
  }
  lane->remaining -= is_alone;
  return is_break || (is_alone && lane->waiting.count > 0);
}

static const size_t held_size = sizeof(struct held_line) + LONGEST_HELD_LINE + TEXT_PADDING;

bool line_lane_hold(
  struct line_calm *calm, struct line_lane *lane, struct line_text text, int32_t head, const struct line_reading *reading
) {
  const int64_t time = time_of(reading);
  if (lane->epoch != calm->epoch || lane->remaining > 0 || time <= lane->until) return false;
  if (breaks_rhythm(lane, reading) || is_burst(lane, time)) return false;
  follow_rhythm(lane, time);
  calm->is_holding = true;
  struct held_line *held = ring_append(&lane->waiting, held_size);
  const size_t length = (size_t)(text.end - text.start);
  *held = (struct held_line){time, reading->number, reading->arrival, reading->outer, head, (uint32_t)length};
  uint8_t *target = (uint8_t *)(held + 1);
  // Whole blocks take fewer steps than a copy to the byte.
#pragma clang loop unroll(disable)
  for (size_t i = 0; i < length; i += TEXT_PADDING) memcpy(target + i, text.start + i, TEXT_PADDING);
  target[length] = 0;
  while (lane->waiting.count > calm->count) {
    const int64_t first = line_lane_line(lane, 0)->time;
    if (is_recent(calm, first, time) && lane->waiting.count < MOST_HELD_LINES) break;
    if (lane->folded++ == 0) lane->folded_from = first;
    ring_remove_first(&lane->waiting);
  }
  return true;
}

const struct held_line *line_lane_line(const struct line_lane *lane, int32_t index) {
  return ring_item(&lane->waiting, index, held_size);
}

void line_calm_end(struct line_calm calm) {
  for (int32_t i = 0; i < calm.lane_count; i++) free(calm.lanes[i].waiting.items);
  free(calm.lanes);
  free(calm.kept.items);
}
