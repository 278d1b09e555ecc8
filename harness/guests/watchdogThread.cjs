/** The thread of watchdog.ts. It is plain CommonJS, which starts fastest. */
const { writeSync } = require('node:fs');
const threads = require('node:worker_threads');

/** @type {{ shared: Int32Array, limits: typeof import('./watchdog.ts').guestLimits, descriptor: number }} */
// oxlint-disable-next-line typescript/no-unsafe-assignment -- The comment above gives its type.
const { shared, limits, descriptor } = threads.workerData;
const intervalMs = 50;
const placeMs = 5000;

const cpuMs = () => (process.cpuUsage().user + process.cpuUsage().system) / 1000;

/** @param {import('./watchdog.ts').WatchdogReport['kind']} kind */
function killProcess(kind) {
  const node = Atomics.load(shared, 1);
  try {
    if (node < 0) askForPlace();
    writeSync(descriptor, `\nwatchdog: ${kind} n${node}\n`);
  } finally {
    process.kill(process.pid, 'SIGKILL');
  }
}

/** Lets the main thread name the line of a test function. The inspector interrupts running JavaScript, and opens no port for that. */
function askForPlace() {
  if (!process.features.inspector) return;
  const session = new (process.getBuiltinModule('node:inspector').Session)();
  session.connectToMainThread();
  session.post('Runtime.evaluate', { expression: "globalThis[Symbol.for('ordeal.writePlace')]()" });
  Atomics.wait(shared, 4, 0, placeMs);
}

let seen = { step: 0, cpuMs: 0, ticks: 0, grownBytes: 0 };
setInterval(() => {
  const step = Atomics.load(shared, 0);
  const grownBytes = process.memoryUsage.rss() - Atomics.load(shared, 2) * 1024;
  if (step !== 0 && grownBytes > limits.memoryBytes) killProcess('out-of-memory');
  const isRemote = Atomics.load(shared, 3) === 1;
  if (step === 0 || step !== seen.step) seen = { step, cpuMs: cpuMs(), ticks: 0, grownBytes };
  else if (
    (!isRemote && cpuMs() - seen.cpuMs > Atomics.load(shared, 6)) ||
    (Atomics.load(shared, 5) === 0 && ++seen.ticks * intervalMs > limits.stepWallMs)
  )
    killProcess(grownBytes - seen.grownBytes > limits.stepBytes ? 'out-of-memory' : 'endless-loop');
}, intervalMs);
