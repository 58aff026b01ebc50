#include "archive_loader.h"

#include "load_functions.h"

const struct archive_functions *archive_load(const char *file, char *reason, size_t capacity) {
#define ARCHIVE_NAME(name) #name,
  static const char *const names[] = {ARCHIVE_FUNCTIONS(ARCHIVE_NAME)};
#undef ARCHIVE_NAME
  static struct archive_functions functions;
  const size_t count = sizeof names / sizeof *names;
  return load_functions(file, names, (void **)&functions, count, reason, capacity) ? &functions : NULL;
}
