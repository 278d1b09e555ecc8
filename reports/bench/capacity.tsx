/** Throughput and latency in a closed loop, as the number of clients grows. */
import { scaleLinear, scaleLog } from 'd3-scale';
import type { JSX } from 'preact';
import type { Capacity as CapacityResults } from '../../harness/contract/bench.ts';
import { count } from '../data/format.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { latencyTicks, plotHeight } from './chart.tsx';
import { lineGroupOf, Lines, linesWidth, type Line } from './lines.tsx';
import { modeNames, type BenchView, type SubjectView } from './view.ts';
import { Panel } from '../page/panel.tsx';
import { chartWords } from './words/chart.ts';

type Step = CapacityResults['steps'][number];
type Mode = BenchView['mode'];

/** More ticks do not fit on a phone. */
const ticksMax = 8;

/** Shows the first mode that has curves: virtual time may have only one client count. */
export function Capacity({ view }: { readonly view: BenchView }): JSX.Element | null {
  const language = useLanguage();
  const words = useWords(chartWords);
  const modes: readonly Mode[] = [view.mode, 'real', 'sim'];
  const mode = modes.find((one) => view.subjects.some((subject) => stepsOf(subject, one).length > 1));
  if (mode === undefined) return null;
  const subjects = view.subjects.filter((subject) => stepsOf(subject, mode).length > 0);
  const group = lineGroupOf(view, subjects, mode);
  const steps = subjects.flatMap((subject) => stepsOf(subject, mode));
  const linesOf = (pointOf: (step: Step) => Line['points']): Line[] =>
    subjects.map((subject) => ({ subject, points: stepsOf(subject, mode).flatMap(pointOf) }));
  const clients = [...new Set(steps.map((step) => step.clients))].sort((a, b) => a - b);
  const maxPerSecond = Math.max(...steps.map(({ perSecond }) => perSecond));
  const times = steps.flatMap(({ p50 }) => (p50 !== null && p50 > 0 ? [p50] : []));
  const x = scaleLog([clients[0] ?? 1, Math.max(2, clients.at(-1) ?? 2)], [0, linesWidth(subjects)]);
  const xName = words.concurrentClients;
  const tickValues = clients.filter((_, at) => clients.length <= ticksMax || at % 2 === 0);
  const xTicks = tickValues.map((number) => ({ at: x(number), text: String(number) }));
  const yRate = scaleLinear([0, maxPerSecond * 1.05], [plotHeight, 0]);
  const yTime = scaleLog([Math.min(...times) / 1.2, Math.max(...times) * 1.2], [plotHeight, 0]);
  return (
    <Panel id="capacity" title={words.throughput(modeNames[language][mode])}>
      <div class="columns">
        <Lines
          id="capacity-clients"
          group={group}
          title={words.operationsPerSecond}
          description={words.aboutThroughput}
          xName={xName}
          yName={words.perSecond}
          xTicks={xTicks}
          yTicks={yRate.ticks(5).map((rate) => ({ at: yRate(rate), text: count(rate, language) }))}
          lines={linesOf(({ clients: number, perSecond }) => [[number, perSecond]])}
          x={x}
          y={yRate}
        />
        {times.length > 0 && (
          <Lines
            id="capacity-latency"
            group={group}
            title={words.medianLatency}
            description={words.aboutMedianLatency}
            xName={xName}
            yName={words.logLatency}
            xTicks={xTicks}
            yTicks={latencyTicks(yTime, language)}
            lines={linesOf(({ clients: number, p50 }) => (p50 ? [[number, p50]] : []))}
            x={x}
            y={yTime}
          />
        )}
      </div>
    </Panel>
  );
}

function stepsOf({ results }: SubjectView, mode: Mode): readonly Step[] {
  return results[mode]?.capacity?.steps ?? [];
}
