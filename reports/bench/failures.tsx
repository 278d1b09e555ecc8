/** Availability and durability: what follows from each protocol, and what was measured during each kind of failure. */
import { Fragment, type JSX } from 'preact';
import type { FailureResults, Shares } from '../../harness/contract/bench.ts';
import type { Language } from '../../harness/contract/language.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { isJudged } from '../../harness/decision/findings.ts';
import { count, share } from '../data/format.ts';
import { describeOutcome } from './failureOutcome.ts';
import { SubjectName } from './subjectName.tsx';
import { Table } from './table.tsx';
import { isAlarming, toleranceTables, type ToleranceTable } from './toleranceTables.ts';
import type { SubjectView } from './view.ts';
import { Panel } from '../page/panel.tsx';
import { failureWords } from './words/failure.ts';

function namesIn(language: Language): Readonly<Record<FailureResults['failure'], string>> {
  const words = failureWords[language];
  return {
    'node-down': words.oneNodeDown,
    'leader-killed': words.leaderKilled,
    'minority-cut': words.majoritySide,
  };
}

export function Failures({
  subjects,
  failureProbability,
}: {
  readonly subjects: readonly SubjectView[];
  readonly failureProbability: number;
}): JSX.Element | null {
  const language = useLanguage();
  const words = useWords(failureWords);
  const tables = toleranceTables(subjects, failureProbability, language);
  const measured = subjects.filter((subject) => failuresOf(subject).length > 0);
  if (tables.length + measured.length === 0) return null;
  return (
    <Panel id="failures" title={words.title}>
      {tables.length > 0 && <Computed tables={tables} subjects={subjects} />}
      {measured.length > 0 && <Observed subjects={measured} />}
    </Panel>
  );
}

function failuresOf({ measured }: SubjectView): readonly FailureResults[] {
  return measured?.failures ?? [];
}

function Computed({
  tables,
  subjects,
}: {
  readonly tables: readonly ToleranceTable[];
  readonly subjects: readonly SubjectView[];
}): JSX.Element {
  const language = useLanguage();
  const words = useWords(failureWords);
  // Its badges keep a recommended row visible in a long table. A row of several configurations has none.
  const nameOf = (name: string | undefined): JSX.Element => {
    const subject = subjects.find((one) => one.name === name);
    return subject ? <SubjectName subject={subject} /> : <>{name}</>;
  };
  return (
    <>
      <p class="note">{words.aboutComputed}</p>
      {tables.map(({ caption, head, longHead = head, rows }) => (
        <Fragment key={caption}>
          <h3>{caption.charAt(0).toUpperCase() + caption.slice(1)}</h3>
          <Table head={longHead}>
            {rows.map(([name, ...cells]) => (
              <tr key={name}>
                <th scope="row">{nameOf(name)}</th>
                {cells.map((cell, column) => (
                  <td key={column} class={isAlarming(cell, language) ? 'stopped' : undefined}>
                    {cell}
                  </td>
                ))}
              </tr>
            ))}
          </Table>
        </Fragment>
      ))}
    </>
  );
}

function Observed({ subjects }: { readonly subjects: readonly SubjectView[] }): JSX.Element {
  const language = useLanguage();
  const words = useWords(failureWords);
  const all = subjects.flatMap(failuresOf);
  const kinds = (Object.keys(namesIn(language)) as FailureResults['failure'][]).filter((kind) =>
    all.some(({ failure }) => failure === kind),
  );
  const nameOf = (kind: FailureResults['failure']): string =>
    kind === 'node-down' && kinds.includes('leader-killed') ? words.aFollowerDown : namesIn(language)[kind];
  const hasMinority = all.some(({ steady }) => steady.cutOff);
  return (
    <>
      <h3>{words.observed}</h3>
      <p class="note">
        {words.aboutObserved}
        {kinds.includes('leader-killed') && words.aboutLeader}
      </p>
      <Table head={['', ...kinds.map(nameOf), ...(hasMinority ? [words.minoritySide] : [])]}>
        {subjects.map((subject) => {
          const during = (kind: FailureResults['failure']): FailureResults | undefined =>
            failuresOf(subject).find(({ failure }) => failure === kind);
          const cutOff = during('minority-cut')?.steady.cutOff;
          return (
            <tr key={subject.name}>
              <th scope="row">
                <SubjectName subject={subject} />
              </th>
              {kinds.map((kind) => (
                <Outcome key={kind} failure={during(kind)} subject={subject} />
              ))}
              {hasMinority && <td>{cutOff ? describeShares(cutOff, language) : '–'}</td>}
            </tr>
          );
        })}
      </Table>
    </>
  );
}

function Outcome({
  failure,
  subject: { measured },
}: {
  readonly failure: FailureResults | undefined;
  readonly subject: SubjectView;
}): JSX.Element {
  const language = useLanguage();
  const words = useWords(failureWords);
  if (failure === undefined || measured === null) return <td>–</td>;
  return (
    <td>
      <div class={failure.steady.stopped.length > 0 ? 'stopped' : undefined}>
        {isJudged(failure, measured) ? describeOutcome(failure, language) : '–'}
      </div>
      <small>{words.allClients(describeShares(failure.available, language))}</small>
    </td>
  );
}

function describeShares(shares: Shares, language: Language): string {
  const words = failureWords[language];
  const textOf = (kind: 'read' | 'write'): string => {
    const text = share(shares[kind], language);
    return shares.samples && shares[kind] !== null
      ? words.ofSamples(text, count(shares.samples[kind], language))
      : text;
  };
  return words.shares(textOf('read'), textOf('write'));
}
