/* Matches a head whose records are JSON objects or rows of a table. */
#pragma once

#include "cells.h"
#include "line_head.h"

/* An open record ends inside quotes, and goes on in the next line. */
enum record_state { RECORD_MISMATCH, RECORD_OPEN, RECORD_WHOLE };

struct record_fit {
  enum record_state state;
  /* Absent in a row that is cut off. */
  struct text_cell message;
  /* A row ends at the first line feed outside quotes. */
  size_t length;
};

/* Writes a cell for each of the head's places, and time, level and process into `fit`. */
struct record_fit record_match(
  const struct parser_tables *tables, const struct table_head *head, struct line_text text, struct time_cache *minute,
  struct head_fit *fit, struct text_cell *cells
);

/* Whether a place holds a further message, such as a DETAIL. */
static inline bool is_further_message(const struct table_head *head, struct table_place place, struct text_cell cell) {
  return place.part == PART_ALSO && cell.end > cell.start && (head->is_table || cell.encoding == CELL_JSON);
}

/* A cell's text, decoded and trimmed; `room` has space for the cell and TEXT_PADDING. */
struct line_text record_text(struct line_text record, struct text_cell cell, uint8_t *room);
