#pragma once

/*
 * Makes glibc return freed memory to the system; by default, a long-running process keeps each thread's peak usage.
 * Written in C because Swift's Glibc module lacks `mallopt`.
 */
void keep_memory_small(void);

/* Returns the memory that is free now to the system. */
void release_free_memory(void);
