/* Remembers the wordings of an application's lines that meant nothing, so that their repetitions need no search. */
#pragma once

#include "line_text.h"

struct idle_lines {
  /* Hashes of wordings, whose lowest bit says whether the line counted as recognised; allocated when first needed. */
  uint64_t *wordings;
  /* Lines passed over since Swift saw one. */
  uint32_t passed;
  /* False while the next line may matter whatever its words are, as within a traceback. */
  bool is_enabled;
};

enum idle_line { LINE_NOT_IDLE, LINE_IDLE, LINE_IDLE_AND_RECOGNIZED };

void idle_lines_add(struct idle_lines *lines, struct line_text line, bool is_recognized);

bool idle_lines_has(const struct idle_lines *lines, struct line_text line);

/* Now and then it passes an idle line on all the same, so that the source's clock is still read. */
enum idle_line idle_lines_find(struct idle_lines *lines, struct line_text line);
