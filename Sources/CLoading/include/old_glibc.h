#pragma once

// Swift's runtime would bind to the version of this function in glibc 2.35, which RHEL 9 lacks. It is hidden, so that
// shared libraries still use glibc's own.
__attribute__((visibility("hidden"))) float hypotf(float x, float y);
