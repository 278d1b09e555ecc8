/* Creating, entering and removing folders. */
#include "show.h"

int main(void) {
  char path[4096];
  int top = open(".", O_RDONLY);
  SHOW(mkdir("a/b", 0700));
  SHOW(mkdir("a/.", 0700));
  SHOW(mkdir("a/", 0700));
  SHOW(mkdir("a", 0700));
  SHOW(mkdir("main/", 0700));
  SHOW(mkdirat(top, "a/b", 0700));
  SHOW(rmdir("a"));
  SHOW(unlink("a"));
  SHOW(rmdir("main"));
  SHOW(chdir("main"));
  SHOW(chdir("a/b"));
  SHOW(rmdir("."));
  SHOW(syscall(SYS_getcwd, path, 2L));
  SHOW(rename("../b", "../c"));
  puts(basename(getcwd(path, sizeof path)));
  SHOW(rmdir("../c"));
  SHOW(syscall(SYS_getcwd, path, sizeof path));
  SHOW(creat("file", 0600));
  SHOW(fchdir(top));
  SHOW(rmdir("a"));
}
