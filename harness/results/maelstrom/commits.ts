/** Notices a log whose commits have no effect. A listing may be stale, so no single one is wrong. Pure. */
import { operationsOf, type Op } from '../../contract/event.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { offsetOf, type Offset } from '../../specs/offsets.ts';

/** With fewer, it may be chance that most listings were stale. */
const behindMin = 5;

/** Warns if most listings are below the commit that their node had last acknowledged. */
export function unshownCommitWarnings(history: readonly Op[]): readonly Phrase[] {
  const listings = new Map(
    operationsOf(history)
      .filter(({ completion }) => completion?.f === 'committed' && completion.type === 'ok')
      .map(({ invocation, completion }) => [invocation, completion!]),
  );
  const committed = new Map<string, Offset | undefined>();
  let [count, all] = [0, 0];
  for (const event of history) {
    if (event.f === 'commit' && event.type === 'ok') committed.set(placeOf(event), offsetOf(event.value));
    const listing = listings.get(event);
    const offset = listing && committed.get(placeOf(listing));
    if (listing === undefined || offset === undefined) continue;
    all += 1;
    if ((offsetOf(listing.value) ?? 0) < offset) count += 1;
  }
  return count >= behindMin && count > all / 2 ? [message('maelstrom.unshown-commits', { count, all })] : [];
}

function placeOf({ node, key }: Op): string {
  return `${node} ${key}`;
}
