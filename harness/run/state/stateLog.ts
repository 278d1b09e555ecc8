/** The sampled states that a run keeps for states.jsonl and its report: only changes, and of bounded size. */
import type { Json } from '../../base/json.ts';
import { raftSummary } from '../../contract/state.ts';
import type { NodeState, RaftState } from '../../contract/trace.ts';

/** In characters of JSON. */
export const stateLimits = { each: 2000, all: 4_000_000 };
/** How many terms are kept from the end of a log. */
const termsMax = 20;
/** A state that is too long is cut to this many items of each list and object, until it fits. */
const widths = [20, 8, 3, 1, 0];
const depthMax = 8;

interface Kept {
  readonly state: NodeState;
  readonly simulatedUs: number | undefined;
  readonly size: number;
  /** The node's role or term changed here, which a timeline needs. */
  readonly isTurn: boolean;
}

export class StateLog {
  private kept: Kept[] = [];
  private size = 0;
  private readonly latest = new Map<string, { readonly text: string; readonly turn: string }>();

  /** Sorted by time. */
  get states(): readonly NodeState[] {
    return this.kept.map(({ state }) => state);
  }

  /** The `simulatedUs` of each state's sample. Empty on real processes. */
  get simulatedTimesUs(): readonly number[] {
    return this.kept.flatMap(({ simulatedUs }) => simulatedUs ?? []);
  }

  /** `life` changes with each restart of the node. */
  add(
    timeNs: number,
    node: string,
    life: number,
    whole: Json,
    wholeRaft: RaftState | undefined,
    simulatedUs?: number,
  ): void {
    const raft = wholeRaft && withShortLog(wholeRaft);
    const summary = raft && raftSummary(raft);
    const content = { state: abridged(whole), ...(summary && { summary, raft }) };
    const turn = `${life} ${raft?.role} ${raft?.term}`;
    const text = JSON.stringify(content);
    const before = this.latest.get(node);
    if (before?.text === text && before.turn === turn) return;
    this.latest.set(node, { text, turn });
    const state = { timeNs, node, ...content };
    const size = JSON.stringify(state).length + 1;
    this.kept.push({ state, simulatedUs, size, isTurn: before?.turn !== turn });
    this.size += size;
    if (this.size <= stateLimits.all) return;
    this.thin(({ isTurn }) => !isTurn);
    if (this.size > 0.9 * stateLimits.all) this.thin(() => true);
  }

  /** Drops every second state of each node, among those that may go. */
  private thin(mayGo: (kept: Kept) => boolean): void {
    const isNext = new Set<string>();
    this.kept = this.kept.filter((kept) => {
      const { node } = kept.state;
      if (!mayGo(kept)) return true;
      if (isNext.delete(node)) return false;
      isNext.add(node);
      return true;
    });
    this.size = this.kept.reduce((sum, { size }) => sum + size, 0);
  }
}

function withShortLog(raft: RaftState): RaftState {
  const { log = [], logFrom = 1 } = raft;
  if (log.length <= termsMax) return raft;
  return { ...raft, log: log.slice(-termsMax), logFrom: logFrom + log.length - termsMax };
}

function abridged(state: Json): Json {
  if (JSON.stringify(state).length <= stateLimits.each) return state;
  for (const width of widths) {
    const short = cut(state, width, 0);
    if (JSON.stringify(short).length <= stateLimits.each) return short;
  }
  return { '…': 'too long to show' };
}

/** Lists keep their end, where a log grows. The fields at the top are kept as long as possible. */
function cut(value: Json, width: number, depth: number): Json {
  if (typeof value === 'string') return value.length > 100 ? `${value.slice(0, 100)}…` : value;
  if (typeof value !== 'object' || value === null) return value;
  if (depth > depthMax) return '…';
  if (Array.isArray(value)) {
    const earlier = Math.max(0, value.length - width);
    const items = (value as readonly Json[]).slice(earlier).map((item) => cut(item, width, depth + 1));
    return earlier > 0 ? [`… ${earlier} earlier`, ...items] : items;
  }
  const fields = Object.entries(value);
  const shown = fields.slice(0, depth === 0 ? 40 : Math.max(width, Math.min(8, 8 * width)));
  return {
    ...Object.fromEntries(shown.map(([name, field]) => [name, cut(field, width, depth + 1)])),
    ...(shown.length < fields.length && { '…': `${fields.length - shown.length} more` }),
  };
}
