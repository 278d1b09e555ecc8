/** Shows whether each subject keeps its claimed guarantee. One that does not is disqualified, however fast it is. */
import type { JSX } from 'preact';
import type { BenchVerdict } from '../../harness/contract/bench.ts';
import { worst } from '../../harness/contract/verdict.ts';
import { listed, plural } from '../data/format.ts';
import { visible } from '../data/text.ts';
import { VerdictBadge } from '../panels/validity.tsx';
import { listNames } from './listNames.ts';
import { describeLinearizability } from './metrics.ts';
import { overlapsWithWallClocks } from './overlap.tsx';
import { SubjectName } from './subjectName.tsx';
import { Table } from './table.tsx';
import { modeNames, type SubjectView } from './view.ts';
import { Panel } from '../page/panel.tsx';

export function Verdicts({ subjects }: { readonly subjects: readonly SubjectView[] }): JSX.Element {
  const groups = groupsOf(subjects);
  return (
    <Panel id="verdicts" title="Do the guarantees hold?">
      <p class="note">
        Client histories were recorded and checked. A test can find a violation, but cannot prove that none
        exists. Linearizability is also checked where it is not claimed, so a configuration can keep its
        weaker claim and yet not be linearizable.
      </p>
      <Table
        head={['', 'claimed guarantee', 'does the claim hold?', 'linearizability']}
        hasRepeats={groups.length < subjects.length}
      >
        {groups.flatMap(([first, ...others]) => [
          <Row key={first.name} subject={first} others={others} />,
          ...others.map((subject) => <Row key={subject.name} subject={subject} isRepeated />),
        ])}
      </Table>
      {subjects.some(
        (subject) => subject.results.sim?.verdict.linearizable === false && overlapsWithWallClocks(subject),
      ) && (
        <p class="note">
          <b>Why r + w &gt; n is not enough with wall-clock timestamps.</b> In some simulated runs, the nodes’
          clocks differ by up to a second. A write through a node whose clock is behind gets a lower timestamp
          than the value that it should replace. Replicas acknowledge it but keep the old value, so reads are
          stale however many replicas they ask. ABD’s timestamps do not depend on clocks.
        </p>
      )}
    </Panel>
  );
}

/** Subjects with the same outcome. The first stands for the rest; it is a recommended one, if there is any. */
function groupsOf(subjects: readonly SubjectView[]): readonly (readonly [SubjectView, ...SubjectView[]])[] {
  const groups = new Map<string, [SubjectView, ...SubjectView[]]>();
  for (const subject of subjects) {
    const outcome = outcomeOf(subject);
    const group = groups.get(outcome);
    if (group === undefined) groups.set(outcome, [subject]);
    else if (subject.isRecommended) group.unshift(subject);
    else group.push(subject);
  }
  return [...groups.values()];
}

/** Equal for subjects whose rows differ only in their numbers and examples. A claim in doubt gets its own row. */
function outcomeOf(subject: SubjectView): string {
  const {
    claim,
    subject: { model, name },
  } = subject.results;
  const validities = new Set(verdictsOf(subject).map(({ valid }) => valid));
  return JSON.stringify([
    validities.has(false) || validities.has('unknown') ? name : validities.size,
    model,
    subject.protocol,
    claim.guarantees,
    claim.because.replaceAll(/\d+/g, ''),
    describeLinearizability(subject),
    overlapsWithWallClocks(subject),
  ]);
}

function verdictsOf({ results: { sim, real } }: SubjectView): readonly BenchVerdict[] {
  return [sim, real].flatMap((measured) => measured?.verdict ?? []);
}

function Row({
  subject,
  others = [],
  isRepeated = false,
}: {
  readonly subject: SubjectView;
  /** The subjects that this row stands for. */
  readonly others?: readonly SubjectView[];
  readonly isRepeated?: boolean;
}): JSX.Element {
  const { claim } = subject.results;
  const verdicts = verdictsOf(subject);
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
    <tr class={isRepeated ? 'repeated' : undefined}>
      <th scope="row">
        <SubjectName subject={subject} />
        {others.length > 0 && <small class="summarized">Same outcome: {listNames(others)}</small>}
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
