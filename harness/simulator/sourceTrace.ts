/** Records which of a program's lines are behind its messages. A node names a site, which holds for what it sends next. */
import type { Json } from '../base/json.ts';
import type {
  Excerpt,
  Interruption,
  Meanwhile,
  Place,
  SendSite,
  SourcedError,
  SourcedMessage,
  SourcedResponse,
  SourceTrace,
  StatementMoment,
} from '../contract/source.ts';
import { traceEntriesMax } from '../contract/trace.ts';

/** Programs have a few dozen. */
const sitesMax = 2000;
const errorsMax = 10_000;

export class SourceRecorder {
  private readonly nowNs: () => number;
  private readonly timeOfInterruption: (index: number) => number;
  private readonly sites: SendSite[] = [];
  /** Indexes into `sites`, by their JSON. */
  private readonly indexes = new Map<string, number>();
  private readonly current = new Map<string, number | undefined>();
  private readonly messages: SourcedMessage[] = [];
  private readonly responses: SourcedResponse[] = [];
  private readonly errors: SourcedError[] = [];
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
    const { sites, messages, responses, errors, interruptions, excerpts } = this;
    if (excerpts.length === 0) return undefined;
    return {
      sites,
      messages,
      responses,
      errors,
      ...(interruptions.length > 0 && { interruptions }),
      excerpts,
    };
  }

  enter(node: string, site: SendSite): void {
    const key = JSON.stringify(site);
    const isEmpty = site.calls.length + site.before.length === 0;
    if (!isEmpty && !this.indexes.has(key) && this.sites.length < sitesMax)
      this.indexes.set(key, this.sites.push(site) - 1);
    this.current.set(node, this.indexes.get(key));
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
    this.excerpts = excerptsOf([
      ...this.sites.flatMap(({ calls, before }) => [...calls, ...before]),
      ...[...this.errors, ...this.interruptions].flatMap(({ places }) => places),
    ]);
  }
}
