/** Steps that the tests of the units without a leader share. These units have three nodes, and the same conditions. */
import { message } from '../../contract/messages/index.ts';
import type { OperationStep, Start, Step, Stop, Wait } from '../directedTest.ts';
import { marginMs, readsWithin, within } from './outages.ts';

export const nodes: readonly number[] = [1, 2, 3];

/** The next node, in a ring. */
export function after(node: number): number {
  return (node % nodes.length) + 1;
}

/** In modes `reset` and `drop`, a request fails at once. In modes `hold` and `silent` it gets no response, and in `hold` it arrives later. */
export function isolate(node: number, mode: Start['mode'] = 'reset'): Start {
  return { start: 'partition', nodes: [node], mode, as: `isolate-${node}` };
}

export function rejoin(node: number): Stop {
  return { stop: 'partition', as: `isolate-${node}` };
}

export const isolateAll: readonly Step[] = [isolate(1), isolate(2)];
export const heal: Stop = { stop: 'partition' };

/** The limit for one response to a client. */
export const inTime = within(5);

/** For a request that any node has to serve. A test that is not about availability sets no deadline. */
export const served = {
  expect: 'answer',
  since: message('responds-alone'),
} as const satisfies Partial<OperationStep>;

const agreementSeconds = 10;
/** Connected nodes have to agree by the statement's deadline. */
export const agreesInTime = readsWithin(agreementSeconds);
/** For the tests of other requirements, so that slow synchronization is paid for once. */
export const agreesAtLast = readsWithin(60);
/** Until connected nodes have to agree. */
export const agreement: Wait = { wait: 1000 * agreementSeconds + marginMs };
/** Until every node has tried to synchronize. */
export const oneInterval: Wait = { wait: 6000 };

/**
 * Lasts as long as `oneInterval`. One of its reads comes just after a synchronization has started, and so meets the whole of any wait
 * for a silent peer.
 */
export function keepsResponding(at: number, key: string): readonly Step[] {
  const poll: readonly Step[] = [{ wait: 1000 }, { ask: 'read', key, at, ...served, ...inTime }];
  return Array.from({ length: 6 }, () => poll).flat();
}

/** A read that has to return this at once. Null stands for a key that was never written. */
export function holds(at: number, key: string, value: number | null): OperationStep {
  const since = message(value === null ? 'never-written-key' : 'last-written');
  return { ask: 'read', key, at, until: value, expect: 'result', since };
}

/** For a request whose refusal another test pays for. */
export const unjudged = { expect: 'anything' } as const;

/** The operations among these steps are skipped once the one before them has failed. */
export function whileServed(steps: readonly Step[]): readonly Step[] {
  return steps.map((step) => ('ask' in step ? { ...step, needsSuccess: true } : step));
}
