/* The raw operations of a futex. */
#include "show.h"
#include <linux/futex.h>

static int word, other;

static long futex(void *address, int operation, int value, void *timeout, int extra) {
  return syscall(SYS_futex, address, operation | FUTEX_PRIVATE_FLAG, value, timeout, &other, extra);
}

static void *await(void *unused) { return (void *)futex(&word, FUTEX_WAIT_BITSET, 0, NULL, 1); }

int main(void) {
  SHOW(futex(&word, FUTEX_WAIT, 1, NULL, 0));
  SHOW(futex(&word, FUTEX_WAIT, 0, &(struct timespec){0, 1000}, 0));
  SHOW(futex(&word, FUTEX_WAIT, 0, &(struct timespec){-1, 0}, 0));
  SHOW(futex(&word, FUTEX_WAIT_BITSET, 0, &(struct timespec){0}, 0));
  SHOW(futex(NULL, FUTEX_WAIT, 0, NULL, 0));
  SHOW(futex((char *)&word + 1, FUTEX_WAKE, 1, NULL, 0));
  SHOW(futex(&word, FUTEX_CMP_REQUEUE, 0, (void *)1, 5));

  pthread_t waiter;
  pthread_create(&waiter, NULL, await, NULL);
  while (futex(&word, FUTEX_CMP_REQUEUE, 0, (void *)1, 0) == 0) sched_yield();
  SHOW(futex(&word, FUTEX_WAKE, 1, NULL, 0));
  SHOW(futex(&other, FUTEX_WAKE_BITSET, 1, NULL, 2));
  SHOW(futex(&other, FUTEX_WAKE_BITSET, 9, NULL, 3));
  SHOW(pthread_join(waiter, NULL));
}
