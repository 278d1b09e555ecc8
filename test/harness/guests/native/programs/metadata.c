/* Modes, sizes and times. */
#include "show.h"
#include <sys/statvfs.h>

static struct stat status(int fd) {
  struct stat found;
  fstat(fd, &found);
  return found;
}

int main(void) {
  umask(027);
  int file = creat("file", 0666);
  SHOW(status(file).st_mode);
  SHOW(access("file", X_OK));
  SHOW(chmod("file", 0700));
  SHOW(faccessat(AT_FDCWD, "file", X_OK, AT_EACCESS));
  SHOW(chmod("none", 0700));
  SHOW(fchown(file, getuid(), getgid()));
  SHOW(futimens(file, (struct timespec[]){{5}, {7}}));
  SHOW(futimens(file, (struct timespec[]){{5}, {0, UTIME_OMIT}}));
  SHOW(futimens(file, (struct timespec[]){{5}, {0, -1}}));
  SHOW(status(file).st_mtime);
  time_t before = time(NULL);
  write(file, "abc", 3);
  SHOW(status(file).st_mtime >= before - 1);
  SHOW(status(file).st_size);
  SHOW(status(socket(AF_UNIX, SOCK_STREAM, 0)).st_mode);
  SHOW(status(open("/dev/urandom", O_RDONLY)).st_rdev);
  SHOW(statvfs("file", &(struct statvfs){0}));
  SHOW(statvfs("none", &(struct statvfs){0}));
  SHOW(unlink("file"));
  SHOW(futimens(file, (struct timespec[]){{5}, {9}}));
  SHOW(status(file).st_mtime);
}
