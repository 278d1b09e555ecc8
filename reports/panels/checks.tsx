/** The result of every check, and the status of every guarantee. */
import type { JSX } from 'preact';
import { guarantees, type Guarantee } from '../../harness/contract/guarantee.ts';
import type { Results } from '../../harness/contract/results.ts';
import type { FoundAnomaly } from '../data/anomalies.ts';
import { atSeconds, count, listed, plural, words } from '../data/format.ts';
import { applicableClaim } from '../data/claim.ts';
import { visible } from '../data/text.ts';
import type { HistoryView } from '../data/view.ts';
import { VerdictBadge } from './validity.tsx';
import type { Verdict } from '../../harness/contract/verdict.ts';

export function Checks({
  view,
  anomalies,
}: {
  readonly view: HistoryView;
  readonly anomalies: readonly FoundAnomaly[];
}): JSX.Element {
  const { checkers, guarantee } = view.results;
  const rows = Object.entries(checkers).sort(([, a], [, b]) => rank(a) - rank(b));
  const isOptional = (name: string): boolean =>
    guarantees.some((level) => level === name) && !isRequired(guarantee, name);
  const optional = rows.filter(([name]) => isOptional(name));
  return (
    <section id="checks">
      <h2>Checks</h2>
      <Guarantees view={view} />
      <CheckTable view={view} anomalies={anomalies} rows={rows.filter(([name]) => !isOptional(name))} />
      {rows.length === 0 && <p class="note">Nothing was checked.</p>}
      <NotMeasured view={view} />
      {optional.length > 0 && (
        <details>
          <summary>{plural(optional.length, 'check')} of guarantees that this run did not require</summary>
          <CheckTable view={view} anomalies={anomalies} rows={optional} />
        </details>
      )}
    </section>
  );
}

/** Whether a guarantee was claimed or selected for checking. */
function isRequired({ claimed, judged }: Results['guarantee'], name: string): boolean {
  return [...claimed, ...judged].some((level) => level === name);
}

function CheckTable({
  view: { meanings = {}, ...view },
  anomalies,
  rows,
}: {
  readonly view: HistoryView;
  readonly anomalies: readonly FoundAnomaly[];
  readonly rows: readonly (readonly [string, Verdict])[];
}): JSX.Element {
  return (
    <div class="scroll" tabindex={0} role="group" aria-label="Table of checks">
      <table>
        <thead>
          <tr>
            <th scope="col">check</th>
            <th scope="col">verdict</th>
            <th scope="col">what it checks</th>
            <th scope="col">statistics</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(([name, verdict]) => (
            <tr key={name}>
              <th scope="row">{visible(name, 60)}</th>
              <td>
                {/* Staleness is a measurement: it never fails, however many reads were stale. */}
                {name === 'staleness' && verdict.valid === true ? (
                  'measured'
                ) : (
                  <VerdictBadge valid={verdict.valid} />
                )}
              </td>
              <td>
                {visible(meanings[name] ?? '', 400)}
                <HeldUntil view={view} verdict={verdict} />
                {verdict.reason !== undefined && <p class="reason">{visible(verdict.reason, 600)}</p>}
                <Evidence name={name} verdict={verdict} anomalies={anomalies} />
              </td>
              <td>
                <Stats stats={verdict.stats} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Lists the metrics that are missing from the header, each with a reason. */
function NotMeasured({ view: { results } }: { readonly view: HistoryView }): JSX.Element | null {
  const { convergedMs, lost, staleReads } = results.figures?.whyNot ?? {};
  const reasons = [
    ...(convergedMs === undefined ? [] : [`convergence time (${convergedMs})`]),
    ...(lost === undefined ? [] : [`lost writes (${lost})`]),
    ...(staleReads === undefined ? [] : [`stale reads (${staleReads})`]),
  ];
  return reasons.length === 0 ? null : (
    <p class="note">Not measured: {reasons.map((reason) => visible(reason, 300)).join('; ')}.</p>
  );
}

/** How much of the history passed, for checkers that report no valid order. */
function HeldUntil({
  view,
  verdict,
}: {
  readonly view: HistoryView;
  readonly verdict: Verdict;
}): JSX.Element | null {
  const { heldUntil } = verdict;
  if (heldUntil === undefined) return null;
  const event = heldUntil < 0 ? undefined : view.history.at(heldUntil);
  return (
    <p>
      {event
        ? `Held until event ${heldUntil}${view.isTimed ? `, at ${atSeconds(event.timeNs)}` : ''}.`
        : 'Failed from the first event.'}
    </p>
  );
}

/** Sort order: violations, then unknown verdicts, then passes. */
function rank({ valid }: Verdict): number {
  return valid === false ? 0 : valid === 'unknown' ? 1 : 2;
}

function Evidence({
  name,
  verdict,
  anomalies,
}: {
  readonly name: string;
  readonly verdict: Verdict;
  readonly anomalies: readonly FoundAnomaly[];
}): JSX.Element | null {
  const { length } = verdict.anomalies;
  if (length === 0) return null;
  const first = anomalies.find(({ checkers }) => checkers.includes(name));
  if (!first)
    return (
      <p>
        {plural(length, 'violation')}
        {length > 1 ? ', the first: ' : ': '}
        {visible(verdict.anomalies[0]?.explanation ?? '', 600)}
      </p>
    );
  return (
    <p>
      <a href={`#violation-${first.number}`}>{plural(length, 'violation')}</a>
    </p>
  );
}

/** Statistics whose names in the literature say nothing by themselves. */
const statNames = new Map([
  ['deltaMs', 'ms that reads must start earlier to be linearizable (Δ)'],
  ['gammaMs', 'ms that operations must widen at both ends to be linearizable (Γ)'],
]);

export function Stats({ stats }: { readonly stats: Readonly<Record<string, number>> }): JSX.Element {
  return (
    <ul class="stats">
      {Object.entries(stats).map(([name, value]) => (
        <li key={name}>
          {statNames.get(name) ?? words(visible(name, 60))}{' '}
          <b>{Number.isInteger(value) ? count(value) : String(Number(value.toPrecision(4)))}</b>
        </li>
      ))}
    </ul>
  );
}

function Guarantees({ view }: { readonly view: HistoryView }): JSX.Element {
  const { guarantee } = view.results;
  const { judged, held, violated, undecided, strongestHeld } = guarantee;
  const rows = [
    ...(view.results.isRecorded === true ? [] : [{ name: 'claimed', levels: applicableClaim(guarantee) }]),
    { name: 'checked', levels: judged },
    { name: 'strongest that held', levels: strongestHeld },
  ];
  const marked: readonly MarkedLevel[] = [
    ...violated.map((level) => ({ level, mark: '✗', outcome: 'invalid' })),
    ...undecided.map((level) => ({ level, mark: '?', outcome: 'undecided' })),
    ...held.map((level) => ({ level, mark: '✓', outcome: 'valid' })),
  ];
  const optional = marked.filter(({ level }) => !isRequired(guarantee, level));
  return (
    <>
      <dl class="guarantees">
        {rows.map(({ name, levels }) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{levels.length === 0 ? 'none' : listed(levels.map((level) => visible(level, 60)))}</dd>
          </div>
        ))}
      </dl>
      <Levels view={view} marked={marked.filter(({ level }) => isRequired(guarantee, level))} />
      {optional.length > 0 && (
        <details class="further">
          <summary>{plural(optional.length, 'other guarantee')}</summary>
          <Levels view={view} marked={optional} />
        </details>
      )}
    </>
  );
}

interface MarkedLevel {
  readonly level: Guarantee;
  readonly mark: string;
  readonly outcome: string;
}

function Levels({
  view,
  marked,
}: {
  readonly view: HistoryView;
  readonly marked: readonly MarkedLevel[];
}): JSX.Element {
  return (
    <ul class="levels" aria-label="Guarantees: ✗ violated, ? unknown, ✓ no violation found">
      {marked.map(({ level, mark, outcome }) => (
        <li key={level} class={`level ${outcome}`}>
          {mark} {visible(level, 60)}
          <Implication view={view} level={level} />
        </li>
      ))}
    </ul>
  );
}

/** If a guarantee was not checked directly, shows the guarantee from which its verdict follows. */
function Implication({
  view,
  level,
}: {
  readonly view: HistoryView;
  readonly level: Guarantee;
}): JSX.Element | null {
  const { impliedBy = {}, held } = view.results.guarantee;
  const by = impliedBy[level];
  if (by === undefined) return null;
  return <small>{held.includes(level) ? ` implied by ${by}` : ` requires ${by}`}</small>;
}
