/** The stepped diagram of the first violation, or of the slowest operation if there is none, for any kind of run. */
import type { ComponentChildren, JSX } from 'preact';
import type { ByLanguage } from '../../harness/contract/language.ts';
import type { NodeState } from '../../harness/contract/trace.ts';
import type { FoundAnomaly } from '../data/anomalies.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import { duration, plural, pluralEs } from '../data/format.ts';
import { visible, visibleJson } from '../data/text.ts';
import { isShortRun, statesOf, type HistoryView } from '../data/view.ts';
import { useLanguage } from '../page/language.ts';
import { Panel } from '../page/panel.tsx';
import { NodeOutput } from '../panels/printed.tsx';
import { captionOf, codeOf, Listing } from '../source/listing.tsx';
import { linesOfSteps } from '../source/stepLines.ts';
import { logLegend } from '../state/nodeState.tsx';
import { observationOf } from '../story/observations.ts';
import { MessageDiagram } from './diagram.tsx';
import { select, selectTraced, type Selection } from './selection.ts';
import { Stepper } from './stepper.tsx';
import { atSteps, storyOf, type AtStep, type Story } from './story.ts';
import { traceOf, traceOfSlowest, type Trace } from './trace.ts';
import { finderOf } from './transit.ts';

const english = {
  violation: 'What led to the violation',
  gist: (steps: number) => plural(steps, 'step'),
  slowest: (time: string) => `The slowest successful operation took ${time}`,
  time: 'Time runs downwards, and a message is drawn when it arrives.',
  causal: 'The messages are those that could have influenced the violation, without Ordeal’s own probes.',
  latest: 'The messages are the last ones of the nodes involved; messages.jsonl has more.',
  traced: 'The messages are a selection by the violation’s key, values and time; messages.jsonl has more.',
  selection: 'The messages are a selection; messages.jsonl has more.',
  gaps: 'Some traffic of this period was not logged.',
  omitted: (messages: number) => `${plural(messages, 'earlier message')} did not fit.`,
  repeats: '“3 ×” stands for a message and two later repeats.',
  shaded: 'A shaded line is under a fault.',
  thick: 'A thick line means that the node is known to have received',
  forKey: 'for',
  sampled: 'States are sampled, so they appear late.',
};

const texts: ByLanguage<typeof english> = {
  en: english,
  es: {
    violation: 'Qué llevó a la violación',
    gist: (steps) => pluralEs(steps, 'paso'),
    slowest: (time) => `La operación con éxito más lenta tardó ${time}`,
    time: 'El tiempo avanza hacia abajo, y cada mensaje se dibuja cuando llega.',
    causal: 'Los mensajes son los que pudieron influir en la violación, sin los sondeos de Ordeal.',
    latest: 'Los mensajes son los últimos de los nodos implicados; hay más en messages.jsonl.',
    traced:
      'Los mensajes se eligieron por la clave, los valores y el momento de la violación; hay más en messages.jsonl.',
    selection: 'Los mensajes son una selección; hay más en messages.jsonl.',
    gaps: 'Parte del tráfico de este periodo no se registró.',
    omitted: (messages) =>
      `No hubo espacio para ${pluralEs(messages, 'mensaje anterior', 'mensajes anteriores')}.`,
    repeats: '«3 ×» representa un mensaje y dos repeticiones posteriores.',
    shaded: 'Una línea sombreada sufre un fallo.',
    thick: 'Una línea gruesa indica que consta que el nodo recibió',
    forKey: 'para',
    sampled: 'Los estados son muestras, así que aparecen con retraso.',
  },
};

type Faults = ReadonlyMap<string, FaultPlot>;

/** Returns null if there is nothing to draw. */
export function violationStory(
  view: HistoryView,
  found: FoundAnomaly | undefined,
  faults: Faults,
): JSX.Element | null {
  const find = finderOf(view);
  if (find === undefined) return null;
  const run = { ...view, find };
  const trace = found && view.results.internalFailure === undefined ? traceOf(found, run) : undefined;
  const selection = select(run, found, trace);
  const story = storyOf(run, selection, trace ?? {});
  if (story.lanes.length === 0) return null;
  const words = texts[view.language ?? 'en'];
  // A failure inside the cluster has no other counterexample, and a shrunk run is told in a few steps.
  const isOpen = view.results.internalFailure !== undefined || (view.trace !== undefined && isShortRun(view));
  return (
    <Panel id="story" title={words.violation} gist={words.gist(story.steps.length)} isOpen={isOpen}>
      <Stepped {...{ view, story, selection, trace, faults }}>
        {isShortRun(view) ? words.causal : trace === undefined ? words.latest : words.traced}
      </Stepped>
    </Panel>
  );
}

/** Returns null if the run has no message log. */
export function slowestStory(view: HistoryView, faults: Faults): JSX.Element | null {
  const find = view.messages;
  const trace = find && traceOfSlowest({ ...view, find });
  if (find === undefined || trace?.blamed === undefined) return null;
  const { startNs, endNs } = trace.blamed;
  const selection = selectTraced(trace, find);
  const story = storyOf({ ...view, find }, selection, trace);
  const words = texts[view.language ?? 'en'];
  return (
    <Panel id="story" title={words.slowest(duration(endNs - startNs, view.language))}>
      <Stepped {...{ view, story, selection, trace, faults }}>{words.selection}</Stepped>
      <NodeOutput view={view} moments={[{ node: observationOf(trace.blamed).node, endNs }]} />
    </Panel>
  );
}

interface SteppedProps {
  readonly view: HistoryView;
  readonly story: Story;
  readonly selection: Selection;
  readonly trace: Trace | undefined;
  readonly faults: Faults;
  /** Says which messages are shown. */
  readonly children: ComponentChildren;
}

function Stepped({
  view,
  story,
  selection: { omitted, endNs },
  trace,
  faults,
  children,
}: SteppedProps): JSX.Element {
  const language = useLanguage();
  const words = texts[language];
  const { lanes, steps, bands } = story;
  const all = atSteps(
    statesOf(view).filter(({ node }) => lanes.includes(node)),
    steps,
  );
  const states = [...new Map(all.map((one) => [`${one.step} ${one.recorded.node}`, one])).values()];
  const notes = notesOf(states, isShortRun(view));
  const source = view.trace?.source;
  const lines = source ? linesOfSteps(source, steps, language, bands) : [];
  const subject = trace?.subject;
  const firstNs = steps.find(({ arrow }) => arrow !== undefined)?.timeNs ?? endNs;
  const hasGaps = view.messages?.isComplete?.(firstNs, endNs) === false;
  return (
    <>
      <MessageDiagram
        story={story}
        notes={notes}
        faults={faults}
        captions={lines.map((own) => captionOf(own, language))}
      />
      <Stepper
        story={story}
        states={states}
        logs={atSteps(view.trace?.logs ?? [], steps)}
        code={source && lines.map((own) => codeOf(own, source.excerpts, language))}
      />
      <p class="note">
        {words.time} {children}
        {hasGaps && ` ${words.gaps}`}
        {omitted > 0 && ` ${words.omitted(omitted)}`}
        {steps.some(({ label }) => /^\d+ × /.test(label)) && ` ${words.repeats}`}
        {bands.some(({ nodes }) => nodes.some((node) => lanes.includes(node))) && ` ${words.shaded}`}
        {subject !== undefined &&
          ` ${words.thick} ${visibleJson(subject.value, 40)}${subject.key === undefined ? '' : ` ${words.forKey} ${visible(subject.key, 40)}`}.`}
        {notes.some(({ recorded }) => recorded.raft?.log?.length) && ` ${logLegend[language]}`}
        {view.trace === undefined && notes.length > 0 && ` ${words.sampled}`}
      </p>
      {source && <Listing lines={lines} excerpts={source.excerpts} />}
    </>
  );
}

/**
 * The states that differ from the node's previous one. In a long run the log grows all the time, which is no news. A
 * vote is shown only when it is cast.
 */
function notesOf(states: readonly AtStep<NodeState>[], isShort: boolean): readonly AtStep<NodeState>[] {
  const previous = new Map<string, NodeState>();
  const textOf = ({ raft, summary }: Partial<NodeState> = {}): string | undefined =>
    raft
      ? JSON.stringify([raft.role, raft.term, isShort && [raft.votedFor, raft.log, raft.commit]])
      : summary;
  return states.flatMap(({ step, recorded }) => {
    const { node, raft } = recorded;
    const before = previous.get(node);
    previous.set(node, recorded);
    if (textOf(recorded) === textOf(before)) return [];
    const isVote =
      isShort &&
      step >= 0 &&
      (raft?.votedFor !== before?.raft?.votedFor || raft?.term !== before?.raft?.term);
    return [
      { step, recorded: raft && !isVote ? { ...recorded, raft: { ...raft, votedFor: null } } : recorded },
    ];
  });
}
