/**
 * The nodes over the whole run: their roles and terms under the faults, and their last states. Positions are
 * percentages, so that the whole run fits any screen.
 */
import { scaleLinear } from 'd3-scale';
import type { ComponentChildren, JSX } from 'preact';
import type { Language } from '../../harness/contract/language.ts';
import type { NodeState } from '../../harness/contract/trace.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import { atSeconds, decimal, duration } from '../data/format.ts';
import { visible } from '../data/text.ts';
import { statesOf, type HistoryView } from '../data/view.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { Panel } from '../page/panel.tsx';
import { round } from '../plots/frame.tsx';
import { logLegend, NodeStateView } from './nodeState.tsx';
import { leaderlessSpans, periodsOf, type Period, type Span } from './roles.ts';
import { nodeWords } from './words.ts';

export const nodesStyle = `
.tracks{display:grid;grid-template-columns:auto 1fr;gap:3px 10px;margin:10px 0 4px;font-size:12px;line-height:22px}
.tracks>span{text-align:right;color:var(--muted)}
.tracks>svg{width:100%;height:22px;overflow:visible}
.tracks text{fill:var(--ink);pointer-events:none}
.tracks .on-fault text{paint-order:stroke;stroke:var(--panel);stroke-width:5px;stroke-linejoin:round}
.period rect{stroke:var(--panel);fill:var(--line)}
.period.leader rect{fill:var(--good)}
.period.leader text{fill:var(--on-verdict);font-weight:700}
.period.candidate rect{fill:url(#hatch-info);stroke:var(--info)}
.period.candidate text{paint-order:stroke;stroke:var(--panel);stroke-width:5px}
.period.down rect,.period.paused rect{fill:var(--panel);stroke:var(--muted);stroke-dasharray:2 3}
.period.paused rect{stroke-dasharray:none}
.period.leaderless rect{fill:var(--bad);stroke:var(--bad)}
.period.change rect{fill:var(--ok);stroke:var(--ok)}
.key{display:flex;flex-wrap:wrap;gap:0 16px;margin:0}
.key svg{vertical-align:-2px}
.last-states{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,200px),1fr));gap:0 20px}
.last-states h4 small{font-weight:400;color:var(--muted)}`;

/** The least width of a track in pixels, on wide and on narrow screens. A label is shown only if it fits. */
const trackWidths = { wide: 900, narrow: 280 };
const characterWidth = 6.4;
const marksMax = 400;

interface NodesProps {
  readonly view: HistoryView;
  readonly faults: ReadonlyMap<string, FaultPlot>;
}

export function Nodes({ view, faults }: NodesProps): JSX.Element {
  const language = useLanguage();
  const words = nodeWords[language];
  const states = statesOf(view);
  const last = [...new Map(states.map((one) => [one.node, one])).values()].sort((a, b) =>
    a.node.localeCompare(b.node, 'en', { numeric: true }),
  );
  const endNs = Math.max(1, view.endNs, states.at(-1)?.timeNs ?? 0);
  const hasRoles = states.some(({ raft }) => raft?.role !== undefined);
  const isRaft = hasRoles || states.some(({ raft }) => raft?.term !== undefined);
  const periods = last.map(({ node }) => (isRaft ? periodsOf(node, states, view.bands, endNs) : []));
  const leaderless = leaderlessSpans(periods);
  return (
    <Panel id="nodes" title={isRaft ? words.roles : words.states}>
      {hasRoles && <p>{summaryOf(states, leaderless, endNs, view.trace !== undefined, language)}</p>}
      <div class="tracks">
        <FaultTracks view={view} faults={faults} endNs={endNs} />
        {last.map(({ node }, at) => (
          <Track key={node} name={visible(node, 30)}>
            {isRaft
              ? periods[at]?.map((period) => <Role key={period.fromNs} period={period} endNs={endNs} />)
              : changesOf(node, states, endNs).map((span) => (
                  <Bar
                    key={span.fromNs}
                    span={span}
                    endNs={endNs}
                    kind="period change"
                    title={words.change}
                  />
                ))}
          </Track>
        ))}
        {hasRoles && (
          <Track name={words.noLeader}>
            {leaderless.map((span) => (
              <Bar
                key={span.fromNs}
                span={span}
                endNs={endNs}
                kind="period leaderless"
                title={words.noLeader}
              />
            ))}
          </Track>
        )}
        <Axis endNs={endNs} />
      </div>
      <Key roles={[...new Set(periods.flat().map(({ role }) => role))].sort()} />
      <p class="note">
        {isRaft ? words.numbers : words.marks} {hasRoles && `${words.cutOff} `}
        {!states.some(({ summary }) => view.trace !== undefined && summary !== undefined) && words.sampled}
      </p>
      <LastStates last={last} isOpen={!isRaft} />
    </Panel>
  );
}

function summaryOf(
  states: readonly NodeState[],
  leaderless: readonly Span[],
  endNs: number,
  isSimulated: boolean,
  language: Language,
): string {
  const words = nodeWords[language];
  const terms = new Set(states.flatMap(({ raft }) => (raft?.role === 'leader' ? [raft.term] : [])));
  if (terms.size === 0) return words.neverLed;
  const seen = terms.has(undefined) ? '' : words.led(terms.size);
  if (leaderless.length === 0) return `${seen} ${words.alwaysLed}`;
  const lengthsNs = leaderless.map(({ fromNs, toNs }) => toNs - fromNs);
  const totalNs = lengthsNs.reduce((sum, ns) => sum + ns, 0);
  // Real nodes are sampled a few times a second.
  const about = (ns: number): string =>
    isSimulated ? duration(ns, language) : `${decimal(Math.max(0.1, ns / 1e9).toFixed(1), language)} s`;
  const longest = lengthsNs.length > 1 ? `; ${words.longest} ${about(Math.max(...lengthsNs))}` : '';
  const share = Math.round((100 * totalNs) / endNs);
  const ofRun = share === 0 ? '' : ` (${share} % ${words.ofRun})`;
  return `${seen} ${words.leaderless} ${about(totalNs)}${ofRun}${longest}.`;
}

/** At most one change for each position on the track. */
function changesOf(node: string, states: readonly NodeState[], endNs: number): readonly Span[] {
  const marks = new Map<number, Span>();
  let previous = '';
  for (const { timeNs, state } of states.filter((one) => one.node === node)) {
    const text = JSON.stringify(state);
    if (text !== previous)
      marks.set(Math.floor((marksMax * timeNs) / endNs), { fromNs: timeNs, toNs: timeNs });
    previous = text;
  }
  return [...marks.values()];
}

function Track({
  name,
  children,
}: {
  readonly name: string;
  readonly children: ComponentChildren;
}): JSX.Element {
  return (
    <>
      <span>{name}</span>
      <svg role="group" aria-label={name}>
        {children}
      </svg>
    </>
  );
}

function FaultTracks({
  view: { bands },
  faults,
  endNs,
}: NodesProps & { readonly endNs: number }): JSX.Element {
  return (
    <>
      {[...faults.values()]
        .filter(({ name }) => bands.some(({ fault }) => fault === name))
        .map((plot) => (
          <Track key={plot.name} name={plot.label}>
            {bands
              .filter(({ fault }) => fault === plot.name)
              .map((band) => (
                <Bar
                  key={band.index}
                  {...{ span: band, endNs, plot, kind: 'on-fault', title: `${plot.label} ${band.label}` }}
                  labels={[band.shortLabel, band.label.split(' ')[0] ?? ''].filter(Boolean)}
                />
              ))}
          </Track>
        ))}
    </>
  );
}

function Role({ period, endNs }: { readonly period: Period; readonly endNs: number }): JSX.Element {
  const words = useWords(nodeWords);
  const { role, term } = period;
  const title = term === undefined ? words[role] : `${words[role]}, ${words.term} ${term}`;
  const labels = term === undefined ? [title] : [title, `${words.term} ${term}`, `${term}`];
  return <Bar span={period} endNs={endNs} kind={`period ${role}`} title={title} labels={labels} />;
}

interface BarProps {
  readonly span: Span;
  readonly endNs: number;
  readonly kind: string;
  readonly title: string;
  /** Longest first. */
  readonly labels?: readonly string[];
  readonly plot?: FaultPlot;
}

function Bar({ span: { fromNs, toNs }, endNs, kind, title, labels = [], plot }: BarProps): JSX.Element {
  const language = useLanguage();
  const [from, share] = [Math.max(0, fromNs) / endNs, (toNs - fromNs) / endNs];
  return (
    <g class={kind}>
      <title>{`${title}, ${atSeconds(fromNs, language)}${toNs > fromNs ? ` ${nodeWords[language].to} ${atSeconds(toNs, language)}` : ''}`}</title>
      <rect
        x={`${round(100 * from)}%`}
        width={`${round(Math.max(0.1, 100 * share))}%`}
        height="100%"
        {...(plot && { fill: `url(#${plot.patternId})`, stroke: plot.color })}
      />
      {Object.entries(trackWidths).map(([screen, width]) => {
        const label = labels.find(({ length }) => length * characterWidth + 3 <= share * width);
        return (
          label && (
            <text
              key={screen}
              class={screen}
              x={`${round(100 * from + 50 * share)}%`}
              y={15}
              text-anchor="middle"
            >
              {label}
            </text>
          )
        );
      })}
    </g>
  );
}

function Axis({ endNs }: { readonly endNs: number }): JSX.Element {
  const language = useLanguage();
  const x = scaleLinear([0, endNs / 1e9], [0, 100]);
  return (
    <Track name={nodeWords[language].seconds}>
      {x.ticks(7).map((second) => (
        <text key={second} x={`${round(x(second))}%`} y={15} text-anchor="middle">
          {decimal(String(second), language)}
        </text>
      ))}
    </Track>
  );
}

function Key({ roles }: { readonly roles: readonly Period['role'][] }): JSX.Element {
  const words = useWords(nodeWords);
  return (
    <p class="note key">
      {roles.map((role) => (
        <span key={role}>
          <svg class={`period ${role}`} width="20" height="13" aria-hidden="true">
            <rect width="20" height="13" />
          </svg>{' '}
          {words[role]}
        </span>
      ))}
    </p>
  );
}

function LastStates({
  last,
  isOpen,
}: {
  readonly last: readonly NodeState[];
  readonly isOpen: boolean;
}): JSX.Element {
  const language = useLanguage();
  const words = nodeWords[language];
  return (
    <details open={isOpen}>
      <summary>{words.last}</summary>
      <div class="last-states">
        {last.map((now) => (
          <div key={now.node}>
            <h4>
              {visible(now.node, 30)}{' '}
              <small>
                {words.at} {atSeconds(now.timeNs, language)}
              </small>
            </h4>
            <NodeStateView now={now} />
          </div>
        ))}
      </div>
      {last.some(({ raft }) => raft?.log !== undefined) && <p class="note">{logLegend[language]}</p>}
    </details>
  );
}
