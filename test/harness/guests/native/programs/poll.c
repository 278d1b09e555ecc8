/* `poll` and `select` with ready, idle, negative and closed descriptors. */
#include "show.h"

int main(void) {
  int idle = eventfd(0, 0), ready = eventfd(1, 0), file = open("main", O_RDONLY);
  struct pollfd list[] = {{idle, POLLIN}, {-1, POLLIN, 7}, {ready, POLLIN}, {file, POLLOUT}, {40, 0}};
  SHOW(poll(list, 2, 2));
  SHOW(poll(list, 5, -1));
  for (int at = 0; at < 5; at++) SHOW(list[at].revents);
  SHOW(ppoll(list, 1, &(struct timespec){0, -1}, NULL));

  fd_set reads = {0}, writes = {0};
  struct timeval timeout = {0, 2000};
  FD_SET(idle, &reads);
  FD_SET(40, &reads);
  SHOW(select(41, &reads, NULL, NULL, &timeout));
  SHOW(select(idle + 1, &reads, NULL, NULL, &timeout));
  SHOW(timeout.tv_usec);
  SHOW(FD_ISSET(idle, &reads));
  SHOW(FD_ISSET(40, &reads));
  FD_SET(ready, &reads);
  FD_SET(ready, &writes);
  SHOW(select(FD_SETSIZE, &reads, &writes, NULL, &(struct timeval){0, 5000000}));
  SHOW(select(-1, NULL, NULL, NULL, NULL));
}
