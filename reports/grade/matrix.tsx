/** The scores of the submissions that share a rubric: a column for each unit or, without units, for each item. */
import type { JSX } from 'preact';
import { isSettledByTotal } from '../../harness/contract/decisions.ts';
import {
  sumOf,
  textIn,
  type ItemGrade,
  type SubmissionGrade,
  type Text,
} from '../../harness/contract/grading.ts';
import { visible } from '../data/text.ts';
import { linkToLoss, pageOf, type Part } from './classPart.ts';
import { enteredText, markDigits } from './decisions.ts';
import { decisionWords } from './decisionWords.ts';

interface Column {
  readonly id: string;
  readonly title: Text;
  /** As graded in any one submission. */
  readonly items: readonly ItemGrade[];
}

/** Sorts withheld points apart from zeros. */
const unknownRank = -1;

/** A longer title is a sentence. The columns are then headed by their ids, and the titles follow the table. */
const headingLengthMax = 32;

const columnOf = (item: ItemGrade): Column => ({ id: item.id, title: item.title, items: [item] });

/** An item outside the units has a column of its own. */
function unitsOf(items: readonly ItemGrade[]): readonly Column[] {
  return items.flatMap((item) => {
    const { unit } = item;
    if (unit === undefined) return columnOf(item);
    const own = items.filter((other) => other.unit?.id === unit.id);
    return own[0] === item ? { id: unit.id, title: unit.title, items: own } : [];
  });
}

function itemsIn(column: Column, { items }: SubmissionGrade): readonly ItemGrade[] {
  return items.filter((item) => column.items.some(({ id }) => id === item.id));
}

export function Matrix(part: Part): JSX.Element | null {
  const { submissions, words, language } = part;
  // A grade that `--only` kept may have no units.
  const sample = submissions.find(({ items }) => items.some(({ unit }) => unit)) ?? submissions[0];
  if (sample === undefined) return null;
  const units = unitsOf(sample.items);
  const columns = units.length > 1 ? units : sample.items.map(columnOf);
  return (
    <section>
      <h2>{visible(textIn(sample.rubric.title, language))}</h2>
      <Table {...part} columns={columns} hasScore />
      <p class="note">{words.class.signs}</p>
      {columns
        .filter(({ items }) => items.length > 1)
        .map(({ title, items }) => (
          <details key={items[0]!.id}>
            <summary>{words.class.byItem(visible(textIn(title, language)))}</summary>
            <Table {...part} columns={items.map(columnOf)} hasScore={false} />
          </details>
        ))}
    </section>
  );
}

function Table({
  columns,
  hasScore,
  ...part
}: Part & { readonly columns: readonly Column[]; readonly hasScore: boolean }): JSX.Element {
  const { submissions, words, language } = part;
  const hasEntered = hasScore && submissions.some((grade) => enteredText(grade, language) !== undefined);
  const hasSentences = columns.some(({ title }) => textIn(title, language).length > headingLengthMax);
  const heading = (text: string, title = words.class.sort): JSX.Element => (
    <button type="button" title={title}>
      {visible(text, 200)}
    </button>
  );
  return (
    <>
      <div class="scroll">
        <table class="matrix">
          <thead>
            <tr>
              <th scope="col">{heading(words.class.submission)}</th>
              {hasEntered && <th scope="col">{heading(decisionWords(language).entered)}</th>}
              {hasScore && <th scope="col">{heading(words.class.score)}</th>}
              {columns.map(({ id, title, items }, at) => (
                <th key={at} scope="col">
                  {hasSentences
                    ? heading(id, visible(textIn(title, language), 200))
                    : heading(textIn(title, language))}
                  <small>{words.class.outOf(sumOf(items, 'max'))}</small>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {submissions.map((grade) => (
              <tr key={grade.name}>
                <th scope="row">
                  <a href={pageOf(grade)}>{visible(grade.student ?? grade.name, 60)}</a>
                  {hasScore && <Copies grade={grade} words={words} />}
                </th>
                {hasEntered && <Entered {...part} grade={grade} />}
                {hasScore && (
                  <td data-value={grade.needsPerson ? unknownRank : grade.score}>
                    <b>{grade.needsPerson ? '?' : words.number(grade.score)}</b> / {words.number(grade.max)}
                    {(grade.decision ?? grade.penalty) && ' *'}
                  </td>
                )}
                {columns.map((column, at) => (
                  <Points key={at} {...part} grade={grade} items={itemsIn(column, grade)} />
                ))}
              </tr>
            ))}
          </tbody>
          <tfoot>
            <tr>
              <th scope="row">{words.class.passed}</th>
              {hasEntered && <td />}
              {hasScore && <td />}
              {columns.map((column, at) => (
                <td key={at}>{passRate(column, submissions)}</td>
              ))}
            </tr>
          </tfoot>
        </table>
      </div>
      {hasSentences && <Titles columns={columns} language={language} />}
    </>
  );
}

function Titles({
  columns,
  language,
}: {
  readonly columns: readonly Column[];
  readonly language: string;
}): JSX.Element {
  return (
    <dl class="titles">
      {columns.map(({ id, title }) => (
        <div key={id}>
          <dt>{visible(id, 60)}</dt> <dd>{visible(textIn(title, language), 200)}</dd>
        </div>
      ))}
    </dl>
  );
}

/** The mark in the class list. The reconciliation says why one is missing. */
function Entered({ grade, words, language }: Part & { readonly grade: SubmissionGrade }): JSX.Element {
  const { entered, needsPerson } = grade;
  if (entered === undefined)
    return <td data-value={unknownRank}>{needsPerson ? symbols.open : symbols.absent}</td>;
  return (
    <td data-value={entered.mark}>
      <b>{markDigits(entered.mark, language)}</b> / {words.number(entered.outOf)}
    </td>
  );
}

/** The share with full points, among the submissions whose points are known. */
function passRate(column: Column, submissions: readonly SubmissionGrade[]): string {
  const states = submissions.map((grade) => stateOf(itemsIn(column, grade)));
  const known = states.filter((state) => state !== 'open' && state !== 'absent');
  if (known.length === 0) return symbols.absent;
  return `${Math.round((100 * known.filter((state) => state === 'full').length) / known.length)} %`;
}

/** Names the unit only if the submission is made of several. */
function Copies({ grade, words }: Pick<Part, 'words'> & { readonly grade: SubmissionGrade }): JSX.Element {
  const hasUnits = grade.items.some(({ unit }) => unit !== undefined);
  return (
    <>
      {grade.copies?.map(({ unit, of }, at) => (
        <small key={at} class={`copy ${of}`}>
          {hasUnits && `${visible(unit, 60)}: `}
          {words.class.copyOf[of]}
        </small>
      ))}
    </>
  );
}

const symbols = { open: '?', full: '✓', lost: '✗', part: '~', blocked: '⊘', absent: '–' } as const;

function stateOf(items: readonly ItemGrade[]): keyof typeof symbols {
  if (items.length === 0) return 'absent';
  if (items.some(({ status }) => status === 'withheld')) return 'open';
  if (items.every(({ points, max }) => points === max)) return 'full';
  if (items.every(({ status, points }) => status === 'blocked' && points === 0)) return 'blocked';
  return sumOf(items, 'points') === 0 ? 'lost' : 'part';
}

function Points({
  grade,
  items,
  words,
  language,
}: Part & { readonly grade: SubmissionGrade; readonly items: readonly ItemGrade[] }): JSX.Element {
  if (items.some((item) => isSettledByTotal(item, grade)))
    return (
      <td data-value={unknownRank} title={decisionWords(language).inTotal}>
        *
      </td>
    );
  const state = stateOf(items);
  const points = sumOf(items, 'points');
  const reasons = items.map(({ title, status, why, decision }) => {
    const verdict = words.statuses[status];
    return items.length > 1
      ? `${textIn(title, language)}: ${verdict}`
      : textIn(decision?.reason ?? why ?? verdict, language);
  });
  const lost = items.find((item) => item.points < item.max);
  const text = (
    <>
      {symbols[state]} {state !== 'open' && state !== 'absent' && words.number(points)}
      {items.some(({ decision }) => decision) && ' *'}
    </>
  );
  return (
    <td
      class={state}
      data-value={state === 'open' ? unknownRank : points}
      title={reasons.map((reason) => visible(reason, 300)).join('\n')}
    >
      {lost ? <a href={linkToLoss(grade, lost)}>{text}</a> : text}
    </td>
  );
}
