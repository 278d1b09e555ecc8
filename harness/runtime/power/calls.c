/*
 * Decides what a system call means for the undo log, before it runs. Only a missed sync can blame a correct program, so
 * whatever may be a sync counts as one, and a change that is not understood survives.
 */
#include "unplug.h"
#include <linux/falloc.h>
#include <sys/mman.h>
#include <sys/uio.h>

#define TO_THE_END (INT64_MAX / 2)
enum { WRITERS_MAX = 4096 };

/*
 * A thread whose last call was a synchronous write. The end of a call cannot be seen, so the write may be pending until
 * the thread calls again. Old bytes saved meanwhile could later replace it.
 */
typedef struct {
  pid_t thread;
  ino_t inode;
  /* Set if the call could not be inspected, so that it may write to any file of this disk. */
  const Disk *anywhere_on;
} Writer;
static Writer writers[WRITERS_MAX];
static int writer_count;
static bool has_missed_writer;

static bool is_alive(pid_t thread) {
  char path[32];
  sprintf(path, "/proc/%d", thread);
  return access(path, F_OK) == 0 || errno != ENOENT;
}

static void remove_writer(pid_t thread) {
  for (int i = 0; i < writer_count; i++)
    if (writers[i].thread == thread) writers[i--] = writers[--writer_count];
}

static void remove_dead_writers(void) {
  for (int i = 0; i < writer_count; i++)
    if (!is_alive(writers[i].thread)) writers[i--] = writers[--writer_count];
}

static void add_writer(Writer writer) {
  if (writer_count == WRITERS_MAX) remove_dead_writers();
  if (writer_count == WRITERS_MAX) has_missed_writer = true;
  else writers[writer_count++] = writer;
}

static bool has_writer(const Disk *disk, ino_t inode) {
  for (const Writer *writer = writers; writer < writers + writer_count; writer++)
    if ((writer->inode == inode || writer->anywhere_on == disk) && is_alive(writer->thread)) return true;
  return has_missed_writer;
}

/* Fails where Yama forbids it, as on Ubuntu outside namespaces. Saving more of the file is slower, but as correct. */
bool read_memory(pid_t thread, uint64_t address, void *into, size_t length) {
  struct iovec here = {into, length}, there = {(void *)address, length};
  return process_vm_readv(thread, &here, 1, &there, 1, 0) == (ssize_t)length;
}

static off_t bounded(uint64_t length) { return length < TO_THE_END ? (off_t)length : TO_THE_END; }

static off_t length_of_vector(pid_t thread, uint64_t address, uint64_t count) {
  static struct iovec parts[IOV_MAX];
  if (count > IOV_MAX || !read_memory(thread, address, parts, count * sizeof *parts)) return TO_THE_END;
  off_t length = 0;
  while (count-- > 0) length = bounded(length + bounded(parts[count].iov_len));
  return length;
}

Range range_of(const struct seccomp_notif *call) {
  const __u64 *args = call->data.args;
  off_t at = AT_POSITION;
  switch (call->data.nr) {
  case SYS_write:
    return (Range){AT_POSITION, bounded(args[2])};
  case SYS_pwrite64:
    return (Range){args[3], bounded(args[2])};
  case SYS_writev:
    return (Range){AT_POSITION, length_of_vector(call->pid, args[1], args[2])};
  case SYS_pwritev:
  case SYS_pwritev2:
    return (Range){args[3], length_of_vector(call->pid, args[1], args[2])};
  case SYS_sendfile:
    return (Range){AT_POSITION, bounded(args[3])};
  case SYS_splice:
  case SYS_copy_file_range:
    if (args[3] != 0 && !read_memory(call->pid, args[3], &at, sizeof at)) return (Range){0, TO_THE_END};
    return (Range){at, bounded(args[4])};
  default:
    return (Range){0, 0};
  }
}

/* Whether a change is durable when it returns. */
static bool is_synchronous(const struct seccomp_data *data, unsigned flags) {
  return (flags & O_DSYNC) || (data->nr == SYS_pwritev2 && (data->args[5] & (RWF_DSYNC | RWF_SYNC)));
}

/* Whether a change may be durable when it returns, or moves data in a way that old pages cannot undo. */
static bool must_survive(const struct seccomp_data *data, unsigned flags) {
  if (is_synchronous(data, flags) || (flags & O_DIRECT)) return true;
  if (data->nr == SYS_fallocate) return data->args[1] & ~FALLOC_FL_KEEP_SIZE;
  return data->nr == SYS_ioctl;
}

bool read_descriptor(pid_t thread, int fd, off_t *position, unsigned *flags) {
  char path[64], text[128] = "";
  sprintf(path, "/proc/%d/fdinfo/%d", thread, fd);
  int info = open(path, O_RDONLY);
  if (info < 0) return false;
  bool is_read = read(info, text, sizeof text - 1) > 0;
  close(info);
  return is_read && sscanf(text, "pos: %ld flags: %o", position, flags) == 2;
}

static bool starts_with(const char *text, const char *start) { return strncmp(text, start, strlen(start)) == 0; }

/* Where a file is, for the node of `disk`. If it is in the folder of another node, that disk is marked as shared. */
static Reach locate(const Disk *disk, const char *path) {
  if (starts_with(path, "/proc/") || starts_with(path, "/sys/") || strstr(path, "/__pycache__/")) return IGNORED;
  /* Every JVM maps a file of performance counters. */
  if (strstr(path, "/hsperfdata_")) return IGNORED;
  for (Disk *owner = disks; owner < disks + disk_count; owner++) {
    if (owner->folder == NULL || !starts_with(path, owner->folder)) continue;
    if (strstr(path + strlen(owner->folder) - 1, "/.cache/")) return CACHE;
    if (owner == disk) return FOLLOWED;
    owner->is_shared = true;
  }
  return OUTSIDE;
}

static void let_survive(const struct stat *status) {
  for (Disk *disk = disks; disk < disks + disk_count; disk++) forget_file(disk, find_file(disk, status));
}

static void on_synced(const struct stat *status) {
  for (Disk *disk = disks; disk < disks + disk_count; disk++) {
    const File *file = find_file(disk, status);
    if (file != NULL) {
      disk->synced += file->writes;
      note_synced(disk, file);
      note_last_write(find_synced(disk, file), file);
    }
    on_stray_synced(disk, status);
  }
  let_survive(status);
}

static void on_all_synced(Disk *disk) {
  for (int i = 0; i < disk->file_count; i++) disk->synced += disk->files[i]->writes;
  on_stray_synced(disk, NULL);
  on_folder_synced(disk, 0);
  forget_all(disk);
}

/* The entry of the undo log for a file that is about to change; NULL if the change survives. */
static File *entry_for(Disk *disk, Reach reach, const char *link, const struct stat *status) {
  if (disk->is_shared || has_writer(disk, status->st_ino)) return NULL;
  File *file = find_file(disk, status);
  /* An empty file elsewhere may be a temporary one. It has no pages to save. */
  if (file == NULL && (reach == FOLLOWED || (reach == OUTSIDE && status->st_size == 0))) file = add_file(disk, link, status);
  if (file != NULL) file->is_outside = reach != FOLLOWED;
  return file;
}

/* Returns false if the descriptor cannot be inspected. */
static bool before_change(Disk *disk, const struct seccomp_notif *call, int fd, const char *link, const struct stat *status) {
  off_t position;
  unsigned flags;
  if (!read_descriptor(call->pid, fd, &position, &flags)) return false;
  if ((flags & O_ACCMODE) == O_RDONLY) return true;
  char path[PATH_MAX] = "";
  File *file = find_file(disk, status);
  bool is_known = file != NULL && !file->is_outside;
  bool is_named = readlink(link, path, sizeof path - 1) > 0;
  Reach reach = is_known ? FOLLOWED : is_named ? locate(disk, path) : IGNORED;
  /* Stores through a mapping make no call, so a mapping counts even if it precedes the node's readiness. */
  if (call->data.nr == SYS_mmap) {
    if (reach != IGNORED && (call->data.args[2] & PROT_WRITE)) on_stray_write(disk, MAPPED, link, path, status);
    return true;
  }
  if (reach == FOLLOWED && (flags & O_DIRECT)) reach = DIRECT;
  bool is_counted = disk->is_ready && reach != IGNORED && call->data.nr != SYS_ftruncate && call->data.nr != SYS_fallocate;
  bool is_watched = is_counted && reach == FOLLOWED;
  if (is_watched) disk->watched++;
  else if (is_counted) on_stray_write(disk, reach, link, path, status);
  if (disk->lost_count > 0) {
    Range range = range_of(call);
    off_t at = flags & O_APPEND ? status->st_size : range.at == AT_POSITION ? position : range.at;
    rewrite_lost(disk, status, at, at + range.length);
  }
  if (is_synchronous(&call->data, flags)) {
    disk->synced += is_watched;
    on_synced(status);
  }
  if (must_survive(&call->data, flags)) {
    let_survive(status);
    add_writer((Writer){call->pid, .inode = status->st_ino});
    return true;
  }
  if ((file = entry_for(disk, reach, link, status)) == NULL) return true;
  file->writes += is_watched;
  /* Truncation survives. It is read from the size, because a call that asks for it may fail. */
  if (status->st_size < file->kept_size) file->kept_size = status->st_size;
  if (status->st_size > file->kept_size && file->write_end_count < WRITE_ENDS_MAX) file->write_ends[file->write_end_count++] = status->st_size;
  if (flags & O_APPEND) return true;
  Range range = range_of(call);
  save_range(disk, file, range.at == AT_POSITION ? position : range.at, range.length);
  return true;
}

/* Returns false if the call cannot be inspected. */
static bool inspect(Disk *disk, const struct seccomp_notif *call) {
  int number = call->data.nr;
  if (call->data.arch != NATIVE_ARCH || (unsigned)number >= FIRST_X32_CALL) return false;
  if (number == SYS_msync && !(call->data.args[2] & MS_SYNC)) return true;
  /* /proc does not name the file behind a mapping reliably on every file system. */
  if (number == SYS_msync) {
    forget_all(disk);
    return true;
  }
  if (number == SYS_sync || number == SYS_syncfs) {
    on_all_synced(disk);
    return true;
  }
  int fd = call->data.args[number == SYS_mmap ? 4 : number == SYS_splice || number == SYS_copy_file_range ? 2 : 0];
  char link[64];
  struct stat status;
  sprintf(link, "/proc/%d/fd/%d", call->pid, fd);
  /* A closed descriptor makes the call fail. */
  if (stat(link, &status) < 0) return errno == ENOENT && is_alive(call->pid);
  bool is_sync = number == SYS_fsync || number == SYS_fdatasync;
  if (is_sync && S_ISDIR(status.st_mode)) on_folder_synced(disk, status.st_ino);
  if (!S_ISREG(status.st_mode)) return true;
  if (!is_sync) return before_change(disk, call, fd, link, &status);
  on_synced(&status);
  return true;
}

void before_call(Disk *disk, int listener, const struct seccomp_notif *call) {
  remove_writer(call->pid);
  if (inspect(disk, call)) return;
  /* The call of a thread that was killed meanwhile never runs, and a kill must not count as a sync. */
  if (ioctl(listener, SECCOMP_IOCTL_NOTIF_ID_VALID, &call->id) < 0 && errno == ENOENT) return;
  forget_all(disk);
  on_folder_synced(disk, 0);
  add_writer((Writer){call->pid, .anywhere_on = disk});
  disk->is_hidden = true;
}
