/*
 * The watcher of a cluster: takes the listeners of starting nodes, lets their calls proceed one at a time, and answers each
 * line on its standard input with one line. It ends with that input.
 *
 *   sync                     everything so far survives           ok
 *   ready DISK               the node serves, so its writes count ok
 *   count DISK               what became of those writes          WATCHED SYNCED UNFOLLOWED [WRITES:IS_READ:HEX_PATH]...
 *   down DISK                the node's processes are gone        ok
 *   fail DISK CALLS          these fail from now on               [RESULT HEX_NAME] of the first that failed so far
 *   synced DISK              where last writes begin              [INODE:OFFSET]...
 *   lose DISK DAMAGE SEED    they are gone, and the power fails   BYTES FILES seen|shared|hidden
 *
 * On descriptor 3 it writes DISK INODE before the sync of a folder, or 0 for all, and waits for one byte.
 */
#include "unplug.h"
#include <poll.h>
#include <signal.h>
#include <sys/resource.h>
#include <time.h>

/* Linux 6.6: the watcher runs on the CPU of the thread that waits for it, which is several times faster. */
#ifndef SECCOMP_IOCTL_NOTIF_SET_FLAGS
#define SECCOMP_IOCTL_NOTIF_SET_FLAGS _IOW('!', 4, __u64)
#define SECCOMP_USER_NOTIF_FD_SYNC_WAKE_UP 1UL
#endif

enum { COMMANDS, GREETINGS, FIRST_LISTENER, SOURCES_MAX = 4096 };
enum { LAST_THREAD_MS = 100, FOLDER_SYNCS = 3 };

static struct pollfd sources[SOURCES_MAX];
static Disk *disk_of_source[SOURCES_MAX];
static int source_count = FIRST_LISTENER;

static Disk *disk_numbered(int number) {
  errno = EINVAL;
  must(number < DISKS_MAX ? number : -1, "disk");
  if (number >= disk_count) disk_count = number + 1;
  return &disks[number];
}

static void add_listener(int listener, const Greeting *greeting) {
  Disk *disk = disk_numbered(greeting->disk);
  if (disk->folder == NULL) must(asprintf(&disk->folder, "%s/", greeting->folder), "folder");
  disk->is_instant = greeting->is_instant;
  disk->syncs_folders = greeting->syncs_folders;
  on_up(disk);
  ioctl(listener, SECCOMP_IOCTL_NOTIF_SET_FLAGS, SECCOMP_USER_NOTIF_FD_SYNC_WAKE_UP);
  errno = EMFILE;
  must(source_count < SOURCES_MAX ? 0 : -1, "listeners");
  disk_of_source[source_count] = disk;
  sources[source_count++] = (struct pollfd){listener, POLLIN, 0};
}

/* Anybody can send to an abstract socket, hence the secret. */
static void on_greeting(const char *secret) {
  Greeting greeting = {0};
  union {
    struct cmsghdr header;
    char space[CMSG_SPACE(sizeof(int))];
  } rights = {0};
  struct iovec body = {&greeting, sizeof greeting};
  struct msghdr message = {.msg_iov = &body, .msg_iovlen = 1, .msg_control = &rights, .msg_controllen = CMSG_LEN(sizeof(int))};
  if (recvmsg(sources[GREETINGS].fd, &message, MSG_DONTWAIT) < 0) return;
  int listener = -1;
  if (rights.header.cmsg_type == SCM_RIGHTS) memcpy(&listener, CMSG_DATA(&rights.header), sizeof listener);
  errno = EMFILE;
  if (strncmp(greeting.secret, secret, sizeof greeting.secret) == 0) add_listener(must(listener, "listener"), &greeting);
  else close(listener);
}

void on_folder_synced(const Disk *disk, ino_t inode) {
  if (!disk->syncs_folders) return;
  dprintf(FOLDER_SYNCS, "%d %lu\n", (int)(disk - disks), (unsigned long)inode);
  must(read(FOLDER_SYNCS, &(char){0}, 1), "folders");
}

static void on_call(int listener, Disk *disk) {
  struct seccomp_notif call = {0};
  if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call) < 0) return;
  long result = failure_of(disk, listener, &call);
  if (result != 0) {
    struct seccomp_notif_resp failure = {.id = call.id, .val = result > 0 ? result : 0, .error = result < 0 ? result : 0};
    ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &failure);
    return;
  }
  if (call.data.arch != NATIVE_ARCH || !is_read_call(call.data.nr)) before_call(disk, listener, &call);
  bool is_sync = call.data.arch == NATIVE_ARCH && (call.data.nr == SYS_fsync || call.data.nr == SYS_fdatasync);
  struct seccomp_notif_resp answer = {.id = call.id, .flags = is_sync && disk->is_instant ? 0 : SECCOMP_USER_NOTIF_FLAG_CONTINUE};
  ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &answer);
}

static void remove_listener(int index) {
  close(sources[index].fd);
  sources[index] = sources[--source_count];
  disk_of_source[index] = disk_of_source[source_count];
}

/* A process can look dead while one of its threads finishes a write. Its listener hangs up after the last thread. */
static void await_threads(const Disk *disk) {
  for (int i = FIRST_LISTENER; i < source_count; i++) {
    if (disk_of_source[i] != disk || disk->is_down) continue;
    poll(&(struct pollfd){sources[i].fd, 0, 0}, 1, LAST_THREAD_MS);
  }
}

static void answer_loss(Disk *disk, const char *damage, unsigned seed) {
  await_threads(disk);
  on_up(disk);
  Loss loss = lose_power(disk, strcmp(damage, "tear") == 0 ? TEAR : strcmp(damage, "flip") == 0 ? FLIP : CUT, seed);
  printf("%lld %d %s", loss.bytes, loss.files, disk->is_shared ? "shared" : disk->is_hidden ? "hidden" : "seen");
  if (loss.how != NULL) {
    printf(" %s ", loss.how);
    for (const char *byte = loss.path; *byte != 0; byte++) printf("%02x", (unsigned char)*byte);
  }
  printf("\n");
  fflush(stdout);
  disk->is_hidden = false;
  on_down(disk);
}

/* A path may hold any byte, hence the hex. */
static void answer_count(const Disk *disk) {
  notice_reads();
  printf("%ld %ld %ld", disk->watched, disk->synced, disk->unfollowed);
  for (const Spared *file = disk->spared; file < disk->spared + disk->spared_count; file++) {
    printf(" %ld:%d:%d:", file->writes, file->is_read, file->is_unseen);
    for (const char *at = file->path; *at != 0; at++) printf("%02x", (unsigned char)*at);
  }
  printf("\n");
  fflush(stdout);
}

/* Any other word, such as `same`, leaves the trouble as it is. */
static void answer_failure(Disk *disk, const char *calls) {
  static const char *const names[] = {[SOUND] = "none", [FAILS_SYNCS] = "sync", [FAILS_WRITES] = "write", [FAILS_READS] = "read", [IS_FULL] = "growth"};
  if (disk->failed_file[0] != 0) printf("%ld ", disk->failed_with);
  for (const char *byte = disk->failed_file; *byte != 0; byte++) printf("%02x", (unsigned char)*byte);
  printf("\n");
  fflush(stdout);
  disk->failed_file[0] = 0;
  for (Trouble trouble = SOUND; trouble <= IS_FULL; trouble++)
    if (strcmp(calls, names[trouble]) == 0) disk->trouble = trouble, disk->failed_with = 0;
}

static void answer_synced(const Disk *disk) {
  for (const Synced *file = disk->synced_files; file < disk->synced_files + FILES_MAX && file->inode != 0; file++)
    printf("%lu:%ld ", (unsigned long)file->inode, (long)file->last_write_at);
  printf("\n");
  fflush(stdout);
}

static void on_command(void) {
  char line[128], damage[8], calls[8];
  int number;
  unsigned seed;
  if (fgets(line, sizeof line, stdin) == NULL) exit(0);
  if (sscanf(line, "lose %d %7s %u", &number, damage, &seed) == 3) {
    answer_loss(disk_numbered(number), damage, seed);
    return;
  }
  if (sscanf(line, "fail %d %7s", &number, calls) == 2) {
    answer_failure(disk_numbered(number), calls);
    return;
  }
  if (sscanf(line, "synced %d", &number) == 1) {
    answer_synced(disk_numbered(number));
    return;
  }
  if (sscanf(line, "count %d", &number) == 1) {
    answer_count(disk_numbered(number));
    return;
  }
  if (sscanf(line, "ready %d", &number) == 1) {
    disk_numbered(number)->is_ready = true;
  } else if (sscanf(line, "down %d", &number) == 1) {
    await_threads(disk_numbered(number));
    on_down(disk_numbered(number));
  } else {
    for (int i = 0; i < disk_count; i++) forget_all(&disks[i]);
  }
  dprintf(STDOUT_FILENO, "ok\n");
}

static void open_sources(const char *name) {
  struct sockaddr_un address;
  socklen_t length = address_of(name, &address);
  int greetings = must(socket(AF_UNIX, SOCK_DGRAM, 0), "socket");
  must(bind(greetings, (struct sockaddr *)&address, length), "bind");
  sources[GREETINGS] = (struct pollfd){greetings, POLLIN, 0};
  sources[COMMANDS] = (struct pollfd){STDIN_FILENO, POLLIN, 0};
  /* A buffer would hide the next command from poll. */
  setvbuf(stdin, NULL, _IONBF, 0);
}

/* Every file with unsynced changes takes a descriptor. */
static void raise_file_limit(void) {
  struct rlimit limit;
  if (getrlimit(RLIMIT_NOFILE, &limit) < 0) return;
  limit.rlim_cur = limit.rlim_max;
  setrlimit(RLIMIT_NOFILE, &limit);
}

int watch(const char *name, const char *secret) {
  /* A batch system signals every process of a job, and the nodes must go on writing while the run winds down. */
  signal(SIGTERM, SIG_IGN);
  signal(SIGINT, SIG_IGN);
  signal(SIGHUP, SIG_IGN);
  raise_file_limit();
  open_sources(name);
  for (time_t swept = 0;;) {
    if (poll(sources, source_count, -1) < 0) continue;
    for (int i = source_count - 1; i >= FIRST_LISTENER; i--) {
      if (sources[i].revents & POLLIN) on_call(sources[i].fd, disk_of_source[i]);
      else if (sources[i].revents & POLLHUP) remove_listener(i);
    }
    /* A node's greeting precedes any command about that start. */
    if (sources[GREETINGS].revents) on_greeting(secret);
    else if (sources[COMMANDS].revents) on_command();
    if (swept == time(NULL)) continue;
    swept = time(NULL);
    for (int i = 0; i < disk_count; i++) {
      sweep_deleted(&disks[i]);
      forget_deleted_strays(&disks[i]);
    }
  }
}
