#include <stddef.h>
#include <stdint.h>

/* libFuzzer, for a program with a `main` of its own. */
int LLVMFuzzerRunDriver(int *count, char ***arguments, int (*test)(const uint8_t *bytes, size_t size));
