/*
 * Preloaded ahead of libfaketime, to repair two kinds of wait that would make a correct program fail.
 *
 * libfaketime treats absolute monotonic deadlines (TIMER_ABSTIME) as wall-clock times, even when told to leave monotonic
 * time alone. clock_nanosleep, which Python's time.sleep uses since 3.11, then returns EINVAL, and timerfd timers fire at
 * once. These calls go straight to the C library.
 *
 * It also misses some functions that wait for a wall-clock deadline. The kernel has the real time, so they would wait too
 * long by the clock's offset. Their deadlines are converted to real time.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <mqueue.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdio.h>
#include <sys/timerfd.h>
#include <threads.h>
#include <time.h>

typedef int sleep_function(clockid_t, int, const struct timespec *, struct timespec *);
typedef int timer_function(int, int, const struct itimerspec *, struct itimerspec *);
typedef int now_function(clockid_t, struct timespec *);

/* The C library's version of a function, or libfaketime's if the library is not called libc.so.6. */
static void *of_library(const char *name) {
  void *library = dlopen("libc.so.6", RTLD_LAZY | RTLD_NOLOAD);
  void *found = library == NULL ? NULL : dlsym(library, name);
  return found == NULL ? dlsym(RTLD_NEXT, name) : found;
}

int clock_nanosleep(clockid_t clock, int flags, const struct timespec *until, struct timespec *left) {
  /* A race is harmless: every thread finds the same addresses. */
  static sleep_function *faked, *real;
  if (clock == CLOCK_REALTIME) {
    if (faked == NULL) faked = (sleep_function *)dlsym(RTLD_NEXT, "clock_nanosleep");
    return faked(clock, flags, until, left);
  }
  if (real == NULL) real = (sleep_function *)of_library("clock_nanosleep");
  return real(clock, flags, until, left);
}

/* Whether a timerfd uses the wall clock, according to the kernel. */
static int is_wall_timer(int timer) {
  char path[64];
  char line[128];
  int clock = CLOCK_REALTIME;
  snprintf(path, sizeof path, "/proc/self/fdinfo/%d", timer);
  FILE *info = fopen(path, "re");
  if (info == NULL) return 1;
  while (fgets(line, sizeof line, info) != NULL && sscanf(line, "clockid: %d", &clock) != 1)
    continue;
  fclose(info);
  return clock == CLOCK_REALTIME;
}

int timerfd_settime(int timer, int flags, const struct itimerspec *due, struct itimerspec *before) {
  static timer_function *faked, *real;
  if (is_wall_timer(timer)) {
    if (faked == NULL) faked = (timer_function *)dlsym(RTLD_NEXT, "timerfd_settime");
    return faked(timer, flags, due, before);
  }
  if (real == NULL) real = (timer_function *)of_library("timerfd_settime");
  return real(timer, flags, due, before);
}

enum { NS = 1000000000 };

/* Converts a deadline on the faked wall clock to real time. NULL and other clocks pass through. */
static const struct timespec *by_right_clock(clockid_t clock, const struct timespec *until, struct timespec *told) {
  static now_function *real;
  struct timespec moved, right;
  if (clock != CLOCK_REALTIME || until == NULL) return until;
  if (real == NULL) real = (now_function *)of_library("clock_gettime");
  clock_gettime(clock, &moved);
  real(clock, &right);
  long ns = until->tv_nsec - moved.tv_nsec + right.tv_nsec;
  time_t seconds = until->tv_sec - moved.tv_sec + right.tv_sec;
  *told = ns < 0 ? (struct timespec){seconds - 1, ns + NS}
        : ns < NS ? (struct timespec){seconds, ns} : (struct timespec){seconds + 1, ns - NS};
  return told;
}

/* Defines a wrapper for a function that waits until a deadline. */
#define WAITS(clock, result, name, parameters, arguments) \
  result name parameters { \
    static result(*real) parameters; \
    struct timespec told; \
    if (real == NULL) real = (result(*) parameters)of_library(#name); \
    until = by_right_clock(clock, until, &told); \
    return real arguments; \
  }
#define UNTIL const struct timespec *until

WAITS(CLOCK_REALTIME, int, pthread_mutex_timedlock, (pthread_mutex_t *lock, UNTIL), (lock, until))
WAITS(CLOCK_REALTIME, int, pthread_rwlock_timedrdlock, (pthread_rwlock_t *lock, UNTIL), (lock, until))
WAITS(CLOCK_REALTIME, int, pthread_rwlock_timedwrlock, (pthread_rwlock_t *lock, UNTIL), (lock, until))
WAITS(CLOCK_REALTIME, int, pthread_timedjoin_np, (pthread_t thread, void **end, UNTIL), (thread, end, until))
WAITS(CLOCK_REALTIME, int, mtx_timedlock, (mtx_t *lock, UNTIL), (lock, until))
WAITS(CLOCK_REALTIME, int, cnd_timedwait, (cnd_t *news, mtx_t *lock, UNTIL), (news, lock, until))
WAITS(CLOCK_REALTIME, int, mq_timedsend, (mqd_t queue, const char *text, size_t size, unsigned rank, UNTIL),
      (queue, text, size, rank, until))
WAITS(CLOCK_REALTIME, ssize_t, mq_timedreceive, (mqd_t queue, char *text, size_t size, unsigned *rank, UNTIL),
      (queue, text, size, rank, until))
WAITS(clock, int, pthread_mutex_clocklock, (pthread_mutex_t *lock, clockid_t clock, UNTIL), (lock, clock, until))
WAITS(clock, int, pthread_rwlock_clockrdlock, (pthread_rwlock_t *lock, clockid_t clock, UNTIL),
      (lock, clock, until))
WAITS(clock, int, pthread_rwlock_clockwrlock, (pthread_rwlock_t *lock, clockid_t clock, UNTIL),
      (lock, clock, until))
WAITS(clock, int, pthread_cond_clockwait, (pthread_cond_t *news, pthread_mutex_t *lock, clockid_t clock, UNTIL),
      (news, lock, clock, until))
WAITS(clock, int, sem_clockwait, (sem_t *semaphore, clockid_t clock, UNTIL), (semaphore, clock, until))
