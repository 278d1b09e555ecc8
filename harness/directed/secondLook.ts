/**
 * Looks for a write that a read has missed, to tell a lost write from a stale read. The miss stays in the history, and a
 * correct program never gets these steps.
 */
import type { NodeId } from '../base/ids.ts';
import type { Op } from '../contract/event.ts';
import type { RuleName } from '../contract/statement.ts';
import type { Invocation } from '../generator/generator.ts';
import type { Completion } from '../generator/interpreter.ts';
import type { OperationStep, Step } from './directedTest.ts';
import type { LateReads } from './lateReads.ts';
import type { RetryingOperation } from './retryingOperation.ts';
import { agreement } from './units/steps.ts';

/** The steps to follow an operation. They ask only the nodes that it could have gone to. `numbered` holds the target of each number. */
export function secondLook(
  { step, success, nodes }: RetryingOperation,
  lateReads: LateReads | null,
  numbered: readonly NodeId[],
): readonly OperationStep[] {
  if (success === undefined || step.expect === 'anything') return [];
  const { invocation, completion } = success;
  if (lateReads?.missedBy(invocation, completion) === undefined) return [];
  const onceAt = (node: NodeId) => ({ at: numbered.indexOf(node) + 1, expect: 'anything' }) as const;
  return [
    // A new leader may apply its log only once it has committed an entry of its own.
    { ask: 'write', key: `after-${invocation.index}`, value: 1, ...onceAt(invocation.node!) },
    ...nodes.map((node) => ({ ask: 'read', key: step.key ?? 'x', ...onceAt(node) })),
  ];
}

/** How a client can see the copy of one node. Only the log of a storage node shows all that it has. */
export type CopyAccess = 'read' | 'log' | 'proxy';

/**
 * The steps after a read has ended a test, for the promises that the test relies on. A read that was not served is retried without
 * long pauses. After a wrong value, the other copies tell a write that did not arrive from one that was lost or undone.
 */
export function closingLook(
  { step, isRead, success }: RetryingOperation,
  reliesOn: readonly RuleName[],
  access: CopyAccess,
  nodes: readonly number[],
): readonly Step[] {
  if (!isRead || reliesOn.length === 0) return [];
  const read = { ask: 'read', key: step.key ?? 'x' } as const;
  const retried = { ...read, at: step.at, otherwise: [] };
  if (success === undefined) return step.expect === 'repair' ? [retried] : [];
  if (!reliesOn.includes('delivered') && !reliesOn.includes('own-writes')) return [];
  const copies: Step = {
    ...read,
    at: 'each',
    expect: 'anything',
    ...(access === 'log' && { isOfLog: true }),
  };
  // A read that was sent at once came before any deadline.
  if (access !== 'proxy') return step.isSentOnce ? [copies, agreement, copies] : [copies];
  return nodes.flatMap((node): readonly Step[] => [
    { start: 'partition', nodes: nodes.filter((other) => other !== node), mode: 'reset', as: 'look' },
    retried,
    { stop: 'partition', as: 'look' },
  ]);
}

/** The same for the final reads, which ask only one node for each key. */
export class FinalLook {
  private readonly lateReads: LateReads;
  private readonly missedKeys = new Set<string>();
  private isTaken = false;

  constructor(lateReads: LateReads) {
    this.lateReads = lateReads;
  }

  observe(invocation: Op, completion: Completion): void {
    if (this.lateReads.missedBy(invocation, completion) !== undefined) this.missedKeys.add(invocation.key!);
  }

  /** Empty after the first call. */
  take(nodes: readonly NodeId[]): readonly Invocation[] {
    if (this.isTaken) return [];
    this.isTaken = true;
    return [...this.missedKeys].flatMap((key) =>
      nodes.map((node) => ({ f: 'read', key, value: null, node })),
    );
  }
}
