/*
 * Lines that need no more than a look at some bytes: those around whose text the same stands each time, and those with nothing around it.
 */
#pragma once

#include "byte_scan.h"
#include "line_text.h"

/* Where a collector's time stands, if there is one. */
enum { TIME_NOWHERE, TIME_BEFORE, TIME_BEHIND };

/* What stands around the text of one writer's lines, but for a collector's time. */
struct line_frame {
  /* Where all bytes are: those before the text, those between it and a time behind it, and those behind that. */
  uint32_t text;
  uint32_t before;
  /* A bit for each of the first sixteen bytes of a line that stands behind them. */
  uint32_t ignored;
  /* 0 if the text goes on to the line's end. */
  uint32_t between;
  uint32_t behind;
  uint32_t time;
  int32_t source;
  int32_t program;
};

/* What is remembered from line to line. */
struct line_frames {
  /* By a hash of a line's first bytes, the frame that such a line had last. */
  uint8_t guesses[256];
  /* The frame of the last line. */
  uint32_t latest;
  struct line_minute minute;
};

/*
 * Writes records of the lines from the first one on that have a known frame; returns how many.
 * `texts`: the bytes of all frames, behind which sixteen more can be read. A text in an object gets a line feed behind it.
 */
size_t framed_lines(
  struct line_frames *memory, const struct line_frame *frames, size_t frame_count, const uint8_t *texts, uint8_t *bytes, size_t count,
  const struct line_cut *cuts, size_t cut_count, int64_t number, struct line_record *records
);

/* Writes records of the lines from the first one on that begin with a component's time, or with a tab as further lines of one do. */
size_t plain_lines(
  int32_t source, int32_t program, const uint8_t *bytes, const struct line_cut *cuts, size_t cut_count, int64_t number,
  struct line_record *records
);
