/* Threads take turns with a mutex, a condition variable and a barrier. */
#include "show.h"

enum { threads = 3 };
static pthread_mutex_t mutex = PTHREAD_ERRORCHECK_MUTEX_INITIALIZER_NP;
static pthread_cond_t changed = PTHREAD_COND_INITIALIZER;
static pthread_barrier_t done;
static long turn;

static void *play(void *player) {
  for (int round = 0; round < 5; round++) {
    pthread_mutex_lock(&mutex);
    while (turn % threads != (long)player) pthread_cond_wait(&changed, &mutex);
    SHOW(turn++);
    pthread_cond_broadcast(&changed);
    pthread_mutex_unlock(&mutex);
  }
  pthread_barrier_wait(&done);
  return NULL;
}

int main(void) {
  pthread_t thread;
  pthread_barrier_init(&done, NULL, threads + 1);
  for (long player = 0; player < threads; player++) pthread_create(&thread, NULL, play, (void *)player);
  pthread_barrier_wait(&done);
  SHOW(pthread_mutex_unlock(&mutex));
  SHOW(pthread_mutex_lock(&mutex));
  SHOW(pthread_mutex_lock(&mutex));
  SHOW(pthread_cond_timedwait(&changed, &mutex, &(struct timespec){time(NULL)}));
}
