/* Hard links, and symbolic ones that dangle or loop. */
#include "show.h"

int main(void) {
  char target[4096] = "";
  struct stat first, second;
  SHOW(symlink("file", "soft"));
  SHOW(symlink("other", "soft"));
  SHOW(stat("soft", &first));
  SHOW(open("soft", O_CREAT | O_EXCL, 0600));
  SHOW(open("soft", O_NOFOLLOW));
  SHOW(creat("soft", 0600));
  SHOW(readlink("soft", target, 2));
  SHOW(readlink("file", target, 9));
  SHOW(link("file", "hard"));
  SHOW(link("file", "hard"));
  SHOW(link("none", "other"));
  stat("soft", &first);
  stat("hard", &second);
  SHOW(first.st_ino == second.st_ino);
  SHOW(first.st_nlink);
  SHOW(lchown("soft", -1, -1));

  symlink("loop", "loop");
  SHOW(open("loop", O_RDONLY));
  mkdir("folder", 0700);
  symlink("folder", "shortcut");
  SHOW(rmdir("shortcut/"));
  puts(basename(realpath("/proc/self/exe", target)));
}
