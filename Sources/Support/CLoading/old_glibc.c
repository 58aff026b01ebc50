// Swift's libraries would bind to the versions of these functions in glibc 2.35, which RHEL 9 lacks. They are hidden, so
// that shared libraries still use glibc's own.
#include <math.h>

__attribute__((visibility("hidden"))) double hypot(double x, double y) {
  if (isinf(x) || isinf(y)) return INFINITY;
  // Squares of doubles neither overflow nor underflow in a long double.
  return (double)sqrtl((long double)x * x + (long double)y * y);
}

__attribute__((visibility("hidden"))) float hypotf(float x, float y) {
  return isinf(x) || isinf(y) ? INFINITY : (float)sqrt((double)x * x + (double)y * y);
}
