/* What an accepted socket inherits, and the ways in which accepting fails. */
#include "network.h"

int main(void) {
  SHOW(accept(bound(SOCK_DGRAM), NULL, NULL));
  SHOW(accept(bound(SOCK_STREAM), NULL, NULL));
  SHOW(accept(open(".", O_RDONLY), NULL, NULL));
  int listener = listening();
  SET(listener, SOL_SOCKET, SO_RCVTIMEO, (struct timeval){0, 1000});
  SET(listener, IPPROTO_TCP, TCP_NODELAY, (int){1});
  SHOW(accept(listener, NULL, NULL));
  fcntl(listener, F_SETFL, O_NONBLOCK);
  SHOW(read(listener, buffer, 1));
  SHOW(accept4(listener, NULL, NULL, 1));

  struct sockaddr_in own, seen;
  socklen_t length = 4;
  getsockname(dial(SOCK_STREAM), &own, &(socklen_t){sizeof own});
  SHOW(events(listener, POLLIN));
  int server = SHOW(accept4(listener, &seen, &length, SOCK_CLOEXEC));
  SHOW(length);
  SHOW(seen.sin_port == own.sin_port);
  SHOW(fcntl(server, F_GETFL));
  SHOW(fcntl(server, F_GETFD));
  SHOW(option(server, IPPROTO_TCP, TCP_NODELAY));
  SHOW(read(server, buffer, 1));
  SHOW(shutdown(listener, SHUT_RDWR));
  SHOW(accept(listener, NULL, NULL));
}
