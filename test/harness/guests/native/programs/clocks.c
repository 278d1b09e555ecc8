/* Clocks agree with each other, and no sleep ends early. */
#include "show.h"

static long now_ns(int clock) {
  struct timespec time;
  return clock_gettime(clock, &time) ? -1 : time.tv_sec * 1000000000 + time.tv_nsec;
}

static int sleeps_until_deadline(int clock) {
  long end = now_ns(clock) + 2000000;
  clock_nanosleep(clock, TIMER_ABSTIME, &(struct timespec){end / 1000000000, end % 1000000000}, NULL);
  return now_ns(clock) >= end;
}

int main(void) {
  SHOW(now_ns(99));
  SHOW(clock_getres(99, NULL));
  SHOW(nanosleep(&(struct timespec){0, 1000000000}, NULL));
  SHOW(sleeps_until_deadline(CLOCK_REALTIME));
  SHOW(sleeps_until_deadline(CLOCK_MONOTONIC));
  SHOW(sleeps_until_deadline(CLOCK_BOOTTIME));

  struct timeval direct;
  long before_us = now_ns(CLOCK_REALTIME) / 1000;
  syscall(SYS_gettimeofday, &direct, NULL);
  SHOW(direct.tv_sec * 1000000 + direct.tv_usec >= before_us);

  while (clock() < CLOCKS_PER_SEC / 20) {}
  puts("has used 50 ms of CPU time");
}
