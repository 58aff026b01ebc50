/* Loads optional shared libraries on first use, so that failscope also runs on machines without them. */
#pragma once

#include <stddef.h>

/*
 * Resolves `count` functions of the library `file`. On failure, returns 0 and writes the loader's error to `reason`,
 * truncated to `capacity` bytes. The library is never unloaded, because it may have registered callbacks.
 */
_Bool load_functions(
  const char *file, const char *const *names, void **functions, size_t count, char *reason, size_t capacity
);
