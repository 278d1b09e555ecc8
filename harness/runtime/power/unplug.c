/*
 * Power loss for any Linux program, without privileges.
 *
 *   unplug probe                                             fails, with the reason, if the kernel cannot do it
 *   unplug watch NAME SECRET                                 keeps the undo logs of a cluster
 *   unplug launch NAME SECRET DISK FOLDER CALLS COMMAND...   runs a node under that watcher; CALLS may name instant (syncs), reads and folders
 */
#include "unplug.h"
#include <stddef.h>

long must(long result, const char *what) {
  if (result >= 0) return result;
  fprintf(stderr, "%s: %s\n", what, strerror(errno));
  _exit(127);
}

/* An abstract socket, which leaves no file behind and whose name does not grow with the path of the run folder. */
socklen_t address_of(const char *name, struct sockaddr_un *address) {
  *address = (struct sockaddr_un){.sun_family = AF_UNIX};
  snprintf(address->sun_path + 1, sizeof address->sun_path - 1, "%s", name);
  return offsetof(struct sockaddr_un, sun_path) + 1 + strlen(address->sun_path + 1);
}

static int probe(void) {
  char own[32] = "";
  must(readlink("/proc/self", own, sizeof own - 1), "/proc cannot be read");
  if (atoi(own) != getpid()) {
    fputs("/proc belongs to another process namespace\n", stderr);
    return 1;
  }
  install_filter(false);
  return 0;
}

static Greeting greeting_of(const char *secret, const char *disk, const char *folder, const char *calls) {
  Greeting greeting = {.disk = atoi(disk), .is_instant = strstr(calls, "instant"), .may_fail_reads = strstr(calls, "reads")};
  greeting.syncs_folders = strstr(calls, "folders");
  snprintf(greeting.secret, sizeof greeting.secret, "%s", secret);
  must(realpath(folder, greeting.folder) == NULL ? -1 : 0, folder);
  return greeting;
}

int main(int count, char **args) {
  if (count == 2 && strcmp(args[1], "probe") == 0) return probe();
  if (count == 4 && strcmp(args[1], "watch") == 0) return watch(args[2], args[3]);
  if (count > 7 && strcmp(args[1], "launch") == 0) {
    Greeting greeting = greeting_of(args[3], args[4], args[5], args[6]);
    return launch(args[2], &greeting, args + 7);
  }
  fputs("usage: unplug probe|watch|launch ...\n", stderr);
  return 2;
}
