/* Sockets on free ports of the loopback address. */
#include "show.h"

#define SET(fd, level, name, ...) setsockopt(fd, level, name, &(__VA_ARGS__), sizeof(__VA_ARGS__))

/* That of the socket that was bound last. */
static struct sockaddr_in address;
static char buffer[1 << 16];

static inline int bound(int type) {
  int fd = socket(AF_INET, type, 0);
  address = (struct sockaddr_in){AF_INET, 0, {htonl(INADDR_LOOPBACK)}};
  if (bind(fd, &address, sizeof address)) abort();
  getsockname(fd, &address, &(socklen_t){sizeof address});
  return fd;
}

static inline int listening(void) {
  int fd = bound(SOCK_STREAM);
  listen(fd, 16);
  return fd;
}

static inline int dial(int type) {
  int fd = socket(AF_INET, type, 0);
  connect(fd, &address, sizeof address);
  return fd;
}

static inline int option(int fd, int level, int name) {
  int value;
  return getsockopt(fd, level, name, &value, &(socklen_t){sizeof value}) ? -1 : value;
}
