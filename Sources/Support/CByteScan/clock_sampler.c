#include "retention_helpers.h"

enum {
  SHORTEST_STEP = 1000,
  SHORTEST_SHORT_STEP = 200,
  /* From this length on, the readings on both sides of a pause are sampled. */
  GAP = 3000,
  /* Readings after which the step doubles. */
  GENERATION = 2048,
  /* Silences within a step after which the shortest one that is sampled grows by an eighth. */
  SILENCE_GENERATION = 32,
  /* Longer pauses count as this long. */
  LONGEST_PAUSE = 3600000,
  /* The limit for buffered readings, and for those emitted after one disturbance. */
  MOST_READINGS = 128,
  /* Evicting after every reading would be slower, as the number to evict cannot be predicted. */
  EVICTION_BATCH = 32,
  /* The interval between readings in idle times; it doubles with each generation, as does the shortest silence. */
  SHORTEST_IDLE_STEP = 30000,
  IDLE_GENERATION = 128,
  /* A stream of many clusters shares the allowance of so many sources; each keeps at least MOST_READINGS. */
  SOURCES_WITH_ALLOWANCE = 16,
};

static const int64_t longest_step = (int64_t)1 << 40;

void clock_sampler_init(struct clock_sampler *clock) {
  *clock = (struct clock_sampler){.sampled = {NEVER, NEVER, NEVER}, .epoch = -1, .until = NEVER, .last_emitted = NEVER};
  clock_sampler_restart(clock);
}

void clock_sampler_restart(struct clock_sampler *clock) {
  clock->step = SHORTEST_STEP;
  clock->short_step = SHORTEST_SHORT_STEP;
  clock->shortest_silence = GAP;
  clock->silences = 0;
  clock->idle = 0;
  clock->idle_step = SHORTEST_IDLE_STEP;
}

/* How far the line's clocks have moved since the last sample. */
static inline int64_t moved(const struct clock_sampler *clock, const struct clock_reading *reading) {
  const struct line_time *own = &reading->own, *outer = &reading->outer;
  const int64_t inside = own->kind == TIME_NONE ? 0 : distance(own->milliseconds, clock->sampled[own->kind]);
  const int64_t outside = outer->kind == TIME_NONE ? 0 : distance(outer->milliseconds, clock->sampled[TIME_NONE]);
  return inside > outside ? inside : outside;
}

static inline bool has_time(const struct clock_reading *reading) { return (reading->own.kind | reading->outer.kind) != TIME_NONE; }

/* Updates the usual pause; true if this one is unusually long, so that both of its ends must be kept. */
static bool is_silence(struct clock_sampler *clock, int64_t pause) {
  if (pause > LONGEST_PAUSE) pause = LONGEST_PAUSE;
  const int64_t usual = clock->rhythm, change = usual >= 16 ? usual / 8 : 1;
  clock->rhythm = usual == 0 ? pause : pause > usual ? usual + change : usual - change;
  const int64_t much = usual / 2 > 1000 ? usual / 2 : 1000;
  return pause >= clock->idle_step / 2 || (pause >= clock->idle_step / 10 && pause - usual > much);
}

static struct clock_reading *emit(struct clock_sampler *clock, struct retention_state *retention, const struct clock_reading *reading) {
  struct clock_reading *emitted = ring_append(&retention->output, sizeof *emitted);
  *emitted = *reading;
  emitted->follows_others |= clock->has_dropped;
  clock->has_dropped = false;
  clock->last_emitted = time_of(reading);
  clock->emitted++;
  retention->emitted++;
  return emitted;
}

/* Evicts readings older than the window, and emits one of them per idle step. */
__attribute__((noinline)) static void drop_old(struct clock_sampler *clock, struct retention_state *retention) {
  if (clock->pending.count == 0) return;
  const int64_t time = time_of(ring_item(&clock->pending, clock->pending.count - 1, sizeof(struct clock_reading)));
  while (true) {
    const struct clock_reading *first = ring_item(&clock->pending, 0, sizeof *first);
    if (is_recent(retention, time_of(first), time) && clock->pending.count <= MOST_READINGS) return;
    if (first->is_edge || distance(time_of(first), clock->last_emitted) >= clock->idle_step) {
      emit(clock, retention, first);
      if (++clock->idle % IDLE_GENERATION == 0 && clock->idle_step < longest_step) clock->idle_step *= 2;
    } else {
      clock->has_dropped = true;
    }
    ring_remove_first(&clock->pending);
  }
}

__attribute__((cold)) static void flush(struct clock_sampler *clock, struct retention_state *retention) {
  drop_old(clock, retention);
  for (int32_t i = 0; i < clock->pending.count; i++) emit(clock, retention, ring_item(&clock->pending, i, sizeof(struct clock_reading)));
  clock->pending.count = 0;
}

/* Whether a reading is emitted at once: readings are not buffered at all, or a disturbance is near. */
static inline bool is_due(struct clock_sampler *clock, struct retention_state *retention, int64_t time) {
  if (!retention->buffers_readings) {
    if (++clock->idle % GENERATION != 0 || clock->step >= longest_step) return true;
    clock->step *= 2;
    clock->short_step *= 2;
    return true;
  }
  if (clock->epoch != retention->epoch) {
    clock->epoch = retention->epoch;
    clock->until = time + retention->window;
    clock->remaining = MOST_READINGS;
    flush(clock, retention);
  }
  const bool is_near = time <= clock->until && clock->remaining > 0 && time >= clock->until - 2 * retention->window;
  const bool is_crowded = retention->emitted >= SOURCES_WITH_ALLOWANCE * retention->readings && clock->emitted >= MOST_READINGS;
  if (!is_near && (clock->emitted >= retention->readings || is_crowded)) return false;
  clock->remaining--;
  // A clock without a date is near again a day later, and only in order do the readings tell where lines were skipped.
  if (clock->pending.count > 0) flush(clock, retention);
  return true;
}

__attribute__((always_inline)) static inline void sample(
  struct clock_sampler *clock, struct retention_state *retention, const struct clock_reading *reading, bool is_edge
) {
  if (reading->own.kind != TIME_NONE) clock->sampled[reading->own.kind] = reading->own.milliseconds;
  if (reading->outer.kind != TIME_NONE) clock->sampled[TIME_NONE] = reading->outer.milliseconds;
  const int64_t time = time_of(reading);
  const bool is_emitted = is_due(clock, retention, time);
  struct clock_reading *copy =
    is_emitted ? emit(clock, retention, reading) : memcpy(ring_append(&clock->pending, sizeof *reading), reading, sizeof *reading);
  copy->follows_others |= !clock->is_sampled;
  copy->is_edge = is_edge;
  clock->is_sampled = true;
  if (!is_emitted && clock->pending.count % EVICTION_BATCH == 0) drop_old(clock, retention);
}

/* Samples a source's first reading, or those on both sides of a pause. */
__attribute__((noinline)) static void sample_gap(
  struct clock_sampler *clock, struct retention_state *retention, const struct clock_reading *reading, int64_t pause
) {
  const bool is_first = clock->latest.number == 0, is_edge = is_first || !retention->buffers_readings || is_silence(clock, pause);
  if (!has_time(&clock->latest)) clock->first = *reading;
  if (!is_first && !clock->is_sampled) sample(clock, retention, &clock->latest, is_edge);
  if (is_edge && clock->pending.count > 0) {
    ((struct clock_reading *)ring_item(&clock->pending, clock->pending.count - 1, sizeof *reading))->is_edge = true;
  }
  sample(clock, retention, reading, is_edge);
}

/* Whether a pause ends here that a grown step would hide. The limit grows past the usual pause, so few readings are added. */
static bool ends_hidden_silence(struct clock_sampler *clock, const struct clock_reading *reading) {
  if (clock->step <= clock->shortest_silence || !has_time(reading) || !has_time(&clock->latest)) return false;
  if (distance(time_of(reading), time_of(&clock->latest)) < clock->shortest_silence) return false;
  if (++clock->silences % SILENCE_GENERATION == 0) clock->shortest_silence += clock->shortest_silence / 8;
  return true;
}

void clock_sampler_add(struct clock_sampler *clock, struct retention_state *retention, const struct clock_reading *reading) {
  const int64_t pause = moved(clock, reading);
  if (clock->latest.number == 0 || (pause >= GAP && pause >= clock->step) || ends_hidden_silence(clock, reading)) {
    sample_gap(clock, retention, reading, pause);
  } else if (pause >= (reading->arrival == clock->latest.arrival + 1 ? clock->step : clock->short_step)) {
    sample(clock, retention, reading, false);
  } else if (has_time(reading)) {
    clock->is_sampled = false;
  } else {
    return;
  }
  clock->latest = *reading;
}

void clock_sampler_finish(struct clock_sampler *clock, struct retention_state *retention) {
  if (clock->step > SHORTEST_STEP && !clock->is_sampled && clock->latest.number > 0) sample(clock, retention, &clock->latest, true);
  flush(clock, retention);
}
