#include "old_glibc.h"

#include <math.h>

float hypotf(float x, float y) {
  if (isinf(x) || isinf(y)) return INFINITY;
  // Squares of floats neither overflow nor underflow in a double.
  return (float)sqrt((double)x * x + (double)y * y);
}

// The program catches no exceptions, so reporting "not found" terminates it as usual.
int _dl_find_object(void *address, void *result) {
  (void)address;
  (void)result;
  return -1;
}
