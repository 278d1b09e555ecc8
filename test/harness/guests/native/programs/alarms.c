/* An alarm is replaced, repeats and cuts waits short. */
#include "show.h"

static void ignore(int signal) {}

int main(void) {
  struct itimerval setting = {{0, 2000}, {0, 2000}};
  struct timespec left;
  signal(SIGALRM, ignore);
  SHOW(alarm(1000));
  SHOW(alarm(0) > 900);
  SHOW(setitimer(ITIMER_REAL, &(struct itimerval){.it_value = {0, 1500000}}, NULL));
  SHOW(setitimer(ITIMER_REAL, &setting, NULL));
  SHOW(pause());
  SHOW(nanosleep(&(struct timespec){1000}, &left));
  SHOW(left.tv_sec > 900);
  SHOW(poll(NULL, 0, -1));
  SHOW(epoll_wait(epoll_create1(0), &(struct epoll_event){0}, 1, -1));
  getitimer(ITIMER_REAL, &setting);
  SHOW(setting.it_interval.tv_usec);
}
