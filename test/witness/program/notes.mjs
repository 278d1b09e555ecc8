// What a witness prints: one JSON line for each thing that it experiences, with the time of the machine's monotonic clock.
import { writeSync } from 'node:fs';

export const everyMs = 50;
export const nowMs = () => Number(process.hrtime.bigint() / 1000n) / 1000;

export function note(saw, fields = {}) {
  writeSync(1, `${JSON.stringify({ saw, ms: nowMs(), ...fields })}\n`);
}

/** Shows that a process runs, and what its wall clock says. After SIGTERM it goes on for `shutdownMs`. */
export function live(who, shutdownMs) {
  note('start', { who });
  setInterval(() => note('tick', { who, wallMs: Date.now() }), everyMs);
  process.on('SIGTERM', () => {
    note('sigterm', { who });
    setTimeout(() => {
      note('finished', { who });
      process.exit(0);
    }, shutdownMs);
  });
}
