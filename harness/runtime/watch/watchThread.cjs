/** The thread of processWatch.ts. Every worker starts it, so it is plain CommonJS, and loads few of Node's modules. */
const { readdirSync, readFileSync, writeSync } = require('node:fs');
const threads = require('node:worker_threads');

/** @typedef {import('./processWatch.ts').WatchedHook} WatchedHook */

/** @type {import('./processWatch.ts').ThreadData} */
// oxlint-disable-next-line typescript/no-unsafe-assignment -- The comment above gives its type.
const { shared, slots } = threads.workerData;
const intervalMs = 100;
/** How long a hook blocks before Ctrl-C stops waiting for it. */
const ctrlCAfterMs = 2_000;
/** How long the main thread gets to exit by itself. It cannot if it is stuck in a system call or in native code. */
const exitMs = 5_000;
/** A loop of `await`s spends most of its time between callbacks, where no hook is running. */
const hookShareMin = 0.05;

/** @type {Map<number, WatchedHook>} */
const hooks = new Map();
/** @type {number | undefined} */
let parent;

threads.parentPort?.on('message', (/** @type {import('./processWatch.ts').ToThread} */ message) => {
  if (message.kind === 'parent') parent = message.pid;
  else hooks.set(message.hook, message);
});

/** The stretch without progress in which a hook was last seen. */
let stall = { progress: NaN, ms: 0, inHookMs: 0, allowsCtrlC: false };
let clock = 0;
let isEnding = false;

setInterval(() => {
  if (parent !== undefined && process.ppid !== parent) die();
  if (!isEnding) watchHooks();
}, intervalMs);

function watchHooks() {
  const hook = Atomics.load(shared, slots.hook);
  const progress = Atomics.load(shared, slots.progress);
  const watched = hooks.get(hook);
  if (progress !== stall.progress) {
    if (watched === undefined) return;
    stall = { progress, ms: 0, inHookMs: 0, allowsCtrlC: false };
    clock = ownClockMs();
    return;
  }
  const before = clock;
  clock = ownClockMs();
  // A long gap between two ticks means that the process was suspended.
  const passedMs = Math.min(clock - before, 2 * intervalMs);
  stall.ms += passedMs;
  if (watched === undefined) return;
  stall.inHookMs += passedMs;
  if (stall.ms > watched.deadlineMs && stall.inHookMs > hookShareMin * stall.ms) void end(hook, watched);
  else if (stall.ms > ctrlCAfterMs && watched.isCommand && !stall.allowsCtrlC) {
    stall.allowsCtrlC = true;
    void callMainThread('allowCtrlC()');
  }
}

/** Stands still while the main thread waits for a processor, which only Linux reports. */
function ownClockMs() {
  const [, waitedNs = 0] = textOf('/proc/self/schedstat').split(' ');
  return performance.now() - Number(waitedNs) / 1e6;
}

/**
 * Only the main thread can choose the exit code, run exit handlers and see the hook's stack.
 * @param {number} hook
 * @param {WatchedHook} watched
 */
async function end(hook, { descriptor, prefix, message }) {
  isEnding = true;
  setTimeout(() => {
    try {
      writeSync(descriptor, `${prefix}${message}\n`);
    } finally {
      die();
    }
  }, exitMs);
  await callMainThread(`exitBlocked(${hook})`);
  // This also ends a call such as `execSync`, during which the main thread runs no JavaScript.
  for (const pid of descendantsInGroup()) kill(pid);
  Atomics.store(shared, slots.isSwept, 1);
  Atomics.notify(shared, slots.isSwept);
}

/**
 * The inspector interrupts running JavaScript. It opens no port for this.
 * @param {string} call
 */
async function callMainThread(call) {
  // Node can be built without it.
  if (!process.features.inspector) return;
  const session = new (await import('node:inspector')).Session();
  session.connectToMainThread();
  session.post('Runtime.evaluate', { expression: `globalThis[Symbol.for('ordeal.watch')].${call}` });
  session.disconnect();
}

function die() {
  // No group has this number unless this process leads it.
  kill(-process.pid);
  kill(process.pid);
}

/** @param {number} pid */
function kill(pid) {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // It is gone already.
  }
}

/** Leaves out the supervisor, which has a group of its own and must live to kill the nodes. */
function descendantsInGroup() {
  const all = processes();
  const ownGroup = all.find(({ pid }) => pid === process.pid)?.group;
  /** @type {(ancestor: number) => number[]} */
  const below = (ancestor) =>
    all.flatMap(({ pid, ppid, group }) =>
      ppid === ancestor && group === ownGroup ? [pid, ...below(pid)] : [],
    );
  return below(process.pid);
}

function processes() {
  const { spawnSync } = require('node:child_process');
  const table =
    process.platform === 'linux'
      ? readdirSync('/proc')
          .filter((name) => /^\d+$/.test(name))
          .map((pid) => textOf(`/proc/${pid}/stat`).replace(/ \(.*\) \S/s, ''))
          .join('\n')
      : String(spawnSync('/bin/ps', ['-A', '-o', 'pid=', '-o', 'ppid=', '-o', 'pgid=']).stdout);
  return [...table.matchAll(/^ *(\d+) +(\d+) +(\d+)/gm)].map(([, pid, ppid, group]) => ({
    pid: Number(pid),
    ppid: Number(ppid),
    group: Number(group),
  }));
}

/** @param {string} file */
function textOf(file) {
  try {
    return readFileSync(file, 'latin1');
  } catch {
    return '';
  }
}
