/* The ways to stop a thread that is blocked on a socket. */
#include "network.h"

static int listener;

static void clean_up(void *text) { dprintf(1, "%s\n", (char *)text); }

static void *serve(void *unused) {
  pthread_cleanup_push(clean_up, "cleaned up");
  SHOW(accept(listener, NULL, NULL));
  pthread_cleanup_pop(0);
  return NULL;
}

static pthread_t blocked_thread(void) {
  pthread_t thread;
  pthread_create(&thread, NULL, serve, NULL);
  usleep(5000);
  return thread;
}

int main(void) {
  void *result;
  listener = listening();
  pthread_t thread = blocked_thread();
  SHOW(pthread_tryjoin_np(thread, NULL));
  pthread_cancel(thread);
  pthread_join(thread, &result);
  SHOW(result == PTHREAD_CANCELED);

  thread = blocked_thread();
  shutdown(listener, SHUT_RDWR);
  SHOW(pthread_join(thread, NULL));
}
