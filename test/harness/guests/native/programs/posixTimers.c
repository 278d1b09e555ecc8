/* Timers that send a signal, start a thread, or only count down. */
#include "show.h"

static const struct itimerspec soon = {.it_value = {0, 1000000}}, often = {{0, 1000000}, {0, 1000000}};

static void post(union sigval value) { sem_post(value.sival_ptr); }

static timer_t started(struct sigevent event, struct itimerspec setting) {
  timer_t timer;
  SHOW(timer_create(CLOCK_MONOTONIC, &event, &timer));
  timer_settime(timer, 0, &setting, NULL);
  return timer;
}

int main(void) {
  sigset_t all;
  siginfo_t info;
  sigfillset(&all);
  sigprocmask(SIG_SETMASK, &all, NULL);
  timer_t timer = started((struct sigevent){{42}, SIGRTMIN, SIGEV_SIGNAL}, often);
  usleep(5000);
  SHOW(sigwaitinfo(&all, &info));
  SHOW(info.si_code);
  SHOW(info.si_value.sival_int);
  SHOW(info.si_overrun >= 3 && info.si_overrun == timer_getoverrun(timer));
  SHOW(timer_delete(timer));
  SHOW(timer_delete(timer));

  static sem_t fired;
  sem_init(&fired, 0, 0);
  started((struct sigevent){{.sival_ptr = &fired}, 0, SIGEV_THREAD, .sigev_notify_function = post}, soon);
  SHOW(sem_wait(&fired));

  struct itimerspec left = {.it_value = {1000}};
  timer_gettime(started((struct sigevent){.sigev_notify = SIGEV_NONE}, left), &left);
  SHOW(left.it_value.tv_sec > 900);
}
