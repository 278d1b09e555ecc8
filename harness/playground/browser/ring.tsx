/** Draws the cluster: its links, its nodes with their latest request, and the messages. The panels offer the same clicks by keyboard. */
import type { JSX } from 'preact';
import { truncated } from '../../../reports/data/text.ts';
import { LogBox } from '../../../reports/state/nodeState.tsx';
import type { NodeId } from '../../base/ids.ts';
import type { ClusterView, NodeView } from '../clusterView.ts';
import { classes } from './controls.tsx';
import {
  height,
  keptInside,
  nodeRadius,
  placeOf,
  rowHeight,
  translation,
  width,
  type Point,
} from './geometry.ts';
import type { OperationRow } from './historyRows.ts';
import { Packets, shapes } from './packets.tsx';
import type { PlayerProps } from './player.ts';

/** How long a response stays next to its node, in virtual time. */
const lingerUs = 150_000;

export interface ClusterProps extends PlayerProps {
  readonly view: ClusterView;
}

export function Ring({
  player,
  view,
  operations,
}: ClusterProps & { readonly operations: readonly OperationRow[] }): JSX.Element {
  const { nodes, links, messages } = view;
  const place = (node: NodeId): Point =>
    placeOf(
      nodes.findIndex(({ id }) => id === node),
      nodes.length,
    );
  const recent = operations.filter(({ endUs }) => endUs + lingerUs > player.playground.nowUs);
  const extent = nodes.length > 2 ? height : rowHeight;
  const shown = [...recent, ...operations.filter(({ isCulprit }) => isCulprit)];
  return (
    <div class={classes('ring', extent === rowHeight && 'flat')}>
      <svg viewBox={`${-width / 2} ${-extent / 2} ${width} ${extent}`}>
        {links.map(({ ends: [one, other], isCut }) => (
          <Wire
            key={one + other}
            ends={[place(one), place(other)]}
            isCut={isCut}
            onClick={() => player.act({ kind: isCut ? 'heal' : 'cut', between: [[one], [other]] })}
          />
        ))}
        <Packets player={player} messages={messages} nodes={nodes.map(({ id }) => place(id))} place={place} />
        {nodes.map((node) => (
          <Disc key={node.id} player={player} node={node} at={place(node.id)} />
        ))}
        {nodes.map(({ id }) => {
          const operation = shown.findLast(({ node }) => node === id);
          return operation && <Request key={id} operation={operation} at={place(id)} />;
        })}
      </svg>
    </div>
  );
}

interface WireProps {
  readonly ends: readonly [Point, Point];
  readonly isCut: boolean;
  readonly onClick: () => void;
}

function Wire({ ends: [a, b], isCut, onClick }: WireProps): JSX.Element {
  const path = `M${a.x} ${a.y}L${b.x} ${b.y}`;
  return (
    <g class={classes('link', isCut && 'cut')} onClick={onClick} aria-hidden="true">
      <path class="reach" d={path} />
      <path class="wire" d={path} />
      {isCut && <path class="cross" d={`M${(a.x + b.x) / 2} ${(a.y + b.y) / 2}m-6-6l12 12m0-12l-12 12`} />}
    </g>
  );
}

function Disc({
  player,
  node,
  at,
}: PlayerProps & { readonly node: NodeView; readonly at: Point }): JSX.Element {
  const { id, condition, raft, patience } = node;
  const state = condition === 'up' ? raft?.role : condition;
  const role = state === undefined || state === 'follower' ? undefined : player.words[state];
  return (
    <g
      class={classes('disc', state)}
      transform={translation(at)}
      onClick={() => player.set({ node: id, message: null })}
      aria-hidden="true"
    >
      {player.node === id && player.lesson === null && <circle class="halo" r={nodeRadius + 10} />}
      <circle class="face" r={nodeRadius} />
      {patience !== null && !(player.isCalm && player.isPlaying) && (
        <circle
          class="patience"
          r={nodeRadius + 5}
          pathLength={100}
          stroke-dasharray={`${(patience * 100).toFixed(1)} 100`}
          transform="rotate(-90)"
        />
      )}
      <text class="name" y={role === undefined ? 0 : -9}>
        {id}
      </text>
      {role !== undefined && (
        <text
          class="role"
          y="10"
          textLength={role.length > 7 ? 52 : undefined}
          lengthAdjust="spacingAndGlyphs"
        >
          {role}
        </text>
      )}
    </g>
  );
}

function Request({ operation, at }: { readonly operation: OperationRow; readonly at: Point }): JSX.Element {
  const text = truncated(operation.text, 20);
  const extent = 9 * text.length + 14;
  const y = at.y + (at.y > 1 ? 1 : -1) * (nodeRadius + 19);
  return (
    <g
      class={classes('request', operation.outcome, operation.isCulprit && 'culprit')}
      transform={translation({ x: keptInside(at.x, extent), y })}
      aria-hidden="true"
    >
      <rect x={-extent / 2} y="-12" width={extent} height="24" rx="7" />
      <text>{text}</text>
    </g>
  );
}

export function Legend({ player: { words, playground }, view }: ClusterProps): JSX.Element {
  const { legend } = words;
  const { model, options } = playground.run.plan.config;
  const notation = new Map(Object.entries(words.notations)).get(String(options['type'] ?? model));
  const hasElections = playground.run.failoverTimeoutMs !== null;
  const hasLog = view.nodes.some(({ raft }) => raft !== undefined);
  const box = { index: 1, term: 1, termWord: words[view.nodes[0]?.termName ?? 'term'], value: 'x=5' };
  const entry = (name: string, kind: string, mark: JSX.Element): JSX.Element => (
    <span class={kind}>
      <svg viewBox="-11 -11 22 22" aria-hidden="true">
        {mark}
      </svg>{' '}
      {name}
    </span>
  );
  return (
    <p class="legend line note">
      {entry(legend.data, 'data', <path class="shape" d={shapes.data} />)}
      {hasElections && entry(legend.election, 'election', <path class="shape" d={shapes.election} />)}
      {entry(legend.control, 'control', <path class="shape" d={shapes.control} />)}
      {entry(legend.reply, 'control reply', <path class="shape" d={shapes.control} />)}
      {hasElections && entry(legend.timer, '', <path class="patience" d="M0-8A8 8 0 1 1-8 0" />)}
      {notation !== undefined && <span>{notation}</span>}
      {hasLog && (
        <>
          <span class="log">
            <LogBox {...box} isCommitted={false} /> {legend.entry}
          </span>
          <span class="log">
            <LogBox {...box} isCommitted /> {legend.committed}
          </span>
        </>
      )}
    </p>
  );
}
