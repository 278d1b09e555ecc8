/* Blocked signals: which are merged, which are dropped, and who reads them. */
#include "show.h"

static int readable;

static void *read_own(void *unused) {
  struct signalfd_siginfo record = {0};
  raise(SIGUSR2);
  SHOW(events(readable, 0));
  SHOW(read(readable, &record, sizeof record));
  SHOW(record.ssi_signo);
  return NULL;
}

int main(void) {
  sigset_t all, pending;
  sigfillset(&all);
  sigprocmask(SIG_SETMASK, &all, NULL);
  for (int round = 0; round < 2; round++) {
    raise(SIGRTMIN);
    raise(SIGUSR1);
    raise(SIGHUP);
  }
  sigpending(&pending);
  SHOW(sigismember(&pending, SIGHUP));
  signal(SIGHUP, SIG_IGN);
  while (SHOW(sigtimedwait(&all, NULL, &(struct timespec){0, 1000})) > 0) {}

  pthread_t thread;
  readable = signalfd(-1, &all, SFD_NONBLOCK);
  pthread_create(&thread, NULL, read_own, NULL);
  pthread_join(thread, NULL);
  if (fork() == 0) read_own(NULL);
  else wait(NULL);
}
