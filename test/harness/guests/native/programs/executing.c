/* What survives `execve`, and the ways in which it fails. */
#include "show.h"
#include <spawn.h>

static int after(void) {
  SHOW(fcntl(3, F_GETFD));
  SHOW(events(4, 0));
  SHOW(signal(SIGUSR1, SIG_DFL) == SIG_IGN);
  SHOW(signal(SIGUSR2, SIG_DFL) == SIG_DFL);
  SHOW(alarm(0) > 0);
  return 0;
}

int main(int argc, char **argv) {
  if (argc > 1) return after();
  close(creat("plain", 0600));
  close(creat("empty", 0700));
  SHOW(execv("none", argv));
  SHOW(execv("plain", argv));
  SHOW(execv("empty", argv));
  SHOW(execv(".", argv));
  SHOW(posix_spawn(NULL, "none", NULL, NULL, argv, environ));
  SHOW(system("exit 3"));
  FILE *output = popen("echo x", "r");
  SHOW(fgetc(output));
  SHOW(pclose(output));

  eventfd(0, EFD_CLOEXEC);
  eventfd(1, 0);
  signal(SIGUSR1, SIG_IGN);
  signal(SIGUSR2, exit);
  alarm(1000);
  return execl("/proc/self/exe", "main", "again", NULL);
}
