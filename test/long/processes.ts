/** Runs of Raft on real processes, with checks beyond their verdict. */
import { realRun, seededRuns, seedRange } from './runs.ts';
import { further, type Outcome, type Unit } from './unit.ts';

/** The default run: valid, in time, with the leader hit. It has the machine to itself, because duration and throughput are checked. */
function defaultRun(seed: number): Unit {
  return {
    name: `the default run is valid and in time (seed ${seed})`,
    seconds: 42,
    run: async () => {
      // The first run after an edit also compiles the nodes.
      await realRun(['--model', 'raft', '--faults', 'none'], 1);
      const run = await realRun(['--model', 'raft', '--seed', String(seed)], 30);
      const { valid, operations, overSeconds, probes } = run;
      const changes = probes['leader-changes'] ?? 0;
      return {
        passed: valid === true && overSeconds <= 8 && operations.ok >= 2000 && changes >= 1,
        figure: `${valid}, ${operations.ok} ok, ${changes} leader changes, +${overSeconds.toFixed(1)} s`,
      };
    },
  };
}

/** Membership changes on real processes. A run may miss some of the faults, so the ten are one unit. */
const memberRuns: Unit = {
  name: 'ten runs whose members change, lose their disks and restart all at once are valid',
  seconds: 190,
  cores: 1,
  run: async () => {
    const names = ['membership', 'rejoin-empty', 'restart-all', 'partition'];
    const flags = ['--model', 'raft', '--faults', names.join(','), '--fault-interval', '2'];
    const runs = await seededRuns(seedRange(1, 10), (seed) =>
      realRun([...flags, '--seed', String(seed)], 12),
    );
    const lines = runs.map(({ seed, valid, operations }) => `seed ${seed}: ${valid}, ${operations.ok} ok`);
    const idle = names.filter((name) => !runs.some(({ faults }) => faults[name]?.effective));
    if (idle.length > 0) lines.push(`never effective: ${idle.join(', ')}`);
    return {
      passed: runs.every(({ valid }) => valid === true) && idle.length === 0,
      figure: lines.join('; '),
    };
  },
};

/** A leader that serves reads locally is caught by isolating it; the same seeds with ReadIndex are clean. */
const staleReads: Unit = {
  name: 'stale leader reads are found, ReadIndex is clean',
  seconds: 100,
  run: async (): Promise<Outcome> => {
    const raft = ['--model', 'raft', '--guarantee', 'linearizable', '--faults', 'partition,pause'];
    const lines: string[] = [];
    let found = 0;
    let passed = true;
    for (const seed of [1, 2, 3, 4]) {
      const leader = ['--set', 'reads=leader', '--set', 'checkQuorum=off', ...raft, '--seed', String(seed)];
      const readIndex = ['--set', 'reads=read-index', ...raft, '--seed', String(seed)];
      const [broken, clean] = await Promise.all([realRun(leader, 15), realRun(readIndex, 15)]);
      if (broken.code === 1 && (broken.checkers['linearizable']?.anomalies.length ?? 0) > 0) found++;
      passed &&= clean.code === 0;
      lines.push(`seed ${seed}: leader ${broken.valid}, read-index ${clean.valid}`);
    }
    return { passed: passed && found >= 1, figure: `found in ${found} of 4; ${lines.join('; ')}` };
  },
};

export const processUnits: readonly Unit[] = [
  defaultRun(1),
  ...[...seedRange(2, 6).map(defaultRun), memberRuns, staleReads].map(further),
];
