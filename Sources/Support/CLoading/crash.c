#include "crash.h"

#include <execinfo.h>
#include <signal.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

enum { MOST_FRAMES = 128 };

static volatile sig_atomic_t has_screen;

static void say(int descriptor, const char *text) { (void)!write(descriptor, text, strlen(text)); }

static void crashed(int number) {
  struct termios settings;
  if (has_screen && tcgetattr(STDOUT_FILENO, &settings) == 0) {
    settings.c_lflag |= ICANON | ECHO;
    tcsetattr(STDOUT_FILENO, TCSANOW, &settings);
    say(STDOUT_FILENO, "\033[0m\033[?25h\033[?1049l");
  }
  void *frames[MOST_FRAMES];
  say(STDERR_FILENO, "failscope: crashed. Please report this with the version and these lines:\n");
  backtrace_symbols_fd(frames, backtrace(frames, MOST_FRAMES), STDERR_FILENO);
  raise(number);
}

void report_crashes(void) {
  // The first call loads the unwinder, which a signal handler must not do.
  void *frame;
  backtrace(&frame, 1);
  const int numbers[] = {SIGSEGV, SIGBUS, SIGILL, SIGTRAP, SIGABRT, SIGFPE, SIGQUIT};
  const struct sigaction action = {.sa_handler = crashed, .sa_flags = SA_RESETHAND};
  for (size_t index = 0; index < sizeof numbers / sizeof *numbers; index++) sigaction(numbers[index], &action, NULL);
}

void restore_terminal_at_crash(void) { has_screen = 1; }
