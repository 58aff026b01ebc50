#include "libpq_loader.h"

#include <stdio.h>
#include <stdlib.h>

#include "load_functions.h"

const struct libpq *libpq_load(const char *file, char *reason, size_t capacity) {
#define LIBPQ_NAME(name) #name,
  static const char *const names[] = {LIBPQ_FUNCTIONS(LIBPQ_NAME)};
#undef LIBPQ_NAME
  struct libpq *functions = malloc(sizeof *functions);
  if (!functions) {
    snprintf(reason, capacity, "out of memory");
    return NULL;
  }
  if (load_functions(file, names, (void **)functions, sizeof names / sizeof *names, reason, capacity)) return functions;
  free(functions);
  return NULL;
}

void libpq_free(const struct libpq *functions) {
  free((void *)functions);
}

void libpq_ignore_notice(void *context, const char *message) {
  (void)context;
  (void)message;
}
