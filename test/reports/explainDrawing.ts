/** Explains a violation in a drawn history, under given faults and settings. */
import assert from 'node:assert/strict';
import { expectedEvent, type Expected } from '../../harness/checkers/expectations.ts';
import type { RunConfig } from '../../harness/contract/config.ts';
import type { Op } from '../../harness/contract/event.ts';
import type { Explanation } from '../../harness/contract/explanation.ts';
import type { Guarantee } from '../../harness/contract/guarantee.ts';
import type { SimTrace } from '../../harness/contract/trace.ts';
import { anomaliesOf, type FoundAnomaly } from '../../reports/data/anomalies.ts';
import type { Band } from '../../reports/data/bands.ts';
import { viewOf, type HistoryView } from '../../reports/data/view.ts';
import { violationWindowOf } from '../../reports/data/violationWindow.ts';
import type { Checked } from '../../reports/story/context.ts';
import { en } from '../../reports/story/en.ts';
import { explainFirst } from '../../reports/story/explanation.ts';
import type { Sentences } from '../../reports/story/sentences.ts';
import { parseDrawing } from '../harness/checkers/notation.ts';
import { assertLessEvidenceAddsNoCause } from './lessEvidence.ts';
import { syntheticRun } from './syntheticRun.ts';

const run = syntheticRun({ seed: 1, operations: 0, seconds: 1, faults: false, staleRead: false });

export interface Scenario {
  readonly kind?: string;
  readonly level?: Guarantee;
  readonly model?: string;
  readonly system?: Checked['system'];
  readonly probes?: Checked['probes'];
  readonly config?: Partial<RunConfig>;
  readonly bands?: readonly Band[];
  readonly messages?: SimTrace['messages'];
  readonly states?: SimTrace['states'];
  readonly language?: Sentences;
  /** The operations that the checker names, by position in invocation order; all of them by default. */
  readonly proof?: readonly number[];
  readonly minimal?: readonly number[];
  /** The error of the last completion. */
  readonly error?: string;
  /** What a directed test recorded. */
  readonly expected?: Expected;
  /** What every node printed. */
  readonly output?: string;
}

interface Explained extends Explanation {
  readonly cause: string | undefined;
  readonly found: FoundAnomaly;
  readonly view: HistoryView;
  /** The node of the operation that the diagram marks as wrong. */
  readonly marked: string | undefined;
}

/** Explains an anomaly on key x. A column of the drawing is a tenth of a second. No part of its record may add a cause by its absence. */
export function explain(drawing: string, scenario: Scenario = {}): Explained {
  const {
    kind = 'non-linearizable',
    level = 'linearizable',
    model = 'quorum',
    bands = [],
    system,
    error,
  } = scenario;
  const { history: drawn } = parseDrawing(drawing.replace(/^ +/gm, ''));
  const history = drawn.map((op, at): Op => ({
    ...op,
    timeNs: 100 * op.timeNs,
    ...(error !== undefined && at === drawn.length - 1 && { error }),
  }));
  if (scenario.expected !== undefined) {
    const { index, timeNs } = history.at(-1)!;
    history.push({
      index: index + 1,
      timeNs,
      process: 'nemesis',
      type: 'info',
      ...expectedEvent(scenario.expected),
    });
  }
  const view = { ...viewOf({ ...run, history }), bands };
  const eventsAt = (positions?: readonly number[]): number[] =>
    view.operations.filter((_, at) => positions?.includes(at) ?? true).map(({ index }) => index);
  const [ops, minimal] = [eventsAt(scenario.proof), eventsAt(scenario.minimal ?? [])];
  const anomaly = { kind, key: 'x', ops, minimal, explanation: 'as the checker says.' };
  const results: Checked = {
    model,
    ...(system && { system }),
    ...(scenario.probes && { probes: scenario.probes }),
    checkers: { [level]: { valid: false, anomalies: [anomaly], stats: {} } },
    guarantee: { claimed: [level], judged: [level] },
  };
  const recorded = {
    ...view,
    results,
    trace: scenario.messages && { messages: scenario.messages },
    outputOf: () => scenario.output ?? '',
    states: scenario.states,
    config: scenario.config && { ...run.config, ...scenario.config },
  };
  const [found] = anomaliesOf(recorded);
  assert.ok(found);
  assertLessEvidenceAddsNoCause(recorded, found.diagnosis);
  const explanation = explainFirst(scenario.language ?? en, results, [found], {
    ...view,
    trace: recorded.trace,
    outputOf: recorded.outputOf,
    config: { ...run.config, ...scenario.config },
  });
  assert.ok(explanation);
  const marked = violationWindowOf(view, found).culprit?.operation.invocation.node;
  return { ...explanation, cause: found.diagnosis.cause, found, view, marked };
}

export function brief(
  drawing: string,
  scenario?: Scenario,
): readonly [what: string, cause: string | undefined] {
  const { what, cause } = explain(drawing, scenario);
  return [what, cause];
}

export function band(fault: string, node: string, fromS: number, toS: number, leader?: string): Band {
  const nodes = [node];
  const cutOff = fault === 'partition' ? nodes : [];
  const labels = { label: node, shortLabel: node, detail: '' };
  return { fault, fromNs: fromS * 1e9, toNs: toS * 1e9, nodes, cutOff, leader, ...labels, index: 0 };
}

/** A complete log in which the only copy of a write to x was lost on its way. */
export function lostCopy(from: string, to: string, value: number, atS = 1): SimTrace['messages'] {
  const message = { type: 'POST /copy', body: { key: 'x', value } };
  return [{ from, to, sentNs: atS * 1e9, timeNs: atS * 1e9, fate: 'dropped', message }];
}
