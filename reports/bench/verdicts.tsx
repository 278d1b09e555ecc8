/** Shows whether each subject keeps its claimed guarantee. One that does not is disqualified, however fast it is. */
import type { JSX } from 'preact';
import type { BenchVerdict } from '../../harness/contract/bench.ts';
import { worst } from '../../harness/contract/verdict.ts';
import { listed, plural } from '../data/format.ts';
import { visible } from '../data/text.ts';
import { VerdictBadge } from '../panels/validity.tsx';
import { describeLinearizability } from './metrics.ts';
import { SubjectName } from './subjectName.tsx';
import { Table } from './table.tsx';
import { modeNames, type SubjectView } from './view.ts';

export function Verdicts({ subjects }: { readonly subjects: readonly SubjectView[] }): JSX.Element {
  return (
    <section id="verdicts">
      <h2>Do the guarantees hold?</h2>
      <p class="note">
        Client histories were recorded and checked. A test can find a violation, but cannot prove that none
        exists.
      </p>
      <Table head={['', 'claimed guarantee', 'result', 'linearizability']}>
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
    if (measured.loads.length === 0) return [`no response ${modeNames[mode]}`];
    const { runs: number } = measured.verdict;
    return [
      `${number === 0 ? 'tested only without faults' : `${plural(number, 'run')} with faults`} ${modeNames[mode]}`,
    ];
  });
  return (
    <tr>
      <th scope="row">
        <SubjectName subject={subject} />
      </th>
      <td class="text">
        <b>{listed(claim.guarantees.map((level) => visible(level, 60))) || 'none'}</b>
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
        {describeLinearizability(subject)}
        <ViolationNote verdicts={verdicts} />
      </td>
    </tr>
  );
}

/** One explanation is enough, since both modes find the same violation. */
function ViolationNote({ verdicts }: { readonly verdicts: readonly BenchVerdict[] }): JSX.Element | null {
  const found =
    verdicts.find(({ valid, why }) => why !== undefined && valid === false) ??
    verdicts.find(({ why }) => why);
  if (found?.why === undefined) return null;
  return (
    <>
      <small>{visible(found.why.replace(/^linearizable: /, ''), 400)}</small>
      {found.repro !== undefined && (
        <details>
          <summary>reproduce</summary>
          <code class="again">{visible(found.repro, 600)}</code>
        </details>
      )}
    </>
  );
}
