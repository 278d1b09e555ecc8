/* Counters, as sums and as semaphores. */
#include "show.h"

static long take(int fd) {
  eventfd_t value;
  return eventfd_read(fd, &value) ? -1 : (long)value;
}

int main(void) {
  int sum = eventfd(2, EFD_NONBLOCK), semaphore = eventfd(0, EFD_SEMAPHORE);
  eventfd_write(sum, 3);
  SHOW(read(sum, &(int){0}, 4));
  SHOW(take(sum));
  SHOW(take(sum));
  SHOW(eventfd_write(sum, -1));
  SHOW(eventfd_write(sum, -2));
  SHOW(eventfd_write(sum, 1));
  SHOW(events(sum, 0));
  SHOW(eventfd(0, 2));

  if (fork() == 0) _exit(eventfd_write(semaphore, 2));
  SHOW(take(semaphore));
  SHOW(take(semaphore));
  SHOW(events(semaphore, 0));
}
