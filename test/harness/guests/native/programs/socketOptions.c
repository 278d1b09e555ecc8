/* Options that are read back, and those that a socket does not have. */
#include "network.h"

static int state_of(int fd) {
  struct tcp_info info;
  return getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &(socklen_t){sizeof info}) ? -1 : info.tcpi_state;
}

static void show_states(void) {
  int listener = listening(), client = dial(SOCK_STREAM), server = accept(listener, NULL, NULL);
  SHOW(state_of(socket(AF_INET, SOCK_STREAM, 0)));
  SHOW(state_of(socket(AF_INET, SOCK_DGRAM, 0)));
  SHOW(state_of(listener));
  SHOW(state_of(client));
  SHOW(state_of(server));
  shutdown(client, SHUT_WR);
  SHOW(read(server, buffer, 1));
  SHOW(state_of(server));
  shutdown(server, SHUT_WR);
  SHOW(read(client, buffer, 1));
  SHOW(state_of(client));
}

int main(void) {
  int tcp = listening(), udp = bound(SOCK_DGRAM), local = socket(AF_UNIX, SOCK_STREAM, 0);
  SHOW(option(tcp, SOL_SOCKET, SO_ACCEPTCONN));
  SHOW(option(udp, SOL_SOCKET, SO_TYPE));
  SHOW(option(udp, SOL_SOCKET, SO_PROTOCOL));
  SHOW(option(local, SOL_SOCKET, SO_DOMAIN));
  SHOW(SET(tcp, SOL_SOCKET, SO_TYPE, (int){1}));
  SHOW(SET(tcp, SOL_SOCKET, SO_KEEPALIVE, (char){1}));
  SHOW(SET(tcp, SOL_SOCKET, SO_KEEPALIVE, (int){7}));
  SHOW(option(tcp, SOL_SOCKET, SO_KEEPALIVE));
  SHOW(SET(tcp, SOL_SOCKET, SO_RCVBUF, (int){32768}));
  SHOW(option(tcp, SOL_SOCKET, SO_RCVBUF));
  SHOW(SET(tcp, SOL_SOCKET, SO_RCVTIMEO, (struct timeval){0, 1500000}));
  SHOW(SET(udp, SOL_SOCKET, SO_RCVTIMEO, (struct timeval){-1, 0}));
  SHOW(read(udp, buffer, 1));
  SHOW(SET(udp, IPPROTO_TCP, TCP_NODELAY, (int){1}));
  SHOW(SET(local, IPPROTO_TCP, TCP_NODELAY, (int){1}));
  SHOW(SET(tcp, IPPROTO_IPV6, IPV6_V6ONLY, (int){1}));
  SHOW(option(tcp, IPPROTO_IPV6, IPV6_V6ONLY));
  show_states();
}
