/* The borders, senders and sizes of datagrams. */
#include "network.h"

int main(void) {
  int server = bound(SOCK_DGRAM), client = dial(SOCK_DGRAM), unread;
  SHOW(write(server, "x", 1));
  SHOW(write(client, buffer, sizeof buffer));
  SHOW(write(client, "", 0));
  SHOW(events(server, POLLIN));
  SHOW(read(server, buffer, 9));

  SHOW(writev(client, (struct iovec[]){{"ab", 2}, {"cde", 3}}, 2));
  events(server, POLLIN);
  ioctl(server, FIONREAD, &unread);
  SHOW(unread);
  struct sockaddr_in sender;
  struct msghdr message = {&sender, sizeof sender, &(struct iovec){buffer, 3}, 1};
  SHOW(recvmsg(server, &message, 0));
  SHOW(message.msg_flags);
  SHOW(recv(server, buffer, 9, MSG_DONTWAIT));

  message.msg_flags = 0;
  SHOW(sendmmsg(server, (struct mmsghdr[]){{message}, {message}}, 2, 0));
  SHOW(recv(client, buffer, 9, MSG_WAITALL));
  SHOW(recv(client, buffer, 0, 0));
  SHOW(shutdown(server, SHUT_RDWR));
  SHOW(events(server, 0));
  SHOW(read(server, buffer, 9));
}
