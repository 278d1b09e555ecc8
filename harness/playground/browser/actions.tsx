/** The moves that can be made: on the selected node or message, and on the whole cluster. */
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { oneLine } from '../../../reports/state/fields.tsx';
import type { Json } from '../../base/json.ts';
import {
  requestKinds,
  sessionKeys,
  type LinkMove,
  type Move,
  type RequestMove,
} from '../../campaign/session/session.ts';
import type { ClusterView, MessageView } from '../clusterView.ts';
import { Button, SteadySelect } from './controls.tsx';
import type { Player, PlayerProps } from './player.ts';
import type { ClusterProps } from './ring.tsx';
import type { Words } from './words.ts';

export function Actions({ player, view }: ClusterProps): JSX.Element {
  const { words, playground } = player;
  const message = view.messages.find(({ id }) => id === player.message);
  const panel = useRef<HTMLDivElement>(null);
  // The keyboard's focus follows a selected message to its buttons.
  useLayoutEffect(() => {
    if (message === undefined) return;
    if (document.activeElement?.matches('.packet:focus-visible'))
      panel.current?.querySelector('button')?.focus();
    else panel.current?.firstElementChild?.scrollIntoView({ block: 'nearest' });
  }, [message?.id]);
  return (
    <div class="actions" ref={panel}>
      {message ? (
        <MessageActions player={player} message={message} />
      ) : (
        <NodeActions player={player} view={view} />
      )}
      <div class="line">
        <b>{words.cluster}</b>
        {named(player, { kind: playground.run.director.clients.hasLoad ? 'stop-load' : 'start-load' })}
        {button(player, playground.linksAround('heal'), words.healAll)}
        {named(player, { kind: 'finish' })}
        <Button onClick={() => player.configure(playground.setup)}>{words.startOver}</Button>
        <span class="hint attention">{hintOf(player, view)}</span>
      </div>
    </div>
  );
}

function NodeActions({ player, view }: ClusterProps): JSX.Element {
  const { words, playground, node, key } = player;
  const own = view.nodes.find(({ id }) => id === node);
  const links = view.links.filter(({ ends }) => ends.includes(node));
  const { clients } = playground.run.director;
  const hasKeys = requestKinds.some((kind) => clients.invocationOf({ kind, node, key })?.key === key);
  const isIsolated = links.length > 0 && links.every(({ isCut }) => isCut);
  return (
    <div class="line">
      <b>{words.nodeNamed(node)}</b>
      {requestKinds.map((kind) => request(player, { kind, node, key }))}
      {hasKeys && (
        <SteadySelect
          label={words.key}
          value={key}
          values={sessionKeys}
          onChange={(chosen) => player.set({ key: chosen })}
        />
      )}
      {named(player, { kind: own?.condition === 'down' ? 'restart' : 'kill', node })}
      {named(player, { kind: own?.condition === 'paused' ? 'resume' : 'pause', node })}
      {playground.run.failoverTimeoutMs !== null && named(player, { kind: 'time-out', node })}
      {button(
        player,
        playground.linksAround(isIsolated ? 'heal' : 'cut', [node]),
        isIsolated ? words.rejoin : words.isolate,
      )}
      <span class="links line">
        {links.length > 0 && <span class="note">{words.cutTo}</span>}
        {links.map(({ ends: [a, b], isCut }) => {
          const peer = a === node ? b : a;
          const move: Move = { kind: isCut ? 'heal' : 'cut', between: [[node], [peer]] };
          return (
            <button
              key={peer}
              aria-label={`${words.cutTo} ${peer}`}
              aria-pressed={isCut}
              aria-disabled={!playground.allows(move)}
              onClick={() => player.act(move)}
            >
              {peer}
            </button>
          );
        })}
      </span>
    </div>
  );
}

function MessageActions({ player, message }: PlayerProps & { readonly message: MessageView }): JSX.Element {
  const { id, from, to, label, content, isHeld } = message;
  return (
    <>
      <div class="line">
        <b>{`${from} → ${to}`}</b>
        {named(player, { kind: isHeld ? 'release' : 'hold', message: id })}
        {named(player, { kind: 'drop', message: id })}
        <Button onClick={() => player.set({ message: null })}>{player.words.close}</Button>
        <span>{label}</span>
      </div>
      <code>{oneLine(content as Json, 300)}</code>
    </>
  );
}

/** What a write and a removal are called in each workload. */
const requestNames: Readonly<Record<string, Partial<Record<RequestMove['kind'], keyof Words['requests']>>>> =
  {
    register: { write: 'write' },
    append: { write: 'append' },
    counter: { write: 'add', remove: 'subtract' },
    set: { write: 'add', remove: 'remove' },
    inventory: { write: 'restock', remove: 'sell' },
  };

function request(player: Player, move: RequestMove): JSX.Element | null {
  const name =
    move.kind === 'read' ? 'read' : requestNames[player.playground.run.plan.workload.name]?.[move.kind];
  return name === undefined ? null : button(player, move, player.words.requests[name]);
}

/** Why requests at the selected node fail or are not possible, if that is not plain to see. */
function hintOf({ words: { hints }, playground, node, key }: Player, { nodes }: ClusterView): string {
  const { roster, director, failoverTimeoutMs } = playground.run;
  if (playground.hasEnded || director.isFinishing) return '';
  if (!roster.entrances.includes(node)) return hints.useProxy;
  const read = director.clients.invocationOf({ kind: 'read', node, key });
  if (read !== null && read.thread === undefined) return hints.busy;
  return failoverTimeoutMs !== null && !nodes.some(({ isLeader }) => isLeader) ? hints.noLeader : '';
}

function named(player: Player, move: Exclude<Move, RequestMove | LinkMove>): JSX.Element {
  return button(player, move, player.words.moves[move.kind]);
}

function button(player: Player, move: Move, label: string): JSX.Element {
  return (
    <Button
      isPrimary={'key' in move && player.lesson === null}
      isEnabled={player.playground.allows(move)}
      onClick={() => player.act(move)}
    >
      {label}
    </Button>
  );
}
