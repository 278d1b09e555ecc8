/* Connecting without blocking, to a port that refuses and to one that listens. */
#include "network.h"

int main(void) {
  int listener = bound(SOCK_STREAM), refused = dial(SOCK_STREAM | SOCK_NONBLOCK);
  SHOW(events(refused, POLLOUT));
  SHOW(option(refused, SOL_SOCKET, SO_ERROR));
  SHOW(option(refused, SOL_SOCKET, SO_ERROR));
  SHOW(events(refused, 0));
  SHOW(getpeername(refused, (struct sockaddr *)buffer, &(socklen_t){16}));
  SHOW(send(refused, "x", 1, MSG_NOSIGNAL));
  SHOW(shutdown(refused, SHUT_RDWR));

  listen(listener, 5);
  int client = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  SHOW(connect(client, &address, 4));
  SHOW(connect(client, &address, sizeof address));
  SHOW(events(client, POLLOUT));
  SHOW(connect(client, &address, sizeof address));
  SHOW(connect(client, &address, sizeof address));
  SHOW(listen(client, 5));
  SHOW(connect(listener, &address, sizeof address));
}
