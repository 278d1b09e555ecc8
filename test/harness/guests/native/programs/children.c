/* Waiting for children, and the groups and sessions of processes. */
#include "show.h"

int main(void) {
  int status, parent = getpid();
  siginfo_t info;
  SHOW(kill(getppid(), 0));
  SHOW(wait(NULL));
  int child = fork();
  if (child == 0) pause();
  SHOW(waitpid(child, &status, WNOHANG));
  SHOW(setpgid(child, -1));
  SHOW(setpgid(child, child));
  SHOW(getpgid(child) == child);
  SHOW(waitpid(0, &status, WNOHANG));
  SHOW(kill(child, 99));
  SHOW(killpg(child, SIGKILL));
  SHOW(waitid(P_PID, child, &info, WEXITED | WNOWAIT));
  SHOW(info.si_code);
  SHOW(kill(child, 0));
  SHOW(waitpid(-child, &status, 0) == child);
  SHOW(status);

  if (fork() == 0) {
    SHOW(getppid() == parent);
    SHOW(setsid() == getpid());
    SHOW(setsid());
    _exit(256 + 3);
  }
  wait(&status);
  SHOW(status);
}
