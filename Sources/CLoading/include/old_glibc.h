// Replacements for functions that Swift's and GCC's libraries need but the oldest supported glibc lacks. The linker
// prefers them to glibc's; they are hidden so that shared libraries still use glibc's own.
#define OLD_GLIBC __attribute__((visibility("hidden")))

// glibc 2.35 has a second version of it.
OLD_GLIBC float hypotf(float x, float y);

// New in glibc 2.35. GCC's library, which the release links statically, uses it to find C++ exception handlers.
OLD_GLIBC int _dl_find_object(void *address, void *result);
