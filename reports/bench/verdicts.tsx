/** Shows whether each subject keeps its claimed guarantee. One that does not is disqualified, however fast it is. */
import type { JSX } from 'preact';
import type { BenchVerdict } from '../../harness/contract/bench.ts';
import { worst } from '../../harness/contract/verdict.ts';
import { commandIn } from '../../harness/text/commandIn.ts';
import { listed } from '../data/format.ts';
import { visible } from '../data/text.ts';
import { VerdictBadge } from '../panels/validity.tsx';
import type { Language } from '../../harness/contract/language.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { listNames } from './listNames.ts';
import { describeLinearizability } from './metrics.ts';
import { overlapsWithWallClocks } from './overlap.tsx';
import { SubjectName } from './subjectName.tsx';
import { Table } from './table.tsx';
import { modeNames, type SubjectView } from './view.ts';
import { Panel } from '../page/panel.tsx';
import { guaranteeWords } from './words/guarantee.ts';

export function Verdicts({ subjects }: { readonly subjects: readonly SubjectView[] }): JSX.Element {
  const language = useLanguage();
  const words = useWords(guaranteeWords);
  const groups = groupsOf(subjects, language);
  return (
    <Panel id="verdicts" title={words.verdicts}>
      <p class="note">{words.aboutVerdicts}</p>
      <Table
        head={['', words.claimedGuarantee, words.claimHolds, words.linearizability]}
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
          <b>{words.wallClocks}</b> {words.aboutWallClocks}
        </p>
      )}
    </Panel>
  );
}

/** Subjects with the same outcome. The first stands for the rest; it is a recommended one, if there is any. */
function groupsOf(
  subjects: readonly SubjectView[],
  language: Language,
): readonly (readonly [SubjectView, ...SubjectView[]])[] {
  const groups = new Map<string, [SubjectView, ...SubjectView[]]>();
  for (const subject of subjects) {
    const outcome = outcomeOf(subject, language);
    const group = groups.get(outcome);
    if (group === undefined) groups.set(outcome, [subject]);
    else if (subject.isRecommended) group.unshift(subject);
    else group.push(subject);
  }
  return [...groups.values()];
}

/** Equal for subjects whose rows differ only in their numbers and examples. A claim in doubt gets its own row. */
function outcomeOf(subject: SubjectView, language: Language): string {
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
    describeLinearizability(subject, language),
    overlapsWithWallClocks(subject),
  ]);
}

function verdictsOf({ results: { sim, real } }: SubjectView): readonly BenchVerdict[] {
  // Latency runs alone can show a violation, but cast no doubt on the simulated verdict.
  const isSilent = real?.isLatencyOnly === true && real.verdict.valid !== false;
  return [sim, isSilent ? undefined : real].flatMap((measured) => measured?.verdict ?? []);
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
  const language = useLanguage();
  const words = useWords(guaranteeWords);
  const { claim } = subject.results;
  const verdicts = verdictsOf(subject);
  const runs = (['sim', 'real'] as const).flatMap((mode) => {
    const measured = subject.results[mode];
    if (!measured) return [];
    if (measured.loads.length === 0) return [words.noResponse(modeNames[language][mode])];
    const { runs: number } = measured.verdict;
    return [
      `${number === 0 ? words.withoutFaults : words.runsWithFaults(number)} ${modeNames[language][mode]}`,
    ];
  });
  return (
    <tr class={isRepeated ? 'repeated' : undefined}>
      <th scope="row">
        <SubjectName subject={subject} />
        {others.length > 0 && (
          <small class="summarized">{words.sameOutcome(listNames(others, language))}</small>
        )}
      </th>
      <td class="text">
        <b>
          {listed(
            claim.guarantees.map((level) => visible(level, 60)),
            language,
          ) || words.none}
        </b>
        <small lang="en">{visible(claim.because, 300)}</small>
      </td>
      <td class="text">
        {verdicts.length === 0 ? (
          words.missing
        ) : (
          <>
            <VerdictBadge valid={worst(verdicts.map(({ valid }) => valid))} />
            <small>{listed(runs, language)}</small>
          </>
        )}
      </td>
      <td class="text">
        {describeLinearizability(subject, language)}
        <ViolationNote verdicts={verdicts} />
      </td>
    </tr>
  );
}

/** One explanation is enough, since both modes find the same violation. */
function ViolationNote({ verdicts }: { readonly verdicts: readonly BenchVerdict[] }): JSX.Element | null {
  const words = useWords(guaranteeWords);
  const language = useLanguage();
  const found =
    verdicts.find(({ valid, why }) => why !== undefined && valid === false) ??
    verdicts.find(({ why }) => why);
  if (found?.why === undefined) return null;
  return (
    <>
      <small>{visible(found.why.replace(/^linearizable: /, ''), 400)}</small>
      {found.repro !== undefined && (
        <details>
          <summary>{words.reproduce}</summary>
          <code class="again">{visible(commandIn(found.repro, language), 600)}</code>
        </details>
      )}
    </>
  );
}
