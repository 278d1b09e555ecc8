/* Limits are raised, lowered and inherited. */
#include "show.h"
#include <sys/resource.h>

static long set_soft(int resource, rlim_t value) {
  struct rlimit limit;
  getrlimit(resource, &limit);
  limit.rlim_cur = value;
  return setrlimit(resource, &limit) || getrlimit(resource, &limit) ? -1 : (long)limit.rlim_cur;
}

int main(void) {
  SHOW(set_soft(RLIMIT_STACK, 16 << 20));
  SHOW(setrlimit(RLIMIT_NOFILE, &(struct rlimit){4096, 4096}));
  SHOW(set_soft(RLIMIT_NOFILE, 5000));
  system("ulimit -n");
  SHOW(set_soft(RLIMIT_NOFILE, 4));
  SHOW(pipe((int[2]){0}));
  SHOW(socket(AF_INET, SOCK_STREAM, 0));
  SHOW(socket(AF_INET, SOCK_STREAM, 0));
  SHOW(open("main", O_RDONLY));
}
