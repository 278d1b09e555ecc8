/**
 * Performs the writes and reads of a test function. They go through the target's client, as those of a workload do, so the
 * function need not know the program's protocol. All of them belong to one session.
 */
import type { NodeId } from '../../base/ids.ts';
import { Contexts } from '../../client/contexts.ts';
import { routeName } from '../../client/client.ts';
import { attemptOutcome, failureType } from '../../client/outcome.ts';
import { toWire } from '../../client/profile.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { KeyAction, OperationCall } from '../../contract/functionCalls.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import type { OperationResult } from '../../contract/testFunction.ts';
import type { RuntimePort } from '../../run/runtimePort.ts';
import { waitUntil, type Waits } from '../../run/waits.ts';
import type { Recorder } from './recorder.ts';

interface OperationCallsOptions {
  readonly port: Pick<RuntimePort, 'send' | 'nowNs' | 'inMs'>;
  readonly recorder: Recorder;
  readonly profile: ApiProfile;
  /** The nodes or proxies that clients connect to. */
  readonly entrances: readonly NodeId[];
}

const session = 0;
/** How long past a request's timeout its outcome is waited for. */
const outcomeGraceMs = 500;

export class OperationCalls {
  private readonly options: OperationCallsOptions;
  private readonly contexts: Contexts;
  /** The outcome of each request, until its call has seen it. */
  private readonly outcomes = new Map<number, WireOutcome>();
  /** As in `ClientOptions`. */
  private readonly routes = new Set<string>();
  /** The index of the entrance that is tried first. */
  private readonly first = { write: 0, read: 0 };

  constructor(options: OperationCallsOptions) {
    this.options = options;
    this.contexts = new Contexts(options.profile);
  }

  onOutcome(id: number, outcome: WireOutcome): void {
    this.outcomes.set(id, outcome);
  }

  /** Such a call would fail for a correct program too. */
  whyImpossible({ action: { kind }, node }: OperationCall): string | undefined {
    const { profile, entrances } = this.options;
    if (profile.operations[kind] === undefined) return `the program's "api" or adapter has no ${kind}`;
    if (node === undefined || entrances.includes(node)) return undefined;
    return `clients connect to ${entrances.join(', ')}, and not to ${node}: use t.${kind}()`;
  }

  /** Without a node, tries each entrance at most once. A write that may have taken effect is never sent again. */
  *play(id: number, call: OperationCall): Waits<OperationResult> {
    if (call.node !== undefined) return yield* this.attempt(id, call.node, call);
    const { kind } = call.action;
    const { profile, entrances } = this.options;
    const count = kind === 'write' && profile.writesAtFirst === true ? 1 : entrances.length;
    let at = this.first[kind];
    for (let tried = 1; ; tried++) {
      const result = yield* this.attempt(id, entrances[at]!, call);
      if (result.outcome !== 'ok') at = (at + 1) % count;
      this.first[kind] = at;
      if (result.outcome !== 'fail' || tried === count) return result;
    }
  }

  private *attempt(id: number, node: NodeId, { action, timeoutMs }: OperationCall): Waits<OperationResult> {
    const { port, profile, recorder } = this.options;
    recorder.invoked(id, node, action);
    const request = toWire(profile, action, undefined, this.contexts.of(session, action.key));
    const sent = port.send(node, request, timeoutMs);
    yield* waitUntil(port, () => this.outcomes.has(sent), Math.ceil(port.inMs(timeoutMs + outcomeGraceMs)));
    const result = this.resultOf(node, action, this.outcomes.get(sent) ?? { kind: 'timeout' });
    this.outcomes.delete(sent);
    recorder.returned(id, action, result);
    return result;
  }

  private resultOf(node: NodeId, action: KeyAction, outcome: WireOutcome): OperationResult {
    const route = routeName(node, action.kind);
    const isObserver = action.kind === 'read';
    const attempt = attemptOutcome(this.options.profile, action, outcome, this.routes.has(route));
    if (attempt.kind !== 'ok')
      return { outcome: failureType({ isObserver }, attempt.kind === 'unclear'), error: attempt.error };
    this.routes.add(route);
    if (outcome.kind === 'answer' && outcome.body !== undefined)
      this.contexts.learn(action.key, outcome.body);
    return { outcome: 'ok', ...(isObserver && { value: attempt.result }) };
  }
}
