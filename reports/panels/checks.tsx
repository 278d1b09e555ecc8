/** The result of every check, and the status of every guarantee. */
import type { JSX } from 'preact';
import { guarantees, type Guarantee } from '../../harness/contract/guarantee.ts';
import type { Language } from '../../harness/contract/language.ts';
import { phraseIn, type Phrase } from '../../harness/contract/messages/index.ts';
import type { Results } from '../../harness/contract/results.ts';
import type { FoundAnomaly } from '../data/anomalies.ts';
import { verbOf } from '../data/describe.ts';
import { outcomeNames, type ShownOutcome } from '../data/outcomes.ts';
import { fieldName } from '../data/fieldNames.ts';
import { atSeconds, count, decimal, listed } from '../data/format.ts';
import { applicableClaim } from '../data/claim.ts';
import { visible } from '../data/text.ts';
import type { HistoryView } from '../data/view.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { Panel } from '../page/panel.tsx';
import { languages } from '../story/languages.ts';
import { VerdictBadge } from './validity.tsx';
import type { Verdict } from '../../harness/contract/verdict.ts';
import { checkWords } from './checkWords.ts';

export function Checks({
  view,
  anomalies,
}: {
  readonly view: HistoryView;
  readonly anomalies: readonly FoundAnomaly[];
}): JSX.Element {
  const words = useWords(checkWords);
  const { checkers, guarantee } = view.results;
  const rows = Object.entries(checkers).sort(([, a], [, b]) => rank(a) - rank(b));
  const isOptional = (name: string): boolean =>
    guarantees.some((level) => level === name) && !isRequired(guarantee, name);
  const optional = rows.filter(([name]) => isOptional(name));
  return (
    <Panel id="checks" title={words.title} gist={words.gist}>
      <Guarantees view={view} />
      <CheckTable view={view} anomalies={anomalies} rows={rows.filter(([name]) => !isOptional(name))} />
      {rows.length === 0 && <p class="note">{words.nothing}</p>}
      <NotMeasured view={view} />
      {optional.length > 0 && (
        <details>
          <summary>{words.optional(optional.length)}</summary>
          <CheckTable view={view} anomalies={anomalies} rows={optional} />
        </details>
      )}
    </Panel>
  );
}

/** Whether a guarantee was claimed or selected for checking. */
function isRequired({ claimed, judged }: Results['guarantee'], name: string): boolean {
  return [...claimed, ...judged].some((level) => level === name);
}

/** The checkers of guarantees describe themselves only in English. */
function meaningIn(name: string, meaning: Phrase, language: Language = 'en'): string {
  const level = guarantees.find((each) => each === name);
  if (level === undefined || language === 'en') return phraseIn(meaning, language);
  return languages[language].guarantees[level];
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
  const words = useWords(checkWords);
  return (
    <div class="scroll" tabindex={0} role="group" aria-label={words.table}>
      <table>
        <thead>
          <tr>
            {words.columns.map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(([name, verdict]) => (
            <tr key={name}>
              <th scope="row">{visible(name, 60)}</th>
              <td>
                {/* Staleness is a measurement: it never fails, however many reads were stale. */}
                {name === 'staleness' && verdict.valid === true ? (
                  words.measured
                ) : (
                  <VerdictBadge valid={verdict.valid} />
                )}
              </td>
              <td>
                {visible(meaningIn(name, meanings[name] ?? '', view.language), 400)}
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
  const words = useWords(checkWords);
  const { convergedMs, lost, staleReads } = results.figures?.whyNot ?? {};
  const reasons = [
    ...(convergedMs === undefined ? [] : [`${words.convergence} (${convergedMs})`]),
    ...(lost === undefined ? [] : [`${words.lost} (${lost})`]),
    ...(staleReads === undefined ? [] : [`${words.stale} (${staleReads})`]),
  ];
  return reasons.length === 0 ? null : (
    <p class="note">
      {words.notMeasured}: {reasons.map((reason) => visible(reason, 300)).join('; ')}.
    </p>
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
  const words = useWords(checkWords);
  const { heldUntil } = verdict;
  if (heldUntil === undefined) return null;
  const event = heldUntil < 0 ? undefined : view.history.at(heldUntil);
  return (
    <p>
      {event
        ? `${words.heldUntil} ${heldUntil}${view.isTimed ? `, ${words.at} ${atSeconds(event.timeNs, view.language)}` : ''}.`
        : words.neverHeld}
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
  const words = useWords(checkWords);
  const { length } = verdict.anomalies;
  if (length === 0) return null;
  const first = anomalies.find(({ checkers }) => checkers.includes(name));
  if (!first)
    return (
      <p>
        {words.violations(length)}
        {length > 1 ? `, ${words.first}: ` : ': '}
        {visible(verdict.anomalies[0]?.explanation ?? '', 600)}
      </p>
    );
  return (
    <p>
      <a href={`#violation-${first.number}`}>{words.violations(length)}</a>
    </p>
  );
}

export function Stats({ stats }: { readonly stats: Readonly<Record<string, number>> }): JSX.Element {
  const language = useLanguage();
  return (
    <ul class="stats">
      {Object.entries(stats).map(([name, value]) => (
        <li key={name}>
          {statisticName(visible(name, 60), language)}{' '}
          <b>
            {Number.isInteger(value)
              ? count(value, language)
              : decimal(String(Number(value.toPrecision(4))), language)}
          </b>
        </li>
      ))}
    </ul>
  );
}

function Guarantees({ view }: { readonly view: HistoryView }): JSX.Element {
  const words = useWords(checkWords);
  const { guarantee } = view.results;
  const { judged, held, violated, undecided, strongestHeld } = guarantee;
  const rows = [
    ...(view.results.isRecorded === true
      ? []
      : [{ name: words.claimed, levels: applicableClaim(guarantee) }]),
    { name: words.checked, levels: judged },
    { name: words.strongest, levels: strongestHeld },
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
            <dd>
              {levels.length === 0
                ? words.none
                : listed(
                    levels.map((level) => visible(level, 60)),
                    view.language,
                  )}
            </dd>
          </div>
        ))}
      </dl>
      <Levels view={view} marked={marked.filter(({ level }) => isRequired(guarantee, level))} />
      {optional.length > 0 && (
        <details class="further">
          <summary>{words.others(optional.length)}</summary>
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
  const words = useWords(checkWords);
  return (
    <ul class="levels" aria-label={words.levels}>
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
  const words = useWords(checkWords);
  const { impliedBy = {}, held } = view.results.guarantee;
  const by = impliedBy[level];
  if (by === undefined) return null;
  return <small>{held.includes(level) ? ` ${words.impliedBy} ${by}` : ` ${words.requires} ${by}`}</small>;
}

/** Some count one outcome of one kind of operation, such as `read ok`. */
function statisticName(field: string, language: Language): string {
  const [, f, outcome] = /^(.+) (ok|fail|info)$/.exec(field) ?? [];
  if (f === undefined || language === 'en') return fieldName(field, language);
  return `${verbOf(f, language)}: ${outcomeNames[language][outcome as ShownOutcome]}`;
}
