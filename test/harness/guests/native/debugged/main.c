/* A server that remembers nothing. With an argument after the port, it crashes at the third request after a restart. */
#include <arpa/inet.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static int requests;
static volatile int ticks;

static void tick(void) {
  ticks++;
}

static void *keep_ticking(void *unused) {
  for (;; usleep(100000)) tick();
}

static double warm_up(int start) {
  usleep(250000);
  return start + 0.5;
}

static void answer(int client, int *count) {
  char request[2048];
  read(client, request, sizeof request);
  *count += 1;
  dprintf(client, "HTTP/1.0 200 OK\r\n\r\n{\"value\":null}");
  close(client);
}

int main(int argc, char **argv) {
  int start = mkdir("/data/started", 0700) == 0 ? 1 : 2;
  pthread_t ticker;
  pthread_create(&ticker, NULL, keep_ticking, NULL);
  while (ticks == 0) continue;
  warm_up(start);
  struct sockaddr_in address = {AF_INET, htons(atoi(argv[1]))};
  int server = socket(AF_INET, SOCK_STREAM, 0);
  if (bind(server, (void *)&address, sizeof address) || listen(server, 64)) return 1;
  for (;;) answer(accept(server, NULL, NULL), argc > 2 && start == 2 && requests == 2 ? NULL : &requests);
}
