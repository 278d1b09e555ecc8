/*
 * Becomes a node's program, under a seccomp filter that makes it and all its descendants wait for the watcher before each
 * call that changes or syncs a file.
 */
#include "unplug.h"
#include <linux/filter.h>
#include <stddef.h>
#include <sys/mman.h>
#include <sys/prctl.h>

/* Linux 5.19: once the watcher has a call, a signal no longer interrupts it. */
#ifndef SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV
#define SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV (1UL << 5)
#endif

#define LOAD(field) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field))
#define RETURN(action) BPF_STMT(BPF_RET | BPF_K, action)
#define IF(test, value, action) BPF_JUMP(BPF_JMP | test | BPF_K, value, 0, 1), RETURN(action)
#define UNLESS(value, action) BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, value, 1, 0), RETURN(action)
#define WATCH(value) IF(BPF_JEQ, value, SECCOMP_RET_USER_NOTIF)
#define REFUSE(value) IF(BPF_JEQ, value, SECCOMP_RET_ERRNO | ENOSYS)

static struct sock_filter filter[] = {
    /* 32-bit calls have other numbers, so any of them may be a sync. */
    LOAD(arch),
    UNLESS(NATIVE_ARCH, SECCOMP_RET_USER_NOTIF),
    LOAD(nr),
    IF(BPF_JGE, FIRST_X32_CALL, SECCOMP_RET_USER_NOTIF),

    WATCH(SYS_write), WATCH(SYS_writev), WATCH(SYS_pwrite64), WATCH(SYS_pwritev), WATCH(SYS_pwritev2),
    WATCH(SYS_sendfile), WATCH(SYS_splice), WATCH(SYS_copy_file_range),
    WATCH(SYS_ftruncate), WATCH(SYS_fallocate),
    /* `sync_file_range` is no sync: it flushes neither the size of a file nor the cache of the disk. */
    WATCH(SYS_fsync), WATCH(SYS_fdatasync),
    WATCH(SYS_sync), WATCH(SYS_syncfs), WATCH(SYS_msync),

    /* install_filter turns these off unless they may have to fail. */
    WATCH(SYS_read), WATCH(SYS_readv), WATCH(SYS_pread64), WATCH(SYS_preadv),

    /* These can sync without a system call. Programs fall back to ordinary calls, as on a kernel that lacks them. */
    REFUSE(SYS_io_uring_setup), REFUSE(SYS_io_setup),

    /* Shared mappings of files. Any other call skips these eight instructions. */
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_mmap, 0, 8),
    LOAD(args[3]),
    IF(BPF_JSET, MAP_ANONYMOUS, SECCOMP_RET_ALLOW),
    /* Only persistent memory allows this. The watcher would count the attempt as a mapping. */
    IF(BPF_JSET, MAP_SYNC, SECCOMP_RET_ERRNO | EOPNOTSUPP),
    IF(BPF_JSET, MAP_SHARED, SECCOMP_RET_USER_NOTIF),
    RETURN(SECCOMP_RET_ALLOW),

    UNLESS(SYS_ioctl, SECCOMP_RET_ALLOW),
    LOAD(args[1]),
    WATCH(FICLONE), WATCH(FICLONERANGE),
    RETURN(SECCOMP_RET_ALLOW),
};

static int try_filter(void) {
  struct sock_fprog program = {sizeof filter / sizeof *filter, filter};
  unsigned long flags = SECCOMP_FILTER_FLAG_NEW_LISTENER;
  int listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV, &program);
  return listener >= 0 || errno != EINVAL ? listener : syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &program);
}

/* Returns the listener. An ordinary user must first give up setuid programs. */
int install_filter(bool watches_reads) {
  for (size_t i = 0; i < sizeof filter / sizeof *filter && !watches_reads; i++)
    if (filter[i].code == (BPF_JMP | BPF_JEQ | BPF_K) && is_read_call(filter[i].k)) filter[i + 1].k = SECCOMP_RET_ALLOW;
  int listener = try_filter();
  if (listener < 0 && errno == EACCES && prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0) listener = try_filter();
  return must(listener, "the kernel refuses a seccomp listener");
}

static ssize_t greet(int channel, const Greeting *greeting, int listener) {
  union {
    struct cmsghdr header;
    char space[CMSG_SPACE(sizeof listener)];
  } rights = {.header = {.cmsg_len = CMSG_LEN(sizeof listener), .cmsg_level = SOL_SOCKET, .cmsg_type = SCM_RIGHTS}};
  memcpy(CMSG_DATA(&rights.header), &listener, sizeof listener);
  struct iovec body = {(void *)greeting, sizeof *greeting};
  struct msghdr message = {.msg_iov = &body, .msg_iovlen = 1, .msg_control = &rights, .msg_controllen = sizeof rights};
  return sendmsg(channel, &message, 0);
}

int launch(const char *name, const Greeting *greeting, char **command) {
  struct sockaddr_un address;
  socklen_t length = address_of(name, &address);
  int channel = must(socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0), "socket");
  must(connect(channel, (struct sockaddr *)&address, length), "the watcher of the disks is gone");
  int listener = install_filter(greeting->may_fail_reads);
  /* Without a watcher, even an error message would wait forever. */
  if (greet(channel, greeting, listener) < 0) _exit(127);
  close(listener);
  return must(execvp(command[0], command), command[0]);
}
