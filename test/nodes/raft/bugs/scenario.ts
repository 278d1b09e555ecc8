/** The type of a bug scenario, and steps that several scenarios share. */
import assert from 'node:assert/strict';
import type { OptionValues } from '../../../../harness/contract/system.ts';
import type { Entry, Message } from '../../../../nodes/raft/messages.ts';
import { n1, n2, ofType, type Stepper } from '../stepper.ts';

export interface Scenario {
  readonly bug: string;
  readonly size?: number;
  readonly options?: OptionValues;
  readonly joining?: number;
  /** Runs the scenario, and returns whether a client got a wrong response. Invariants are always checked. */
  readonly play: (cluster: Stepper) => boolean | undefined;
}

export const noOp = { type: 'no-op' } as const;
export const entriesOf = (term: number, first: number, last: number): Entry[] =>
  Array.from({ length: last - first + 1 }, (_, at) => ({ term, index: first + at, command: noOp }));
export const append = (
  term: number,
  previous: [number, number],
  entries: Entry[],
  commitIndex = 0,
): Message => ({
  type: 'append-entries',
  term,
  round: 1,
  previousIndex: previous[0],
  previousTerm: previous[1],
  entries,
  commitIndex,
});
export const voteRequest = (term: number, lastIndex = 0, lastTerm = 0): Message => ({
  type: 'request-vote',
  term,
  lastIndex,
  lastTerm,
  preVote: false,
  transfer: false,
});

/** Sets x to 1, isolates n1 without its knowledge, and sets x to 2 on the other nodes. */
export function depose(cluster: Stepper): void {
  cluster.elect(n1);
  cluster.put(n1, 'x', 1);
  cluster.settle();
  cluster.isolate(n1);
  cluster.elect(n2);
  cluster.put(n2, 'x', 2);
  cluster.settle();
}

/** The value of x that n1 returns, or undefined if it returns none. */
export function readAtOne(cluster: Stepper): unknown {
  const read = cluster.get(n1, 'x');
  cluster.settle();
  return cluster.valueRead(read);
}

/** The value of x that n2 returns before it learns that n1 has committed x = 2. */
export function readBehind(cluster: Stepper): unknown {
  cluster.elect(n1);
  cluster.put(n1, 'x', 1);
  cluster.settle();
  cluster.fire(n1, 'heartbeat');
  cluster.settle();
  const write = cluster.put(n1, 'x', 2);
  cluster.deliver(ofType('append-entries'));
  cluster.deliver(ofType('appended'));
  assert.equal(cluster.response(write)?.type, 'written');
  cluster.drop();
  cluster.isolate(n1);
  const read = cluster.get(n2, 'x');
  cluster.settle((letter) => !ofType('append-entries')(letter));
  return cluster.valueRead(read);
}

/** Campaigns until the node is leader, at most three times. Delivers only vote messages. */
export function runFor(cluster: Stepper, node: typeof n1): void {
  for (let attempt = 0; attempt < 3 && cluster.role(node) !== 'leader'; attempt++) {
    cluster.wait(1000);
    cluster.fire(node, 'election');
    cluster.settle(ofType('request-vote', 'vote'));
  }
}

/** Lets a node know that there is a later term. */
export function informOf(cluster: Stepper, node: typeof n1, term: number): void {
  const message = { type: 'vote', term, granted: false, preVote: false } as const;
  cluster.hand({ from: node === n1 ? n2 : n1, to: node, message });
}

/** Sends the same append twice with one Request-Id, and runs `between` in between. */
export function appendTwice(cluster: Stepper, between: () => void): boolean {
  const operation = { type: 'txn', txn: [['append', 'l', 1]] } as const;
  const serial = { client: 'c', number: 1 };
  cluster.elect(n1);
  cluster.operate(n1, operation, serial);
  cluster.settle();
  between();
  if (cluster.role(n1) !== 'leader') cluster.elect(n1);
  cluster.operate(n1, operation, serial);
  cluster.settle();
  const read = cluster.get(n1, 'l');
  cluster.settle();
  return JSON.stringify(cluster.valueRead(read)) !== '[1]';
}

/** Tries to elect n2 while n1 is isolated, and sets x to 2. Returns whether n2 was elected. */
export function takeOver(cluster: Stepper): boolean {
  cluster.fire(n2, 'election');
  cluster.settle();
  if (cluster.role(n2) !== 'leader') return false;
  cluster.put(n2, 'x', 2);
  cluster.settle();
  return true;
}
