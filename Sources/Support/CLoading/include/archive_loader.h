/*
 * libarchive, loaded when the first archive is opened.
 *
 * The types come from its own header, so that a wrong call does not compile.
 */
#pragma once

#include <archive.h>
#include <archive_entry.h>
#include <stddef.h>

/* The functions that failscope calls; all exist in libarchive 3.3 and newer. */
#define ARCHIVE_FUNCTIONS(FUNCTION) \
  FUNCTION(archive_entry_filetype) \
  FUNCTION(archive_entry_pathname) \
  FUNCTION(archive_entry_pathname_utf8) \
  FUNCTION(archive_entry_size) \
  FUNCTION(archive_error_string) \
  FUNCTION(archive_filter_bytes) \
  FUNCTION(archive_format) \
  FUNCTION(archive_read_data) \
  FUNCTION(archive_read_free) \
  FUNCTION(archive_read_new) \
  FUNCTION(archive_read_next_header) \
  FUNCTION(archive_read_open1) \
  FUNCTION(archive_read_open_memory) \
  FUNCTION(archive_read_set_callback_data) \
  FUNCTION(archive_read_set_read_callback) \
  FUNCTION(archive_read_set_seek_callback) \
  FUNCTION(archive_read_support_filter_bzip2) \
  FUNCTION(archive_read_support_filter_gzip) \
  FUNCTION(archive_read_support_filter_lz4) \
  FUNCTION(archive_read_support_filter_xz) \
  FUNCTION(archive_read_support_filter_zstd) \
  FUNCTION(archive_read_support_format_7zip) \
  FUNCTION(archive_read_support_format_raw) \
  FUNCTION(archive_read_support_format_tar) \
  FUNCTION(archive_read_support_format_zip)

struct archive_functions {
#define ARCHIVE_MEMBER(name) __typeof__(name) *_Nonnull name;
  ARCHIVE_FUNCTIONS(ARCHIVE_MEMBER)
#undef ARCHIVE_MEMBER
};

/*
 * Loads the shared library `file`, once for the life of the process. NULL if it cannot be loaded: `reason` then holds the
 * loader's error, truncated to `capacity` bytes.
 */
const struct archive_functions *_Nullable archive_load(
  const char *_Nonnull file, char *_Nonnull reason, size_t capacity
);
