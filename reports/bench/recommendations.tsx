/** The top of the page: what was compared, and the recommendation. */
import type { JSX } from 'preact';
import type { SubjectResults } from '../../harness/contract/bench.ts';
import { oneRoundOptions } from './findings.ts';
import { listed, percent, plural } from '../data/format.ts';
import { visible } from '../data/text.ts';
import { answerOf, type DecisionData } from './decision/answer.ts';
import { caveatsOf } from './decision/caveats.ts';
import { Choice, withNonBreakingSpaces } from './decision/choice.tsx';
import { isAbd, planesOf, replicasOf, sizeOf, formatQuorum } from './planes.ts';
import { clientsSentence, networkPhrase } from './regionView.ts';
import { modeNames, type BenchView, type SubjectView } from './view.ts';

export function headline(view: BenchView): string {
  if (view.subjects.length === 1) return 'How does it perform?';
  if (view.results.search) return 'Which deployment is best?';
  return planesOf(view.subjects) ? 'How large should quorums be?' : 'Which configuration is best?';
}

export function Recommendations({
  view,
  decision,
  isRunning,
}: {
  readonly view: BenchView;
  readonly decision: DecisionData;
  readonly isRunning: boolean;
}): JSX.Element {
  const { isPartial } = view.results;
  const answer = answerOf(decision);
  const chosen = view.subjects.find(({ name }) => name === answer.best?.name);
  const remarks = [describeQuorums(chosen) ?? [], caveatsOf(view, answer, decision.initial)].flat();
  return (
    <header class="answers" id="answers">
      <h1>{headline(view)}</h1>
      <p class="note">
        {withNonBreakingSpaces(describeComparison(view))}
        {favoursLeader(view) &&
          ' These results favour systems with a leader, because their clients run in the leader’s region. Clients in other regions would see an extra round trip; say where yours are with --clients-in.'}
        {view.results.network.clients && ` ${clientsSentence(view.results.network)}`}
      </p>
      {isPartial && (
        <p class="warning">
          {isRunning
            ? 'Real processes are still being measured. Reload this page when the benchmark has finished.'
            : 'This benchmark was interrupted, so the results are partial.'}
        </p>
      )}
      <div id="choice">
        <Choice data={decision} requirements={decision.initial} />
      </div>
      {remarks.length > 0 && (
        <p class="note">
          {chosen && <b>{chosen.name}: </b>}
          {withNonBreakingSpaces(remarks.join(' '))}
        </p>
      )}
    </header>
  );
}

/** Explains r and w for readers who are new to quorums. */
function describeQuorums(subject: SubjectView | undefined): string | null {
  const [r, w] = subject ? [sizeOf(subject, 'r'), sizeOf(subject, 'w')] : [null, null];
  if (!subject || r === null || w === null) return null;
  const n = replicasOf(subject);
  const protocol = subject.protocol === 'ABD' ? 'ABD takes up to two rounds. ' : '';
  if (r === w && isAbd(subject))
    return `${protocol}A read queries ${formatQuorum(r, n)} replicas, a write is stored on ${formatQuorum(w, n)}.`;
  if (!isAbd(subject))
    return `${protocol}A read waits for ${formatQuorum(r, n)} replicas, a write for ${formatQuorum(w, n)}.`;
  return `${protocol}A read queries ${formatQuorum(r, n)} replicas, a write is stored on ${formatQuorum(w, n)}; each operation uses both quorums, so it needs ${formatQuorum(Math.max(r, w), n)} to be up.`;
}

/** With several regions, results for a system with a leader look as if all clients were close to the leader. */
function favoursLeader({ results, subjects }: BenchView): boolean {
  const hasLeader = subjects.some(({ measured }) =>
    measured?.failures.some(({ failure }) => failure === 'leader-killed'),
  );
  return hasLeader && new Set(results.network.places).size > 1 && !results.network.clients;
}

/** `9 configurations of quorum on 3 nodes, with the network profile lan, compared in virtual time with 50 % reads.` */
function describeComparison({ results, mode, subjects: views }: BenchView): string {
  const { subjects, network } = results;
  const description = networkDescriptions[network.name];
  const models = [...new Set(subjects.map(({ subject }) => visible(subject.model, 40)))];
  const sizes = [...new Set(subjects.map(({ subject }) => subject.nodes))].sort((a, b) => a - b).map(String);
  // A search sets options of its own.
  const isSearched = subjects.some(({ subject }) => subject.label !== undefined);
  const fixed = isSearched
    ? []
    : fixedOptions(subjects, views.some(({ protocol }) => protocol) ? oneRoundOptions : {});
  const [load] = views.flatMap((view) => view.load ?? []);
  return [
    `${plural(subjects.length, 'configuration')} of ${listed(models)}`,
    fixed.length > 0 && ` with ${listed(fixed)}`,
    ` on ${sizes.join() === '1' ? '1 node' : `${listed(sizes)} nodes`}, with ${networkPhrase(network)}`,
    description !== undefined && ` (${description})`,
    load &&
      `, compared ${modeNames[mode]} with ${load.isCustom ? 'the test’s own operations' : `${percent(load.readShare, 1)} reads`}`,
    '.',
  ]
    .filter(Boolean)
    .join('');
}

/** Options from `--set`, such as `readRepair=off`. `implied` has those that the benchmark set itself. */
function fixedOptions(subjects: readonly SubjectResults[], implied: object): readonly string[] {
  const chosen = subjects.flatMap(({ subject: { options, swept } }) =>
    Object.entries(options)
      .filter(([name]) => !Object.hasOwn(swept, name) && !Object.hasOwn(implied, name))
      .map(([name, value]) => visible(`${name}=${value}`, 60)),
  );
  return [...new Set(chosen)];
}

/** Descriptions of the networks whose names are not self-explanatory. */
const networkDescriptions: Readonly<Record<string, string>> = {
  'lnkd-ssd': 'LinkedIn’s measured latencies with SSDs',
  'lnkd-disk': 'LinkedIn’s measured latencies with hard disks',
  loopback: 'no added delay',
  ymmr: 'Yammer’s measured latencies',
};
