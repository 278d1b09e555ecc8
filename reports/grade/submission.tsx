/**
 * A student's report, as one self-contained file: first the failed items, each with its counterexample, then the
 * items that passed.
 */
import type { JSX } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { listScript } from '../../harness/build/reportScripts.ts';
import { originalItem, pendingItems } from '../../harness/contract/decisions.ts';
import { isAssertion } from '../../harness/contract/functionEvents.ts';
import {
  decidingTrial,
  textIn,
  toolLabel,
  type Gradebook,
  type ItemGrade,
  type SubmissionGrade,
  type GradedTrial,
  type Text,
} from '../../harness/contract/grading.ts';
import { isLanguage, type Language } from '../../harness/contract/language.ts';
import { localized } from '../../harness/contract/messages/index.ts';
import { bandsOf } from '../data/bands.ts';
import { faultPlotsOf, type FaultPlot } from '../data/faultPlots.ts';
import { paragraphs, visible } from '../data/text.ts';
import { documentOf } from '../page/document.ts';
import { PageLanguage } from '../page/language.ts';
import { Panel } from '../page/panel.tsx';
import { VerdictIcon } from '../panels/validity.tsx';
import { Advice, Description, Errors } from '../panels/advice.tsx';
import { Patterns } from '../plots/patterns.tsx';
import { groupsByCause, type CauseGroup } from './causes.ts';
import { StudentDecisions } from './decisionPanels.tsx';
import { enteredText, hiddenText, scoreText } from './decisions.ts';
import { decisionWords } from './decisionWords.ts';
import { Picture, proofIn, expectedValue, type Evidence, type Proof } from './evidence.tsx';
import { fittingHints } from './hints.ts';
import {
  byLoss,
  type Uncharged,
  evidenceLine,
  rowsFor,
  unchargedIn,
  whyNative,
  whyNotSimulated,
} from './itemEvidence.ts';
import { Omitted } from './omitted.tsx';
import { Repeat } from './repeat.tsx';
import { style } from './style.ts';
import { BesideLoss, WithoutLoss } from './uncharged.tsx';
import { linkToRun, ToClass, ToRun } from './wayBack.tsx';
import { gradeWords, type GradeWords } from './words.ts';

export interface SubmissionPage {
  readonly grade: SubmissionGrade;
  readonly book: Pick<Gradebook, 'release' | 'sandbox'>;
  readonly language: string;
  /** The stored runs of failed trials, keyed by `Trial.evidence`. */
  readonly evidence: ReadonlyMap<string, Evidence>;
}

interface ItemView {
  readonly item: ItemGrade;
  /** The trial that decided the item. */
  readonly trial: GradedTrial | undefined;
  readonly proof: Proof | undefined;
  readonly runLink: string | undefined;
  readonly hints: readonly Text[];
  /** The broken promises that are probably the same mistake. */
  readonly beside: readonly Uncharged[];
}

export function renderSubmission(page: SubmissionPage): string {
  const { book } = page;
  const grade = localized(page.grade, page.language);
  const language = isLanguage(page.language) ? page.language : 'en';
  const words = gradeWords(language);
  const visibleItems = grade.items.filter(({ visibility }) => visibility === 'visible');
  const hidden = grade.items.filter(({ visibility }) => visibility !== 'visible');
  const uncharged = unchargedIn(visibleItems);
  const lost = byLoss(visibleItems)
    .filter((item) => needsExplaining(item, grade))
    .map((item, at) => ({
      ...shown(item, at + 1, page, language),
      beside: uncharged.filter(({ loss }) => loss === item),
    }));
  const earned = visibleItems.filter(({ points, max }) => points === max);
  const broken = visibleItems.flatMap(({ trials }) => trials).find(({ outcome }) => outcome === 'broken');
  const proofs = lost.flatMap(({ proof }) => proof ?? []);
  const faults = faultPlotsOf(
    proofs.flatMap(({ view }) => view.bands.map(({ fault }) => fault)),
    language,
  );
  const part = { words, language };
  const body = renderToString(
    <PageLanguage.Provider value={language}>
      <Patterns faults={[...faults.values()]} />
      <main>
        <ToClass words={words} />
        <Score grade={grade} {...part} />
        <StudentDecisions grade={grade} language={language} />
        {grade.problem !== undefined && (
          <section>
            <h2>{words.notTested}</h2>
            <pre>{visibleLines(grade.problem.explanation)}</pre>
            {broken && <Repeat trial={broken} {...part} />}
          </section>
        )}
        {grade.problem === undefined && (
          <>
            <LostItems
              heading={words.lost}
              items={lost.filter(({ item }) => item.status !== 'withheld')}
              faults={faults}
              {...part}
            />
            <LostItems
              heading={words.review}
              items={lost.filter(({ item }) => item.status === 'withheld')}
              faults={faults}
              {...part}
            />
          </>
        )}
        <WithoutLoss uncharged={uncharged} {...part} />
        <Earned earned={earned} hidden={hiddenText(grade, language)} {...part} />
        <Omitted
          omitted={(grade.omitted ?? []).filter(({ id }) => !hidden.some((item) => item.id === id))}
          {...part}
        />
        <Method grade={grade} book={book} {...part} />
      </main>
    </PageLanguage.Provider>,
  );
  return documentOf({
    title: `${visible(grade.student ?? grade.name, 80)}: ${scoreText(grade, language)}`,
    body,
    style,
    language,
    ownScript: listScript(),
  });
}

/** Points that only the teacher took have no evidence to show. Their reason is with the decision. */
function needsExplaining(item: ItemGrade, grade: SubmissionGrade): boolean {
  const { status } = item.decision?.original ?? item;
  if (item.points === item.max || status === 'passed') return false;
  return status !== 'withheld' || pendingItems(grade).includes(item);
}

function shown(
  item: ItemGrade,
  number: number,
  { grade, evidence }: SubmissionPage,
  language: Language,
): Omit<ItemView, 'beside'> {
  // An item that is withheld for a doubt about the machine may have no inconclusive trial, but only a failed one.
  const trial =
    decidingTrial(item.trials, item.status === 'withheld') ??
    item.trials.find(({ outcome }) => outcome === 'violated');
  // Another item's mistake, or a request that was not served, proves nothing against this item.
  const isProof =
    originalItem(item).status !== 'blocked' &&
    (trial?.isUnavailable !== true || trial.outcome === 'violated');
  const run = evidence.get(trial?.evidence ?? '');
  const proof = run && isProof ? proofIn(run, number, language) : undefined;
  const failedNs = proof?.found.timeNs ?? Infinity;
  const faults = run && bandsOf(run.history, failedNs).filter(({ fromNs }) => fromNs <= failedNs);
  // Nothing has shown a mistake in a program that was withheld before it ran.
  const isUntried = originalItem(item).status === 'withheld' && item.trials.length === 0;
  const runLink = run && linkToRun(grade, trial?.evidence ?? '');
  return { item, trial, proof, runLink, hints: isUntried ? [] : fittingHints(item.hints ?? [], faults) };
}

interface Part {
  readonly words: GradeWords;
  readonly language: string;
}

function Score({ grade, words, language }: Part & { readonly grade: SubmissionGrade }): JSX.Element {
  const isFull = !grade.needsPerson && grade.score === grade.max;
  const points = grade.needsPerson ? unknownOf(grade.max, words) : words.of(grade.score, grade.max);
  const entered = enteredText(grade, language);
  return (
    <header class="verdict score">
      <div class="verdict-head">
        <ScoreIcon grade={grade} size={56} />
        <div>
          <h1>{entered ?? points}</h1>
          <p class="story">
            {visible(grade.student ?? grade.name, 100)} · {visible(textIn(grade.rubric.title, language), 200)}
            {entered !== undefined && ` · ${decisionWords(language).ofRubric(points)}`}
          </p>
        </div>
      </div>
      {grade.needsPerson && (
        <p class="note">
          {grade.isInDoubt
            ? decisionWords(language).provisional
            : `${scoreText(grade, language)}. ${words.provisional}`}
        </p>
      )}
      <details open={isFull}>
        <summary>{words.byItem}</summary>
        <ul class="points">
          {grade.items
            .filter(({ visibility }) => visibility === 'visible')
            .map((item) => (
              <li key={item.id} class={classOf(item)}>
                {grade.problem === undefined && needsExplaining(item, grade) ? (
                  <a href={`#${item.id}`}>{visible(textIn(item.title, language), 120)}</a>
                ) : (
                  <span>{visible(textIn(item.title, language), 120)}</span>
                )}
                <b>
                  {pointsOf(item, words)}
                  {item.status === 'blocked' && <small> {words.statuses.blocked}</small>}
                </b>
              </li>
            ))}
        </ul>
      </details>
    </header>
  );
}

/** A mark is no verdict, so one below the maximum is a ring that is filled as far as it goes. */
function ScoreIcon({ grade, size }: { readonly grade: SubmissionGrade; readonly size: number }): JSX.Element {
  if (grade.needsPerson) return <VerdictIcon valid="unknown" size={size} />;
  if (grade.score === grade.max) return <VerdictIcon valid={true} size={size} />;
  const ring = { cx: 16, cy: 16, r: 13, pathLength: grade.max };
  return (
    <svg class="icon share" width={size} height={size} viewBox="0 0 32 32" aria-hidden="true">
      <circle {...ring} />
      <circle {...ring} stroke-dasharray={`${grade.score} ${grade.max}`} transform="rotate(-90 16 16)" />
    </svg>
  );
}

function classOf({ points, max, status }: ItemGrade): string {
  if (points === max) return 'full';
  if (status === 'withheld') return 'open';
  return status === 'blocked' ? 'blocked' : 'lost';
}

function Earned({
  earned,
  hidden,
  words,
  language,
}: Part & {
  readonly earned: readonly ItemGrade[];
  readonly hidden: string | undefined;
}): JSX.Element | null {
  if (earned.length === 0 && hidden === undefined) return null;
  return (
    <Panel id="earned" title={words.earned}>
      <ul class="earned">
        {earned.map((item) => (
          <li key={item.id}>
            <VerdictIcon valid={true} size={18} /> {visible(textIn(item.title, language))}{' '}
            <small>{words.of(item.points, item.max)}</small>
            <small class="evidence">
              {item.decision ? decisionWords(language).decided : evidenceLine(item, words)}
              {item.uncharged && ` ${words.evidence.seeAbove}`}
            </small>
          </li>
        ))}
        {hidden !== undefined && (
          <li>
            {words.hidden} <small>{hidden}</small>
          </li>
        )}
      </ul>
    </Panel>
  );
}

function LostItems({
  heading,
  items,
  ...rest
}: Part & {
  readonly heading: string;
  readonly items: readonly ItemView[];
  readonly faults: ReadonlyMap<string, FaultPlot>;
}): JSX.Element | null {
  if (items.length === 0) return null;
  return (
    <section>
      <h2>{heading}</h2>
      {groupsByCause(items.map(({ item }) => item)).map((group) => (
        <Cause key={group.first.id} group={group} items={items} {...rest} />
      ))}
    </section>
  );
}

/** One mistake, and folded below it the other items that it cost. */
function Cause({
  group: { first, alike, blocked },
  items,
  ...rest
}: Part & {
  readonly group: CauseGroup;
  readonly items: readonly ItemView[];
  readonly faults: ReadonlyMap<string, FaultPlot>;
}): JSX.Element {
  const { words, language } = rest;
  const viewOf = (wanted: ItemGrade): ItemView => items.find(({ item }) => item === wanted)!;
  const folded = (note: string, others: readonly ItemGrade[]): JSX.Element | false =>
    others.length > 0 && (
      <div class="consequences">
        <p class="note">{note}</p>
        {others.map((item) => (
          <details key={item.id}>
            <summary>
              {visible(textIn(item.title, language))} <small>{pointsOf(item, words)}</small>
            </summary>
            {/* A browser unfolds what surrounds the target of a link. */}
            <div id={item.id}>
              <Deduction shown={viewOf(item)} {...rest} />
            </div>
          </details>
        ))}
      </div>
    );
  return (
    <article id={first.id}>
      <h3>
        {visible(textIn(first.title, language))} <small>{pointsOf(first, words)}</small>
      </h3>
      <Deduction shown={viewOf(first)} {...rest} />
      {folded(words.sameCause, alike)}
      {folded(words.blocks, blocked)}
    </article>
  );
}

function Deduction({
  shown: { item, trial, proof, runLink, hints, beside },
  faults,
  words,
  language,
}: Part & {
  readonly shown: ItemView;
  readonly faults: ReadonlyMap<string, FaultPlot>;
}): JSX.Element {
  const why = item.why === undefined ? '' : textIn(item.why, language);
  const expected = proof && expectedValue(proof.found.diagnosis.witness);
  const observed = item.status === 'withheld' ? failureIn(trial, proof, language) : undefined;
  const parts = rowsFor(item, language);
  const ofKind = (wanted: string): typeof parts => parts.filter(({ kind }) => kind === wanted);
  const printed = ofKind('errors').length === 0 ? proof?.printed : undefined;
  const rows = [
    ...(observed === undefined ? [] : [{ label: words.observed, text: observed }]),
    ...(expected === undefined ? [] : [{ label: words.correct, text: expected }]),
    ...(printed === undefined ? [] : [{ label: words.printed, text: printed }]),
    ...parts.filter(({ kind }) => kind !== 'errors' && kind !== 'what'),
    ...hints.map((hint) => ({ label: words.hints, text: textIn(hint, language) })),
  ];
  return (
    <>
      {item.status !== 'failed' && item.status !== 'withheld' && (
        <p class="reason">{words.statuses[item.status]}</p>
      )}
      {ofKind('errors').map((part) => (
        <Errors key={part.label} {...part} />
      ))}
      {paragraphs(why).map((text, at) => (
        <p key={at} class="explanation">
          {text}
        </p>
      ))}
      {ofKind('what').map(({ text }) => (
        <Description key={text} text={text} class="explanation" />
      ))}
      {item.status === 'withheld' && trial?.problem && <pre>{visibleLines(trial.problem.explanation)}</pre>}
      {proof && <Picture proof={proof} faults={faults} words={words} />}
      <Advice parts={rows} />
      {trial && <Repeat trial={trial} note={evidenceLine(item, words)} words={words} language={language} />}
      {runLink !== undefined && <ToRun link={runLink} words={words} />}
      {beside.map((one) => (
        <BesideLoss key={one.trial.repeat} {...one} words={words} language={language} />
      ))}
    </>
  );
}

/** What failed in the trial of a withheld item, whose own reason says only why that is in doubt. */
function failureIn(
  trial: GradedTrial | undefined,
  proof: Proof | undefined,
  language: string,
): string | undefined {
  if (trial?.outcome === 'violated' && trial.why !== undefined) return textIn(trial.why, language);
  return proof && isAssertion(proof.found.anomaly) ? proof.found.anomaly.explanation : undefined;
}

/** A withheld item shows `?` instead of 0, since its points are pending, not lost. */
function pointsOf({ status, points, max }: ItemGrade, words: GradeWords): string {
  return status === 'withheld' ? unknownOf(max, words) : words.of(points, max);
}

function unknownOf(max: number, words: GradeWords): string {
  return words.of(0, max).replace(/^0/, '?');
}

function Method({
  grade: { rubric, hash, release, items, toolchain = [] },
  book,
  words,
  language,
}: Part & Pick<SubmissionPage, 'grade' | 'book'>): JSX.Element {
  const { facts, pure, method, evidence } = words;
  const isSimulated = items.some(({ trials }) => trials.some(({ runtime }) => runtime === 'sim'));
  const disclosed = items.filter(({ visibility }) => visibility === 'visible');
  const rows = [
    [facts.rubric, textIn(rubric.title, language)],
    [facts.seeds, rubric.seeds.join(', ')],
    [facts.sandbox, words.sandboxes.get(book.sandbox) ?? book.sandbox],
    ...toolchain.map((tool) => [facts.toolchain, toolLabel(tool)] as const),
    ...whyNative(disclosed).map((why) => [evidence.native, why] as const),
    ...whyNotSimulated(disclosed).map((why) => [evidence.notSimulated, why] as const),
    [facts.release, release ?? book.release],
    [facts.files, hash],
  ] as const;
  return (
    <Panel id="environment" title={method}>
      <p class="note">{isSimulated ? `${pure} ${evidence.repeats}` : pure}</p>
      <table>
        <tbody>
          {rows.map(([name, value]) => (
            <tr key={name + value}>
              <th scope="row">{name}</th>
              <td>{visible(value, 300)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Panel>
  );
}

function visibleLines(text: string): string {
  return text
    .split('\n')
    .map((line) => visible(line, 400))
    .join('\n');
}
