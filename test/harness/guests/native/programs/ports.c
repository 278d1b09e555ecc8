/* Bound addresses, ports that are held without a listener, and closed UDP ports. */
#include "network.h"

static int bind_again(void) {
  return bind(socket(AF_INET, SOCK_STREAM, 0), &address, sizeof address);
}

int main(void) {
  int listener = bound(SOCK_STREAM);
  SHOW(bind_again());
  listen(listener, 5);
  struct sockaddr_in elsewhere = {AF_INET, address.sin_port, {htonl(INADDR_LOOPBACK + 1)}};
  SHOW(connect(socket(AF_INET, SOCK_STREAM, 0), &elsewhere, sizeof elsewhere));

  int client = dial(SOCK_STREAM), server = accept(listener, NULL, NULL);
  close(listener);
  SHOW(bind_again());
  close(server);
  SHOW(read(client, buffer, 1));
  close(client);
  SHOW(bind_again());

  bound(SOCK_DGRAM);
  address.sin_addr = elsewhere.sin_addr;
  struct pollfd sender = {dial(SOCK_DGRAM), POLLIN};
  SHOW(write(sender.fd, "x", 1));
  SHOW(read(sender.fd, buffer, 1));
  SHOW(write(sender.fd, "x", 1));
  SHOW(poll(&sender, 1, -1));
  SHOW(sender.revents);
  SHOW(write(sender.fd, "x", 1));
}
