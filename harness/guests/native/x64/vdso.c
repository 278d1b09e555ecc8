/* Takes the place of Linux's vDSO, so that a program reads the virtual clocks without a stop. */
#include <asm/unistd.h>
#include <linux/time.h>

/* Shared with ../kernel/clock.ts. */
struct clock_page {
  double now_ns, wall_offset_us, reads_left;
};
#define page ((volatile struct clock_page *)CLOCK_ADDRESS)

/* A read takes time, so that no two are equal. */
enum { read_ns = 53, second_ns = 1000000000 };

static long system_call(long number, long first, void *second) {
  __asm__ volatile("syscall" : "+a"(number) : "D"(first), "S"(second) : "rcx", "r11", "memory");
  return number;
}

static long monotonic_ns(void) {
  /* The thread may be waiting for the time to pass. */
  if (--page->reads_left < 0) system_call(__NR_sched_yield, 0, 0);
  return page->now_ns += read_ns;
}

static long wall_ns(void) {
  long ns = monotonic_ns();
  return ns + 1000 * (long)page->wall_offset_us;
}

int __vdso_clock_gettime(int clock, struct timespec *time) {
  long ns;
  if (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE) ns = wall_ns();
  else if (clock == CLOCK_MONOTONIC || clock == CLOCK_MONOTONIC_COARSE) ns = monotonic_ns();
  else return system_call(__NR_clock_gettime, clock, time);
  *time = (struct timespec){ns / second_ns, ns % second_ns};
  return 0;
}

int __vdso_gettimeofday(struct timeval *time, struct timezone *zone) {
  long ns = wall_ns();
  if (time) *time = (struct timeval){ns / second_ns, ns % second_ns / 1000};
  if (zone) *zone = (struct timezone){0, 0};
  return 0;
}

long __vdso_time(long *time) {
  long seconds = wall_ns() / second_ns;
  if (time) *time = seconds;
  return seconds;
}

int __vdso_getcpu(int *cpu, int *node) {
  if (cpu) *cpu = 0;
  if (node) *node = 0;
  return 0;
}
