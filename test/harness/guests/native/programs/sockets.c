/* The life of a TCP connection, datagrams, Unix sockets and edge-triggered epoll. */
#include "network.h"

static void streams(void) {
  int listener = bound(SOCK_STREAM), client = socket(AF_INET, SOCK_STREAM, 0), epoll = epoll_create1(0);
  SHOW(events(client, 0));
  SHOW(read(client, buffer, 1));
  SHOW(connect(client, &address, sizeof address));
  listen(listener, 5);
  SHOW(bind(client, &address, sizeof address));
  SHOW(connect(client, &address, sizeof address));
  SHOW(connect(client, &address, sizeof address));
  int server = accept(listener, NULL, NULL);
  struct epoll_event event = {EPOLLIN | EPOLLET};
  epoll_ctl(epoll, EPOLL_CTL_ADD, server, &event);
  SHOW(recv(server, buffer, 1, MSG_DONTWAIT));
  write(client, "hello", 5);
  SHOW(epoll_wait(epoll, &event, 1, -1));
  SHOW(epoll_wait(epoll, &event, 1, 0));
  SHOW(recv(server, buffer, 2, MSG_PEEK));
  shutdown(client, SHUT_WR);
  SHOW(recv(server, buffer, 9, MSG_WAITALL));
  SHOW(events(server, POLLRDHUP));
  write(server, "unread", 6);
  SHOW(events(client, POLLIN));
  close(client);
  SHOW(events(server, POLLHUP));
  SHOW(read(server, buffer, 1));
  SHOW(send(server, "x", 1, MSG_NOSIGNAL));
}

static void datagrams(void) {
  int fd = bound(SOCK_DGRAM);
  sendto(fd, "hello", 5, 0, &address, sizeof address);
  SHOW(recv(fd, buffer, 2, MSG_PEEK | MSG_TRUNC));
  SHOW(recv(fd, buffer, 2, 0));
  setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){0, 1000}, sizeof(struct timeval));
  SHOW(recv(fd, buffer, 2, 0));
}

static void local(void) {
  struct sockaddr_un name = {AF_UNIX, "socket"};
  int listener = socket(AF_UNIX, SOCK_STREAM, 0), client = socket(AF_UNIX, SOCK_STREAM, 0);
  SHOW(connect(client, &name, sizeof name));
  SHOW(bind(listener, &name, sizeof name));
  SHOW(bind(client, &name, sizeof name));
  listen(listener, 5);
  SHOW(connect(client, &name, sizeof name));
  SHOW(sendfile(client, open("sockets.c", O_RDONLY), NULL, 30));
  close(client);
  int server = accept(listener, NULL, NULL);
  SHOW(events(server, 0));
  SHOW(read(server, buffer, sizeof buffer));
  puts(buffer);
}

int main(void) {
  streams();
  datagrams();
  local();
  struct ifaddrs *interfaces;
  SHOW(getifaddrs(&interfaces));
  puts(interfaces->ifa_name);
}
