/* The headers that the test programs need, and a way to print a result. */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ifaddrs.h>
#include <linux/aio_abi.h>
#include <netdb.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/sendfile.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define SHOW(expression) show(#expression, (long)(expression))

static inline long show(const char *text, long result) {
  if (result == -1) dprintf(1, "%s: %s\n", text, strerror(errno));
  else dprintf(1, "%s = %ld\n", text, result);
  return result;
}

/* Waits for one of the `awaited` events, unless that is 0, and returns all events. */
static inline int events(int fd, int awaited) {
  if (awaited) poll(&(struct pollfd){fd, awaited}, 1, -1);
  struct pollfd all = {fd, POLLIN | POLLOUT | POLLRDHUP};
  poll(&all, 1, 0);
  return all.revents;
}
