/** One violation: its description, diagrams of its operations, and the same operations as tables. */
import type { JSX } from 'preact';
import type { FoundAnomaly } from '../data/anomalies.ts';
import { describeOperation, outcomeMeaning } from '../data/describe.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import { atSeconds, capitalised, count, listed, plural } from '../data/format.ts';
import { legalRowsOf, type LegalRow } from '../data/legalSteps.ts';
import { paragraphs, visible } from '../data/text.ts';
import type { ReportView, TimedOperation } from '../data/view.ts';
import { minimalWindowOf, violationWindowOf, type ViolationWindow } from '../data/violationWindow.ts';
import { en } from '../story/en.ts';
import { describeViolation } from '../story/explanation.ts';
import { ViolationMessages } from '../messages/panel.tsx';
import { Printed } from './printed.tsx';
import { SwimLanes } from '../plots/swimLanes.tsx';

interface ViolationProps {
  readonly view: ReportView;
  readonly found: FoundAnomaly;
  readonly faults: ReadonlyMap<string, FaultPlot>;
}

export function Violation({ view, found, faults }: ViolationProps): JSX.Element {
  const window = violationWindowOf(view, found);
  return (
    <article id={`violation-${found.number}`}>
      <Description found={found} />
      {found.number === 1 && <ViolationMessages view={view} found={found} faults={faults} />}
      <Minimal view={view} found={found} faults={faults} />
      {window.shown.length > 0 && <SwimLanes view={view} found={found} window={window} faults={faults} />}
      <Caption found={found} window={window} />
      <Printed view={view} found={found} />
      <div class="columns">
        <LegalSteps
          rows={legalRowsOf(view, found)}
          total={found.anomaly.prefix?.length ?? 0}
          culprit={window.culprit}
        />
        <WindowTable window={window} />
      </div>
    </article>
  );
}

/** The header of the page already describes the first violation. The checker's own text adds processes and event numbers. */
function Description({ found }: { readonly found: FoundAnomaly }): JSX.Element {
  const isDescribed = found.diagnosis.witness.kind !== 'other';
  return (
    <>
      {isDescribed && found.number > 1 && (
        <p class="explanation">{visible(describeViolation(en, found), 1000)}</p>
      )}
      {paragraphs(found.anomaly.explanation).map((paragraph, at) => (
        <p key={at} class={isDescribed && found.number > 1 ? 'explanation note' : 'explanation'}>
          {capitalised(paragraph)}
        </p>
      ))}
      <p class="note">Found by {listed(found.checkers.map((name) => visible(name, 60)))}.</p>
    </>
  );
}

function Minimal({ view, found, faults }: ViolationProps): JSX.Element | null {
  const window = minimalWindowOf(found);
  if (window === undefined) return null;
  const { shown, ofKey } = window;
  return (
    <>
      <h4>
        Minimal counterexample: {plural(ofKey, 'operation')}
        {shown.length < ofKey && ` (showing ${shown.length})`}
      </h4>
      <SwimLanes view={view} found={found} window={window} faults={faults} of="minimal" />
      <h4>In context</h4>
    </>
  );
}

function Caption({
  found,
  window,
}: {
  readonly found: FoundAnomaly;
  readonly window: ViolationWindow;
}): JSX.Element {
  if (window.shown.length === 0)
    return <p class="note">The operations that prove it are not in this history.</p>;
  const scope =
    found.anomaly.key === undefined ? 'in the history' : `on key ${visible(found.anomaly.key, 60)}`;
  return (
    <p class="note">
      Showing {window.shown.length} of {plural(window.ofKey, 'operation')} {scope}.
      {found.number === 1 && legend}
    </p>
  );
}

/** Shown with the first violation only. */
const legend =
  ' Time runs left to right, in order but not to scale. Outlined operations prove the violation, and ✗ marks the incorrect one. ' +
  'Numbered points are the longest valid order, each with the resulting state. A dashed tail means that the outcome is unknown.';

/** The end of the longest legal order, and what could not follow it. */
function LegalSteps({
  rows,
  total,
  culprit,
}: {
  readonly rows: readonly LegalRow[];
  readonly total: number;
  readonly culprit: TimedOperation | undefined;
}): JSX.Element | null {
  const [first] = rows;
  const last = rows.at(-1);
  if (!first || !last) return null;
  return (
    <table class="steps">
      <caption>
        Longest valid order
        {first.from > 1 ? `: steps ${count(first.from)} to ${count(last.to)} of ${count(total)}` : ''}
      </caption>
      <thead>
        <tr>
          {['step', 'operation', 'process', 'resulting state'].map((name) => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ from, to, operation, processes, state }) => (
          <tr key={from}>
            <td>{from === to ? count(from) : `${count(from)}–${count(to)}`}</td>
            <td>
              {operation}
              {to > from && ` (${count(to - from + 1)}×)`}
            </td>
            <td>{processes}</td>
            <td>{state}</td>
          </tr>
        ))}
        {culprit && (
          <tr class="impossible">
            <td>✗</td>
            <td>{describeOperation(culprit.operation, 80)}</td>
            <td>{culprit.operation.invocation.process}</td>
            <td>impossible: the state is {last.state}</td>
          </tr>
        )}
      </tbody>
    </table>
  );
}

function WindowTable({ window }: { readonly window: ViolationWindow }): JSX.Element | null {
  if (window.shown.length === 0) return null;
  return (
    <details>
      <summary>Show as a table</summary>
      <table>
        <thead>
          <tr>
            {['event', 'process', 'node', 'operation', 'outcome', 'invoked', 'completed'].map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {window.shown.map((operation) => (
            <WindowRow key={operation.index} operation={operation} window={window} />
          ))}
        </tbody>
      </table>
    </details>
  );
}

function WindowRow({
  operation,
  window,
}: {
  readonly operation: TimedOperation;
  readonly window: ViolationWindow;
}): JSX.Element {
  const { invocation, completion } = operation.operation;
  const mark = operation === window.culprit ? '✗ ' : window.offending.has(operation) ? '● ' : '';
  return (
    <tr class={mark === '' ? '' : 'offending'}>
      <td>
        {mark}
        {operation.index}
      </td>
      <td>{invocation.process}</td>
      <td>{visible(completion?.node ?? invocation.node ?? '–', 30)}</td>
      <td>{describeOperation(operation.operation, 120)}</td>
      <td title={outcomeMeaning[operation.outcome]}>
        {operation.outcome}
        {completion?.error !== undefined && `: ${visible(completion.error, 80)}`}
      </td>
      <td>{atSeconds(operation.startNs)}</td>
      <td>{completion ? atSeconds(operation.endNs) : 'never'}</td>
    </tr>
  );
}
