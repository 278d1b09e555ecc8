/* Masks, handlers, interrupted calls, and the ways to wait for a signal or a child. */
#include "show.h"

static int ends[2];
static volatile int handled;

static void count(int signal) { handled++; }
static void feed(int signal) { write(ends[1], "x", 1); }
static void handle(int signal, void (*handler)(int), int flags) {
  sigaction(signal, &(struct sigaction){.sa_handler = handler, .sa_flags = flags}, NULL);
}

int main(void) {
  sigset_t none, some, now;
  sigemptyset(&none);
  sigemptyset(&some);
  sigaddset(&some, SIGUSR1);
  sigaddset(&some, SIGCHLD);
  handle(SIGUSR1, count, 0);
  sigprocmask(SIG_SETMASK, &some, NULL);
  raise(SIGUSR1);
  raise(SIGUSR1);
  SHOW(handled);
  sigprocmask(SIG_SETMASK, &none, NULL);
  SHOW(handled);

  sigprocmask(SIG_SETMASK, &some, NULL);
  kill(getpid(), SIGUSR1);
  SHOW(sigsuspend(&none));
  raise(SIGUSR1);
  SHOW(ppoll(NULL, 0, NULL, &none));
  SHOW(handled);
  sigprocmask(SIG_BLOCK, NULL, &now);
  SHOW(sigismember(&now, SIGUSR1));

  siginfo_t info;
  int status, child = fork();
  if (child == 0) _exit(7);
  SHOW(sigwaitinfo(&some, &info));
  SHOW(info.si_pid == child && info.si_status == 7);
  SHOW(wait(&status) == child);
  if ((child = fork()) == 0) pause();
  kill(child, SIGTERM);
  struct signalfd_siginfo record;
  SHOW(read(signalfd(-1, &some, 0), &record, sizeof record));
  SHOW(record.ssi_status);
  wait(&status);
  SHOW(status);
  if (fork() == 0) *(volatile int *)0 = 1;
  wait(&status);
  SHOW(WTERMSIG(status));
  signal(SIGCHLD, SIG_IGN);
  if (fork() == 0) _exit(0);
  SHOW(wait(NULL));

  char byte;
  pipe(ends);
  handle(SIGALRM, count, 0);
  ualarm(5000, 5000);
  SHOW(read(ends[0], &byte, 1));
  handle(SIGALRM, feed, SA_RESTART);
  SHOW(read(ends[0], &byte, 1));
  SHOW(usleep(900000));
}
