/** Under libfaketime, programs see a different wall clock and no other change. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isLinux } from '../../../../harness/runtime/platform.ts';
import { findProgram } from '../../../../harness/runtime/netns/systemPath.ts';
import {
  isGoProgram,
  missingForFaketime,
  prepareFaketime,
} from '../../../../harness/runtime/process/faketime.ts';
import { NodeClock } from '../../../../harness/runtime/process/nodeClock.ts';
import { UsageError } from '../../../../harness/contract/exit.ts';
import { missingProgram, needs } from '../../../programs.ts';

/** Calls every kind of timed wait for 50 ms, and prints those that returned early or failed. */
const waitsInC = `
#define _GNU_SOURCE
#include <pthread.h>
#include <semaphore.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/timerfd.h>
#include <threads.h>
#include <time.h>
#include <unistd.h>
static struct timespec in(clockid_t clock, int64_t ms) {
  struct timespec at;
  clock_gettime(clock, &at);
  int64_t ns = at.tv_nsec + ms * 1000000;
  return (struct timespec){at.tv_sec + ns / 1000000000, ns % 1000000000};
}
static int64_t now(void) {
  struct timespec at = in(CLOCK_MONOTONIC, 0);
  return at.tv_sec * 1000000000 + at.tv_nsec;
}
static int timer(clockid_t clock, int flags, struct timespec due) {
  uint64_t count;
  struct itimerspec setting = {{0, 0}, due};
  int file = timerfd_create(clock, 0);
  return timerfd_settime(file, flags, &setting, NULL) || read(file, &count, sizeof count) != sizeof count;
}
#define WAITS(what, expected) do { \
    int64_t since = now(); \
    int result = (what); \
    int64_t ms = (now() - since) / 1000000; \
    if (result != (expected) || ms < 49) printf("%s: %d after %d ms\\n", #what, result, (int)ms); \
  } while (0)
// The deadline is set after the measurement has begun. Otherwise a pre-emption would shorten the wait.
#define WAITS_UNTIL_DUE(clock, what, expected) WAITS((due = in(clock, 50), what), expected)
int main(void) {
  struct timespec due, short_time = {0, 50000000};
  pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
  pthread_cond_t wall = PTHREAD_COND_INITIALIZER, monotonic;
  pthread_condattr_t attributes;
  sem_t semaphore;
  pthread_condattr_init(&attributes);
  pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
  pthread_cond_init(&monotonic, &attributes);
  sem_init(&semaphore, 0, 0);
  pthread_mutex_lock(&mutex);
  mtx_t plain;
  cnd_t news;
  mtx_init(&plain, mtx_timed);
  cnd_init(&news);
  mtx_lock(&plain);
  WAITS(nanosleep(&short_time, NULL), 0);
  WAITS(usleep(50000), 0);
  WAITS(clock_nanosleep(CLOCK_MONOTONIC, 0, &short_time, NULL), 0);
  for (int round = 0; round < 2; round++) {
    clockid_t clock = round == 0 ? CLOCK_MONOTONIC : CLOCK_REALTIME;
    WAITS_UNTIL_DUE(clock, clock_nanosleep(clock, TIMER_ABSTIME, &due, NULL), 0);
    WAITS_UNTIL_DUE(clock, pthread_cond_timedwait(round == 0 ? &monotonic : &wall, &mutex, &due), 110);
    WAITS(timer(clock, 0, short_time), 0);
    WAITS(timer(clock, TFD_TIMER_ABSTIME, in(clock, 50)), 0);
  }
  WAITS_UNTIL_DUE(CLOCK_REALTIME, sem_timedwait(&semaphore, &due), -1);
  WAITS_UNTIL_DUE(CLOCK_REALTIME, pthread_mutex_timedlock(&mutex, &due), 110);
  WAITS_UNTIL_DUE(CLOCK_REALTIME, mtx_timedlock(&plain, &due), thrd_timedout);
  WAITS_UNTIL_DUE(CLOCK_REALTIME, cnd_timedwait(&news, &plain, &due), thrd_timedout);
  for (int round = 0; round < 2; round++) {
    clockid_t clock = round == 0 ? CLOCK_MONOTONIC : CLOCK_REALTIME;
    WAITS_UNTIL_DUE(clock, pthread_cond_clockwait(&wall, &mutex, clock, &due), 110);
    WAITS_UNTIL_DUE(clock, sem_clockwait(&semaphore, clock, &due), -1);
  }
  printf("at %lld\\n", (long long)time(NULL));
}
`;

/** The same in Python. Since 3.11, time.sleep waits for an absolute monotonic deadline. */
const waitsInPython = `
import asyncio, queue, threading, time
def waits(name, what):
    since = time.monotonic()
    try:
        what()
    except queue.Empty:
        pass
    except Exception as error:
        print(name, repr(error))
    if time.monotonic() - since < 0.049:
        print(name, 'did not wait')
held = threading.Lock()
held.acquire()
waits('sleep', lambda: time.sleep(0.05))
waits('Event.wait', lambda: threading.Event().wait(0.05))
waits('Queue.get', lambda: queue.Queue().get(timeout=0.05))
waits('Lock.acquire', lambda: held.acquire(timeout=0.05))
waits('asyncio.sleep', lambda: asyncio.run(asyncio.sleep(0.05)))
fired = threading.Event()
def fire():
    threading.Timer(0.05, fired.set).start()
    if not fired.wait(60):
        print('no timer')
waits('Timer', fire)
print('at', int(time.time()))
`;

/** The same in Node. */
const waitsInNode = `
const since = performance.now();
setTimeout(() => {
  if (performance.now() - since < 49) console.log('setTimeout did not wait');
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
  if (performance.now() - since < 98) console.log('Atomics.wait did not wait');
  console.log('at', Math.floor(Date.now() / 1000));
}, 50);
`;

const hourMs = 3_600_000;
/** Much more than a program takes on a busy machine, much less than an hour. */
const slackMs = 600_000;

describe('under libfaketime', function () {
  this.timeout(60_000);
  let folder = '';
  beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'ordeal-faketime-'))));
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  function written(name: string, text: string): string {
    const file = join(folder, name);
    writeFileSync(file, text);
    return file;
  }

  /** Asserts that the program waits normally and that its clock is an hour ahead. */
  async function mustWait(command: string, ...args: string[]): Promise<void> {
    const program = { clock: { preload: await prepareFaketime(folder) } };
    const clock = new NodeClock(folder);
    clock.setTarget(hourMs, program);
    const env = { ...process.env, ...clock.environment(program) };
    const lines = execFileSync(command, args, { env, timeout: 50_000 }).toString().trim().split('\n');
    const at = Number(/^at (\d+)$/.exec(lines.pop() ?? '')?.[1]);
    assert.deepEqual(lines, []);
    assert.ok(Math.abs(at * 1000 - Date.now() - hourMs) < slackMs);
  }

  it('C programs wait as usual, but see a shifted wall clock', async function () {
    needs(this, missingForFaketime());
    const program = join(folder, 'waits');
    execFileSync('cc', ['-o', program, written('waits.c', waitsInC), '-lpthread']);
    await mustWait(program);
  });

  it('Python programs wait as usual, but see a shifted wall clock', async function () {
    needs(this, [...missingForFaketime(), ...missingProgram('python3')]);
    await mustWait('python3', written('waits.py', waitsInPython));
  });

  it('Node programs wait as usual, but see a shifted wall clock', async function () {
    needs(this, missingForFaketime());
    await mustWait(process.execPath, written('waits.cjs', waitsInNode));
  });

  it('a program that uses jemalloc starts', async function () {
    needs(this, [...missingForFaketime(), ...missingProgram('redis-server')]);
    const program = { clock: { preload: await prepareFaketime(folder) } };
    const env = { ...process.env, ...new NodeClock(folder).environment(program) };
    assert.match(execFileSync('redis-server', ['--version'], { env, timeout: 50_000 }).toString(), /v=\d/);
  });

  it('a Go program is recognized, even if it is linked dynamically', function () {
    needs(this, missingProgram('etcd'));
    const programs = [findProgram('etcd') ?? '', process.execPath, written('script', '#!/bin/sh')];
    assert.deepEqual(programs.map(isGoProgram), [true, false, false]);
  });

  it('nothing is preloaded from a path that contains a space', async function () {
    needs(this, missingForFaketime());
    const split = join(folder, 'two words');
    mkdirSync(split);
    assert.doesNotMatch(await prepareFaketime(split), /\s/);
    const { TMPDIR } = process.env;
    process.env['TMPDIR'] = split;
    try {
      await assert.rejects(prepareFaketime(split), UsageError);
    } finally {
      if (TMPDIR === undefined) delete process.env['TMPDIR'];
      else process.env['TMPDIR'] = TMPDIR;
    }
  });

  it('missing prerequisites are listed with their install commands', () => {
    const path = process.env['PATH'];
    process.env['PATH'] = folder;
    try {
      const lacking = missingForFaketime();
      assert.ok(lacking.includes(isLinux ? 'a C compiler (apt-get install gcc libc6-dev)' : 'Linux'));
    } finally {
      process.env['PATH'] = path;
    }
  });
});
