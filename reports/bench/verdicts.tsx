/** Whether each subject keeps what it claims: a fast one that does not is no choice. */
import type { JSX } from 'preact';
import type { BenchVerdict } from '../../harness/contract/bench.ts';
import { worst } from '../../harness/contract/verdict.ts';
import { listed, plural } from '../data/format.ts';
import { visible } from '../data/text.ts';
import { VerdictBadge } from '../panels/validity.tsx';
import { linearizableInWords } from './figures.ts';
import { SubjectName } from './subjectName.tsx';
import { Table } from './table.tsx';
import { modeNames, type SubjectView } from './view.ts';

export function Verdicts({ subjects }: { readonly subjects: readonly SubjectView[] }): JSX.Element {
  return (
    <section id="verdicts">
      <h2>Do they keep what they claim?</h2>
      <p class="note">
        What clients saw was recorded and judged. That can show a violation, never prove that there is none.
      </p>
      <Table head={['', 'it claims', 'does it keep that?', 'is it linearizable?']}>
        {subjects.map((subject) => (
          <Row key={subject.name} subject={subject} />
        ))}
      </Table>
    </section>
  );
}

function Row({ subject }: { readonly subject: SubjectView }): JSX.Element {
  const { claim, sim, real } = subject.results;
  const verdicts = [sim, real].flatMap((measured) => measured?.verdict ?? []);
  const runs = (['sim', 'real'] as const).flatMap((mode) => {
    const measured = subject.results[mode];
    if (!measured) return [];
    if (measured.loads.length === 0) return [`no answers ${modeNames[mode]}`];
    const { runs: number } = measured.verdict;
    return [
      `${number === 0 ? 'the loads alone' : `${plural(number, 'run')} with faults`} ${modeNames[mode]}`,
    ];
  });
  return (
    <tr>
      <th scope="row">
        <SubjectName subject={subject} />
      </th>
      <td class="text">
        <b>{listed(claim.guarantees.map((level) => visible(level, 60))) || 'nothing'}</b>
        <small>{visible(claim.because, 300)}</small>
      </td>
      <td class="text">
        {verdicts.length === 0 ? (
          '– not measured'
        ) : (
          <>
            <VerdictBadge valid={worst(verdicts.map(({ valid }) => valid))} />
            <small>{listed(runs)}</small>
          </>
        )}
      </td>
      <td class="text">
        {linearizableInWords(subject)}
        <Found verdicts={verdicts} />
      </td>
    </tr>
  );
}

/** One of them is enough: the modes find the same. */
function Found({ verdicts }: { readonly verdicts: readonly BenchVerdict[] }): JSX.Element | null {
  const found =
    verdicts.find(({ valid, why }) => why !== undefined && valid === false) ??
    verdicts.find(({ why }) => why);
  if (found?.why === undefined) return null;
  return (
    <>
      <small>{visible(found.why.replace(/^linearizable: /, ''), 400)}</small>
      {found.repro !== undefined && (
        <details>
          <summary>see it</summary>
          <code class="again">{visible(found.repro, 600)}</code>
        </details>
      )}
    </>
  );
}
