/* Replacing a file that is open, and the renames that fail. */
#include "show.h"

int main(void) {
  char text[9] = "";
  dprintf(creat("state", 0600), "old");
  dprintf(creat("next", 0600), "newer");
  int old = open("state", O_RDONLY);
  SHOW(renameat2(AT_FDCWD, "next", AT_FDCWD, "state", RENAME_NOREPLACE));
  SHOW(rename("next", "state"));
  SHOW(rename("next", "state"));
  SHOW(read(old, text, 8));
  SHOW(read(open("state", O_RDONLY), text, 8));
  SHOW(read(open("/proc/self/fd/3", O_RDONLY), text, 8));

  mkdir("a", 0700);
  int folder = open("a", O_RDONLY);
  SHOW(rename("state", "a"));
  SHOW(rename("a", "state"));
  SHOW(rename("a", "a/b"));
  SHOW(rename("a/", "b/"));
  SHOW(renameat(AT_FDCWD, "state", folder, "moved"));
  SHOW(access("b/moved", R_OK));
}
