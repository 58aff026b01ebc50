#include "old_glibc.h"

#include <math.h>

float hypotf(float x, float y) {
  if (isinf(x) || isinf(y)) return INFINITY;
  // Squares of floats neither overflow nor underflow in a double.
  return (float)sqrt((double)x * x + (double)y * y);
}
