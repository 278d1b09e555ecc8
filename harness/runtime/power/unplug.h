/* What the parts of `unplug` share. README.md explains the design. */
#pragma once
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/audit.h>
#include <linux/fs.h>
#include <linux/seccomp.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

#ifdef __aarch64__
#define NATIVE_ARCH AUDIT_ARCH_AARCH64
#else
#define NATIVE_ARCH AUDIT_ARCH_X86_64
#endif
#define FIRST_X32_CALL 0x40000000

enum {
  DISKS_MAX = 256,
  PAGE_BYTES = 4096,
  /* The bounds of one disk's undo log. Beyond them its oldest file counts as written back. */
  FILES_MAX = 256,
  PAGES_MAX = 16384,
  WRITE_ENDS_MAX = 64,
};

/* What a page of a file held before its first change since the last sync. */
typedef struct {
  off_t at;
  char *bytes;
} Page;

/* A file with unsynced changes. Everything here was read from the file after its last sync began. */
typedef struct {
  dev_t device;
  ino_t inode;
  /* Follows renames and keeps the inode from being reused. Read-only, since a file open for writing cannot be executed. */
  int fd;
  /* The smallest size seen. A power loss drops what lies beyond. */
  off_t kept_size;
  /* Sorted by position. */
  Page *pages;
  int page_count;
  /* The first sizes beyond `kept_size` that it had between two changes. */
  off_t write_ends[WRITE_ENDS_MAX];
  int write_end_count;
  /* When the file last changed, as seen when its node went down. */
  struct timespec changed;
  /* The counted writes since its last sync. */
  long writes;
  /* A new file elsewhere. It is undone only if it has moved into the node's folder by then. */
  bool is_outside;
} File;

/* A file that the program has synced. A failing disk strikes those, and they explain a loss. */
typedef struct {
  dev_t device;
  ino_t inode;
  /* Tells it from a later file with the same inode. 0 on a file system that has none. */
  long birth_ns;
  /* How much of it is on the disk for good. */
  off_t size;
  /* No byte before this belongs to the last write that was synced. */
  off_t last_write_at;
} Synced;

/* The changes that a failed sync marked clean, and the size that the file had then. */
typedef struct {
  File *file;
  off_t size;
} Lost;

typedef enum { SOUND, FAILS_SYNCS, FAILS_WRITES, FAILS_READS, IS_FULL } Trouble;

/* The bytes that a call may overwrite. */
typedef struct {
  off_t at, length;
} Range;
#define AT_POSITION (-1)

/* Whether a power loss can undo a write, or why not. */
typedef enum {
  FOLLOWED,
  /* Not in the node's folder. */
  OUTSIDE,
  /* In a `.cache` folder, where compilers keep what they never sync. */
  CACHE,
  DIRECT,
  MAPPED,
  /* Certainly not the program's data. */
  IGNORED,
} Reach;

/* A file with writes, since the last power loss, that cannot be undone. */
typedef struct {
  dev_t device;
  ino_t inode;
  /* Opened with O_PATH. */
  int fd;
  /* At its first write. */
  char *path;
  Reach reach;
  /* Its writes, and those of them that a sync has covered. A mapping counts as one write. */
  long writes, synced;
} Stray;

/* A stray that the last power loss left alone. */
typedef struct {
  char *path;
  long writes;
  /* Its inotify watch, if it kept unsynced writes; otherwise -1. */
  int watch;
  bool is_read;
  /* It may keep unsynced writes, and no watch tells whether the program relies on them. */
  bool is_unseen;
} Spared;

/* The disk of one node. */
typedef struct {
  /* A real path that ends in a slash; NULL until the node starts. */
  char *folder;
  /* Oldest first. */
  File *files[FILES_MAX];
  int file_count, page_count;
  /* A ring of the latest. */
  Synced synced_files[FILES_MAX];
  int next_synced;
  bool is_down;
  /* `fsync` and `fdatasync` count, but return without waiting for the real disk. */
  bool is_instant;
  /* The worker must hear of the syncs of its folders. */
  bool syncs_folders;
  /* Another node writes here. It would go on running on files that were undone, so nothing is. */
  bool is_shared;
  /* Since the last power loss, the node made a call that could not be inspected. */
  bool is_hidden;
  /* Writes count only while the node is ready. What it writes as it starts, such as a pid file, is no client's data. */
  bool is_ready;
  /* The writes of all its lives. Those that are `synced` are among the `watched`. */
  long watched, synced, unfollowed;
  /* Oldest first. */
  Stray strays[FILES_MAX];
  /* Those of the last power loss, after at most one earlier file that was read. */
  Spared spared[FILES_MAX + 1];
  int stray_count, spared_count;
  Trouble trouble;
  /* What the first call that met the trouble returned, or 0, and the base name of its file until that has been reported. */
  long failed_with;
  char failed_file[NAME_MAX + 1];
  /* Oldest first. */
  Lost lost[FILES_MAX];
  int lost_count;
} Disk;

/* What a node sends to the watcher when it starts, together with its seccomp listener. */
typedef struct {
  char secret[64];
  int disk;
  bool is_instant, may_fail_reads, syncs_folders;
  char folder[PATH_MAX];
} Greeting;

typedef enum { CUT, TEAR, FLIP } Damage;

typedef struct {
  long long bytes;
  int files;
  /* As in ../../contract/brokenFile.ts; NULL if no file is broken. */
  const char *how;
  char path[PATH_MAX];
} Loss;

/* unplug.c */
long must(long result, const char *what);
socklen_t address_of(const char *name, struct sockaddr_un *address);

/* launch.c */
int install_filter(bool watches_reads);
int launch(const char *name, const Greeting *greeting, char **command);

/* watch.c */
int watch(const char *name, const char *secret);
void on_folder_synced(const Disk *disk, ino_t inode);

/* failures.c */
bool is_read_call(int number);
long failure_of(Disk *disk, int listener, const struct seccomp_notif *call);
void note_last_write(Synced *synced, const File *file);
void rewrite_lost(Disk *disk, const struct stat *status, off_t from, off_t to);
void undo_failed_syncs(Disk *disk);

/* calls.c */
bool read_memory(pid_t thread, uint64_t address, void *into, size_t length);
bool read_descriptor(pid_t thread, int fd, off_t *position, unsigned *flags);
Range range_of(const struct seccomp_notif *call);
void before_call(Disk *disk, int listener, const struct seccomp_notif *call);

/* unsynced.c */
extern Disk disks[DISKS_MAX];
extern int disk_count;
File *find_file(Disk *disk, const struct stat *status);
File *add_file(Disk *disk, const char *path, const struct stat *status);
void save_range(Disk *disk, File *file, off_t at, off_t length);
Synced *find_synced(Disk *disk, const File *file);
void note_synced(Disk *disk, const File *file);
void detach_file(Disk *disk, File *file);
void free_file(File *file);
void forget_file(Disk *disk, File *file);
void forget_all(Disk *disk);
void forget_deleted(Disk *disk);
void sweep_deleted(Disk *disk);
void on_down(Disk *disk);
void on_up(Disk *disk);

/* strays.c */
void on_stray_write(Disk *disk, Reach reach, const char *link, const char *path, const struct stat *status);
void on_stray_synced(Disk *disk, const struct stat *status);
void forget_deleted_strays(Disk *disk);
void spare_strays(Disk *disk);
void notice_reads(void);

/* undo.c */
Loss lose_power(Disk *disk, Damage damage, unsigned seed);
