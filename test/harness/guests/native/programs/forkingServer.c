/* A connection that two processes hold ends only when both have closed it. */
#include "network.h"

int main(void) {
  int listener = listening();
  for (int round = 0; round < 2; round++) {
    int client = dial(SOCK_STREAM), server = accept(listener, NULL, NULL);
    if (fork() == 0) {
      dup2(server, 0);
      dup2(server, 1);
      execlp("tr", "tr", "a-z", "A-Z", NULL);
    }
    close(server);
    dprintf(client, "round %d", round);
    shutdown(client, SHUT_WR);
    SHOW(recv(client, buffer, sizeof buffer, MSG_WAITALL));
    dprintf(1, "%s\n", buffer);
    wait(NULL);
  }
}
