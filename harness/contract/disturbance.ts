/**
 * What happened to a run from outside, and may explain a bad outcome. Verdicts, marks and measurements all consult this one
 * record. Disturbed work is repeated once, and then has no result.
 */
import { HarnessError } from './exit.ts';
import { distinct, joined, listOf, message, type Phrase } from './messages/index.ts';
import type { Ending } from './processFailure.ts';

/** A gap in Ordeal's own clock: its process was stopped or frozen, or the whole machine was. */
export interface Suspension {
  readonly kind: 'suspended';
  readonly timeNs: number;
  readonly lengthMs: number;
}

/** A node got a signal from neither Ordeal nor a limit of the sandbox. Nothing tells whether the program sent it itself. */
export interface NodeKilled {
  readonly kind: 'node-killed';
  readonly timeNs: number;
  readonly node: string;
  readonly signal: string;
}

/** One of Ordeal's own processes was so killed. */
export interface WorkerKilled {
  readonly kind: 'worker-killed';
  readonly signal: string;
}

/** `timeNs` is when it began, on the clock of the history. It is negative while the nodes first start. */
export type Disturbance = Suspension | NodeKilled | WorkerKilled;

/** Work ended without a result, and a disturbance may be why. Exit 255. */
export class Disturbed extends HarnessError {
  override name = 'Disturbed';
  readonly disturbances: readonly Disturbance[];

  constructor(disturbances: readonly Disturbance[], phrase: Phrase = describeDisturbances(disturbances)) {
    super(phrase);
    this.disturbances = disturbances;
  }
}

/** What the kernel sends when memory runs out, and what people and their tools send. By the exit code that a shell makes of it. */
const outsideSignals: Readonly<Record<number, string>> = { 137: 'SIGKILL', 143: 'SIGTERM' };

/** The signal that ended a process, if it may have come from outside. */
export function outsideSignalOf(ending: Ending): string | undefined {
  if (ending.kind === 'exit') return outsideSignals[ending.code];
  return Object.values(outsideSignals).find((signal) => ending.kind === 'signal' && ending.signal === signal);
}

/** For one of Ordeal's processes that it has not killed itself. Undefined if it ended in another way. */
export function workerKilled(code: number | null, name: string | null): WorkerKilled | undefined {
  const ending: Ending = name === null ? { kind: 'exit', code: code ?? 0 } : { kind: 'signal', signal: name };
  // A worker ignores a hang-up, but not while it is still loading.
  const signal = name === 'SIGHUP' ? name : outsideSignalOf(ending);
  return signal === undefined ? undefined : { kind: 'worker-killed', signal };
}

export function killedNodes(disturbances: readonly Disturbance[]): readonly string[] {
  return [...new Set(disturbances.flatMap((each) => (each.kind === 'node-killed' ? each.node : [])))];
}

/** Such as "Ordeal was suspended for 20 s". Suspensions are added up. There must be a disturbance. */
export function describeDisturbances(disturbances: readonly Disturbance[]): Phrase {
  const suspensions = disturbances.filter((each) => each.kind === 'suspended');
  const seconds = Math.round(suspensions.reduce((sum, { lengthMs }) => sum + lengthMs, 0) / 1000);
  const phrases = disturbances.map((each) => {
    if (each.kind === 'suspended') return message('disturbance.suspended', { seconds });
    if (each.kind === 'worker-killed') return message('disturbance.worker-killed', { signal: each.signal });
    const { node, signal } = each;
    const nodes = killedNodes(disturbances.filter((other) => 'signal' in other && other.signal === signal));
    return nodes.length === 1
      ? message('disturbance.node-killed', { node, signal })
      : message('disturbance.nodes-killed', { nodes: listOf(nodes, 'and'), signal });
  });
  return joined(distinct(phrases), '; ');
}
