/* The flags of `open`, and paths that lead nowhere. */
#include "show.h"

int main(void) {
  char long_name[300] = "";
  memset(long_name, 'x', sizeof long_name - 1);
  SHOW(open(long_name, O_RDONLY));
  SHOW(open("", O_RDONLY));
  SHOW(open("file", O_RDONLY));
  int file = SHOW(open("file", O_WRONLY | O_CREAT | O_EXCL, 0600));
  SHOW(open("file", O_WRONLY | O_CREAT | O_EXCL, 0600));
  SHOW(open("file", O_DIRECTORY));
  SHOW(open("file/", O_RDONLY));
  SHOW(open("file/../file", O_RDONLY));
  SHOW(open("none/../file", O_RDONLY));
  SHOW(creat("none/file", 0600));
  SHOW(creat("none/", 0600));
  SHOW(open(".", O_WRONLY));
  SHOW(openat(file, "x", O_RDONLY));
  SHOW(openat(99, "x", O_RDONLY));
  SHOW(openat(99, "/dev/null", O_WRONLY));
  SHOW(openat(open(".", O_PATH), ".//file", O_RDONLY));
  SHOW(fileno(tmpfile()));
}
