/** The messages on their way. Shape and colour both show the topic, and a reply is hollow. */
import type { JSX } from 'preact';
import { truncated } from '../../../reports/data/text.ts';
import type { NodeId } from '../../base/ids.ts';
import type { MessageView } from '../clusterView.ts';
import { classes } from './controls.tsx';
import { keptInside, nodeRadius, onTheWay, translation, type Point } from './geometry.ts';
import type { PlayerProps } from './player.ts';

export const shapes: Readonly<Record<MessageView['topic'], string>> = {
  data: 'M-7-7H7V7H-7Z',
  election: 'M0-9L9 0 0 9-9 0Z',
  control: 'M-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0',
};

/** More cannot be told apart. The oldest are drawn, which include those that are held. */
const drawnMax = 150;
/** A click on a moving message lands behind it, and must not cut the link instead. */
const wakeLength = 70;
const captionsMax = 3;
const caption = { lengthMax: 32, charWidth: 7, height: 20 };

type Placed = MessageView & ReturnType<typeof onTheWay>;

interface PacketsProps extends PlayerProps {
  readonly messages: readonly MessageView[];
  readonly nodes: readonly Point[];
  readonly place: (node: NodeId) => Point;
}

export function Packets({ player, messages, nodes, place }: PacketsProps): JSX.Element {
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
      {captionsOf(placed, nodes).map((one) => (
        <text key={one.text} class="caption" aria-hidden="true" transform={translation(one)}>
          {one.text}
        </text>
      ))}
    </g>
  );
}

interface Caption extends Point {
  readonly text: string;
}

/** Labels a few different messages, where that covers no node and no other label. Routine traffic gets none. */
function captionsOf(messages: readonly Placed[], nodes: readonly Point[]): readonly Caption[] {
  const chosen: Caption[] = [];
  for (const message of messages.filter(({ topic, isCut }) => topic !== 'control' && !isCut)) {
    const text = truncated(message.label, caption.lengthMax);
    const extent = text.length * caption.charWidth;
    const x = keptInside(message.x, extent);
    const isFree = (y: number): boolean =>
      chosen.every((other) => other.text !== text && Math.abs(other.y - y) > caption.height) &&
      nodes.every(
        (node) =>
          Math.abs(node.x - x) > extent / 2 + nodeRadius ||
          Math.abs(node.y - y) > nodeRadius + caption.height / 2,
      );
    const y = [message.y + caption.height, message.y - caption.height].find(isFree);
    if (y !== undefined) chosen.push({ text, x, y });
  }
  return chosen.slice(0, captionsMax);
}

function Packet({ player, message }: PlayerProps & { readonly message: Placed }): JSX.Element {
  const { id, from, to, label, topic, isReply, isHeld, isCut, angle } = message;
  const heading = `rotate(${angle.toFixed(0)})`;
  const hasWake = !isHeld && (player.isPlaying || player.message === id);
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
      <path class="reach" d={`M${hasWake ? -wakeLength : 0} 0H1`} transform={heading} />
      {player.message === id && <circle class="halo" r="18" />}
      <path class="shape" d={shapes[topic]} />
      {isHeld ? (
        <path class="clamp" d="M-14-9V9M14-9V9" />
      ) : (
        <path class="heading" d="M11-4L15 0 11 4" transform={heading} />
      )}
    </g>
  );
}
