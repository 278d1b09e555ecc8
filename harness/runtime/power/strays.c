/*
 * Strays: files with writes that a power loss cannot undo. Nothing here changes a file. It finds out which strays a power loss
 * spared, and which of those were read afterwards, which tells a program's data from its logs.
 */
#include "unplug.h"
#include <ftw.h>
#include <sys/inotify.h>

enum { OPEN_FOLDERS_MAX = 32 };

static Stray *find_stray(Disk *disk, const struct stat *status) {
  for (Stray *stray = disk->strays; stray < disk->strays + disk->stray_count; stray++)
    if (stray->inode == status->st_ino && stray->device == status->st_dev) return stray;
  return NULL;
}

static void remove_stray(Disk *disk, Stray *stray) {
  close(stray->fd);
  free(stray->path);
  disk->stray_count--;
  memmove(stray, stray + 1, (disk->strays + disk->stray_count - stray) * sizeof *stray);
}

/* A deleted file carries nothing into the node's next life, so its writes do not count. */
void forget_deleted_strays(Disk *disk) {
  for (int i = disk->stray_count - 1; i >= 0; i--) {
    struct stat status;
    if (fstat(disk->strays[i].fd, &status) < 0 || status.st_nlink == 0) remove_stray(disk, &disk->strays[i]);
  }
}

/* Counts one write or mapping. `link` is the node's descriptor in /proc, and `path` is where that leads. */
void on_stray_write(Disk *disk, Reach reach, const char *link, const char *path, const struct stat *status) {
  Stray *stray = find_stray(disk, status);
  if (stray == NULL) {
    if (disk->stray_count == FILES_MAX) forget_deleted_strays(disk);
    if (disk->stray_count == FILES_MAX) {
      disk->unfollowed += disk->strays[0].writes;
      remove_stray(disk, &disk->strays[0]);
    }
    stray = &disk->strays[disk->stray_count++];
    *stray = (Stray){status->st_dev, status->st_ino, open(link, O_PATH), .path = strdup(path)};
  }
  /* The latest way counts. */
  stray->reach = reach;
  stray->writes++;
}

/* The file turned out to be as good as followed. */
static void count_as_watched(Disk *disk, Stray *stray) {
  disk->watched += stray->writes;
  disk->synced += stray->synced;
  remove_stray(disk, stray);
}

/* NULL stands for all files. */
void on_stray_synced(Disk *disk, const struct stat *status) {
  const Stray *wanted = status == NULL ? NULL : find_stray(disk, status);
  for (int i = disk->stray_count - 1; i >= 0; i--) {
    Stray *stray = &disk->strays[i];
    if (status != NULL && stray != wanted) continue;
    stray->synced = stray->writes;
    if (stray->reach == DIRECT) count_as_watched(disk, stray);
  }
}

/* `nftw` passes no argument to its callback. */
static Disk *walked;

static int adopt(const char *path, const struct stat *status, int type, struct FTW *position) {
  (void)path, (void)position;
  /* With a second name, it may still be somebody's file outside. */
  if (type != FTW_F || status->st_nlink != 1) return 0;
  Stray *stray = find_stray(walked, status);
  if (stray == NULL || stray->reach != OUTSIDE) return 0;
  File *file = find_file(walked, status);
  if (file != NULL) file->is_outside = false;
  if (file != NULL || stray->synced == stray->writes) count_as_watched(walked, stray);
  return 0;
}

/* Finds temporary files that were renamed or linked into the folder. /proc does not show the name that a link gave. */
static void adopt_moved(Disk *disk) {
  bool has_outside = false;
  for (int i = 0; i < disk->stray_count; i++) has_outside |= disk->strays[i].reach == OUTSIDE;
  walked = disk;
  if (has_outside) nftw(disk->folder, adopt, OPEN_FOLDERS_MAX, FTW_PHYS);
}

/* Reports reads of spared files. It is opened on demand, because a user may have only a few. */
static int reads = -1;

static void spare(Disk *disk, const Stray *stray) {
  char link[32], path[PATH_MAX] = "";
  struct stat status;
  sprintf(link, "/proc/self/fd/%d", stray->fd);
  /* The link follows renames, but means nothing once the node's own mounts are gone. */
  bool is_current = readlink(link, path, sizeof path - 1) > 0 && stat(path, &status) == 0 && status.st_ino == stray->inode;
  Spared spared = {strdup(is_current ? path : stray->path), stray->writes, .watch = -1};
  /* Neither a store nor a load through a mapping makes a call. Databases read direct pages again without relying on them. */
  spared.is_unseen = stray->reach == MAPPED || (stray->reach == DIRECT && stray->synced < stray->writes);
  if (stray->synced < stray->writes && (stray->reach == OUTSIDE || stray->reach == CACHE)) {
    if (reads < 0) reads = inotify_init1(IN_NONBLOCK);
    spared.watch = inotify_add_watch(reads, link, IN_ACCESS | IN_ONESHOT);
  }
  disk->spared[disk->spared_count++] = spared;
  disk->unfollowed += stray->writes;
}

/* One file that was read stays listed: a program may read its data only when asked for it, long after it was last counted. */
static void forget_spared(Disk *disk) {
  notice_reads();
  int kept = 0;
  for (int i = 0; i < disk->spared_count; i++) {
    if (kept == 0 && disk->spared[i].is_read) disk->spared[kept++] = disk->spared[i];
    else free(disk->spared[i].path);
  }
  disk->spared_count = kept;
}

/* Before a power loss: leaves in the undo log only what is in the node's folder, and notes the rest as spared. */
void spare_strays(Disk *disk) {
  forget_deleted_strays(disk);
  adopt_moved(disk);
  for (int i = disk->file_count - 1; i >= 0; i--)
    if (disk->files[i]->is_outside) forget_file(disk, disk->files[i]);
  forget_spared(disk);
  for (int i = 0; i < disk->stray_count; i++) spare(disk, &disk->strays[i]);
  while (disk->stray_count > 0) remove_stray(disk, &disk->strays[disk->stray_count - 1]);
}

/* Brings `is_read` up to date, on every disk. */
void notice_reads(void) {
  struct inotify_event event;
  while (read(reads, &event, sizeof event) == sizeof event)
    for (Disk *disk = disks; disk < disks + disk_count; disk++)
      for (int i = 0; i < disk->spared_count; i++)
        if (disk->spared[i].watch == event.wd && (event.mask & IN_ACCESS)) disk->spared[i].is_read = true;
}
