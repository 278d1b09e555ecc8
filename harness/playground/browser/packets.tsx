/** The messages on their way. Shape and colour both show the topic, and a reply is hollow. */
import type { JSX } from 'preact';
import { truncated } from '../../../reports/data/text.ts';
import type { NodeId } from '../../base/ids.ts';
import type { MessageView } from '../clusterView.ts';
import { classes } from './controls.tsx';
import { keptInside, onTheWay, translation, type Point } from './geometry.ts';
import type { PlayerProps } from './player.ts';

export const shapes: Readonly<Record<MessageView['topic'], string>> = {
  data: 'M-7-7H7V7H-7Z',
  election: 'M0-9L9 0 0 9-9 0Z',
  control: 'M-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0',
};

/** More cannot be told apart. The oldest are drawn, which include those that are held. */
const drawnMax = 150;
const captionsMax = 3;
const caption = { lengthMax: 32, charWidth: 7, height: 17 };

type Placed = MessageView & ReturnType<typeof onTheWay>;

interface PacketsProps extends PlayerProps {
  readonly messages: readonly MessageView[];
  readonly place: (node: NodeId) => Point;
}

export function Packets({ player, messages, place }: PacketsProps): JSX.Element {
  const placed = messages.slice(0, drawnMax).map((message): Placed => {
    // With reduced motion, a message rests at one of four spots until it arrives.
    const progress = player.isCalm && player.isPlaying ? 0.2 * (1 + (message.id % 4)) : message.progress;
    return { ...message, ...onTheWay(place(message.from), place(message.to), progress) };
  });
  return (
    <g>
      {placed.map((message) => (
        <Packet key={message.id} player={player} message={message} />
      ))}
      {captioned(placed).map(({ id, label, x, y }) => {
        const text = truncated(label, caption.lengthMax);
        return (
          <text
            key={id}
            class="caption"
            aria-hidden="true"
            transform={translation({
              x: keptInside(x, text.length * caption.charWidth),
              y: y + (y > 60 ? -20 : 20),
            })}
          >
            {text}
          </text>
        );
      })}
    </g>
  );
}

/** A few messages with different labels, whose captions do not overlap. Routine traffic gets none. */
function captioned(messages: readonly Placed[]): readonly Placed[] {
  const chosen: Placed[] = [];
  for (const message of messages.filter(({ topic, isCut }) => topic !== 'control' && !isCut))
    if (
      chosen.every(
        ({ label, y }) => label !== message.label && Math.abs(y - message.y) > 3.5 * caption.height,
      )
    )
      chosen.push(message);
  return chosen.slice(0, captionsMax);
}

function Packet({ player, message }: PlayerProps & { readonly message: Placed }): JSX.Element {
  const { id, from, to, label, topic, isReply, isHeld, isCut, angle } = message;
  const select = (event: Event): void => {
    event.preventDefault();
    player.set({ message: id, isPlaying: false });
  };
  return (
    <g
      class={classes('packet', topic, isReply && 'reply', isHeld ? 'held' : isCut && 'doomed')}
      transform={translation(message)}
      role="button"
      tabindex={player.isPlaying && !isHeld ? -1 : 0}
      // A moving target is gone by the time a click ends.
      onPointerDown={select}
      onClick={select}
      onKeyDown={(event) => ['Enter', ' '].includes(event.key) && select(event)}
    >
      <title>{`${from} → ${to}: ${label}`}</title>
      <circle class="reach" r="7" />
      {player.message === id && <circle class="halo" r="18" />}
      <path class="shape" d={shapes[topic]} />
      {isHeld ? (
        <path class="clamp" d="M-14-9V9M14-9V9" />
      ) : (
        <path class="heading" d="M11-4L15 0 11 4" transform={`rotate(${angle.toFixed(0)})`} />
      )}
    </g>
  );
}
