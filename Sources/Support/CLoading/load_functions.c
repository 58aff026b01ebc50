#include "load_functions.h"

#include <dlfcn.h>
#include <stdio.h>

_Bool load_functions(
  const char *file, const char *const *names, void **functions, size_t count, char *reason, size_t capacity
) {
  void *handle = dlopen(file, RTLD_NOW | RTLD_LOCAL);
  for (size_t index = 0; handle && index < count; index++) {
    functions[index] = dlsym(handle, names[index]);
    if (!functions[index]) handle = NULL;
  }
  if (handle) return 1;
  const char *error = dlerror();
  snprintf(reason, capacity, "%s", error ? error : "it cannot be loaded");
  return 0;
}
