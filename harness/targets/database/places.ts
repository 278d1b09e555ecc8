/** Builds the `DatabaseNode` objects that are passed to a definition. */
import { join } from 'node:path';
import { nodeId } from '../../../nodes/kernel/ids.ts';
import type { RunConfig } from '../../contract/config.ts';
import { HarnessError } from '../../contract/exit.ts';
import type { Job, JobEnd } from '../../runtime/process/job.ts';
import { NotStarted } from '../../runtime/process/readiness.ts';
import { tailOf } from '../../runtime/process/tailOf.ts';
import type { Wiring } from '../../runtime/process/wiring.ts';
import { systemPath } from '../../runtime/netns/systemPath.ts';
import type { Database, DatabaseNode } from './database.ts';
import { whereIs } from './installed.ts';

interface Places {
  readonly database: Database;
  readonly config: Pick<RunConfig, 'nodes' | 'options' | 'concurrency'>;
  /** The run folder, as an absolute path. */
  readonly folder: string;
  readonly wiring: Wiring;
  readonly runJob: (job: Job) => Promise<JobEnd>;
  readonly signal: AbortSignal;
}

const jobMs = 60_000;

export function nodesOf(places: Places): readonly DatabaseNode[] {
  const { database, config, folder, wiring } = places;
  const numbers = Array.from({ length: config.nodes }, (_, at) => at + 1);
  const addresses = numbers.map((number) => wiring.hostOf(nodeId(number)));
  return numbers.map((number) => ({
    number,
    address: wiring.hostOf(nodeId(number)),
    port: database.port,
    folder: join(folder, 'nodes', nodeId(number), 'data'),
    addresses,
    options: config.options,
    clients: config.concurrency,
    program: (name) => pathOf(database, name),
    run: (command) => runAt(number, command, places),
  }));
}

async function runAt(
  number: number,
  command: readonly string[],
  { database, folder, wiring, runJob, signal }: Places,
): Promise<void> {
  const node = nodeId(number);
  const place = join(folder, 'nodes', node);
  const output = join(place, 'prepare.log');
  const entering = (await wiring.network?.enter(node, database.port)) ?? [];
  const end = await runJob({
    name: `${node} prepares`,
    command: [...entering, ...command],
    workingDirectory: join(place, 'data'),
    env: { PATH: systemPath(), HOME: join(place, 'data') },
    output,
    timeoutMs: jobMs,
    signal,
  });
  if (end.kind === 'exited' && end.exit.code === 0) return;
  throw new NotStarted(`${command.join(' ')} failed on ${node}:\n${tailOf(output)}`);
}

function pathOf({ programs, name }: Database, wanted: string): string {
  const program = programs.find((one) => one.name === wanted);
  const path = program === undefined ? null : whereIs(program);
  if (path === null)
    throw new HarnessError(`${wanted} is not installed, or is not listed in the "programs" of ${name}`);
  return path;
}
