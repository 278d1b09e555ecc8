/** The roles of a cluster, and the node objects that are passed to their definitions. */
import { join } from 'node:path';
import { nodeId, type NodeId } from '../../base/ids.ts';
import type { OptionValues } from '../../contract/system.ts';
import { choose } from '../../text/choice.ts';
import { HarnessError } from '../../contract/exit.ts';
import type { Job, JobEnd } from '../../runtime/process/job.ts';
import { NotStarted } from '../../runtime/process/readiness.ts';
import { tailOf } from '../../runtime/process/tailOf.ts';
import type { Wiring } from '../../runtime/process/wiring.ts';
import { systemPath } from '../../runtime/netns/systemPath.ts';
import type { Database, DatabaseNode } from './database.ts';
import { whereIs } from './installed.ts';

/** A group of nodes that run the same server. A database has one role; a user's test may have several. */
export interface Role {
  readonly name: string;
  readonly database: Database;
  readonly count: number;
  readonly options: OptionValues;
}

/** `number` and `addresses` are relative to the node's role, so that a definition is independent of other roles. */
export interface RoleNode extends DatabaseNode {
  readonly name: NodeId;
  readonly role: string;
  readonly url: string;
  urlOf(role: string): string;
  nodesOf(role: string): readonly RoleNode[];
}

interface ClusterLayout {
  readonly roles: readonly Role[];
  readonly clients: number;
  /** The run folder, as an absolute path. */
  readonly folder: string;
  readonly wiring: Wiring;
  readonly runJob: (job: Job) => Promise<JobEnd>;
  readonly signal: AbortSignal;
}

const jobTimeoutMs = 60_000;

/** The nodes of all roles, in order. */
export function nodesOf(layout: ClusterLayout): readonly RoleNode[] {
  const { roles, clients, folder, wiring } = layout;
  const nodesInRole = (name: string): readonly RoleNode[] => {
    choose('role', roles, name);
    return nodes.filter(({ role }) => role === name);
  };
  let lastNumber = 0;
  const nodes = roles.flatMap(({ name: role, database, count, options }) => {
    const names = Array.from({ length: count }, () => nodeId(++lastNumber));
    const addresses = names.map((name) => wiring.hostOf(name));
    return names.map((name, at): RoleNode => {
      const [address, { port }] = [wiring.hostOf(name), database];
      return {
        ...{ name, role, number: at + 1, address, port, addresses, options, clients },
        url: database.url?.(`${address}:${port}`) ?? `http://${address}:${port}`,
        folder: join(folder, 'nodes', name, 'data'),
        urlOf: (other) => nodesInRole(other)[0]?.url ?? '',
        nodesOf: nodesInRole,
        program: (wanted) => pathOf(database, wanted),
        run: (command) => runAt(name, port, command, layout),
      };
    });
  });
  return nodes;
}

async function runAt(
  node: NodeId,
  port: number,
  command: readonly string[],
  { folder, wiring, runJob, signal }: ClusterLayout,
): Promise<void> {
  const nodeFolder = join(folder, 'nodes', node);
  const output = join(nodeFolder, 'prepare.log');
  const enterPrefix = (await wiring.network?.enter(node, port)) ?? [];
  const end = await runJob({
    name: `${node} prepares`,
    command: [...enterPrefix, ...command],
    workingDirectory: join(nodeFolder, 'data'),
    env: { PATH: systemPath(), HOME: join(nodeFolder, 'data') },
    output,
    timeoutMs: jobTimeoutMs,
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
