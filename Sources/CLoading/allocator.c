#include "allocator.h"

#include <stdlib.h>

#ifdef __GLIBC__
#include <malloc.h>
#include <sys/mman.h>
#endif

void keep_memory_small(void) {
#ifdef __GLIBC__
  mallopt(M_ARENA_MAX, 1);
  mallopt(M_MMAP_THRESHOLD, 256 << 10);
  mallopt(M_TRIM_THRESHOLD, 1 << 20);
#endif
}

void use_huge_pages(void) {
#if defined(__GLIBC__) && defined(MADV_HUGEPAGE)
  enum { ROOM = 30 << 20, PAGE = 2 << 20 };
  mallopt(M_MMAP_THRESHOLD, ROOM + PAGE);
  mallopt(M_TRIM_THRESHOLD, 2 * ROOM);
  // The advice outlasts the block, whose pages take memory only when later blocks use them.
  void *room = aligned_alloc(PAGE, ROOM - PAGE);
  if (room) madvise(room, ROOM - PAGE, MADV_HUGEPAGE);
  free(room);
#endif
}

void release_free_memory(void) {
#ifdef __GLIBC__
  malloc_trim(0);
#endif
}
