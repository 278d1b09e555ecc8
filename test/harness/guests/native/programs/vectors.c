/* Scattered buffers, bad addresses, and copying between descriptors. */
#include "show.h"

int main(void) {
  int ends[2], file = open("file", O_RDWR | O_CREAT, 0600);
  char first[3] = "", second[9] = "";
  struct iovec out[] = {{"abc", 3}, {NULL, 0}, {"def", 3}}, in[] = {{first, 2}, {second, 8}};
  pipe2(ends, O_NONBLOCK);
  SHOW(readv(ends[0], in, 0));
  SHOW(syscall(SYS_writev, ends[1], out, 5000));
  SHOW(syscall(SYS_write, ends[1], 8L, 1L));
  SHOW(writev(ends[1], out, 3));
  SHOW(readv(ends[0], in, 2));
  printf("%s %s\n", first, second);

  SHOW(pwritev(file, out, 3, 2));
  SHOW(preadv2(file, in, 2, 3, 0));
  SHOW(pread(ends[0], first, 1, 0));
  off_t offset = 4;
  SHOW(sendfile(ends[1], file, &offset, 99));
  SHOW(offset);
  SHOW(sendfile(ends[1], file, NULL, 3));
  SHOW(lseek(file, 0, SEEK_CUR));
  SHOW(sendfile(creat("copy", 0600), file, NULL, 99));
  SHOW(sendfile(ends[1], file, NULL, 99));
}
