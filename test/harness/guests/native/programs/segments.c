#include "show.h"
#include <sys/shm.h>

int main(void) {
  SHOW(shmget(IPC_PRIVATE, 0, 0600));
  int id = shmget(IPC_PRIVATE, 100, 0600);
  int *shared = shmat(id, NULL, 0);
  SHOW(shmctl(id, IPC_RMID, NULL));
  SHOW(*shared);
  if (fork() == 0) {
    *shared = 7;
    _exit(0);
  }
  wait(NULL);
  SHOW(*shared);
  SHOW(shmdt(shared + 1));
  SHOW(shmdt(shared));
  SHOW(shmctl(id, IPC_RMID, NULL));
}
