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
} from '../../engine/sim/session/session.ts';
import type { MessageView } from '../clusterView.ts';
import { Button, SteadySelect } from './controls.tsx';
import type { Player, PlayerProps } from './player.ts';
import type { ClusterProps } from './ring.tsx';
import type { Words } from './words.ts';

export function Actions({ player, view }: ClusterProps): JSX.Element {
  const { words, playground } = player;
  const message = view.messages.find(({ id }) => id === player.message);
  const panel = useRef<HTMLDivElement>(null);
  // The keyboard's focus follows a selected message to its buttons, and stays in this panel afterwards.
  useLayoutEffect(() => {
    if (message !== undefined) panel.current?.querySelector('button')?.focus({ preventScroll: true });
    else if (player.message !== null) panel.current?.focus({ preventScroll: true });
  }, [message?.id]);
  return (
    <div class="actions" ref={panel} tabIndex={-1}>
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

/** A request is named after the operation that it makes in this workload. */
function request(player: Player, move: RequestMove): JSX.Element | null {
  const invocation = player.playground.run.director.clients.invocationOf(move);
  if (invocation === null) return null;
  const isDecrement = invocation.f === 'add' && move.kind === 'remove';
  const name = isDecrement ? 'subtract' : (invocation.f as keyof Words['requests']);
  return button(player, move, player.words.requests[name]);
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
