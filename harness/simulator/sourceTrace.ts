/** Records which of a program's lines are behind its messages. A node names a site, which holds for what it sends next. */
import type { Json } from '../base/json.ts';
import {
  turnLinesMax,
  type Excerpt,
  type Interruption,
  type Meanwhile,
  type Place,
  type RanStatement,
  type SendSite,
  type SourcedError,
  type SourcedMessage,
  type SourcedResponse,
  type SourceTrace,
  type StatementMoment,
  type Turn,
  type UncaughtError,
} from '../contract/source.ts';
import { traceEntriesMax } from '../contract/trace.ts';

/** Programs have a few dozen. */
const sitesMax = 2000;
const errorsMax = 10_000;
const uncaughtMax = 1000;
const statementsMax = 20_000;
const pathsMax = 5000;

/** Numbers distinct values, up to a limit. */
class Numbered<Value> {
  readonly values: Value[] = [];
  /** By the JSON of each value. */
  private readonly indexes = new Map<string, number>();
  private readonly countMax: number;

  constructor(countMax: number) {
    this.countMax = countMax;
  }

  indexOf(value: Value): number | undefined {
    const key = JSON.stringify(value);
    if (!this.indexes.has(key) && this.values.length < this.countMax)
      this.indexes.set(key, this.values.push(value) - 1);
    return this.indexes.get(key);
  }
}

interface OpenTurn {
  readonly node: string;
  readonly timeNs: number;
  readonly thread: number;
  readonly statements: Set<number>;
}

export class SourceRecorder {
  private readonly nowNs: () => number;
  private readonly timeOfInterruption: (index: number) => number;
  private readonly sites = new Numbered<SendSite>(sitesMax);
  private readonly statements = new Numbered<RanStatement>(statementsMax);
  private readonly paths = new Numbered<readonly number[]>(pathsMax);
  private readonly turns: Turn[] = [];
  private open: OpenTurn | undefined;
  private readonly current = new Map<string, number | undefined>();
  private readonly messages: SourcedMessage[] = [];
  private readonly responses: SourcedResponse[] = [];
  private readonly errors: SourcedError[] = [];
  private readonly uncaught: UncaughtError[] = [];
  private readonly interruptions: Interruption[] = [];
  /** By node and thread: the index of its latest interruption. */
  private readonly interruptedThreads = new Map<string, number>();
  /** By node and site: its latest response. */
  private readonly handlers = new Map<string, { timeNs: number; last: StatementMoment | undefined }>();
  private excerpts: readonly Excerpt[] = [];

  constructor(nowNs: () => number, timeOfInterruption: (index: number) => number = nowNs) {
    this.timeOfInterruption = timeOfInterruption;
    this.nowNs = nowNs;
  }

  /** Undefined if no line is known, as for a reference model. */
  recorded(): SourceTrace | undefined {
    const {
      sites,
      messages,
      responses,
      errors,
      uncaught,
      interruptions,
      statements,
      paths,
      turns,
      excerpts,
    } = this;
    if (excerpts.length === 0) return undefined;
    return {
      sites: sites.values,
      messages,
      responses,
      errors,
      ...(uncaught.length > 0 && { uncaught }),
      ...(interruptions.length > 0 && { interruptions }),
      ...(turns.length > 0 && { turns: { statements: statements.values, paths: paths.values, all: turns } }),
      excerpts,
    };
  }

  enter(node: string, site: SendSite): void {
    const isEmpty = site.calls.length + site.before.length === 0;
    this.current.set(node, isEmpty ? undefined : this.sites.indexOf(site));
  }

  /** Consecutive calls for one thread at one instant make one turn. */
  ran(node: string, thread: number, places: readonly RanStatement[]): void {
    if (places.length === 0 || this.turns.length >= traceEntriesMax) return;
    const timeNs = this.nowNs();
    if (this.open?.node !== node || this.open.thread !== thread || this.open.timeNs !== timeNs)
      this.endTurn();
    this.open ??= { node, timeNs, thread, statements: new Set() };
    for (const place of places) {
      const index = this.statements.indexOf(place);
      if (index !== undefined && this.open.statements.size < turnLinesMax) this.open.statements.add(index);
    }
  }

  siteOf(node: string): number | undefined {
    return this.current.get(node);
  }

  sent(from: string, to: string, message: Json, site: number | undefined): void {
    if (site !== undefined && message !== null && this.messages.length < traceEntriesMax)
      this.messages.push({ from, to, sentNs: this.nowNs(), message, site });
  }

  /** For the node's current site. Two handlers that respond from one site at one instant cannot be told apart. */
  handled(node: string, last: StatementMoment | undefined): void {
    const key = `${node} ${this.siteOf(node)}`;
    const timeNs = this.nowNs();
    const before = this.handlers.get(key);
    const isInDoubt = before?.timeNs === timeNs && before.last?.[1] !== last?.[1];
    this.handlers.set(key, { timeNs, last: isInDoubt ? undefined : last });
  }

  /** For a response that leaves the node now. */
  handlerOf(node: string, site: number | undefined): StatementMoment | undefined {
    const latest = this.handlers.get(`${node} ${site}`);
    return latest?.timeNs === this.nowNs() ? latest.last : undefined;
  }

  /** A client receives a response, or a part of one. */
  responded(node: string, site: number | undefined, handler?: StatementMoment): void {
    if (site !== undefined && this.responses.length < traceEntriesMax)
      this.responses.push({ node, timeNs: this.nowNs(), site, ...(handler && { handler }) });
  }

  error(error: Omit<SourcedError, 'timeNs'>): void {
    if (error.places.length > 0 && this.errors.length < errorsMax)
      this.errors.push({ ...error, timeNs: this.nowNs() });
  }

  escaped(error: Omit<UncaughtError, 'timeNs'>): void {
    if (this.uncaught.length < uncaughtMax) this.uncaught.push({ ...error, timeNs: this.nowNs() });
  }

  interrupted(node: string, thread: number, places: readonly Place[]): void {
    const key = `${node} ${thread}`;
    this.interruptedThreads.delete(key);
    if (places.length === 0 || this.interruptions.length === traceEntriesMax) return;
    this.interruptedThreads.set(key, this.interruptions.length);
    this.interruptions.push({ node, timeNs: this.timeOfInterruption(this.interruptions.length), places });
  }

  resumed(node: string, thread: number, meanwhile: Meanwhile): void {
    const at = this.interruptedThreads.get(`${node} ${thread}`);
    if (at !== undefined) this.interruptions[at] = { ...this.interruptions[at]!, meanwhile };
  }

  /** Adds the text of the lines, when the run is over. */
  quote(excerptsOf: (places: readonly Place[]) => readonly Excerpt[]): void {
    this.endTurn();
    this.excerpts = excerptsOf([
      ...this.statements.values,
      ...this.sites.values.flatMap(({ calls, before }) => [...calls, ...before]),
      ...[...this.errors, ...this.interruptions].flatMap(({ places }) => places),
    ]);
  }

  private endTurn(): void {
    if (this.open === undefined) return;
    const { node, timeNs, thread, statements } = this.open;
    const path = this.paths.indexOf([...statements]);
    if (path !== undefined) this.turns.push([node, timeNs, thread, path]);
    this.open = undefined;
  }
}
