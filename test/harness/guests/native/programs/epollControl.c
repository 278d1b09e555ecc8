/* The errors of epoll, nested instances, and an interest that outlives its descriptor. */
#include "show.h"

int main(void) {
  int inner = epoll_create(1), outer = epoll_create1(EPOLL_CLOEXEC), fd = eventfd(0, 0), copy = dup(fd);
  struct epoll_event event = {EPOLLIN};
  SHOW(epoll_create(0));
  SHOW(epoll_create1(1));
  SHOW(epoll_ctl(inner, EPOLL_CTL_MOD, fd, &event));
  SHOW(epoll_ctl(inner, EPOLL_CTL_ADD, fd, NULL));
  SHOW(epoll_ctl(inner, EPOLL_CTL_ADD, fd, &event));
  SHOW(epoll_ctl(inner, EPOLL_CTL_ADD, fd, &event));
  SHOW(epoll_ctl(inner, EPOLL_CTL_ADD, inner, &event));
  SHOW(epoll_ctl(inner, EPOLL_CTL_ADD, open("main", O_RDONLY), &event));
  SHOW(epoll_ctl(outer, EPOLL_CTL_ADD, inner, &event));
  SHOW(epoll_ctl(inner, EPOLL_CTL_ADD, outer, &event));
  SHOW(epoll_ctl(inner, EPOLL_CTL_DEL, outer, NULL));
  SHOW(epoll_wait(fd, &event, 1, 0));
  SHOW(epoll_wait(outer, &event, 1, 2));

  close(fd);
  eventfd_write(copy, 1);
  SHOW(epoll_ctl(inner, EPOLL_CTL_DEL, fd, NULL));
  SHOW(epoll_wait(outer, &event, 1, -1));
  close(copy);
  SHOW(epoll_wait(outer, &event, 1, 0));
}
