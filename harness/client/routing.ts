/** Chooses the first node of each of the workload's operations: its client's own, or one that is due (coverage.ts). */
import type { NodeId } from '../base/ids.ts';
import type { Invocation } from '../generator/generator.ts';
import { Coverage } from './coverage.ts';
import type { NodeChoice } from './nodeChoice.ts';

export class Routing {
  readonly coverage: Coverage;
  /** That of each thread. */
  private readonly choices: readonly NodeChoice[];
  /** Where a thread starts its next session, once its operation is complete. */
  private readonly moves = new Map<number, NodeId>();

  constructor(nodes: readonly NodeId[], choices: readonly NodeChoice[]) {
    this.coverage = new Coverage(nodes, choices.length);
    this.choices = choices;
  }

  /** `usual` is the node that the operation names, or else the one that its client chose. */
  route(thread: number, invocation: Invocation, isObserver: boolean, usual: NodeId): NodeId {
    const { coverage } = this;
    const choice = this.choices[thread]!;
    const errand = { thread, f: invocation.f, isObserver, node: usual };
    const isNamed = (invocation.node ?? invocation.entry) !== undefined;
    const freedom = isNamed ? 'none' : choice.freedom(isObserver);
    if (freedom === 'between-sessions') {
      const sessions = this.choices.map((other, at) => this.moves.get(at) ?? other.sessionNode);
      const next = coverage.nodeToMoveTo(errand, sessions);
      if (next !== undefined) this.moves.set(thread, next);
    }
    const visited =
      freedom === 'any' ? coverage.nodeToVisit(errand, (node) => choice.mayGoTo(node)) : undefined;
    if (visited !== undefined) choice.startVisit();
    const node = visited ?? usual;
    coverage.onInvoked({ ...errand, node }, visited !== undefined);
    return node;
  }

  /** `node` got the last attempt. Returns true if the thread's session has to end, because its client has moved. */
  onCompleted(thread: number, node: NodeId, hasTimedOut: boolean): boolean {
    const choice = this.choices[thread]!;
    this.coverage.onCompleted(thread, choice.wasServed ? node : undefined, hasTimedOut);
    choice.endVisit();
    const next = this.moves.get(thread);
    this.moves.delete(thread);
    return next !== undefined && choice.moveTo(next);
  }
}
