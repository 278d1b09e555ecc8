/* What a program asks about its machine and itself. */
#include "show.h"
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>

int main(void) {
  char text[256] = "";
  struct utsname names;
  uname(&names);
  printf("%s %s\n", names.sysname, names.machine);
  fscanf(fopen("/proc/sys/kernel/hostname", "r"), "%99s", text);
  SHOW(strcmp(text, names.nodename));
  SHOW(read(open("/proc/self/cmdline", O_RDONLY), text, sizeof text));
  SHOW(read(open("/proc/sys/kernel/random/uuid", O_RDONLY), text, sizeof text));
  SHOW(getrandom(text, sizeof text, GRND_NONBLOCK));
  SHOW(get_phys_pages() > 0);
  SHOW(getrusage(RUSAGE_SELF, &(struct rusage){0}));
  SHOW(sched_getaffinity(0, 1, &(cpu_set_t){0}));
  SHOW(setuid(getuid()));
  SHOW(gettid() == getpid());
  prctl(PR_SET_NAME, "renamed");
  prctl(PR_GET_NAME, text);
  puts(text);
}
