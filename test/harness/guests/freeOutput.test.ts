import assert from 'node:assert/strict';
import { missingProgram, needs } from '../../programs.ts';
import { missingFor, withBuilt } from './native/running.ts';
import { simulated, withFiles, type Program } from './python/running.ts';

/** Two threads race, and the program prints their order and the time. With LOG=loop, it first prints until a thread stops it. */
const inC = String.raw`#include "show.h"
char order[999], *mode;
volatile int count, isDone;
void *work(void *name) {
  for (int i = 0; i < 200; i++) {
    if (*mode == '1') fprintf(stderr, "step %d\n", i);
    getppid();
    order[count++] = *(char *)name;
  }
  isDone = 1;
  return 0;
}
int main(void) {
  pthread_t other;
  struct timespec now;
  mode = getenv("LOG");
  pthread_create(&other, 0, work, "a");
  while (*mode == 'l' && !isDone) fputs(".", stderr);
  work("b");
  pthread_join(other, 0);
  clock_gettime(CLOCK_MONOTONIC, &now);
  printf("%s %ld\n", order, now.tv_nsec);
}`;

const inPython = `import itertools, logging, os, sys, threading, time
order, mode = [], os.environ["LOG"]
def work(name):
    for i in range(20):
        if mode == "1":
            print("step", i, file=sys.stderr)
            logging.warning("step %d", i)
        order.append(name)
        time.sleep(0.001)
other = threading.Thread(target=work, args="a")
other.start()
for _ in itertools.takewhile(lambda _: mode == "loop" and len(order) < 2, itertools.count()):
    logging.warning("waiting")
work("b")
other.join()
print("".join(order), time.monotonic_ns())
`;

async function assertLogsAreFree(program: Program): Promise<void> {
  const printed = async (LOG: string, hasFreeOutput: boolean): Promise<string> => {
    const [outcome] = await simulated({ ...program, env: { LOG } }, [3], { hasFreeOutput });
    assert.match(outcome!.stdout, /^[ab]+ \d+\n$/);
    return outcome!.stdout;
  };
  assert.notEqual(await printed('1', false), await printed('0', false));
  assert.equal(await printed('1', true), await printed('0', true));
  await printed('loop', true);
}

describe('free output', () => {
  it('keeps the order of threads and the time in C, and lets a printing loop yield', async function () {
    needs(this, await missingFor());
    await withBuilt('main.c', inC, assertLogsAreFree);
  });

  it('does so in Python, with print and logging', function () {
    needs(this, missingProgram('python3'));
    return withFiles({ 'node.py': inPython }, (folder) =>
      assertLogsAreFree({ folder, command: ['python3', 'node.py'] }),
    );
  });
});
