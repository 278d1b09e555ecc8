/** What a lesson's script acts on. Anything that does not go as the script says throws, so a text cannot silently become untrue. */
import { nodeId, type NodeId } from '../../base/ids.ts';
import { fieldsOf, type Json } from '../../base/json.ts';
import type { Op } from '../../contract/event.ts';
import type { RaftState } from '../../contract/trace.ts';
import { sessionLimits, type Move, type NodeMove, type Setup } from '../../campaign/session/session.ts';
import type { MessageView } from '../clusterView.ts';
import { Playground } from '../playground.ts';
import type { Lesson, RecordedLesson, Text } from './lesson.ts';

export interface ScriptedLesson extends Lesson {
  script(stage: Stage, isFixed: boolean): void;
  readonly conclusions: { readonly broken: Text; readonly fixed: Text };
}

export const [n1, n2, n3, n4, n5] = [nodeId(1), nodeId(2), nodeId(3), nodeId(4), nodeId(5)];

/** The type of an HTTP request is its path. */
type Route = readonly [type: string, from: NodeId, to: NodeId];

const tickUs = 1000;
const waitMaxUs = 1e6;
/** A receiver shows a message's effect only after its disk sync. */
const syncMs = 2;

export class Stage {
  private readonly playground: Playground;
  private readonly said: { readonly text: Text; readonly startUs: number }[] = [];

  constructor(setup: Setup) {
    this.playground = new Playground({ setup });
  }

  get recording(): Omit<RecordedLesson, 'conclusion'> {
    const { session } = this.playground;
    const steps = this.said.map(({ text }, at) => ({
      text,
      endUs: this.said[at + 1]?.startUs ?? session.endUs,
    }));
    return { session, steps };
  }

  /** Starts a step. */
  say(en: string, es: string): void {
    this.said.push({ text: { en, es }, startUs: this.playground.nowUs });
  }

  expect(what: string, isTrue: boolean): void {
    if (!isTrue) throw new Error(`step ${this.said.length} of the lesson expects that ${what}`);
  }

  until(what: string, isTrue: () => boolean): void {
    const { playground } = this;
    const deadlineUs = playground.nowUs + waitMaxUs;
    while (!isTrue()) {
      this.expect(what, playground.nowUs < deadlineUs && !playground.hasEnded);
      playground.play(playground.nowUs + tickUs);
    }
  }

  wait(ms: number): void {
    const endUs = this.playground.nowUs + ms * 1000;
    this.until(`${ms} ms pass`, () => this.playground.nowUs >= endUs);
  }

  make(kind: NodeMove['kind'], node: NodeId): void {
    this.act({ kind, node });
  }

  cut(one: readonly NodeId[], other: readonly NodeId[]): void {
    this.act({ kind: 'cut', between: [one, other] });
  }

  heal(): void {
    this.act(this.playground.linksAround('heal'));
  }

  /** Stops the next such message halfway, where no node covers it. */
  hold(...route: Route): void {
    const halfway = (): readonly MessageView[] =>
      this.messages(...route).filter(({ progress }) => progress >= 0.5);
    this.until(`${route.join(' ')} is sent`, () => halfway().length > 0);
    for (const { id } of halfway()) this.act({ kind: 'hold', message: id });
  }

  release(): void {
    for (const { id, isHeld } of this.playground.view.messages)
      if (isHeld) this.act({ kind: 'release', message: id });
  }

  /** Waits until the next such message has had its effect. */
  deliver(...route: Route): void {
    const next = (): number | undefined => this.messages(...route).find(({ isCut }) => !isCut)?.id;
    this.until(`${route.join(' ')} is sent`, () => next() !== undefined);
    const id = next();
    this.until(`${route.join(' ')} arrives`, () => next() !== id);
    this.wait(syncMs);
  }

  /** Starts a request for x. The returned function gives its completion, once it has one. */
  request(kind: 'read' | 'write', node: NodeId): () => Op | undefined {
    const { simulation } = this.playground.run;
    const from = simulation.history.length;
    const events = (): readonly Op[] => simulation.history.slice(from);
    this.act({ kind, node, key: 'x' });
    const invocation = events().find(({ type }) => type === 'invoke');
    return () => events().find(({ type, process }) => type !== 'invoke' && process === invocation?.process);
  }

  /** The session chooses what is written, so `value` is only checked. */
  write(node: NodeId, value: number): void {
    this.complete('write', node, value);
  }

  read(node: NodeId, value: Json): void {
    this.complete('read', node, value);
  }

  shows(node: NodeId, text: string): void {
    const fields = this.playground.view.nodes.find(({ id }) => id === node)?.fields ?? {};
    this.expect(
      `${node} shows ${text}`,
      Object.values(fields).some((field) => field.includes(text)),
    );
  }

  /** Whether the node believes that it does. */
  leads(node: NodeId): boolean {
    return this.playground.view.nodes.some(({ id, isLeader }) => id === node && isLeader);
  }

  raft(node: NodeId): RaftState {
    return this.playground.view.nodes.find(({ id }) => id === node)?.raft ?? {};
  }

  /** Fires a Raft node's election timer, and waits until it has won. */
  elect(node: NodeId, term: number): void {
    this.make('time-out', node);
    this.until(`${node} leads term ${term}`, () => this.leads(node) && this.raft(node).term === term);
  }

  /** Waits until this invariant or checker fails. */
  violate(name: string): void {
    this.until(`${name} is violated`, () => {
      const { internalFailure, checkers } = this.playground.verdict.results;
      return internalFailure?.kind === name || checkers[name]?.valid === false;
    });
  }

  /** Ends the faults and makes the final reads, which some checkers need. */
  runToEnd(): void {
    this.act({ kind: 'finish' });
    this.playground.play(sessionLimits.timeUs);
  }

  /** The last step of every fixed lesson. */
  finish(): void {
    this.say(
      'Ordeal ends any remaining faults, makes its final requests and checks the whole history. It finds no violation.',
      'Ordeal retira los fallos que queden, hace las últimas solicitudes y comprueba todo el historial. No encuentra ninguna violación.',
    );
    this.runToEnd();
    const { valid, isFinal, results } = this.playground.verdict;
    this.expect(`the run passes (${results.reasons.join('; ')})`, valid === true && isFinal);
  }

  private complete(kind: 'read' | 'write', node: NodeId, value: Json): void {
    const completion = this.request(kind, node);
    this.until(`the ${kind} at ${node} succeeds`, () => completion()?.type === 'ok');
    const [expected, actual] = [JSON.stringify(value), JSON.stringify(completion()?.value)];
    this.expect(`the ${kind} at ${node} has the value ${expected}, not ${actual}`, actual === expected);
  }

  private messages(...[type, from, to]: Route): readonly MessageView[] {
    return this.playground.view.messages.filter((message) => {
      const fields = fieldsOf(message.content);
      return message.from === from && message.to === to && (fields['type'] ?? fields['path']) === type;
    });
  }

  private act(move: Move): void {
    this.expect(`${JSON.stringify(move)} is possible`, this.playground.act(move));
  }
}
