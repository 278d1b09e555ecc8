/** The finalists of the search: where their nodes are, their computed and measured latency, and the loss of a region. */
import type { JSX } from 'preact';
import { availabilityText } from '../data/availability.ts';
import { milliseconds } from '../data/format.ts';
import { describeLoss, describePlacement, describeSearch } from './deploymentText.ts';
import { describeLinearizability } from './metrics.ts';
import { describeRegionLoss, standingsOf, type Standing } from './standings.ts';
import { SubjectName } from './subjectName.tsx';
import { Table } from './table.tsx';
import type { BenchView } from './view.ts';

const head = [
  'deployment',
  'nodes',
  'computed mean',
  'measured mean',
  'availability',
  'a region lost',
  'guarantee',
];

/** Beside a grid, its cells that miss a requirement are shown only on request. */
export function Deployments(props: {
  readonly view: BenchView;
  readonly hasGrid: boolean;
}): JSX.Element | null {
  const { view, hasGrid } = props;
  if (view.results.search === undefined) return null;
  const standings = standingsOf(view);
  const isHidden = ({ isSuitable, subject }: Standing): boolean =>
    hasGrid && !isSuitable && !subject.results.subject.isAlternative;
  return (
    <section id="deployments">
      <h2>Deployments</h2>
      <p class="note">
        {describeSearch(view.results).join(' ')} Those that meet the requirements come first.
        {hasGrid && ' Each cell of the grid below has its own best placement.'}
      </p>
      <Table head={head} hasRepeats={standings.some(isHidden)}>
        {standings.map((one) => (
          <Row key={one.subject.name} standing={one} isHidden={isHidden(one)} />
        ))}
      </Table>
    </section>
  );
}

function Row(props: { readonly standing: Standing; readonly isHidden: boolean }): JSX.Element {
  const { subject, profile } = props.standing;
  const { results, load, down } = subject;
  const losses = (results.estimate?.losses ?? []).map((loss) => describeLoss(loss, results.subject.leader));
  return (
    <tr class={props.isHidden ? 'repeated' : undefined}>
      <th scope="row">
        <SubjectName subject={subject} />
      </th>
      <td class="text">{describePlacement(results.subject)}</td>
      <td>{profile?.isComputed ? milliseconds(profile.meanMs) : '–'}</td>
      <td>{milliseconds(load?.all.response.meanMs)}</td>
      <td>{down === null ? '–' : availabilityText(down)}</td>
      <td class="text">
        {losses.length === 0 ? (
          describeRegionLoss(subject)
        ) : (
          <details>
            <summary>{describeRegionLoss(subject)}</summary>
            {losses.map((loss) => (
              <small key={loss}>{loss}</small>
            ))}
          </details>
        )}
      </td>
      <td>{describeLinearizability(subject)}</td>
    </tr>
  );
}
