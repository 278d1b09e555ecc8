/* Locks on whole files and on ranges, between descriptors and between processes. */
#include "show.h"

int main(void) {
  int first = creat("lock", 0600), second = open("lock", O_RDWR), locked = eventfd(0, 0);
  SHOW(flock(first, LOCK_SH));
  SHOW(flock(second, LOCK_EX | LOCK_NB));
  SHOW(flock(second, 0));
  close(first);
  SHOW(flock(second, LOCK_EX));

  struct flock range = {F_WRLCK, SEEK_SET, 0, 10}, found = range;
  int child = fork();
  if (child == 0) {
    fcntl(second, F_SETLK, &range);
    eventfd_write(locked, 1);
    pause();
  }
  events(locked, POLLIN);
  SHOW(fcntl(second, F_SETLK, &range));
  SHOW(fcntl(second, F_OFD_SETLK, &range));
  SHOW(fcntl(second, F_GETLK, &found));
  SHOW(found.l_pid == child);
  kill(child, SIGTERM);
  SHOW(fcntl(second, F_SETLKW, &range));
}
