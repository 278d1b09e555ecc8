/* The three types of Unix socket, while their peer lives and after it has closed. */
#include "network.h"

static void converse(int type) {
  int ends[2];
  SHOW(socketpair(AF_UNIX, type | SOCK_NONBLOCK, 0, ends));
  write(ends[0], "abc", 3);
  write(ends[0], "de", 2);
  SHOW(read(ends[1], buffer, 2));
  SHOW(read(ends[1], buffer, 9));
  SHOW(read(ends[1], buffer, 9));
  write(ends[0], "unread", 6);
  close(ends[1]);
  SHOW(events(ends[0], 0));
  SHOW(read(ends[0], buffer, 9));
  SHOW(send(ends[0], "x", 1, MSG_NOSIGNAL));
}

int main(void) {
  converse(SOCK_STREAM);
  converse(SOCK_DGRAM);
  converse(SOCK_SEQPACKET);
  SHOW(socketpair(AF_INET, SOCK_STREAM, 0, (int[2]){0}));
}
