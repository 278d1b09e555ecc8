/** Where a submission serves its state: at the route that its manifest declares, or through its adapter. */
import type { Adapter } from '../../contract/adapter.ts';
import { message } from '../../contract/messages/index.ts';
import { stateCall, type StateSource } from '../../contract/state.ts';
import type { Manifest } from '../../contract/submission.ts';
import { implementsRaft } from '../../contract/system.ts';
import type { RaftState } from '../../contract/trace.ts';
import type { LogExtent } from '../../contract/watcher.ts';
import { readRaft } from '../../run/state/raftFields.ts';
import { baseModelNamed } from './noModel.ts';

/** The route takes precedence. Undefined if there is neither. */
export function stateSourceOf(
  { state, model, durable }: Manifest,
  adapter: Adapter<unknown> | undefined,
): StateSource | undefined {
  if (state === undefined && adapter?.state === undefined) return undefined;
  const { path, atomic, ...names } = typeof state === 'object' ? state : { path: state, atomic: false };
  return {
    request: path === undefined ? stateCall : { method: 'GET', path },
    name: path === undefined ? message('adapter-state') : `GET ${path}`,
    ...(atomic === true && { isAtomic: true }),
    ...(implementsRaft(baseModelNamed(model)) && {
      raft: { read: (json) => readRaft(json, names), isDurable: durable !== false },
      logExtent: (_, raft) => logExtentOf(raft),
    }),
  };
}

/** Only a program that takes snapshots gives `logFrom`. */
function logExtentOf({ log, logFrom }: RaftState = {}): LogExtent | undefined {
  if (log === undefined || logFrom === undefined) return undefined;
  return { compactedTo: logFrom - 1, lastIndex: logFrom - 1 + log.length };
}
