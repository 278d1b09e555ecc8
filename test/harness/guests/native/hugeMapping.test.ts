import assert from 'node:assert/strict';
import { needs } from '../../../programs.ts';
import { simulated } from '../python/running.ts';
import { missingFor, withBuilt } from './running.ts';

const source = `#include "show.h"
#include <sys/mman.h>
volatile int isDone;
void *finish(void *unused) {
  usleep(50000);
  isDone = 1;
  return 0;
}
int main(void) {
  pthread_t other;
  void *shadow = mmap(0, 1L << 44, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  pthread_create(&other, 0, finish, 0);
  while (!isDone);
  puts(shadow == MAP_FAILED ? "not mapped" : "done");
}`;

describe("a program with a mapping as large as a sanitizer's", () => {
  it('can wait in a busy loop', async function () {
    needs(this, await missingFor());
    const [outcome] = await withBuilt('main.c', source, (program) => simulated(program));
    assert.equal(outcome!.stdout, 'done\n');
  });
});
