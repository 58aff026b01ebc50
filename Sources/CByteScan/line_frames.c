#include "line_frames.h"

#include "head_steps.h"

/* The length of a collector's time like `2025-08-10T21:57:43.742913446Z`, or 0 if there is none. */
static inline size_t read_time(struct line_minute *minute, const uint8_t *p, struct line_time *time) {
  if (!line_minute_is(minute, p) && (p[4] != '-' || p[10] != 'T' || !line_minute_read(minute, p))) return 0;
  struct line_time found = {.milliseconds = minute->milliseconds, .kind = TIME_ZONED};
  const uint8_t *end = time_seconds(p + 16, &found, '.', true);
  time_write(time, found);
  return end && *end == 'Z' ? (size_t)(end + 1 - p) : 0;
}

/*
 * Whether a time before a text is a collector's and not the component's own: collectors print nine digits of a second, or a component's date
 * follows. `docker events` prints its own times in this form, followed by what the event is about, and the kubelet puts a stream behind it.
 */
static inline bool is_collected(const uint8_t *text, size_t length, size_t time_length) {
  if (length > 10 && is_digit(text[0]) && text[4] == '-' && text[7] == '-') return true;
  return time_length > 27 && (length == 0 || !strchr("cnivs", text[0]));
}

/* Takes a time off that a collector has put before a text; false if there is none. */
__attribute__((noinline)) static bool skip_time(struct line_minute *minute, const uint8_t *bytes, size_t end, struct line_record *record) {
  const size_t length = read_time(minute, bytes + record->start, &record->outer), start = record->start + length + 1;
  if (length == 0 || start > end || bytes[start - 1] != ' ' || !is_collected(bytes + start, end - start, length)) return false;
  record->start = (uint32_t)start;
  record->length = (uint32_t)(end - start);
  return true;
}

/* Ends a text in a collector's object, behind which stands what a frame has there; false if something else does. */
__attribute__((noinline)) static bool end_text(
  const struct line_frame *frame, struct line_minute *minute, const uint8_t *texts, uint8_t *text, struct line_record *record
) {
  const uint8_t *around = texts + frame->text + frame->before, *behind = text + record->length - frame->behind;
  if (frame->between + frame->behind >= record->length || !is_same(around + frame->between, behind, frame->behind)) return false;
  // A text that needs no decoding has no backslash but that of the line feed with which it ends.
  uint8_t *stop = memchr(text, '\\', (size_t)(behind - text));
  if (!stop || stop + frame->between >= behind || !is_same(around, stop, frame->between)) return false;
  if (stop + frame->between + read_time(minute, stop + frame->between, &record->outer) != behind) return false;
  record->length = (uint32_t)(stop - text);
  *stop = '\n';
  return true;
}

/* Writes the record of a line that has a frame; false if it has another one. */
__attribute__((always_inline)) static inline bool has_frame(
  const struct line_frame *frame, struct line_minute *minute, const uint8_t *texts, uint8_t *bytes, struct line_cut cut,
  int64_t number, struct line_record *record
) {
  const uint32_t start = cut.start + frame->before;
  const uint8_t *own = texts + frame->text, *p = bytes + cut.start;
  if (!USUALLY(start <= cut.end && (row_bits((byte_row)(row_of(own) == row_of(p))) | frame->ignored) == 0xFFFF)) return false;
  if (!USUALLY(frame->before <= 16) && !is_same(own + 16, p + 16, frame->before - 16)) return false;
  *record = (struct line_record){start, cut.end - start, frame->source, frame->program, number, {0}};
  if (USUALLY(frame->time == TIME_NOWHERE)) return USUALLY(bytes[(size_t)start + 10] != 'T') || start + 10 >= cut.end;
  return frame->time == TIME_BEFORE ? skip_time(minute, bytes, cut.end, record) : end_text(frame, minute, texts, bytes + start, record);
}

/* Which of all frames a line has, whose record is written then; `count` if none. */
__attribute__((noinline)) static size_t frame_search(
  const struct line_frame *frames, size_t count, struct line_minute *minute, const uint8_t *texts, uint8_t *bytes, struct line_cut cut,
  int64_t number, struct line_record *record
) {
  size_t frame = 0;
  while (frame < count && !has_frame(frames + frame, minute, texts, bytes, cut, number, record)) frame++;
  return frame;
}

size_t framed_lines(
  struct line_frames *memory, const struct line_frame *frames, size_t frame_count, const uint8_t *texts, uint8_t *bytes, size_t count,
  const struct line_cut *cuts, size_t cut_count, int64_t number, struct line_record *records
) {
  while (cut_count > 0 && (size_t)cuts[cut_count - 1].end + TEXT_PADDING > count) cut_count--;
  struct line_record *record = records;
  for (const struct line_cut *cut = cuts; cut < cuts + cut_count; cut++, record++, number++) {
    // Who writes the next line cannot be predicted, so the frame is looked up and not searched for.
    const uint8_t *p = bytes + cut->start;
    uint8_t *guess = memory->guesses + ((word_of(p) + word_of(p + 8) * 5) * 0x9E3779B97F4A7C15 >> 56);
    size_t frame = *guess;
    if (!USUALLY(has_frame(frames + frame, &memory->minute, texts, bytes, *cut, number, record))) {
      if ((frame = frame_search(frames, frame_count, &memory->minute, texts, bytes, *cut, number, record)) == frame_count) break;
      *guess = (uint8_t)frame;
    }
    memory->latest = (uint32_t)frame;
  }
  return (size_t)(record - records);
}

size_t plain_lines(
  int32_t source, int32_t program, const uint8_t *bytes, const struct line_cut *cuts, size_t cut_count, int64_t number,
  struct line_record *records
) {
  for (size_t i = 0; i < cut_count; i++) {
    const uint8_t *p = bytes + cuts[i].start;
    const size_t length = cuts[i].end - cuts[i].start;
    if (length == 0) return i;
    if (*p != '\t') {
      if (length < 21 || !is_digit(p[0]) || p[4] != '-' || p[7] != '-' || p[10] != ' ' || p[13] != ':' || p[16] != ':') return i;
      /* Behind whole seconds, a collector puts another time. */
      if (p[19] == ' ' && !is_letter(p[20])) return i;
    }
    records[i] = (struct line_record){
      .start = cuts[i].start, .length = (uint32_t)length, .source = source, .program = program, .number = number + (int64_t)i
    };
  }
  return cut_count;
}
