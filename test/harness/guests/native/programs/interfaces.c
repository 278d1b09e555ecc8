/* The loopback interface, and the names that need no name server. */
#include "show.h"
#include <net/if.h>

int main(void) {
  int fd = socket(AF_INET, SOCK_DGRAM, 0);
  struct ifreq request = {.ifr_name = "lo"};
  SHOW(if_nametoindex("lo"));
  SHOW(if_nametoindex("nothing"));
  SHOW(ioctl(fd, SIOCGIFFLAGS, &request));
  SHOW(request.ifr_flags & (IFF_UP | IFF_LOOPBACK));
  SHOW(ioctl(fd, SIOCGIFNETMASK, &request));
  puts(inet_ntoa(((struct sockaddr_in *)&request.ifr_netmask)->sin_addr));

  struct addrinfo *found;
  SHOW(getaddrinfo("localhost", "80", &(struct addrinfo){.ai_family = AF_INET}, &found));
  puts(inet_ntoa(((struct sockaddr_in *)found->ai_addr)->sin_addr));
}
