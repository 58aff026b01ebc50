#pragma once

/* Prints a backtrace when the process crashes. Written in C, because a signal handler must not allocate. */
void report_crashes(void);

/* Makes a crash leave the full-screen view first. */
void restore_terminal_at_crash(void);
