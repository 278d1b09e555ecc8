/** etcd and Redis in virtual time: safe configurations pass, and the known anomalies shrink and replay exactly. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { SimFailure, SimResult } from '../../harness/campaign/result.ts';
import { npmRun } from '../command.ts';
import { missingProgram } from '../programs.ts';
import { simulate } from './runs.ts';
import { further, type Outcome, type Unit } from './unit.ts';

type Server = 'etcd' | 'redis-server';

const limitSeconds = 1800;

function passes(server: Server, flags: string, first: number, count: number): Unit {
  return {
    name: `simulated seeds ${first} to ${first + count - 1} are clean: ${flags}`,
    seconds: (server === 'etcd' ? 4 : 2) * count,
    isFurther: true,
    lacking: () => [...missingProgram(server), ...missingProgram('cc')],
    run: async () => {
      const args = `${flags} --seeds ${count} --seed ${first}`.split(' ');
      const { seeds, operations, failures, unknown } = await simulate(args, limitSeconds);
      const figure = `${seeds} seeds, ${operations} operations, ${failures.length} failures, ${unknown} unknown`;
      return { passed: seeds === count && failures.length === 0 && unknown === 0, figure };
    },
  };
}

function violates(server: Server, flags: string, kind: string): Unit {
  return {
    name: `a simulated failure shrinks and replays exactly: ${flags}`,
    seconds: 150,
    lacking: () => [...missingProgram(server), ...missingProgram('cc')],
    run: () => {
      const out = mkdtempSync(join(tmpdir(), 'ordeal-long-'));
      return shrinkAndReplay(flags, kind, out).finally(() => rmSync(out, { recursive: true, force: true }));
    },
  };
}

async function shrinkAndReplay(flags: string, kind: string, out: string): Promise<Outcome> {
  const found = await firstFailure(`${flags} --profile partition --seeds 5 --seed 1`.split(' '), out);
  if (found?.folder === undefined || found.shrunk === undefined)
    return { passed: false, figure: 'not found' };
  const history = historyIn(found.folder);
  const replayed = await firstFailure(['--replay', found.folder, '--exact'], out);
  const isExact = replayed?.folder !== undefined && historyIn(replayed.folder) === history;
  const { faults, operations } = found.shrunk;
  return {
    passed: found.kind === kind && operations <= 20 && isExact,
    figure: `${found.kind} with ${faults} faults and ${operations} operations; the replay ${isExact ? 'is exact' : 'differs'}`,
  };
}

export async function firstFailure(args: readonly string[], out: string): Promise<SimFailure | undefined> {
  const { stdout } = await npmRun('sim', [...args, '--json', '--out', out], limitSeconds);
  return (JSON.parse(stdout) as SimResult).failures[0];
}

export function historyIn(folder: string): string {
  return readFileSync(join(folder, 'history.jsonl'), 'utf8');
}

export const simulatedServerUnits: readonly Unit[] = [
  violates('etcd', '--system etcd --set reads=serializable --guarantee linearizable', 'linearizable'),
  further(violates('redis-server', '--system redis', 'no-lost-writes')),
  passes('etcd', '--system etcd', 1, 50),
  passes('etcd', '--system etcd', 51, 50),
  passes('redis-server', '--system redis --set wait=2', 1, 20),
];
