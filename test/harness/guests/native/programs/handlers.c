/* What a handler is told, on which stack it runs, and how it recovers from a fault. */
#include "show.h"
#include <setjmp.h>

static sigjmp_buf recovery;
static char stack[1 << 16];

static void describe(int signal, siginfo_t *info, void *context) {
  SHOW(signal);
  SHOW(info->si_code);
  SHOW((char *)info > stack && (char *)info < stack + sizeof stack);
  if (signal == SIGSEGV || signal == SIGILL) siglongjmp(recovery, 1);
  SHOW(info->si_pid == getpid());
}

static int handle(int signal, int flags) {
  return sigaction(signal, &(struct sigaction){.sa_sigaction = describe, .sa_flags = SA_SIGINFO | flags}, NULL);
}

int main(void) {
  sigaltstack(&(stack_t){stack, 0, sizeof stack}, NULL);
  SHOW(handle(SIGKILL, 0));
  handle(SIGUSR1, 0);
  kill(getpid(), SIGUSR1);
  handle(SIGWINCH, SA_RESETHAND);
  raise(SIGWINCH);
  raise(SIGWINCH);
  handle(SIGPIPE, 0);
  SHOW(write(socket(AF_INET, SOCK_STREAM, 0), "x", 1));
  handle(SIGSEGV, SA_ONSTACK);
  if (!sigsetjmp(recovery, 1)) *(volatile int *)8 = 1;
  handle(SIGILL, 0);
  if (!sigsetjmp(recovery, 1)) __builtin_trap();
}
