/* Which sockets may share a port. */
#include "network.h"

static int bind_with(int type, int name) {
  int fd = socket(AF_INET, type, 0);
  SET(fd, SOL_SOCKET, name, (int){1});
  return bind(fd, &address, sizeof address);
}

int main(void) {
  int first = bound(SOCK_STREAM);
  SHOW(bind(first, &address, sizeof address));
  listen(first, 5);
  SHOW(bind_with(SOCK_STREAM, SO_REUSEADDR));
  SHOW(bind_with(SOCK_STREAM, SO_REUSEPORT));
  SET(first, SOL_SOCKET, SO_REUSEPORT, (int){1});
  SHOW(bind_with(SOCK_STREAM, SO_REUSEPORT));

  first = bound(SOCK_DGRAM);
  SHOW(bind_with(SOCK_DGRAM, SO_REUSEADDR));
  SET(first, SOL_SOCKET, SO_REUSEADDR, (int){1});
  SHOW(bind_with(SOCK_DGRAM, SO_REUSEADDR));
  SHOW(listen(first, 5));
  address.sin_family = AF_UNIX;
  SHOW(bind_with(SOCK_STREAM, SO_REUSEADDR));
}
