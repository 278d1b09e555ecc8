/* Reading a folder: types, seeking, and removing entries meanwhile. */
#include "show.h"

int main(void) {
  mkdir("folder", 0700);
  symlink("folder", "link");
  struct dirent **sorted, *entry;
  int count = scandir(".", &sorted, NULL, alphasort);
  for (int at = 0; at < count; at++) show(sorted[at]->d_name, sorted[at]->d_type);

  DIR *folder = opendir("link");
  for (int at = 0; at < 20; at++) close(mkstemp((char[]){"folder/XXXXXX"}));
  rewinddir(folder);
  readdir(folder);
  long position = telldir(folder);
  char *name = strdup(readdir(folder)->d_name);
  seekdir(folder, position);
  SHOW(strcmp(name, readdir(folder)->d_name));

  rewinddir(folder);
  SHOW(getdents64(dirfd(folder), name, 1));
  SHOW(getdents64(open("main", O_RDONLY), name, 1));
  SHOW(read(dirfd(folder), name, 1));
  for (count = 0; (entry = readdir(folder));) count += unlinkat(dirfd(folder), entry->d_name, 0) == 0;
  SHOW(count);
}
