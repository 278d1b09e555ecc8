/* Waiting for other threads and processes: with futexes, timers, locks on files and busy loops. */
#include "show.h"

static volatile int flag;
static pthread_t first;

static void *set_later(void *result) {
  usleep(10000);
  flag = 1;
  return result;
}

static void *outlive(void *result) {
  SHOW(pthread_join(first, NULL));
  return result;
}

int main(void) {
  sem_t *shared = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  sem_init(shared, 1, 0);
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  SHOW(sem_timedwait(shared, &now));
  if (fork() == 0) {
    flock(creat("lock", 0600), LOCK_EX);
    usleep(5000);
    sem_post(shared);
    usleep(5000);
    _exit(SHOW(0));
  }
  sem_wait(shared);
  SHOW(flock(open("lock", O_RDONLY), LOCK_EX));

  long expiries;
  int timer = timerfd_create(CLOCK_MONOTONIC, 0);
  timerfd_settime(timer, 0, &(struct itimerspec){.it_value = {0, 2000000}}, NULL);
  SHOW(read(timer, &expiries, 8) + expiries);

  pthread_t other;
  pthread_create(&other, NULL, set_later, NULL);
  while (!flag) {}
  SHOW(pthread_join(other, NULL));
  first = pthread_self();
  pthread_create(&other, NULL, outlive, NULL);
  pthread_exit(NULL);
}
