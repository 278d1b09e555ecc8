/* A writer waits for a slow reader, and is woken when that reads or closes. */
#include "network.h"

static long fill(int fd) {
  long total = 0, count;
  while (total < 1 << 26 && (count = send(fd, buffer, sizeof buffer, MSG_NOSIGNAL)) > 0) total += count;
  show("send", count);
  return total;
}

int main(void) {
  int listener = listening(), client = dial(SOCK_STREAM), server = accept(listener, NULL, NULL);
  SET(client, SOL_SOCKET, SO_SNDTIMEO, (struct timeval){0, 1000});
  long unread = fill(client);
  int epoll = epoll_create1(0);
  struct epoll_event event = {EPOLLOUT | EPOLLET};
  epoll_ctl(epoll, EPOLL_CTL_ADD, client, &event);
  while (unread > 0) unread -= read(server, buffer, sizeof buffer);
  SHOW(unread);
  SHOW(epoll_wait(epoll, &event, 1, -1));

  fill(client);
  close(server);
  SHOW(events(client, POLLHUP));
}
