/** While a run holds threads, it opens the gaps in which a program prints, has released its lock or changes shared data. */
import assert from 'node:assert/strict';
import { missingProgram, needs } from '../../programs.ts';
import { missingFor, withBuilt } from './native/running.ts';
import { simulated, withFiles, type Program } from './python/running.ts';

/** Five threads add 1 each, a millisecond apart. GAP is what lies between reading the sum and writing it. */
const inPython = `import os, sys, threading, time
lock, total, gap = threading.RLock(), 0, os.environ["GAP"]
def add():
    global total
    with lock:
        before = total
    if gap != "release":
        print("adding", file=sys.stderr)
    with lock:
        total = before + 1
def add_unlocked():
    global total
    before = total
    total = before + 1
def add_locked():
    with lock:
        add()
target = {"locked": add_locked, "change": add_unlocked}.get(gap, add)
threads = [threading.Thread(target=target) for _ in range(5)]
for number, thread in enumerate(threads):
    threading.Timer(0.001 * number, thread.start).start()
time.sleep(1)
print(total)
`;

const inC = String.raw`#include "show.h"
pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
int total, isLocked;
void *add(void *number) {
  usleep(1000 * (long)number);
  if (isLocked) pthread_mutex_lock(&lock);
  int before = total;
  fputs("adding\n", stderr);
  total = before + 1;
  if (isLocked) pthread_mutex_unlock(&lock);
  return 0;
}
int main(void) {
  pthread_t threads[5];
  isLocked = *getenv("GAP") == 'l';
  for (long i = 0; i < 5; i++) pthread_create(&threads[i], 0, add, (void *)i);
  for (int i = 0; i < 5; i++) pthread_join(threads[i], 0);
  printf("%d\n", total);
}`;

const inGo = `package main
import ("fmt"; "os"; "sync"; "time")
func main() {
  var lock sync.Mutex
  var done sync.WaitGroup
  total, releases := 0, os.Getenv("GAP") == "release"
  done.Add(5)
  for i := 0; i < 5; i++ {
    time.AfterFunc(time.Duration(i)*time.Millisecond, func() {
      defer done.Done()
      lock.Lock()
      defer lock.Unlock()
      before := total
      if releases {
        lock.Unlock()
        lock.Lock()
      }
      total = before + 1
    })
  }
  done.Wait()
  fmt.Println(total)
}`;

/** None of them pre-empts threads by itself. */
const seeds = [1, 2, 4, 5, 7, 8, 10, 11];

async function assertOpens(program: Program, gaps: readonly string[], lossesMin = 6): Promise<void> {
  const lossesOf = async (GAP: string, holdsThreads: boolean): Promise<number> => {
    const outcomes = await simulated({ ...program, env: { GAP } }, seeds, { holdsThreads });
    for (const { stdout } of outcomes) assert.match(stdout, /^[1-5]\n$/);
    return outcomes.filter(({ stdout }) => stdout !== '5\n').length;
  };
  for (const gap of gaps) {
    assert.equal(await lossesOf(gap, false), 0, gap);
    assert((await lossesOf(gap, true)) >= lossesMin, gap);
  }
  assert.equal(await lossesOf('locked', true), 0);
}

describe('a run that holds threads', () => {
  it('loses an update in C where the program prints, unless it has a lock', async function () {
    needs(this, await missingFor());
    await withBuilt('main.c', inC, (program) => assertOpens(program, ['print']));
  });

  it('does so in Go between two locked sections, where there is no system call', async function () {
    needs(this, await missingFor('main.go'));
    await withBuilt('main.go', inGo, (program) => assertOpens(program, ['release'], 2));
  });

  it('does so in Python, and also between two locked sections and before a change', function () {
    needs(this, missingProgram('python3'));
    return withFiles({ 'node.py': inPython }, (folder) =>
      assertOpens({ folder, command: ['python3', 'node.py'] }, ['print', 'release', 'change']),
    );
  });
});
