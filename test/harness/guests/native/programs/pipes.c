/* A pipe that is empty, full, or closed at one end. */
#include "show.h"

static char buffer[1 << 17];

int main(void) {
  int ends[2], unread = 0;
  signal(SIGPIPE, SIG_IGN);
  pipe2(ends, O_NONBLOCK);
  SHOW(read(ends[0], buffer, 1));
  SHOW(read(ends[1], buffer, 1));
  SHOW(write(ends[0], "x", 1));
  SHOW(lseek(ends[0], 0, SEEK_SET));
  SHOW(fsync(ends[1]));
  write(ends[1], "abc", 3);
  SHOW(ioctl(ends[1], FIONREAD, &unread));
  SHOW(read(ends[0], buffer, unread));
  SHOW(write(ends[1], buffer, sizeof buffer) == fcntl(ends[1], F_GETPIPE_SZ));
  SHOW(write(ends[1], "x", 1));
  SHOW(events(ends[1], 0));
  close(ends[1]);
  SHOW(events(ends[0], 0));
  read(ends[0], buffer, sizeof buffer);
  SHOW(events(ends[0], 0));
  SHOW(read(ends[0], buffer, 1));

  pipe(ends);
  close(ends[0]);
  SHOW(events(ends[1], 0));
  SHOW(write(ends[1], "x", 1));
}
