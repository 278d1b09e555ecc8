/* The undo log: for each file with unsynced changes, its old size and pages. Forgetting a file makes its changes survive. */
#include "unplug.h"
#include <time.h>

enum { UNNAMED_SECONDS_MAX = 2 };

Disk disks[DISKS_MAX];
int disk_count;

static bool is_same(const File *file, const struct stat *status) {
  return file->inode == status->st_ino && file->device == status->st_dev;
}

File *find_file(Disk *disk, const struct stat *status) {
  for (int i = disk->file_count - 1; i >= 0; i--)
    if (is_same(disk->files[i], status)) return disk->files[i];
  return NULL;
}

/* `chattr +S` makes every write to a file synchronous. */
static bool is_always_synced(int fd) {
  long attributes = 0;
  return ioctl(fd, FS_IOC_GETFLAGS, &attributes) == 0 && (attributes & FS_SYNC_FL);
}

/* The oldest file outside the folder, or else the oldest. */
static File *least_needed(const Disk *disk) {
  for (int i = 0; i < disk->file_count; i++)
    if (disk->files[i]->is_outside) return disk->files[i];
  return disk->files[0];
}

/* Returns NULL if the file cannot be followed. */
File *add_file(Disk *disk, const char *path, const struct stat *status) {
  File file = {status->st_dev, status->st_ino, open(path, O_RDONLY | O_NONBLOCK | O_NOCTTY), .kept_size = status->st_size};
  if (file.fd < 0) return NULL;
  /* Another thread may have replaced the descriptor. */
  struct stat opened;
  bool is_usable = fstat(file.fd, &opened) == 0 && is_same(&file, &opened) && !is_always_synced(file.fd);
  File *added = is_usable ? malloc(sizeof file) : NULL;
  if (added == NULL) {
    close(file.fd);
    return NULL;
  }
  if (disk->file_count == FILES_MAX) forget_deleted(disk);
  if (disk->file_count == FILES_MAX) forget_file(disk, least_needed(disk));
  *added = file;
  return disk->files[disk->file_count++] = added;
}

/* The index of the first saved page at or after a position. */
static int index_of(const File *file, off_t at) {
  int low = 0, high = file->page_count;
  while (low < high) {
    int middle = (low + high) / 2;
    if (file->pages[middle].at < at) low = middle + 1;
    else high = middle;
  }
  return low;
}

/* Returns false if the file must be forgotten. */
static bool save_page(Disk *disk, File *file, off_t at) {
  int index = index_of(file, at);
  if (index < file->page_count && file->pages[index].at == at) return true;
  for (int i = 0; disk->page_count == PAGES_MAX; i++) {
    if (disk->files[i] == file) return false;
    if (disk->files[i]->page_count > 0) forget_file(disk, disk->files[i]);
  }
  Page *pages = realloc(file->pages, (file->page_count + 1) * sizeof *pages);
  if (pages == NULL) return false;
  file->pages = pages;
  Page page = {at, calloc(1, PAGE_BYTES)};
  off_t needed = file->kept_size - at < PAGE_BYTES ? file->kept_size - at : PAGE_BYTES;
  if (page.bytes == NULL || pread(file->fd, page.bytes, needed, at) != needed) {
    free(page.bytes);
    return false;
  }
  memmove(pages + index + 1, pages + index, (file->page_count++ - index) * sizeof *pages);
  pages[index] = page;
  disk->page_count++;
  return true;
}

/* Saves the pages that a write is about to change. The file may be forgotten instead. */
void save_range(Disk *disk, File *file, off_t at, off_t length) {
  if (at < 0 || at >= file->kept_size || length == 0) return;
  off_t end = length < file->kept_size - at ? at + length : file->kept_size;
  bool is_saved = end - at <= (off_t)PAGES_MAX * PAGE_BYTES;
  for (at -= at % PAGE_BYTES; is_saved && at < end; at += PAGE_BYTES) is_saved = save_page(disk, file, at);
  if (!is_saved) forget_file(disk, file);
}

static long birth_ns_of(const File *file) {
  struct statx status;
  if (statx(file->fd, "", AT_EMPTY_PATH, STATX_BTIME, &status) < 0 || !(status.stx_mask & STATX_BTIME)) return 0;
  return status.stx_btime.tv_sec * 1000000000L + status.stx_btime.tv_nsec;
}

Synced *find_synced(Disk *disk, const File *file) {
  long birth_ns = birth_ns_of(file);
  for (Synced *one = disk->synced_files; one < disk->synced_files + FILES_MAX; one++)
    if (one->inode == file->inode && one->device == file->device && one->birth_ns == birth_ns) return one;
  return NULL;
}

/* Its size is set when the file is forgotten. */
void note_synced(Disk *disk, const File *file) {
  if (find_synced(disk, file) != NULL) return;
  disk->synced_files[disk->next_synced] = (Synced){file->device, file->inode, birth_ns_of(file), 0, 0};
  disk->next_synced = (disk->next_synced + 1) % FILES_MAX;
}

/* Takes the file out of the undo log, but leaves it its pages. */
void detach_file(Disk *disk, File *file) {
  Synced *synced = find_synced(disk, file);
  if (synced != NULL) synced->size = lseek(file->fd, 0, SEEK_END);
  int index = 0;
  while (disk->files[index] != file) index++;
  memmove(disk->files + index, disk->files + index + 1, (--disk->file_count - index) * sizeof file);
  disk->page_count -= file->page_count;
}

void free_file(File *file) {
  for (int i = 0; i < file->page_count; i++) free(file->pages[i].bytes);
  close(file->fd);
  free(file->pages);
  free(file);
}

/* Does nothing for NULL. */
void forget_file(Disk *disk, File *file) {
  if (file == NULL) return;
  detach_file(disk, file);
  free_file(file);
}

void forget_all(Disk *disk) {
  while (disk->file_count > 0) forget_file(disk, disk->files[disk->file_count - 1]);
}

static void forget_where(Disk *disk, bool (*holds)(const File *, const struct stat *)) {
  for (int i = disk->file_count - 1; i >= 0; i--) {
    struct stat status;
    if (fstat(disk->files[i]->fd, &status) < 0 || holds(disk->files[i], &status)) forget_file(disk, disk->files[i]);
  }
}

static bool is_deleted(const File *file, const struct stat *status) {
  (void)file;
  return status->st_nlink == 0;
}

static bool has_changed(const File *file, const struct stat *status) {
  return file->changed.tv_sec != status->st_ctim.tv_sec || file->changed.tv_nsec != status->st_ctim.tv_nsec;
}

/* Gives back their space. */
void forget_deleted(Disk *disk) { forget_where(disk, is_deleted); }

static bool is_long_deleted(const File *file, const struct stat *status) {
  return is_deleted(file, status) && time(NULL) - status->st_ctime > UNNAMED_SECONDS_MAX;
}

/* For a running node, which may be about to link a file that it opened with O_TMPFILE. */
void sweep_deleted(Disk *disk) { forget_where(disk, is_long_deleted); }

/* The log outlasts a kill. But hooks may then rewrite files unseen, and the old pages would no longer fit them. */
void on_down(Disk *disk) {
  if (disk->is_down) return;
  disk->is_down = true;
  disk->is_ready = false;
  for (int i = 0; i < disk->file_count; i++) {
    struct stat status;
    if (fstat(disk->files[i]->fd, &status) == 0) disk->files[i]->changed = status.st_ctim;
  }
  /* File times advance once per tick of the kernel, so only a change in a later tick shows. */
  struct timespec tick;
  if (disk->file_count > 0 && clock_getres(CLOCK_REALTIME_COARSE, &tick) == 0) nanosleep(&tick, NULL);
}

void on_up(Disk *disk) {
  if (disk->is_down) forget_where(disk, has_changed);
  disk->is_down = false;
}
