/** The instructor's overview of a class: scores, common mistakes, what is left over, items that need review, and submissions that do not run. */
import type { JSX } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { listScript } from '../../harness/build/reportScripts.ts';
import { pendingItems } from '../../harness/contract/decisions.ts';
import { textIn, type Gradebook, type SubmissionGrade } from '../../harness/contract/grading.ts';
import { localized } from '../../harness/contract/messages/index.ts';
import { compareNames } from '../../harness/text/nameOrder.ts';
import { headline, visible } from '../data/text.ts';
import { documentOf } from '../page/document.ts';
import { Panel } from '../page/panel.tsx';
import { pageOf, type Part } from './classPart.ts';
import { CommonMistakes, mistakesOf } from './commonMistakes.tsx';
import { ClassDecisions } from './decisionPanels.tsx';
import { rowsToAdd } from './decisions.ts';
import { decisionWords } from './decisionWords.ts';
import { Matrix } from './matrix.tsx';
import { accountOf, type Account } from './reconciliation.ts';
import { style } from './style.ts';
import { gradeWords } from './words.ts';

/** Links to each submission's report at `submissions/NAME/report.html`. */
export function renderClass(book: Gradebook, language: string): string {
  const submissions = localized(book.submissions, language).toSorted((one, other) =>
    compareNames(one.student ?? one.name, other.student ?? other.name),
  );
  const words = gradeWords(language);
  const part = { submissions, words, language };
  // One table per rubric, since different models have different items.
  const rubrics = [...new Set(submissions.map(({ rubric }) => rubric.hash))];
  const account = accountOf(book, language);
  const body = renderToString(
    <main>
      <Overview {...part} account={account} />
      {rubrics.map((hash) => (
        <Matrix key={hash} {...part} submissions={submissions.filter(({ rubric }) => rubric.hash === hash)} />
      ))}
      <CommonMistakes {...part} />
      <Reconciliation {...account} />
      <ManualReview {...part} book={book} />
      <ClassDecisions {...part} />
      <NotRunning {...part} />
    </main>,
  );
  return documentOf({ title: words.class.title, body, style, language, ownScript: listScript() });
}

/** Also counts what is left over, since the marks of a large class would hide it. */
function Overview({
  submissions,
  words,
  language,
  account,
}: Part & { readonly account: Account }): JSX.Element {
  const shares = submissions
    .filter((grade) => grade.max > 0 && !grade.needsPerson)
    .map(({ score, max }) => score / max);
  const leftOver = new Set(account.lists.flatMap(({ names, isRemark }) => (isRemark ? [] : names))).size;
  const mean =
    shares.length === 0 ? undefined : shares.reduce((sum, share) => sum + share, 0) / shares.length;
  return (
    <header class="verdict score overview">
      <div>
        <h1>{words.class.title}</h1>
        <p class="story">
          {words.class.submissions(submissions.length)}
          {mean !== undefined && ` · ${words.class.mean} ${Math.round(100 * mean)} %`}
        </p>
        {new Set(submissions.map(({ max }) => max)).size > 1 && (
          <p class="reason">{words.class.maximaDiffer}</p>
        )}
        <p id="filter" hidden>
          <input
            type="search"
            autocomplete="off"
            placeholder={words.class.filter}
            aria-label={words.class.filter}
          />
        </p>
        {mistakesOf(submissions, language).length > 0 && (
          <p>
            <a href="#mistakes">{words.class.mistakes}</a>
          </p>
        )}
        {leftOver > 0 && (
          <p>
            <a href="#reconciliation">⚠ {words.class.leftOver(leftOver)}</a>
          </p>
        )}
      </div>
      <figure>
        <Distribution shares={shares} label={words.class.distribution} />
        <figcaption class="note">{words.class.distribution}</figcaption>
      </figure>
    </header>
  );
}

const bins = 10;
const barHeight = 44;

/** A histogram of scores, in steps of 10 %. */
function Distribution({
  shares,
  label,
}: {
  readonly shares: readonly number[];
  readonly label: string;
}): JSX.Element {
  const counts = Array.from(
    { length: bins },
    (_, bin) => shares.filter((share) => Math.min(bins - 1, Math.floor(share * bins)) === bin).length,
  );
  const most = Math.max(1, ...counts);
  return (
    <svg
      class="distribution"
      viewBox={`0 0 ${bins * 40 + 20} ${barHeight + 40}`}
      role="img"
      aria-label={label}
    >
      {counts.map((count, bin) => {
        const height = (count * barHeight) / most;
        return (
          <g key={bin} transform={`translate(${bin * 40} 0)`}>
            <rect
              class="distribution-bar"
              x={3}
              width={34}
              y={18 + barHeight - height}
              height={Math.max(1, height)}
            />
            {count > 0 && (
              <text x={20} y={13 + barHeight - height} text-anchor="middle">
                {count}
              </text>
            )}
            {bin % 2 === 0 && (
              <text class="tick" x={0} y={barHeight + 34} text-anchor={bin === 0 ? 'start' : 'middle'}>
                {bin * 10} %
              </text>
            )}
          </g>
        );
      })}
      <text class="tick" x={bins * 40} y={barHeight + 34} text-anchor="middle">
        100 %
      </text>
    </svg>
  );
}

function Reconciliation({ title, totals, lists }: Account): JSX.Element {
  return (
    <Panel id="reconciliation" title={title} isOpen={lists.length > 0}>
      <ul>
        {totals.map((total) => (
          <li key={total}>{total}</li>
        ))}
      </ul>
      {lists.map(({ label, names, remedy, rows = [] }) => (
        <div key={label}>
          <p>
            <b>{label}:</b> {names.join('; ')}
            {remedy !== undefined && <small> · {remedy}</small>}
          </p>
          {rows.length > 0 && <pre>{rows.join('\n')}</pre>}
        </div>
      ))}
    </Panel>
  );
}

/** The withheld items, as a checklist. */
function ManualReview({
  submissions,
  words,
  language,
  book,
}: Part & { readonly book: Gradebook }): JSX.Element | null {
  const withheld = submissions.flatMap((grade) => pendingItems(grade).map((item) => ({ grade, item })));
  if (withheld.length === 0) return null;
  const { add, file } = decisionWords(language);
  const table = book.decisions?.file.split('/').at(-1) ?? file;
  return (
    <Panel id="review" title={words.class.needsPerson} gist={String(withheld.length)}>
      <ul>
        {withheld.map(({ grade, item }) => (
          <li key={`${grade.name} ${item.id}`}>
            <a href={`${pageOf(grade)}#${item.id}`}>{visible(grade.student ?? grade.name, 80)}</a>,{' '}
            {visible(textIn(item.title, language))}: {visible(textIn(item.why ?? '', language), 300)}
          </li>
        ))}
      </ul>
      <p>{add(visible(table))}</p>
      <pre>{rowsToAdd(book, language).join('\n')}</pre>
    </Panel>
  );
}

/** Submissions that lost all points to a single error, such as a missing package. These are often quick to fix. */
function NotRunning({ submissions, words }: Part): JSX.Element | null {
  const broken = submissions.flatMap((grade) => {
    const why = grade.problem?.explanation ?? fatalProblem(grade);
    return why === undefined ? [] : [{ grade, why }];
  });
  if (broken.length === 0) return null;
  return (
    <Panel id="not-running" title={words.class.notRunning} gist={String(broken.length)}>
      <ul>
        {broken.map(({ grade, why }) => (
          <li key={grade.name}>
            <a href={pageOf(grade)}>{visible(grade.student ?? grade.name, 80)}</a>:{' '}
            {visible(headline(why), 200)}
            {why
              .split('\n')
              .filter((line) => /^ *(hint|pista): /.test(line))
              .map((hint) => (
                <small key={hint}> · {visible(hint.trim(), 300)}</small>
              ))}
          </li>
        ))}
      </ul>
    </Panel>
  );
}

/** The failure reason, if no item could be run. */
function fatalProblem({ items }: SubmissionGrade): string | undefined {
  if (!items.every(({ status }) => status === 'broken' || status === 'blocked')) return undefined;
  const why = items.find(({ status }) => status === 'broken')?.why;
  return why === undefined ? undefined : textIn(why, 'en');
}
