/* Offsets, appending, truncating, syncing and mapping. */
#include "show.h"

int main(void) {
  char text[9] = "";
  int file = open("log", O_RDWR | O_CREAT, 0600), appender = open("log", O_WRONLY | O_APPEND | O_DSYNC);
  SHOW(write(file, "abc", 3));
  SHOW(write(appender, "def", 3));
  SHOW(read(appender, text, 1));
  SHOW(read(dup(file), text, 2));
  SHOW(lseek(file, 0, SEEK_CUR));
  SHOW(lseek(file, -9, SEEK_END));
  SHOW(truncate("log", 4));
  SHOW(truncate("none", 4));
  SHOW(ftruncate(file, -1));
  SHOW(posix_fallocate(file, 0, 4096));
  SHOW(fallocate(file, 0, 100, 1 << 20));
  SHOW(fallocate(file, 0, 0, 2));
  SHOW(fallocate(file, FALLOC_FL_KEEP_SIZE, 0, 2 << 20));
  SHOW(fallocate(file, 0, -1, 9));
  SHOW(fallocate(file, 0, 9, 0));
  SHOW(lseek(file, 0, SEEK_END));
  SHOW(fdatasync(file));
  SHOW(fsync(open(".", O_RDONLY)));
  SHOW(fsync(open("/dev/null", O_WRONLY)));

  char *page = mmap(NULL, 4096, PROT_WRITE, MAP_SHARED, file, 0);
  unlink("log");
  page[4] = '!';
  SHOW(msync(page, 4096, MS_SYNC));
  SHOW(msync(page + 1, 1, MS_SYNC));
  SHOW(pread(file, text, 8, 0));
  puts(text);
}
