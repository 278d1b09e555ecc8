/** The cost of more replicas, for quorums of one, a majority and all. */
import type { JSX } from 'preact';
import { count, milliseconds } from '../data/format.ts';
import { replicasOf, sizeOf } from './planes.ts';
import { Table } from './table.tsx';
import type { SubjectView } from './view.ts';
import { Panel } from '../page/panel.tsx';

const sizes = [
  { name: 'one', of: () => 1 },
  { name: 'a majority', of: (n: number) => Math.floor(n / 2) + 1 },
  { name: 'all', of: (n: number) => n },
] as const;

const families = sizes.flatMap((r) => sizes.map((w) => ({ r, w })));

export function Scaling({ subjects }: { readonly subjects: readonly SubjectView[] }): JSX.Element | null {
  const ns = [...new Set(subjects.map(replicasOf))].sort((a, b) => a - b);
  const rows = families.flatMap(({ r, w }) => {
    const members = ns.map((n) =>
      subjects.find(
        (subject) =>
          replicasOf(subject) === n && sizeOf(subject, 'r') === r.of(n) && sizeOf(subject, 'w') === w.of(n),
      ),
    );
    return members.filter(Boolean).length < 2 ? [] : [{ name: `read ${r.name}, write ${w.name}`, members }];
  });
  const sizesOf = (subject: SubjectView): string =>
    [replicasOf(subject), sizeOf(subject, 'r'), sizeOf(subject, 'w')].join(' ');
  // If subjects also differ in other options, a cell would have to show several of them.
  const isAmbiguous = new Set(subjects.map(sizesOf)).size < subjects.length;
  if (ns.length < 2 || rows.length === 0 || isAmbiguous) return null;
  return (
    <Panel id="scaling" title="Scaling with the number of replicas">
      <p class="note">Mean latency and throughput.</p>
      <Table head={['', ...ns.map((n) => `n=${n}`)]}>
        {rows.map(({ name, members }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            {members.map((subject, at) => (
              <td key={ns[at]}>{subject ? <Costs subject={subject} /> : '– not compared'}</td>
            ))}
          </tr>
        ))}
      </Table>
    </Panel>
  );
}

function Costs({ subject }: { readonly subject: SubjectView }): JSX.Element {
  const capacity = subject.measured?.capacity;
  return (
    <>
      {subject.isBroken && '✗ '}
      <b>{milliseconds(subject.load?.all.response.meanMs)}</b>
      {capacity && <small> {count(capacity.perSecond)}/s</small>}
    </>
  );
}
