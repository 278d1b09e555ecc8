/*
 * Applies a power loss to the files of a dead node. Only two kinds of bytes are touched: those beyond the kept size, and
 * those that differ from their saved page. Neither can have been synced. The rule is that of survival.ts, down to the
 * order of the random choices, so that a test can compare the two.
 */
#include "unplug.h"

/* The unit that a disk writes atomically. */
enum { SECTOR_BYTES = 512 };
/* Bounds the work on a file that grew a lot. The rest is cut off. */
#define TORN_BYTES_MAX ((off_t)PAGES_MAX * PAGE_BYTES)

static off_t smaller(off_t one, off_t other) { return one < other ? one : other; }

/* Park and Miller's generator, which unlike `random` is the same in every C library. */
enum { RANDOM_FACTOR = 48271, RANDOM_MODULUS = 2147483647 };
static long long random_state;

static off_t random_below(off_t limit) {
  random_state = random_state * RANDOM_FACTOR % RANDOM_MODULUS;
  return random_state % limit;
}

static void flip_bit(int fd, off_t at) {
  char byte;
  must(pread(fd, &byte, 1, at), "read");
  byte ^= 1 << random_below(8);
  must(pwrite(fd, &byte, 1, at), "write");
}

/* Returns the number of bytes that were lost. Sets `is_torn` if the sector is not left as it was. */
static long undo_sector(int fd, off_t at, const char *old, off_t length, Damage damage, bool *is_torn) {
  char now[SECTOR_BYTES];
  length = must(pread(fd, now, length, at), "read");
  long changed = 0, last = 0;
  for (long i = 0; i < length; i++)
    if (now[i] != old[i]) changed++, last = i;
  if (changed == 0) return 0;
  bool survives = damage != CUT && random_below(2) == 0;
  *is_torn |= survives || damage == FLIP;
  if (survives) return 0;
  if (damage == FLIP) {
    flip_bit(fd, at + last);
    return 1;
  }
  must(pwrite(fd, old, length, at), "write");
  return changed;
}

static long long undo_overwrites(int fd, const File *file, off_t kept_size, Damage damage, bool *is_torn) {
  long long lost = 0;
  for (const Page *page = file->pages; page < file->pages + file->page_count; page++)
    for (off_t at = page->at; at < smaller(page->at + PAGE_BYTES, kept_size); at += SECTOR_BYTES)
      lost += undo_sector(fd, at, page->bytes + (at - page->at), smaller(SECTOR_BYTES, kept_size - at), damage, is_torn);
  return lost;
}

/* At its full length, at the end of a write or of a sector, or anywhere. */
static off_t torn_end(const File *file, off_t from, off_t to) {
  if (random_below(2) == 0) return to;
  off_t inner[WRITE_ENDS_MAX], count = 0;
  for (int i = 0; i < file->write_end_count; i++)
    if (from < file->write_ends[i] && file->write_ends[i] < to) inner[count++] = file->write_ends[i];
  if (count > 0 && random_below(3) == 0) return inner[random_below(count)];
  off_t end = from + random_below(to - from + 1);
  if (random_below(2) == 0) return end;
  return end - smaller(end % SECTOR_BYTES, end - from);
}

/* In the new part of a torn file, sectors that never arrived read as zeros. */
static long long undo_growth(int fd, const File *file, off_t kept_size, off_t size, Damage damage, bool *is_torn) {
  static const char zeros[SECTOR_BYTES];
  if (size == kept_size) return 0;
  if (damage == FLIP) {
    flip_bit(fd, kept_size + random_below(size - kept_size));
    *is_torn = true;
    return 1;
  }
  off_t end = damage == TEAR ? torn_end(file, kept_size, smaller(size, kept_size + TORN_BYTES_MAX)) : kept_size;
  must(ftruncate(fd, end), "truncate");
  *is_torn |= end > kept_size;
  long long lost = size - end;
  for (off_t at = kept_size, next; at < end; at = next) {
    next = smaller(at - at % SECTOR_BYTES + SECTOR_BYTES, end);
    lost += undo_sector(fd, at, zeros, next - at, TEAR, is_torn);
  }
  return lost;
}

static void undo_file(Disk *disk, const File *file, Damage damage, Loss *loss) {
  char path[32];
  sprintf(path, "/proc/self/fd/%d", file->fd);
  /* Opening through the program's own mount allows no more than its sandbox did. A read-only file survives. */
  int fd = open(path, O_RDWR);
  if (fd < 0) return;
  off_t size = must(lseek(fd, 0, SEEK_END), "seek"), kept_size = smaller(file->kept_size, size);
  bool is_torn = false;
  long long lost = undo_overwrites(fd, file, kept_size, damage, &is_torn);
  lost += undo_growth(fd, file, kept_size, size, damage, &is_torn);
  close(fd);
  loss->bytes += lost;
  loss->files += lost > 0;

  const Synced *synced = find_synced(disk, file);
  if (lost == 0 || synced == NULL || loss->how != NULL) return;
  bool is_truncated = kept_size < synced->size;
  if ((is_truncated || is_torn) && readlink(path, loss->path, sizeof loss->path - 1) > 0)
    loss->how = is_truncated ? "truncated" : "torn";
}

/* What is left afterwards is on the disk for good. */
Loss lose_power(Disk *disk, Damage damage, unsigned seed) {
  Loss loss = {0};
  random_state = seed % (RANDOM_MODULUS - 1) + 1;
  forget_deleted(disk);
  spare_strays(disk);
  for (int i = 0; i < disk->file_count && !disk->is_shared; i++) undo_file(disk, disk->files[i], damage, &loss);
  forget_all(disk);
  undo_failed_syncs(disk);
  return loss;
}
