/*
 * Makes calls fail, as ../../contract/diskTrouble.ts describes, and keeps what ../../guests/syncHistory.ts keeps for simulated files.
 * A call that cannot be inspected goes ahead.
 */
#include "unplug.h"
#include <sys/uio.h>

enum { SHORT_BYTES_MAX = 65536 };

bool is_read_call(int number) { return number == SYS_read || number == SYS_readv || number == SYS_pread64 || number == SYS_preadv; }

static bool is_write_call(int number) {
  return number == SYS_write || number == SYS_writev || number == SYS_pwrite64 || number == SYS_pwritev || number == SYS_pwritev2;
}

static off_t size_of(const File *file) { return lseek(file->fd, 0, SEEK_END); }

static off_t first_change_of(const File *file) { return file->page_count > 0 ? file->pages[0].at : file->kept_size; }

/* Precedes the sync of a file. */
void note_last_write(Synced *synced, const File *file) {
  off_t size = size_of(file);
  if (first_change_of(file) < size) synced->last_write_at = first_change_of(file);
  /* A truncation has made an earlier write the last. */
  else if (size <= synced->last_write_at) synced->last_write_at = 0;
}

static void remove_lost(Disk *disk, int index) {
  free_file(disk->lost[index].file);
  memmove(disk->lost + index, disk->lost + index + 1, (--disk->lost_count - index) * sizeof *disk->lost);
}

/* A write makes its pages dirty again, so in doubt all that a failed sync lost survives if a change touches it. */
void rewrite_lost(Disk *disk, const struct stat *status, off_t from, off_t to) {
  for (int i = disk->lost_count - 1; i >= 0; i--) {
    const File *file = disk->lost[i].file;
    off_t size = disk->lost[i].size;
    if (file->inode != status->st_ino || file->device != status->st_dev) continue;
    off_t end = size > file->kept_size ? size : file->pages[file->page_count - 1].at + PAGE_BYTES;
    if (status->st_size < size || (from < end && first_change_of(file) < to)) remove_lost(disk, i);
  }
}

/* Returns false if the file has nothing to sync. */
static bool fail_sync(Disk *disk, const struct stat *status) {
  File *file = find_file(disk, status);
  if (file == NULL || disk->lost_count == FILES_MAX || first_change_of(file) >= size_of(file)) return false;
  note_synced(disk, file);
  detach_file(disk, file);
  disk->lost[disk->lost_count++] = (Lost){file, size_of(file)};
  return true;
}

static void undo_lost(const Lost *lost) {
  const File *file = lost->file;
  char path[32];
  sprintf(path, "/proc/self/fd/%d", file->fd);
  int fd = size_of(file) < lost->size ? -1 : open(path, O_RDWR);
  if (fd < 0) return;
  for (const Page *page = file->pages; page < file->pages + file->page_count && page->at < file->kept_size; page++) {
    off_t left = file->kept_size - page->at;
    must(pwrite(fd, page->bytes, left < PAGE_BYTES ? left : PAGE_BYTES, page->at), "write");
  }
  /* Unless a later sync has made the file longer, its size did not reach the disk either. */
  if (lost->size > file->kept_size && size_of(file) == lost->size) must(ftruncate(fd, file->kept_size), "truncate");
  else for (off_t at = file->kept_size; at < lost->size; at++) must(pwrite(fd, "", 1, at), "write");
  close(fd);
}

/* Follows the undoing of unsynced changes. */
void undo_failed_syncs(Disk *disk) {
  while (disk->lost_count > 0) {
    undo_lost(&disk->lost[disk->lost_count - 1]);
    remove_lost(disk, disk->lost_count - 1);
  }
}

/* Writes half of the bytes in the caller's place. Returns their number, or 0 if the caller's position in the file would have to move. */
static long write_half(const struct seccomp_notif *call, const char *link, const struct stat *status, unsigned flags, off_t at) {
  static char bytes[SHORT_BYTES_MAX];
  if (call->data.nr != SYS_pwrite64 && !(call->data.nr == SYS_write && (flags & O_APPEND))) return 0;
  size_t length = call->data.args[2] / 2 < sizeof bytes ? call->data.args[2] / 2 : sizeof bytes;
  int fd = read_memory(call->pid, call->data.args[1], bytes, length) ? open(link, O_WRONLY | O_NONBLOCK | O_NOCTTY) : -1;
  if (fd < 0) return 0;
  /* Another thread may have replaced the descriptor with one of a file that the program may only read. */
  struct stat opened;
  bool is_checked = fstat(fd, &opened) == 0 && opened.st_ino == status->st_ino && opened.st_dev == status->st_dev;
  long written = is_checked ? pwrite(fd, bytes, length, at) : 0;
  close(fd);
  return written;
}

static bool has_synced(const Disk *disk, const struct stat *status) {
  for (const Synced *one = disk->synced_files; one < disk->synced_files + FILES_MAX; one++)
    if (one->inode == status->st_ino && one->device == status->st_dev) return true;
  return false;
}

/* The result of a write that fails or comes up short, or 0. */
static long fail_write(Disk *disk, int listener, const struct seccomp_notif *call, const char *link, const struct stat *status) {
  off_t position;
  unsigned flags;
  if (!is_write_call(call->data.nr) || !read_descriptor(call->pid, call->data.args[0], &position, &flags)) return 0;
  if ((flags & O_ACCMODE) == O_RDONLY) return 0;
  if (disk->trouble == FAILS_WRITES) return -EIO;
  Range range = range_of(call);
  off_t at = flags & O_APPEND ? status->st_size : range.at == AT_POSITION ? position : range.at;
  if (at + range.length <= status->st_size || disk->failed_with != 0) return -ENOSPC;
  before_call(disk, listener, call);
  long written = write_half(call, link, status, flags, at);
  return written > 0 ? written : -ENOSPC;
}

/* Returns what the call returns instead of running, or 0 if it goes ahead. */
long failure_of(Disk *disk, int listener, const struct seccomp_notif *call) {
  if (disk->trouble == SOUND || call->data.arch != NATIVE_ARCH) return 0;
  char link[64], path[PATH_MAX] = "";
  struct stat status;
  sprintf(link, "/proc/%d/fd/%d", call->pid, (int)call->data.args[0]);
  if (stat(link, &status) < 0 || !S_ISREG(status.st_mode) || readlink(link, path, sizeof path - 1) < 0) return 0;
  if (strncmp(path, disk->folder, strlen(disk->folder)) != 0) return 0;
  int number = call->data.nr;
  long result;
  if (disk->trouble == FAILS_READS) result = is_read_call(number) && has_synced(disk, &status) ? -EIO : 0;
  else if (disk->trouble == FAILS_SYNCS) result = (number == SYS_fsync || number == SYS_fdatasync) && fail_sync(disk, &status) ? -EIO : 0;
  else result = fail_write(disk, listener, call, link, &status);
  if (result == 0 || disk->failed_with != 0) return result;
  disk->failed_with = result;
  snprintf(disk->failed_file, sizeof disk->failed_file, "%s", strrchr(path, '/') + 1);
  return result;
}
