/** The finalists of the search: where their nodes are, their computed and measured latency, and the loss of a region. */
import type { JSX } from 'preact';
import { availabilityText } from '../data/availability.ts';
import { milliseconds } from '../data/format.ts';
import type { Language } from '../../harness/contract/language.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { describeLoss, describePlacement, describeSearch } from './deploymentText.ts';
import { describeLinearizability } from './metrics.ts';
import { describeRegionLoss, standingsOf, type Standing } from './standings.ts';
import { SubjectName } from './subjectName.tsx';
import { Table } from './table.tsx';
import type { BenchView } from './view.ts';
import { regionWords } from './words/region.ts';

function headIn(language: Language): readonly string[] {
  const words = regionWords[language];
  return [
    words.deployment,
    words.nodes,
    words.computedMean,
    words.measuredMean,
    words.availability,
    words.aRegionLost,
    words.guarantee,
  ];
}

/** Beside a grid, its cells that miss a requirement are shown only on request. */
export function Deployments(props: {
  readonly view: BenchView;
  readonly hasGrid: boolean;
}): JSX.Element | null {
  const language = useLanguage();
  const words = useWords(regionWords);
  const { view, hasGrid } = props;
  if (view.results.search === undefined) return null;
  const standings = standingsOf(view);
  const isHidden = ({ isSuitable, subject }: Standing): boolean =>
    hasGrid && !isSuitable && !subject.results.subject.isAlternative;
  return (
    <section id="deployments">
      <h2>{words.deployments}</h2>
      <p class="note">
        {words.suitableFirst(describeSearch(view.results, language).join(' '))}
        {hasGrid && words.ownPlacement}
      </p>
      <Table head={headIn(language)} hasRepeats={standings.some(isHidden)}>
        {standings.map((one) => (
          <Row key={one.subject.name} standing={one} isHidden={isHidden(one)} />
        ))}
      </Table>
    </section>
  );
}

function Row(props: { readonly standing: Standing; readonly isHidden: boolean }): JSX.Element {
  const language = useLanguage();
  const { subject, profile } = props.standing;
  const { results, load, down } = subject;
  const losses = (results.estimate?.losses ?? []).map((loss) =>
    describeLoss(loss, language, results.subject.leader),
  );
  return (
    <tr class={props.isHidden ? 'repeated' : undefined}>
      <th scope="row">
        <SubjectName subject={subject} />
      </th>
      <td class="text">{describePlacement(results.subject, language)}</td>
      <td>{profile?.isComputed ? milliseconds(profile.meanMs, language) : '–'}</td>
      <td>{milliseconds(load?.all.response.meanMs, language)}</td>
      <td>{down === null ? '–' : availabilityText(down, language)}</td>
      <td class="text">
        {losses.length === 0 ? (
          describeRegionLoss(subject, language)
        ) : (
          <details>
            <summary>{describeRegionLoss(subject, language)}</summary>
            {losses.map((loss) => (
              <small key={loss}>{loss}</small>
            ))}
          </details>
        )}
      </td>
      <td>{describeLinearizability(subject, language)}</td>
    </tr>
  );
}
