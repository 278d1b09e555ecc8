/** The top of the page: what was compared, and the recommendation. */
import type { ComponentChildren, JSX } from 'preact';
import type { SubjectResults } from '../../harness/contract/bench.ts';
import type { Language } from '../../harness/contract/language.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { oneRoundOptions, protocolOf } from '../../harness/decision/findings.ts';
import { listed, percent } from '../data/format.ts';
import { visible } from '../data/text.ts';
import { answerOf } from './decision/answer.ts';
import { decisionOf } from './decision/data.ts';
import { viewsBySize } from './sizes.ts';
import { caveatsOf } from './decision/caveats.ts';
import { Choice, withNonBreakingSpaces } from './decision/choice.tsx';
import { isAbd, planesOf, replicasOf, sizeOf, formatQuorum } from './planes.ts';
import { clientsSentence, networkPhrase } from './regionView.ts';
import { modeNames, type BenchView, type SubjectView } from './view.ts';
import { pageWords } from './words/page.ts';

export function headline(view: BenchView): string {
  const { language } = view;
  const words = pageWords[language];
  if (view.subjects.length === 1) return words.titleOfOne;
  if (view.results.search) return words.titleOfDeployments;
  return planesOf(view.subjects) ? words.titleOfQuorums : words.titleOfConfigurations;
}

export function Recommendations({
  view,
  isRunning,
  children,
}: {
  readonly view: BenchView;
  readonly isRunning: boolean;
  /** The controls. Above the answers, they stay in place when those change in height. */
  readonly children: ComponentChildren;
}): JSX.Element {
  const language = useLanguage();
  const words = useWords(pageWords);
  const { isPartial } = view.results;
  return (
    <header class="answers" id="answers">
      <h1>{headline(view)}</h1>
      <p class="note">
        {withNonBreakingSpaces(describeComparison(view))}
        {favoursLeader(view) && words.favoursLeader}
        {view.results.network.clients && ` ${clientsSentence(view.results.network, language)}`}
      </p>
      {isPartial && <p class="warning">{isRunning ? words.running : words.interrupted}</p>}
      {children}
      {viewsBySize(view).map((one) => (
        <Recommendation key={one.size?.count} view={one} />
      ))}
    </header>
  );
}

function Recommendation({ view }: { readonly view: BenchView }): JSX.Element {
  const { language } = view;
  const decision = decisionOf(view);
  const answer = answerOf(decision, language);
  const chosen = view.subjects.find(({ name }) => name === answer.best?.name);
  const remarks = [describeQuorums(chosen, language) ?? [], caveatsOf(view, answer, decision.initial)].flat();
  return (
    <>
      <div class="choice">
        <Choice data={decision} />
      </div>
      {remarks.length > 0 && (
        <p class="note">
          {chosen && <b>{chosen.name}: </b>}
          {withNonBreakingSpaces(remarks.join(' '))}
        </p>
      )}
    </>
  );
}

/** Explains r and w for readers who are new to quorums. */
function describeQuorums(subject: SubjectView | undefined, language: Language): string | null {
  const words = pageWords[language];
  const [r, w] = subject ? [sizeOf(subject, 'r'), sizeOf(subject, 'w')] : [null, null];
  if (!subject || r === null || w === null) return null;
  const n = replicasOf(subject);
  const protocol = subject.protocol === 'ABD' ? words.twoRounds : '';
  if (r === w && isAbd(subject))
    return words.equalQuorums(protocol, formatQuorum(r, n, language), formatQuorum(w, n, language));
  if (!isAbd(subject))
    return words.oneRoundQuorums(protocol, formatQuorum(r, n, language), formatQuorum(w, n, language));
  return words.unequalQuorums(
    protocol,
    formatQuorum(r, n, language),
    formatQuorum(w, n, language),
    formatQuorum(Math.max(r, w), n, language),
  );
}

/** With several regions, results for a system with a leader look as if all clients were close to the leader. */
function favoursLeader({ results, subjects }: BenchView): boolean {
  const hasLeader = subjects.some(({ measured }) =>
    measured?.failures.some(({ failure }) => failure === 'leader-killed'),
  );
  return hasLeader && new Set(results.network.places).size > 1 && !results.network.clients;
}

/** `9 configurations of quorum on 3 nodes, with the network profile lan, compared in virtual time with 50 % reads.` */
function describeComparison({ results, mode, subjects: views, language }: BenchView): string {
  const words = pageWords[language];
  const { subjects, network } = results;
  const description = networkDescriptionsIn(language)[network.name];
  const models = [...new Set(subjects.map(({ subject }) => subject.model))].map((model) => {
    const own = subjects.filter(({ subject }) => subject.model === model);
    const protocols = [...new Set(own.flatMap(({ subject }) => protocolOf(subject) ?? []))];
    return visible(model, 40) + (protocols.length === 0 ? '' : ` (${listed(protocols, language)})`);
  });
  const sizes = [...new Set(subjects.map(({ subject }) => subject.nodes))].sort((a, b) => a - b).map(String);
  // A search sets options of its own.
  const isSearched = subjects.some(({ subject }) => subject.label !== undefined);
  const fixed = isSearched
    ? []
    : fixedOptions(subjects, views.some(({ protocol }) => protocol) ? oneRoundOptions : {});
  const [load] = views.flatMap((view) => view.load ?? []);
  return [
    words.configurationsOf(subjects.length, listed(models, language)),
    fixed.length > 0 && words.withOptions(listed(fixed, language)),
    words.onCluster(
      sizes.join() === '1' ? words.oneNode : words.nodes(listed(sizes, language)),
      networkPhrase(network, language),
    ),
    description !== undefined && ` (${description})`,
    load &&
      words.compared(
        modeNames[language][mode],
        load.isCustom ? words.ownOperations : words.reads(percent(load.readShare, 1, language)),
      ),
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
function networkDescriptionsIn(language: Language): Readonly<Record<string, string>> {
  const words = pageWords[language];
  return {
    'lnkd-ssd': words.linkedInSsd,
    'lnkd-disk': words.linkedInDisk,
    loopback: words.noAddedDelay,
    ymmr: words.yammer,
  };
}
