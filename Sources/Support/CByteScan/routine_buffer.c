#include "retention_helpers.h"

enum {
  MOST_BUFFERS = 512,
  MOST_BUFFERED_LINES = 256,
  /* A clock that stands still never leaves the window after a disturbance. */
  MOST_NEAR_LINES = 10000,
  /* Three events within so many milliseconds are a burst. */
  BURST = 10000,
  HALF_HOUR = 1800000,
  DAY = 86400000,
};

static uint64_t text_hash(struct line_text text) {
  uint64_t hash = 0xCBF29CE484222325;
  for (const uint8_t *p = text.start; p < text.end; p += 8) {
    const size_t unused = p + 8 > text.end ? (size_t)(p + 8 - text.end) * 8 : 0;
    hash = (hash ^ load_word(p) << unused) * 0x9E3779B97F4A7C15;
    hash ^= hash >> 32;
  }
  return hash;
}

__attribute__((noinline)) static struct routine_buffer *search_buffers(
  struct retention_state *retention, int32_t **latest, struct routine_buffer wanted
) {
  if (!retention->buffers && !(retention->buffers = malloc(MOST_BUFFERS * sizeof *retention->buffers))) abort();
  struct routine_buffer *buffer = retention->buffers, *end = buffer + retention->buffer_count;
  while (buffer < end && (buffer->source != wanted.source || buffer->slot != wanted.slot || buffer->text != wanted.text)) buffer++;
  if (buffer == retention->buffers + MOST_BUFFERS) return NULL;
  if (!*latest && !(*latest = calloc((size_t)retention->slot_count, sizeof **latest))) abort();
  if (buffer == end) retention->buffers[retention->buffer_count++] = wanted;
  (*latest)[wanted.slot] = (int32_t)(buffer - retention->buffers) + 1;
  return buffer;
}

struct routine_buffer *routine_buffer_find(
  struct retention_state *retention, int32_t **latest, int32_t source, enum line_routine routine, int32_t slot, struct line_text message
) {
  const uint64_t text = routine == ROUTINE_REPEATING ? text_hash(message) : 0;
  const int32_t number = *latest ? (*latest)[slot] : 0;
  if (number > 0 && retention->buffers[number - 1].text == text) return retention->buffers + number - 1;
  const struct routine_buffer wanted = {source, slot, routine, text, .epoch = -1, .until = NEVER, .last = NEVER, .second = NEVER};
  return search_buffers(retention, latest, wanted);
}

/* A clock without a date wraps around at midnight. */
static inline int64_t pause_before(const struct routine_buffer *buffer, int64_t time) {
  return time - buffer->last < -80000000 ? time - buffer->last + DAY : time - buffer->last;
}

static inline bool has_rhythm(const struct routine_buffer *buffer) {
  return buffer->routine == ROUTINE_RHYTHMIC || buffer->routine == ROUTINE_REPEATING;
}

/* Whether a clock has passed an instant since `last` in any time zone, because its own zone is not known yet. */
static inline bool has_passed(int64_t instant, int64_t last, struct line_time time) {
  if (instant == 0 || time.missing == 2 || (time.missing == 0 && distance(time.milliseconds, instant) > 29 * HALF_HOUR)) return false;
  return (time.milliseconds - instant % HALF_HOUR) / HALF_HOUR != (last - instant % HALF_HOUR) / HALF_HOUR;
}

/* Whether a pause is unusually long, the clock was set back, or the chosen period begins or ends. */
static inline bool breaks_rhythm(const struct retention_state *retention, const struct routine_buffer *buffer, struct line_time time) {
  if (!has_rhythm(buffer) || buffer->last == NEVER) return has_rhythm(buffer);
  if (has_passed(retention->since, buffer->last, time) || has_passed(retention->until, buffer->last, time)) return true;
  // Rounding of the printed time can make a pause seem longer.
  const int64_t pause = pause_before(buffer, time.milliseconds), digit = time.resolution > 1 ? time.resolution : 0;
  return pause < -1000 || (pause > buffer->rhythm * 2 && pause > buffer->rhythm + 1000 + digit);
}

/* A burst is kept, but is no disturbance for other buffers. */
static inline bool is_burst(const struct routine_buffer *buffer, int64_t time) {
  return buffer->routine == ROUTINE_SPORADIC && distance(time, buffer->second) < BURST;
}

/* Of a message that is buffered only for its number, a few lines are kept near a disturbance, not a stretch of time. */
static inline bool is_flood(const struct routine_buffer *buffer) { return buffer->routine == ROUTINE_NEVER; }

static inline void follow_rhythm(struct routine_buffer *buffer, int64_t time) {
  if (has_rhythm(buffer) && buffer->last != NEVER) {
    const int64_t pause = pause_before(buffer, time), usual = buffer->rhythm, change = usual >= 16 ? usual / 8 : 1;
    if (usual == 0) buffer->rhythm = pause > 0 ? pause : 0;
    else if (pause > usual) buffer->rhythm += change;
    else if (pause < usual && usual > 1) buffer->rhythm -= change;
  }
  buffer->second = buffer->last;
  buffer->last = time;
}

bool routine_buffer_bypass(struct retention_state *retention, struct routine_buffer *buffer, const struct clock_reading *reading) {
  const int64_t time = time_of(reading);
  const bool is_break = breaks_rhythm(retention, buffer, stamp_of(reading)), is_alone = !is_break && !is_burst(buffer, time);
  follow_rhythm(buffer, time);
  retention->epoch += is_break;
  if (buffer->epoch != retention->epoch) {
    buffer->epoch = retention->epoch;
    buffer->remaining = retention->count;
    buffer->until = is_flood(buffer) ? NEVER : time + retention->window;
  }
  buffer->remaining -= is_alone;
  return is_break || (is_alone && buffer->pending.count > 0);
}

static const size_t buffered_size = sizeof(struct buffered_line) + LONGEST_BUFFERED_LINE + TEXT_PADDING;

bool routine_buffer_add(
  struct retention_state *retention, struct routine_buffer *buffer, struct line_text text, int32_t head, const struct clock_reading *reading
) {
  const int64_t time = time_of(reading);
  if (buffer->epoch != retention->epoch || buffer->remaining > (time <= buffer->until ? -MOST_NEAR_LINES : 0)) return false;
  if (breaks_rhythm(retention, buffer, stamp_of(reading)) || is_burst(buffer, time)) return false;
  follow_rhythm(buffer, time);
  struct buffered_line *buffered = ring_append(&buffer->pending, buffered_size);
  const size_t length = (size_t)(text.end - text.start);
  buffered->time = time, buffered->reading = *reading, buffered->head = head, buffered->length = (uint32_t)length;
  uint8_t *target = (uint8_t *)(buffered + 1);
  // Copying whole blocks is faster than an exact length.
#pragma clang loop unroll(disable)
  for (size_t i = 0; i < length; i += TEXT_PADDING) memcpy(target + i, text.start + i, TEXT_PADDING);
  target[length] = 0;
  while (buffer->pending.count > retention->count) {
    const int64_t first = routine_buffer_line(buffer, 0)->time;
    if (is_recent(retention, first, time) && buffer->pending.count < MOST_BUFFERED_LINES && !is_flood(buffer)) break;
    if (buffer->folded++ == 0) buffer->folded_from = first;
    ring_remove_first(&buffer->pending);
  }
  return true;
}

const struct buffered_line *routine_buffer_line(const struct routine_buffer *buffer, int32_t index) {
  return ring_item(&buffer->pending, index, buffered_size);
}

void retention_free(struct retention_state retention) {
  for (int32_t i = 0; i < retention.buffer_count; i++) free(retention.buffers[i].pending.items);
  free(retention.buffers);
  free(retention.output.items);
}
