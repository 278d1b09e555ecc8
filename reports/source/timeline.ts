/** Looks up which statements a node ran during an operation, or for a message. */
import type { Place, RanStatement, SourceTrace, Turn, Turns } from '../../harness/contract/source.ts';
import type { Call } from '../messages/calls.ts';
import { functionOf } from './callTree.ts';

export class Timeline {
  private readonly source: SourceTrace;
  private readonly turns: Turns;
  /** Indexes of the statements at the top level that ran while the cluster started. Most only define things. */
  private readonly definitions: ReadonlySet<number>;

  constructor(source: SourceTrace, turns: Turns) {
    this.source = source;
    this.turns = turns;
    const atStart = turns.all.flatMap(([, timeNs, , path]) => (timeNs === 0 ? turns.paths[path]! : []));
    this.definitions = new Set(atStart.filter((index) => turns.statements[index]!.name === ''));
  }

  /** Each once, in the order in which they first ran. */
  statementsIn(turns: readonly Turn[]): readonly RanStatement[] {
    const indexes = new Set(turns.flatMap(([, , , path]) => this.turns.paths[path]!));
    return [...indexes.difference(this.definitions)].map((index) => this.turns.statements[index]!);
  }

  /** With both ends. The whole start-up has the time 0, which therefore belongs to no interval. */
  between(node: string, fromNs: number, toNs: number): readonly Turn[] {
    return this.turns.all.filter(
      ([own, timeNs]) => own === node && timeNs > 0 && fromNs <= timeNs && timeNs <= toNs,
    );
  }

  /** Those of the thread that responded, and of the threads that it started. All of the node's, if it did not respond. */
  serving(node: string, startNs: number, endNs: number): readonly Turn[] {
    const turns = this.between(node, startNs, endNs);
    const response = this.source.responses.findLast(
      (one) => one.node === node && one.timeNs > startNs && one.timeNs <= endNs,
    );
    const site = response && this.source.sites[response.site];
    const last = this.lastIn(turns, site?.before[0] ?? site?.calls[0]);
    if (last === undefined) return turns;
    const own = new Set(this.statementsIn(ofThreads(turns, [last])).map(functionOf));
    const started = turns.filter((turn) =>
      this.statementsIn([turn]).some(({ caller }, at) => at === 0 && caller && own.has(functionOf(caller))),
    );
    return ofThreads(turns, [last, ...started]);
  }

  /** For a request that is not among the history's operations. It is taken to have followed the response before it. */
  lastResponse(untilNs: number): readonly Turn[] {
    const responses = this.source.responses.filter(({ timeNs }) => timeNs <= untilNs);
    const last = responses.at(-1);
    if (last === undefined) return [];
    const before = responses.findLast(({ timeNs }) => timeNs < last.timeNs);
    return this.serving(last.node, before?.timeNs ?? 0, last.timeNs);
  }

  /** From the message's arrival to the reply, those of the threads that ran at either moment. */
  receiving({ sent, reply }: Call): readonly Turn[] {
    const [arrivedNs] = sent.arrivalsNs;
    if (arrivedNs === undefined) return [];
    const ends = [arrivedNs, reply?.sentNs ?? arrivedNs] as const;
    const turns = this.between(sent.to, ...ends);
    return ofThreads(
      turns,
      turns.filter(([, timeNs]) => ends.includes(timeNs)),
    );
  }

  /** Those of the thread that sent the message: from its call until the message left, and when the reply arrived. */
  sending({ sent: { from, to, sentNs, stoppedNs }, reply }: Call): readonly Turn[] {
    const { messages, sites } = this.source;
    const record = messages.find((one) => one.from === from && one.to === to && one.sentNs === sentNs);
    const site = record && sites[record.site];
    const call = this.lastIn(this.between(from, 0, sentNs), site?.calls[0] ?? site?.before[0]);
    if (call === undefined) return [];
    const endNs = reply?.arrivalsNs[0] ?? stoppedNs ?? sentNs;
    // While it waits, the only thread of a JavaScript program serves other requests.
    const turns = this.between(from, call[1], endNs).filter(
      ([, timeNs]) => timeNs <= sentNs || timeNs === endNs,
    );
    return ofThreads(turns, [call]);
  }

  /** The last turn that ran the statement, or else another of its function: a frame may be at any line of a statement. */
  private lastIn(turns: readonly Turn[], place: Place | undefined): Turn | undefined {
    if (place === undefined) return undefined;
    const lastWith = (isWanted: (other: Place) => boolean): Turn | undefined =>
      turns.findLast((turn) => this.statementsIn([turn]).some(isWanted));
    return (
      lastWith(({ file, line }) => file === place.file && line === place.line) ??
      lastWith((other) => functionOf(other) === functionOf(place))
    );
  }
}

function ofThreads(turns: readonly Turn[], samples: readonly Turn[]): readonly Turn[] {
  const threads = new Set(samples.map(([, , thread]) => thread));
  return turns.filter(([, , thread]) => threads.has(thread));
}
