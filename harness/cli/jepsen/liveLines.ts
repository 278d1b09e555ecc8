/**
 * Renders the live view of a run as lines of text. Pure, so it can be tested without a terminal. Text from nodes is
 * sanitised first, because it may contain terminal escapes.
 */
import { behaviourWords } from '../../../reports/behaviour/words.ts';
import { milliseconds } from '../../../reports/data/format.ts';
import { visible } from '../../../reports/data/text.ts';
import type { RunConfig } from '../../contract/config.ts';
import type { Language } from '../../contract/language.ts';
import type { RunView } from '../../contract/runView.ts';
import { isOfAbsences } from '../../faults/heldFault.ts';
import { summaryWords } from '../summaryWords.ts';
import { clipped, widthOf } from '../wrap.ts';
import { jepsenWords } from './words.ts';

/** Recent completions per second, by outcome. */
export interface Rates {
  readonly ok: number;
  readonly fail: number;
  readonly info: number;
}

export interface LiveState {
  readonly config: Pick<RunConfig, 'model' | 'workload' | 'nodes' | 'seed' | 'timeLimitSeconds'> &
    Partial<Pick<RunConfig, 'schedule' | 'failover'>>;
  readonly view: RunView;
  readonly rates: Rates;
  readonly language: Language;
  /** The most recent events, oldest first. */
  readonly events: readonly string[];
  /** The current activity after the run, such as checking or writing. */
  readonly note: string | null;
}

export type Style = 'bold' | 'dim' | 'green' | 'yellow' | 'magenta' | 'red';
/** Applies a style to text. Must not change the visible characters. */
export type Paint = (style: Style, text: string) => string;

interface Span {
  readonly text: string;
  readonly style?: Style;
}
type Line = readonly Span[];

const plain: Paint = (_, text) => text;
const eventsMax = 3;

/** The compact block for a terminal of this width. No line is wider than it. */
export function renderLive(state: LiveState, columns: number, paint: Paint = plain): string[] {
  const { view, note } = state;
  const lines: Line[] = [
    headLine(state),
    progressLine(state, columns),
    outcomeLine(state),
    clusterLine(state),
    ...view.warnings
      .slice(-1)
      .map((warning): Line => [{ text: `! ${visible(warning, 300)}`, style: 'yellow' }]),
    ...state.events.slice(-eventsMax).map((event): Line => [{ text: event, style: 'dim' }]),
    ...(note === null ? [] : [[{ text: visible(note, 200), style: 'bold' } as const]]),
  ];
  // A line that fills the last column makes some terminals wrap.
  return lines.map((line) => painted(truncate(line, Math.max(10, columns - 1)), paint));
}

/** One line for logs, without styles. */
export function progressText({ view, rates, language }: LiveState): string {
  const words = jepsenWords[language];
  const { count } = summaryWords[language];
  const { columns } = behaviourWords[language];
  const { latencyMs, activeFaults } = view;
  const operations = shownCounts(view);
  const latency = latencyMs ? `; p50 ${milliseconds(latencyMs.p50)}, p99 ${milliseconds(latencyMs.p99)}` : '';
  const faults = activeFaults.map(({ description }) => visible(description, 80));
  const active = faults.length === 0 ? '' : `; ${words.active(faults)}`;
  return (
    `${words.operations}: ${count(operations.ok)} ok (${count(rates.ok)}/s), ${count(operations.fail)} ${columns.fail}, ` +
    `${count(operations.info)} ${columns.info}${latency}${active}`
  );
}

/** A cas that found another value is no failure. Only the summary has room to count it. */
export function shownCounts({ operations, mismatches = 0 }: RunView): RunView['operations'] {
  return { ...operations, fail: operations.fail - mismatches };
}

/** `leader n3 (term 7)`. */
export function leaderText({ leader, term }: Pick<RunView, 'leader' | 'term'>, language: Language): string {
  const words = jepsenWords[language];
  if (leader === null) return words.noLeader;
  return `${words.leader} ${visible(leader, 40)}${term === null ? '' : ` (${words.term} ${term})`}`;
}

/** `[  12.3 s] `, the time since the start of the run. */
export function stamp(elapsedMs: number): string {
  return `[${(elapsedMs / 1000).toFixed(1).padStart(6)} s] `;
}

function headLine({ config, view, language }: LiveState): Line {
  const words = jepsenWords[language];
  const { model, workload, nodes, seed } = config;
  return [
    { text: `${visible(model, 40)} · ${visible(workload, 40)}`, style: 'bold' },
    { text: ` · ${words.cluster(nodes, seed)} · ` },
    { text: words.phaseName(view.phase), style: 'bold' },
  ];
}

function progressLine({ config, view, language }: LiveState, columns: number): Line {
  const words = jepsenWords[language];
  const limitMs = config.timeLimitSeconds * 1000;
  const size = Math.max(8, Math.min(40, columns - 34));
  const done = Math.round(size * Math.min(1, view.elapsedMs / Math.max(1, limitMs)));
  const hasAbsences = view.phase === 'faults' && config.schedule?.some(isOfAbsences) === true;
  const after = hasAbsences ? words.takingEachNode : words.limitReached;
  const elapsed = seconds(view.elapsedMs);
  const left = `${words.elapsed(elapsed, config.timeLimitSeconds)}, ${words.left(seconds(view.remainingMs))}`;
  // A run with a violation skips the time that is left.
  const beforeLimit = view.phase === 'warm-up' || view.phase === 'faults' ? left : elapsed;
  const time = view.remainingMs > 0 ? beforeLimit : `${elapsed}, ${after}`;
  return [
    { text: '━'.repeat(done), style: 'green' },
    { text: '─'.repeat(size - done), style: 'dim' },
    { text: ` ${time}` },
  ];
}

function outcomeLine({ view, rates, language }: LiveState): Line {
  const words = jepsenWords[language];
  const { count } = summaryWords[language];
  const { latencyMs } = view;
  const operations = shownCounts(view);
  const outcomes = [
    { name: 'ok', style: 'green' },
    { name: 'fail', style: 'magenta' },
    { name: 'info', style: 'yellow' },
  ] as const;
  return [
    ...outcomes.flatMap(({ name, style }): Span[] => [
      { text: `${behaviourWords[language].columns[name]} ${count(operations[name])}`, style },
      { text: ` (${count(rates[name])}/s)  ` },
    ]),
    { text: `${words.open} ${count(operations.open)}  ` },
    {
      text: latencyMs
        ? `p50 ${milliseconds(latencyMs.p50)}  p99 ${milliseconds(latencyMs.p99)}`
        : words.noLatency,
    },
  ];
}

function clusterLine({ config, view, language }: LiveState): Line {
  const words = jepsenWords[language];
  const faults = view.activeFaults.map(({ description, sinceMs }) =>
    words.activeFor(visible(description, 80), seconds(Math.max(0, view.elapsedMs - sinceMs))),
  );
  const leader: Span = {
    text: `${leaderText(view, language)}  `,
    ...(view.leader === null && { style: 'yellow' as const }),
  };
  const hasLeaders = view.leader !== null || config.failover !== undefined;
  return [
    ...(config.nodes > 1 && hasLeaders ? [leader] : []),
    { text: `${summaryWords[language].faults}: ` },
    faults.length === 0
      ? { text: words.noneActive, style: 'dim' }
      : { text: faults.join(', '), style: 'red' },
  ];
}

/** Truncates a line to this many columns, marking the cut with `…`. */
function truncate(line: Line, columns: number): Line {
  const kept: Span[] = [];
  let remaining = columns;
  for (const span of line) {
    if (widthOf(span.text) <= remaining) {
      kept.push(span);
      remaining -= widthOf(span.text);
      continue;
    }
    kept.push({ ...span, text: clipped(span.text, remaining) });
    break;
  }
  return kept;
}

function painted(line: Line, paint: Paint): string {
  return line.map(({ text, style }) => (style === undefined ? text : paint(style, text))).join('');
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}
