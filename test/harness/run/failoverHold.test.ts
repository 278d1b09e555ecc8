import assert from 'node:assert/strict';
import type { ScheduleEntry } from '../../../harness/contract/schedule.ts';
import {
  FailoverHold,
  holdMaxMs,
  type FailoverHoldOptions,
} from '../../../harness/run/leader/failoverHold.ts';

const timeLimitMs = 1000;
const entry: ScheduleEntry = {
  id: 7,
  fault: 'kill',
  atMs: timeLimitMs,
  durationMs: 60_000,
  params: { outlastsLeaderMs: 2000 },
  seed: '',
};
const observed = { isNamed: true, isKnown: true, changes: 0 };
const roles = { app: ['n2'], db: ['n1'] } as const;
const aimedAt = (role: string, id: number): ScheduleEntry => ({
  ...entry,
  id,
  params: { ...entry.params, role },
});

type Step = (hold: FailoverHold) => void;

const timeLimit: Step = (hold) => hold.untilMs(timeLimitMs);

function nemesis(f: string, atMs: number, more: object = {}): Step {
  return (hold) => hold.onEvent({ f, value: { entry: 7, ...more } }, atMs);
}

function newLeader(atMs: number, ...activeFaults: string[]): Step {
  return (hold) => hold.onLeaderChange(activeFaults, atMs);
}

interface Row {
  readonly options?: Partial<FailoverHoldOptions>;
  readonly steps: readonly Step[];
  readonly calls: readonly string[];
  /** When the workload may end. */
  readonly endMs: number;
}

const started = [timeLimit, nemesis('start-kill', 1000)];
const held = { calls: ['start 7'], endMs: Infinity };
const skipped = { calls: [], endMs: timeLimitMs };

const rows: Readonly<Record<string, Row>> = {
  'prolongs the run while the leader stays': { steps: started, ...held },
  'outlasts the change of leader, and gives the old leader as long to return': {
    steps: [...started, newLeader(1500, 'kill'), newLeader(1600, 'kill'), nemesis('stop-kill', 3500)],
    calls: ['start 7', 'end 7 at 3500', 'replaced'],
    endMs: 6000,
  },
  'does not count a change of leader from before it took effect, and limits the time to return': {
    steps: [timeLimit, newLeader(1005), nemesis('start-kill', 1010), nemesis('stop-kill', 61_000)],
    calls: ['start 7', 'kept'],
    endMs: 71_000,
  },
  'ignores the events of other entries': {
    steps: [nemesis('stop-kill', 900), ...started, nemesis('stop-kill', 1200, { entry: 3 })],
    ...held,
  },
  'has no outcome if it could not be injected': {
    steps: [
      timeLimit,
      nemesis('start-kill', 1010, { problems: ['no such process'] }),
      nemesis('stop-kill', 1100),
    ],
    calls: ['start 7'],
    endMs: 1010,
  },
  'has no outcome if it had no target': {
    steps: [timeLimit, nemesis('unavailable-kill', 1010)],
    calls: ['start 7'],
    endMs: 1010,
  },
  'is skipped after a failover under the same fault alone': {
    steps: [newLeader(500, 'kill', 'kill'), timeLimit],
    ...skipped,
  },
  'is still needed after a failover under several faults': {
    steps: [newLeader(500, 'kill', 'pause'), timeLimit],
    ...held,
  },
  'is still needed after a failover under another fault, or under none': {
    steps: [newLeader(400, 'pause'), newLeader(500), timeLimit],
    ...held,
  },
  'is cut off by a shorter time limit': {
    options: { entries: [{ ...entry, atMs: timeLimitMs + 1 }] },
    steps: [timeLimit],
    ...skipped,
  },
  'is skipped if no leader is known': {
    options: { leaders: { target: null, observed: { ...observed, isKnown: false } } },
    steps: [timeLimit],
    ...skipped,
  },
  'is the first whose role has the leader': {
    options: { entries: [aimedAt('app', 6), aimedAt('db', 7), { ...entry, id: 8 }] },
    steps: [timeLimit],
    ...held,
  },
  'may have any role while nobody leads': {
    options: { entries: [aimedAt('app', 7)], leaders: { target: null, observed } },
    steps: [timeLimit],
    ...held,
  },
  'is out of reach if no role has the leader': {
    options: { entries: [aimedAt('app', 7), aimedAt('cache', 8)] },
    steps: [timeLimit],
    calls: ['out-of-reach'],
    endMs: timeLimitMs,
  },
};

describe('a held fault', () => {
  for (const [title, row] of Object.entries(rows))
    it(title, () => {
      const calls: string[] = [];
      const hold = new FailoverHold({
        entries: [entry],
        roles,
        leaders: { target: 'n1', observed },
        start: ({ id }) => calls.push(`start ${id}`),
        endAt: (id, endMs) => calls.push(`end ${id} at ${endMs}`),
        record: (outcome) => calls.push(outcome),
        ...row.options,
      });
      for (const step of row.steps) step(hold);
      assert.deepEqual(calls, row.calls);
      const lastMs = Math.min(row.endMs, 1e6) - 1;
      assert.equal(hold.untilMs(lastMs), lastMs + 100);
      assert.equal(hold.untilMs(lastMs + 1) === null, row.endMs < Infinity);
    });

  it('may prolong a run by its duration and the time to return', () => {
    const timed = { ...entry, durationMs: 90_000, params: {} };
    assert.deepEqual([holdMaxMs([timed]), holdMaxMs([timed, entry])], [0, 70_000]);
  });
});
