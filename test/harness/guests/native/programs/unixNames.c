/* The name of a Unix socket is a file, which can be moved and outlives it. */
#include "show.h"

static int reach(int type, const char *path) {
  struct sockaddr_un name = {AF_UNIX};
  strcpy(name.sun_path, path);
  return connect(socket(AF_UNIX, type, 0), &name, sizeof name);
}

int main(void) {
  struct sockaddr_un name = {AF_UNIX, "first"};
  socklen_t length = sizeof name;
  int listener = socket(AF_UNIX, SOCK_STREAM, 0);
  SHOW(listen(listener, 5));
  SHOW(bind(listener, &name, length));
  SHOW(reach(SOCK_STREAM, "first"));
  listen(listener, 5);
  getsockname(listener, &name, &length);
  SHOW(length);
  SHOW(open("first", O_RDONLY));
  SHOW(reach(SOCK_DGRAM, "first"));
  rename("first", "second");
  SHOW(reach(SOCK_STREAM, "first"));
  SHOW(reach(SOCK_STREAM, "second"));
  SHOW(reach(SOCK_STREAM, "main"));
  close(listener);
  SHOW(reach(SOCK_STREAM, "second"));
}
