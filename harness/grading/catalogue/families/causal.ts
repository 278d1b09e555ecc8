/** Styles and mistakes of the causally consistent store. */
import { above, define, imports, redefine, replace } from '../edits.ts';
import type { Family, Mistake, Style } from '../family.ts';
import { journalCapped, neverLoads, plumbingStyles } from './anyProgram.ts';
import { gossipStyles, pushStyles } from './gossiping.ts';

const missing = '[update for update in history if not is_covered(update, other)]';
const order = 'sum(update["clock"].values()), update["origin"]';

const styles: readonly Style[] = [
  {
    name: 'pulls',
    description: 'fetches the updates that it lacks instead of sending its own',
    edits: [
      above(
        'if path == "/updates"',
        'if path == "/missing":',
        '    return 200, {"updates": missing_from(body)}',
      ),
      redefine(`
def sync_with(peer: int) -> None:
    with lock:
        own = dict(clock)
    reply = call(peer, "/missing", own)
    if reply is not None:
        with lock:
            receive(reply["updates"])`),
    ],
  },
  {
    name: 'whole-history',
    description: 'sends its whole history in every message',
    edits: [replace('missing_from(peer_clocks.get(peer, {}))', 'missing_from({})')],
  },
  {
    name: 'causal-broadcast',
    description: 'sends only its own updates, and buffers those that arrive before their causes',
    edits: [
      replace('    with lock:\n        return [update for', '    with lock:\n        updates = [update for'),
      replace(
        'is_covered(update, other)]\n',
        'is_covered(update, other)]\n    return [update for update in updates if update["origin"] == str(ME)]\n',
      ),
      define('buffered: list[Json] = []'),
      redefine(`
def receive(updates: list[Json]) -> None:
    buffered.extend(update for update in updates if update not in buffered)
    for update in sorted(buffered, key=lambda each: sum(each["clock"].values())):
        if not is_covered(update, clock) and is_ready(update):
            store(update)
    buffered[:] = [update for update in buffered if not is_covered(update, clock)]`),
    ],
  },
  {
    name: 'ten-updates-a-message',
    description: 'sends at most ten updates in a message',
    edits: [
      replace('missing_from(peer_clocks.get(peer, {}))', 'missing_from(peer_clocks.get(peer, {}))[:10]'),
    ],
  },
];

const mistakes: readonly Mistake[] = [
  neverLoads('forgets-after-kill'),
  {
    name: 'ignores-causes',
    description: 'sends only its own updates, and applies updates without waiting for their causes',
    test: 'effect-before-cause',
    edits: [
      redefine('def is_ready(update: Json) -> bool:\n    return True'),
      replace('if not is_covered(update, other)]', 'if not is_covered(update, other) and is_own(update)]'),
      define('def is_own(update: Json) -> bool:\n    return update["origin"] == str(ME)'),
    ],
  },
  {
    name: 'last-arrival-wins',
    description: 'lets the update that it applies last win, even among concurrent ones',
    test: 'conflict',
    edits: [replace('key not in winners or rank(update) > rank(winners[key])', 'True')],
  },
  {
    name: 'no-tie-break',
    description: 'keeps the first of two updates whose clocks have the same sum',
    test: 'conflict',
    edits: [replace(order, 'sum(update["clock"].values())')],
  },
  {
    name: 'wall-clock',
    description: 'orders updates by the wall clock',
    test: 'clock-decides',
    edits: [
      imports('node.py', 'import time'),
      replace('store({"origin": origin,', 'store({"time": time.time(), "origin": origin,'),
      replace(order, 'update["time"], update["origin"]'),
    ],
  },
  {
    name: 'ranks-as-text',
    description: 'compares the sums of clocks as strings, so that 10 is less than 9',
    test: 'many-overwrites',
    edits: [replace(order, 'str(sum(update["clock"].values())), update["origin"]')],
  },
  {
    name: 'history-capped',
    description: 'can pass on only its last 50 updates',
    test: 'far-behind',
    edits: [replace(missing, missing.replace('history', 'history[-50:]'))],
  },
  journalCapped('restart-after-many'),
];

export const causal: Family = {
  model: 'causal',
  main: 'causal.py',
  modules: ['gossip.py'],
  toleratedOptions: [],
  styles: [...gossipStyles, ...pushStyles('write(body)'), ...styles, ...plumbingStyles],
  mistakes,
};
