/** Builds the explanation of a violation: a headline, what happened, the likely cause and the fix. */
import { guarantees } from '../../harness/contract/guarantee.ts';
import { nameOfAnomaly } from '../../harness/contract/anomalyNames.ts';
import type { Op } from '../../harness/contract/event.ts';
import type { Explanation, Row } from '../../harness/contract/explanation.ts';
import type { Results } from '../../harness/contract/results.ts';
import { implies } from '../../harness/verdict/levels.ts';
import { anomaliesOf, type FoundAnomaly } from '../data/anomalies.ts';
import { capitalised } from '../data/format.ts';
import { historyDataOf } from '../data/view.ts';
import type { Checked } from './context.ts';
import type { Diagnosis } from './diagnosis.ts';
import type { ByArchitecture, DescribedFault, Sentences } from './sentences.ts';
import { observationsOf } from './witness.ts';

/** Explains the most informative violation of a run; undefined if the run has none. */
export function explainRun(
  sentences: Sentences,
  history: readonly Op[],
  results: Checked & Pick<Results, 'valid'>,
): Explanation | undefined {
  if (results.valid !== false) return undefined;
  return explainFirst(sentences, results, anomaliesOf({ ...historyDataOf(history), results }));
}

type Violation = Pick<FoundAnomaly, 'anomaly' | 'checkers' | 'diagnosis'>;

/** Like `explainRun`, for violations that are already diagnosed and ranked. */
export function explainFirst(
  sentences: Sentences,
  { guarantee, system }: Pick<Checked, 'guarantee' | 'system'>,
  [violation, ...others]: readonly Violation[],
): Explanation | undefined {
  if (violation === undefined) return undefined;
  const { anomaly, checkers, diagnosis } = violation;
  const { labels, headline } = sentences;
  const [level] = checkers.flatMap((name) => guarantees.filter((each) => each === name));
  const advice = diagnosis.cause && sentences.causes[diagnosis.cause];
  const forArchitecture = (text: ByArchitecture): string =>
    typeof text === 'string' ? text : (text[diagnosis.architecture] ?? text.any);
  const rows: Row[] = advice ? [{ label: labels.cause, text: forArchitecture(advice.cause) }] : [];
  // A database's user cannot fix the database, but needs to know whether it promises this guarantee.
  if (system !== undefined && system.promise !== '') {
    const isPromised = guarantee.claimed.some((claimed) => level !== undefined && implies(claimed, level));
    rows.push({ label: labels.promised, text: sentences.promised(isPromised, system.promise) });
  } else if (advice) rows.push({ label: labels.fix, text: forArchitecture(advice.fix) });
  const name = anomalyName(violation);
  const check = level ?? checkers[0] ?? '';
  const isRedundant =
    diagnosis.witness.kind === 'other' && [check, `non-${check}`, 'non-linearizable'].includes(anomaly.kind);
  return {
    headline: headline.violation(check, isRedundant ? undefined : name, anomaly.key),
    checkers,
    others: others.length,
    what: describeViolation(sentences, violation),
    rows,
    ...(level && {
      definition: { label: labels.guarantee, text: `${level}: ${sentences.guarantees[level]}` },
    }),
  };
}

/** The standard English name of the anomaly that the witness shows. */
export function anomalyName({ anomaly, diagnosis: { witness } }: Omit<Violation, 'checkers'>): string {
  switch (witness.kind) {
    case 'stale':
      return witness.order === 'final' ? 'lost write' : 'stale read';
    case 'sum':
      return witness.side === 'less' ? 'counter too low' : 'counter too high';
    case 'diverged':
      return 'replicas diverged';
    case 'outcome':
      return witness.expected === 'success' ? 'request failed' : 'request not rejected';
    case 'garbage':
      return witness.rejected ? 'aborted read' : 'garbage read';
    case 'other':
      // Names from the literature, such as G-single, keep their hyphen.
      return nameOfAnomaly(anomaly.kind).replace(/^(?!non-)[a-z-]+$/, (name) => name.replaceAll('-', ' '));
  }
}

/** One sentence for the witness, plus one each for the relevant fault and a sweep's breakpoint, if any. */
export function describeViolation(
  sentences: Sentences,
  { anomaly, diagnosis }: Omit<Violation, 'checkers'>,
): string {
  const { witness, breakpoint } = diagnosis;
  const what =
    witness.kind === 'other'
      ? capitalised(sentences.other(witness, anomaly.explanation.replace(/\.$/, '')))
      : sentences.witness(witness);
  const boundary = breakpoint === undefined ? [] : [sentences.breakpoint(breakpoint)];
  return [what, ...describeFault(sentences, diagnosis), ...boundary].map((text) => `${text}.`).join(' ');
}

function describeFault(
  { faults, fault: sentence }: Sentences,
  { witness, fault }: Diagnosis,
): readonly string[] {
  if (fault?.node === undefined) return [];
  const { band, node, when, gapNs, subject } = fault;
  const name = band.cutOff.includes(node) ? 'isolated' : band.fault;
  // An imported history may contain faults that have no description here.
  if (!Object.hasOwn(faults, name)) return [];
  const isBlamed = witness.kind !== 'other' && subject.operation === observationsOf(witness)[0]?.operation;
  return [
    sentence({
      node,
      templates: faults[name as DescribedFault],
      when,
      gapMs: gapNs / 1e6,
      subject,
      isBlamed,
    }),
  ];
}
