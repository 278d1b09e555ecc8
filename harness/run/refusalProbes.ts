/**
 * Learns how a program refuses (client/refusals.ts), by requests whose result is known: some must succeed, and some must be refused.
 * They follow the first write, have keys of their own, and are not part of the history. Pure: each runtime has its own loop.
 *
 * A transfer is not probed, because a bank's reads may sum up every account.
 */
import type { NodeId } from '../base/ids.ts';
import { attemptOutcome } from '../client/outcome.ts';
import { serviceOf, toWire } from '../client/profile.ts';
import type { RefusalReader } from '../client/refusals.ts';
import type { Action, ActionKind } from '../contract/action.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { Refusal } from '../contract/event.ts';
import type { Exchanges } from '../contract/runtime.ts';
import { questionsByKind, type Question, type Questions } from './refusalQuestions.ts';

export interface RefusalProbesOptions {
  readonly profile: ApiProfile;
  /** The kinds of action that the workload may send. */
  readonly kinds: readonly ActionKind[];
  readonly nodes: readonly NodeId[];
  readonly reader: RefusalReader;
}

/** How one request ended. `shape` is set if the response could be a refusal. */
interface Reply {
  readonly isOk: boolean;
  readonly shape?: string | undefined;
}

/** Some clients take a key for the number in it, which must not be that of a workload's key. */
const firstKey = 990_000;
/** The serving nodes that are asked what must be refused. A node that forwards may wrap the response. */
const refusersMax = 3;
/** Requests that are sent at once, to provoke an abort. */
const burst = 3;
/** A follower may hear of a commit only with the next heartbeat, and one pause is no longer than many of those. */
const pausesBeforeGranted = 6;

export class RefusalProbes {
  private readonly options: RefusalProbesOptions;
  private keys = 0;
  /** Whether pauses follow each preparation. */
  private isPatient = false;

  constructor(options: RefusalProbesOptions) {
    this.options = options;
  }

  /** `writer` has accepted a write. A kind whose probes are cut short stays unknown to the reader. */
  *play(writer: NodeId): Exchanges {
    const { profile, kinds } = this.options;
    const service = serviceOf(profile);
    for (const kind of kinds) {
      const questions = questionsByKind[kind];
      if (questions !== undefined && service.hasKeys(kind)) yield* this.learn(kind, questions, writer);
    }
  }

  private *learn(kind: ActionKind, questions: Questions, writer: NodeId): Exchanges {
    const { nodes, reader } = this.options;
    const serving: NodeId[] = [];
    const declined: string[] = [];
    for (const node of nodes) {
      const action = yield* this.prepare(questions.granted, writer);
      if (action === undefined) return;
      const { isOk, shape } = yield* this.ask(node, action);
      if (isOk) serving.push(node);
      else if (shape !== undefined) declined.push(shape);
    }
    if (serving.length === 0) return;

    const shapes: Map<string, Refusal | null> = yield* this.refusalsAt(serving, questions, writer);
    const refused = [...shapes.keys()];
    for (const shape of declined) shapes.set(shape, null);
    for (const shape of yield* this.abortsAt(writer, questions)) shapes.set(shape, null);
    reader.learnt.set(kind, shapes);
    // One response has had both meanings. A replica may have lagged, or the key may still have been locked.
    if (this.isPatient || refused.every((shape) => shapes.get(shape))) return;
    this.isPatient = true;
    yield* this.learn(kind, questions, writer);
  }

  /** The responses to what must be refused. A shape says that the key is absent only if it is known not to be given otherwise. */
  private *refusalsAt(
    serving: readonly NodeId[],
    { refused }: Questions,
    writer: NodeId,
  ): Exchanges<Map<string, Refusal>> {
    const shapes = new Map<string, Refusal>();
    let isComplete = true;
    for (const question of refused) {
      const given = yield* this.shapesOf(question, serving.slice(0, refusersMax), writer);
      isComplete &&= given.length > 0;
      for (const shape of given)
        if (shapes.get(shape) !== 'unmet') shapes.set(shape, isComplete ? question.refusal : 'unmet');
    }
    return shapes;
  }

  private *shapesOf(
    question: Question,
    nodes: readonly NodeId[],
    writer: NodeId,
  ): Exchanges<readonly string[]> {
    const action = yield* this.prepare(question, writer);
    if (action === undefined) return [];
    const shapes: string[] = [];
    for (const node of nodes) {
      const { shape } = yield* this.ask(node, action);
      // After a success or an unknown outcome, the key may have changed.
      if (shape === undefined) break;
      shapes.push(shape);
    }
    return shapes;
  }

  /** The responses to requests that must all succeed, and may be sent at once. They also show a node that has stopped serving. */
  private *abortsAt(writer: NodeId, { granted }: Questions): Exchanges<readonly string[]> {
    const action = yield* this.prepare(granted, writer);
    if (action === undefined) return [];
    const { shape: first } = yield* this.ask(writer, action);
    if (first !== undefined) return [first];
    const replies = granted.isRepeatable === true ? yield* this.askAtOnce(writer, action, burst) : [];
    return replies.flatMap(({ shape }) => shape ?? []);
  }

  /** Brings a new key into the question's state, and returns the request to ask. Undefined if a step fails. */
  private *prepare(question: Question, writer: NodeId): Exchanges<Action | undefined> {
    const actions = question.actions(`probe${firstKey + this.keys++}`);
    for (const action of actions.slice(0, -1)) {
      const isSupported = this.options.profile.operations[action.kind] !== undefined;
      if (!isSupported || !(yield* this.ask(writer, action)).isOk) return undefined;
    }
    const pauses = 'refusal' in question ? 1 : pausesBeforeGranted;
    if (this.isPatient) for (let count = 0; count < pauses; count++) yield null;
    return actions.at(-1);
  }

  private *ask(node: NodeId, action: Action): Exchanges<Reply> {
    const [reply] = yield* this.askAtOnce(node, action, 1);
    return reply!;
  }

  private *askAtOnce(node: NodeId, action: Action, count: number): Exchanges<readonly Reply[]> {
    const { profile, reader } = this.options;
    const request = toWire(profile, action);
    const responses = yield Array.from({ length: count }, () => ({ node, request }));
    return responses.map((response): Reply => {
      if (response.kind !== 'answer') return { isOk: false };
      const outcome = attemptOutcome(profile, action, response);
      const shape = reader.shapeOf({ action, response, outcome, hasRoute: false });
      return { isOk: shape === undefined && outcome.kind === 'ok' && outcome.result !== false, shape };
    });
  }
}
