/** Finds the log file of a storage node, from which its reads are served if it has no route for them. */
import { closeSync, constants, fstatSync, openSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import type { NodeId } from '../../base/ids.ts';
import { orElse } from '../../base/orElse.ts';
import { LogReads } from '../../client/logReads.ts';
import { escribirProfile } from '../../client/profiles/escribir.ts';
import type { Manifest } from '../../contract/submission.ts';
import type { OptionValues } from '../../contract/system.ts';

/** The running nodes, in either runtime. */
export interface LoggingNodes {
  envOf(node: NodeId): Readonly<Record<string, string>> | undefined;
  /** A file in the node's working directory. Empty if there is none. */
  textOf(node: NodeId, name: string): string;
}

/** Far more than a run writes. */
const bytesMax = 16 * 2 ** 20;

/** Undefined if the program has another API, or if it is unknown whose log answers a read. */
export function logReadsOf(
  { api, proxy }: Manifest,
  options: OptionValues,
  nodes: LoggingNodes,
): LogReads | undefined {
  const { profile, operations = {} } = typeof api === 'object' ? api : { profile: api };
  if (profile !== escribirProfile.name || operations['read'] !== undefined || proxy !== undefined)
    return undefined;
  // After a failover, a log may hold writes that the new leader discards.
  if (options['failover'] !== 'none') return undefined;
  const logOf = (node: NodeId): string => {
    const env = nodes.envOf(node) ?? {};
    const name = env['ARCHIVO_LOG'] ?? `log_${env['NODE_ID']}.txt`;
    // The manifest is untrusted, so the name must not lead out of the folder.
    return name === basename(name) ? nodes.textOf(node, name) : '';
  };
  return new LogReads(logOf, options['reads'] === 'any');
}

/** Empty for what an untrusted program may have put in its place: a link, a named pipe or a huge file. */
export function readLogFile(path: string): string {
  return orElse(() => {
    const file = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
    try {
      const stats = fstatSync(file);
      return stats.isFile() && stats.size <= bytesMax ? readFileSync(file, 'utf8') : '';
    } finally {
      closeSync(file);
    }
  }, '');
}
