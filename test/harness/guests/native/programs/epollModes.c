/* Level-triggered, edge-triggered and one-shot interests, and their turns. */
#include "show.h"

static int next(int epoll) {
  struct epoll_event event;
  return epoll_wait(epoll, &event, 1, 0) ? event.data.fd : 0;
}

static void watch(int mode) {
  int epoll = epoll_create1(0), first = eventfd(1, 0), second = eventfd(1, 0);
  epoll_ctl(epoll, EPOLL_CTL_ADD, first, &(struct epoll_event){EPOLLIN | mode, {.fd = 1}});
  epoll_ctl(epoll, EPOLL_CTL_ADD, second, &(struct epoll_event){EPOLLIN | mode, {.fd = 2}});
  for (int round = 0; round < 3; round++) SHOW(next(epoll));
  eventfd_write(first, 1);
  SHOW(next(epoll));
  epoll_ctl(epoll, EPOLL_CTL_MOD, second, &(struct epoll_event){EPOLLIN | mode, {.fd = 3}});
  close(first);
  SHOW(next(epoll));
}

int main(void) {
  watch(0);
  watch(EPOLLET);
  watch(EPOLLONESHOT);
}
