/**
 * Draws a story as a sequence diagram: one vertical line per participant, and one row per step. A row has only its own
 * label and arrow, so nothing crosses a label. Rows are HTML with lanes at percentages, so labels wrap and every lane
 * fits on a narrow screen.
 */
import type { JSX } from 'preact';
import type { Language } from '../../harness/contract/language.ts';
import type { NodeState } from '../../harness/contract/trace.ts';
import { forNode } from '../../harness/faults/intervals.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import { atSeconds } from '../data/format.ts';
import { truncated } from '../data/text.ts';
import { useLanguage } from '../page/language.ts';
import { round } from '../plots/round.ts';
import { RaftView } from '../state/nodeState.tsx';
import { clients, type AtStep, type Step, type Story } from './story.ts';
import { stepWords } from './words.ts';

interface DiagramProps {
  readonly story: Story;
  /** The states to draw on the nodes' lines. */
  readonly notes: readonly AtStep<NodeState>[];
  readonly faults: ReadonlyMap<string, FaultPlot>;
  /** What to show under the label of each step. */
  readonly captions?: readonly JSX.Element[];
}

export function nameOfLane(lane: string, language: Language): string {
  return lane === clients ? stepWords[language].clients : truncated(lane, 30);
}

export function MessageDiagram(props: DiagramProps): JSX.Element {
  const language = useLanguage();
  const { lanes, steps } = props.story;
  return (
    <div class={`sequence of-${lanes.length}`}>
      <div class="cells heads">
        {lanes.map((lane) => (
          <b key={lane}>{nameOfLane(lane, language)}</b>
        ))}
      </div>
      <svg class="lines" aria-hidden="true">
        {lanes.map((lane) => (
          <line key={lane} class={lane === clients ? 'life client' : 'life'} {...along(lanes, lane)} />
        ))}
      </svg>
      <Notes {...props} after={-1} />
      {steps.map((step, at) => (
        <>
          <div class={classOf(step, lanes)}>
            <Marks {...props} at={at} />
            <span class="when">
              <b>{at + 1}</b> {atSeconds(step.timeNs, language)}
            </span>
            <p>
              <span>
                {step.label} {step.aside !== '' && <small>{step.aside}</small>}
              </span>
              {props.captions?.[at]}
            </p>
            {step.arrow && (
              <div
                class="arrow"
                role="img"
                aria-label={`${nameOfLane(step.arrow.from, language)} ${stepWords[language].to} ${nameOfLane(step.arrow.to, language)}`}
              />
            )}
          </div>
          <Notes {...props} after={at} />
        </>
      ))}
    </div>
  );
}

/** The page's policy forbids inline styles, so positions are classes. */
function classOf({ kind, arrow, emphasis }: Step, lanes: readonly string[]): string {
  const names = ['row message', kind === 'message' ? '' : kind, emphasis ?? ''];
  if (arrow !== undefined) {
    const [from, to] = [lanes.indexOf(arrow.from), lanes.indexOf(arrow.to)];
    names.push(
      `at-${Math.min(from, to)} span-${Math.abs(to - from)}`,
      to < from ? 'back' : '',
      arrow.isLost ? 'stopped' : '',
    );
  }
  return names.filter(Boolean).join(' ');
}

function along(lanes: readonly string[], lane: string): Record<'x1' | 'x2' | 'y2', string> {
  const x = `${round((100 * (lanes.indexOf(lane) + 0.5)) / lanes.length)}%`;
  return { x1: x, x2: x, y2: '100%' };
}

/** Marks the lines of the nodes that a fault affects at this step, and of those that have received the value. */
function Marks({
  story: { lanes, steps, bands, possessions },
  faults,
  at,
}: DiagramProps & { readonly at: number }): JSX.Element | null {
  const timeNs = steps[at]?.timeNs ?? -1;
  // Of the messages that arrive together, the value comes with one that carries it.
  const hasBegun = (fromNs: number): boolean =>
    fromNs < timeNs || steps.slice(0, at + 1).some((one) => one.timeNs === fromNs && one.kind !== 'message');
  const isNow = ({ fromNs, toNs }: { fromNs: number; toNs: number }): boolean =>
    fromNs <= timeNs && timeNs < toNs;
  const marks = [
    ...bands.flatMap((band) =>
      lanes
        .filter((lane) => band.nodes.includes(lane) && isNow(forNode(band, lane)))
        .map((lane) => (
          <line
            key={lane}
            class="hit"
            stroke={faults.get(band.fault)?.color ?? 'gray'}
            {...along(lanes, lane)}
          />
        )),
    ),
    ...possessions
      .filter((one) => isNow(one) && hasBegun(one.fromNs) && lanes.includes(one.node))
      .map(({ node }) => <line key={node} class="told" {...along(lanes, node)} />),
  ];
  return marks.length === 0 ? null : (
    <svg class="lines" aria-hidden="true">
      {marks}
    </svg>
  );
}

function Notes(props: DiagramProps & { readonly after: number }): JSX.Element | null {
  const { story, notes, after } = props;
  const states = notes.filter(({ step }) => step === after).map(({ recorded }) => recorded);
  if (states.length === 0) return null;
  return (
    <div class="row cells">
      <Marks {...props} at={after} />
      {story.lanes.map((lane) => {
        const { raft, summary } = states.find(({ node }) => node === lane) ?? {};
        const note = raft ? <RaftView raft={raft} boxesMax={5} /> : summary && truncated(summary, 120);
        return <div key={lane}>{note && <div class="state-note">{note}</div>}</div>;
      })}
    </div>
  );
}
