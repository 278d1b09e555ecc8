/* Half-closed connections, resets, and writing to a peer that has gone. */
#include "network.h"

int main(void) {
  signal(SIGPIPE, SIG_IGN);
  int listener = listening(), client = dial(SOCK_STREAM), server = accept(listener, NULL, NULL);
  shutdown(client, SHUT_WR);
  SHOW(write(client, "x", 1));
  SHOW(read(server, buffer, 9));
  SHOW(write(server, "reply", 5));
  SHOW(read(client, buffer, 9));
  close(client);
  SHOW(write(server, "x", 1));
  SHOW(events(server, POLLHUP));
  SHOW(write(server, "x", 1));

  client = dial(SOCK_STREAM);
  server = accept(listener, NULL, NULL);
  write(server, "last", 4);
  events(client, POLLIN);
  SET(server, SOL_SOCKET, SO_LINGER, (struct linger){1, 0});
  close(server);
  SHOW(events(client, POLLHUP));
  SHOW(recv(client, buffer, 9, MSG_WAITALL));
  SHOW(read(client, buffer, 9));
  SHOW(read(client, buffer, 9));

  client = dial(SOCK_STREAM);
  events(listener, POLLIN);
  close(listener);
  SHOW(read(client, buffer, 9));
}
