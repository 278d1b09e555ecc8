/** Availability during each kind of failure, and the time to recover. */
import type { JSX } from 'preact';
import type { FailureResults } from '../../harness/contract/bench.ts';
import { stoppedBy } from '../../harness/verdict/benchFindings.ts';
import { share, milliseconds } from '../data/format.ts';
import { SubjectName } from './subjectName.tsx';
import { Table } from './table.tsx';
import type { SubjectView } from './view.ts';

const names: Readonly<Record<FailureResults['failure'], string>> = {
  'node-down': 'One node down',
  'minority-cut': 'Minority partitioned',
  'leader-killed': 'Leader killed',
};

export function Failures({ subjects }: { readonly subjects: readonly SubjectView[] }): JSX.Element | null {
  const all = subjects.flatMap((subject) =>
    (subject.measured?.failures ?? []).map((failure) => ({ subject, failure })),
  );
  const kinds = (Object.keys(names) as FailureResults['failure'][]).filter((kind) =>
    all.some(({ failure }) => failure.failure === kind),
  );
  if (kinds.length === 0) return null;
  return (
    <section id="failures">
      <h2>Availability during failures</h2>
      <p class="note">
        Each table shows the share of reads and writes that succeeded during the failure, throughput relative
        to before it, and the time until operations succeeded normally again. If there is a leader, its
        failure is measured separately.
      </p>
      <div class="columns">
        {kinds.map((kind) => (
          <div key={kind}>
            <h3>
              {names[kind]}
              {kind === 'node-down' && kinds.includes('leader-killed') && ', not the leader'}
            </h3>
            <Table head={['', 'reads', 'writes', 'throughput', 'recovery time']}>
              {all
                .filter(({ failure }) => failure.failure === kind)
                .map(({ subject, failure }) => (
                  <tr key={subject.name}>
                    <th scope="row">
                      <SubjectName subject={subject} />
                    </th>
                    {(['read', 'write'] as const).map((operation) => (
                      <td
                        key={operation}
                        class={stoppedBy(failure).includes(`${operation}s`) ? 'stopped' : undefined}
                      >
                        {share(failure.available[operation])}
                      </td>
                    ))}
                    <td>{share(failure.goodput)}</td>
                    <td>{formatRecovery(failure.recoveredMs)}</td>
                  </tr>
                ))}
            </Table>
          </div>
        ))}
      </div>
    </section>
  );
}

function formatRecovery(recoveredMs: number | null): string {
  if (recoveredMs === null) return 'did not recover';
  return recoveredMs === 0 ? 'immediate' : milliseconds(recoveredMs);
}
