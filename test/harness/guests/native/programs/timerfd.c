/* Timers that are read like files. */
#include "show.h"

int main(void) {
  long count;
  struct itimerspec before;
  int timer = timerfd_create(CLOCK_REALTIME, TFD_NONBLOCK);
  SHOW(timerfd_create(CLOCK_PROCESS_CPUTIME_ID, 0));
  SHOW(read(timer, &count, 8));
  SHOW(timerfd_settime(timer, 0, &(struct itimerspec){.it_value = {0, -1}}, NULL));
  timerfd_settime(timer, TFD_TIMER_ABSTIME, &(struct itimerspec){.it_value = {0, 1}}, NULL);
  SHOW(events(timer, POLLIN));
  SHOW(read(timer, &count, 4));
  SHOW(read(timer, &count, 8) + count);

  timerfd_settime(timer, 0, &(struct itimerspec){{0, 1000000}, {0, 1000000}}, NULL);
  usleep(5000);
  events(timer, POLLIN);
  read(timer, &count, 8);
  SHOW(count >= 5);
  events(timer, POLLIN);
  timerfd_settime(timer, 0, &(struct itimerspec){0}, &before);
  SHOW(before.it_interval.tv_nsec);
  SHOW(events(timer, 0));
  SHOW(write(timer, &count, 8));
}
