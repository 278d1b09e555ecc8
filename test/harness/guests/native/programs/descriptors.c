/* The numbers of descriptors, and the flags that copies share or do not share. */
#include "show.h"

int main(void) {
  int ends[2];
  pipe2(ends, O_CLOEXEC);
  int copy = SHOW(dup(ends[0]));
  SHOW(fcntl(copy, F_GETFD));
  SHOW(ioctl(copy, FIONBIO, &(int){1}));
  SHOW(fcntl(ends[0], F_GETFL));
  SHOW(dup2(copy, copy));
  SHOW(dup3(copy, copy, 0));
  SHOW(dup2(99, copy));
  SHOW(dup2(copy, -1));
  SHOW(fcntl(copy, F_DUPFD_CLOEXEC, 20));
  SHOW(fcntl(20, F_GETFD));
  SHOW(isatty(copy));
  SHOW(dup2(copy, ends[1]));
  SHOW(events(copy, 0));
  SHOW(close(copy));
  SHOW(close(copy));
  SHOW(access("/dev/fd/20", F_OK));
  closefrom(4);
  SHOW(stat("/dev/fd/20", &(struct stat){0}));
}
