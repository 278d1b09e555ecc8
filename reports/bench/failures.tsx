/** Availability and durability: what follows from each protocol, and what was measured during each kind of failure. */
import { Fragment, type JSX } from 'preact';
import type { FailureResults } from '../../harness/contract/bench.ts';
import { defaultFailureProbability } from './availability.ts';
import { stoppedBy } from './findings.ts';
import { share } from '../data/format.ts';
import { describeOutcome } from './failureOutcome.ts';
import { SubjectName } from './subjectName.tsx';
import { Table } from './table.tsx';
import { toleranceTables, type ToleranceTable } from './toleranceTables.ts';
import type { SubjectView } from './view.ts';
import { Panel } from '../page/panel.tsx';

const names: Readonly<Record<FailureResults['failure'], string>> = {
  'node-down': 'one node down',
  'leader-killed': 'leader killed',
  'minority-cut': 'partition: majority side',
};

export function Failures({
  subjects,
  failureProbability = defaultFailureProbability,
}: {
  readonly subjects: readonly SubjectView[];
  readonly failureProbability?: number | undefined;
}): JSX.Element | null {
  const tables = toleranceTables(subjects, failureProbability);
  const measured = subjects.filter((subject) => failuresOf(subject).length > 0);
  if (tables.length + measured.length === 0) return null;
  return (
    <Panel id="failures" title="Availability and durability">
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
  // Its badges keep a recommended row visible in a long table. A row of several configurations has none.
  const nameOf = (name: string | undefined): JSX.Element => {
    const subject = subjects.find((one) => one.name === name);
    return subject ? <SubjectName subject={subject} /> : <>{name}</>;
  };
  return (
    <>
      <p class="note">
        These figures follow from each protocol. They assume that nodes fail independently and that clients
        can use any node, and do not include failovers or timeouts. A write survives if a copy of it remains
        after it was acknowledged: with 0 lost disks, it can die with its node.
      </p>
      {tables.map(({ caption, head, longHead = head, rows }) => (
        <Fragment key={caption}>
          <h3>{caption.charAt(0).toUpperCase() + caption.slice(1)}</h3>
          <Table head={longHead}>
            {rows.map(([name, ...cells]) => (
              <tr key={name}>
                <th scope="row">{nameOf(name)}</th>
                {cells.map((cell, column) => (
                  <td key={column} class={/^0(,|$)|fail|\*/.test(cell) ? 'stopped' : undefined}>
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
  const all = subjects.flatMap(failuresOf);
  const kinds = (Object.keys(names) as FailureResults['failure'][]).filter((kind) =>
    all.some(({ failure }) => failure === kind),
  );
  const nameOf = (kind: FailureResults['failure']): string =>
    kind === 'node-down' && kinds.includes('leader-killed') ? 'a follower down' : names[kind];
  const hasMinority = all.some(({ steady }) => steady?.cutOff);
  return (
    <>
      <h3>Measured while a failure lasted</h3>
      <p class="note">
        Each cell says how the system ended up, and after how long an interruption. The shares below are of
        all clients’ reads and writes during the whole failure, including the interruption.
        {kinds.includes('leader-killed') &&
          ' The leader stays on the majority side. Without a leader, every node counts as a follower.'}
      </p>
      <Table head={['', ...kinds.map(nameOf), ...(hasMinority ? ['minority side'] : [])]}>
        {subjects.map((subject) => {
          const during = (kind: FailureResults['failure']): FailureResults | undefined =>
            failuresOf(subject).find(({ failure }) => failure === kind);
          const cutOff = during('minority-cut')?.steady?.cutOff;
          return (
            <tr key={subject.name}>
              <th scope="row">
                <SubjectName subject={subject} />
              </th>
              {kinds.map((kind) => (
                <Outcome key={kind} failure={during(kind)} />
              ))}
              {hasMinority && <td>{cutOff ? describeShares(cutOff) : '–'}</td>}
            </tr>
          );
        })}
      </Table>
    </>
  );
}

function Outcome({ failure }: { readonly failure: FailureResults | undefined }): JSX.Element {
  if (failure === undefined) return <td>–</td>;
  return (
    <td>
      <div class={stoppedBy(failure).length > 0 ? 'stopped' : undefined}>{describeOutcome(failure)}</div>
      <small>all clients: {describeShares(failure.available)}</small>
    </td>
  );
}

function describeShares({ read, write }: Record<'read' | 'write', number>): string {
  return `reads ${share(read)}, writes ${share(write)}`;
}
