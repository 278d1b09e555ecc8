/* Private and shared memory across `fork`, and a mapping that grows. */
#include "show.h"

static int *mapped(int flags) { return mmap(NULL, 4096, PROT_READ | PROT_WRITE, flags | MAP_ANONYMOUS, -1, 0); }

int main(void) {
  int *own = mapped(MAP_PRIVATE), *shared = mapped(MAP_SHARED);
  *own = *shared = 1;
  if (fork() == 0) _exit(*own = *shared = 2);
  wait(NULL);
  SHOW(*shared);
  own = mremap(own, 4096, 1 << 20, MREMAP_MAYMOVE);
  SHOW(*own);
  madvise(own, 4096, MADV_DONTNEED);
  SHOW(*own);
  mprotect(own, 4096, PROT_READ);
  SHOW(getrandom(own, 4, 0));
  SHOW(mmap(NULL, 4096, PROT_READ, MAP_SHARED, eventfd(0, 0), 0));
  SHOW(pthread_getattr_np(pthread_self(), &(pthread_attr_t){0}));
}
