/** Plots who led when: a row for each node that ever did, so that two leaders at once are both seen. */
import type { JSX } from 'preact';
import { lanesOf } from '../behaviour/lanes.ts';
import { Frame, Caption, type Stage } from './frame.tsx';
import { round } from './round.ts';

const rowHeight = 16;

export function Leaders({ stage }: { readonly stage: Stage }): JSX.Element | null {
  const { view, words, x } = stage;
  const rows = lanesOf(view, view.endNs)
    .lanes.map(({ node, led, periods }) => ({
      node,
      spans: [...led, ...periods.filter(({ role }) => role === 'leader')],
    }))
    .filter(({ spans }) => spans.length > 0);
  if (rows.length === 0) return null;
  return (
    <>
      <Caption title={words.leaders} />
      <Frame
        stage={stage}
        id="leaders"
        title={words.leaders}
        description={rows.map(({ node }) => node).join(', ')}
        height={rows.length * rowHeight}
        yTicks={rows.map(({ node }, at) => ({ y: (at + 0.5) * rowHeight, text: node }))}
      >
        {rows.flatMap(({ spans }, at) =>
          spans.map(({ fromNs, toNs }) => (
            <rect
              key={`${at} ${fromNs}`}
              class="leading"
              x={round(x(fromNs))}
              y={at * rowHeight + 3}
              width={round(Math.max(1, x(toNs) - x(fromNs)))}
              height={rowHeight - 6}
            />
          )),
        )}
      </Frame>
    </>
  );
}
