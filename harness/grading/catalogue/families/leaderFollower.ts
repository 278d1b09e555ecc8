/** Styles and mistakes of the leader with followers. */
import { above, constant, define, imports, redefine, replace } from '../edits.ts';
import type { Family, Mistake, Style } from '../family.ts';
import { journalCapped, neverLoads, plumbingStyles } from './anyProgram.ts';
import { followerStyles, leaderMistakes } from './leading.ts';

const bestLog = 'max(promises, key=lambda each: (each["logEpoch"], len(each["log"])))';

const styles: readonly Style[] = [
  {
    name: 'failover-300ms',
    description: 'replaces a leader after 300 to 600 ms',
    edits: [constant('FAILOVER_SECONDS', 0.3), constant('HEARTBEAT_SECONDS', 0.05)],
  },
  {
    name: 'failover-5s',
    description: 'sends a heartbeat every two seconds, and replaces a leader after five to ten',
    edits: [constant('FAILOVER_SECONDS', 5), constant('HEARTBEAT_SECONDS', 2), constant('TICK_SECONDS', 0.5)],
  },
  {
    name: 'first-node-starts',
    description: 'lets the first node of a new cluster lead at once',
    edits: [above('spawn(watch_leader)', 'if ME == 1 and node.epoch == 0:', '    node.takeover_time = 0.0')],
  },
  {
    name: 'highest-id-first',
    description: 'prefers the node with the highest id, like the bully algorithm',
    edits: [replace('(1 + ME / SIZE)', '(2 - ME / SIZE)')],
  },
  {
    name: 'random-takeover',
    description: 'waits for a random time before it takes over',
    edits: [imports('node.py', 'import random'), replace('(1 + ME / SIZE)', 'random.uniform(1, 2)')],
  },
  {
    name: 'commands-with-heartbeats',
    description: 'sends new commands only with the next heartbeat, twice a second',
    edits: [
      constant('FAILOVER_SECONDS', 2),
      constant('HEARTBEAT_SECONDS', 0.5),
      replace('lambda: copied[peer] < len(log)', 'lambda: False'),
    ],
  },
  {
    name: 'whole-log',
    description: 'sends its whole log in every message',
    edits: [replace('start = copied[peer]', 'start = 0')],
  },
  {
    name: 'steps-down',
    description: 'lets a leader step down when a request finds no majority',
    edits: [
      above('return responses.pop(slot)', 'step_down_unless_answered(slot)'),
      define(`
def step_down_unless_answered(slot: tuple[int, int]) -> None:
    if responses[slot] is None and node.epoch == slot[1]:
        take_over()`),
    ],
  },
];

const mistakes: readonly Mistake[] = [
  neverLoads('forgets-after-kill'),
  ...leaderMistakes('store_commands(len(log), [command])'),
  {
    name: 'keeps-own-log',
    description: 'takes over with its own log, whatever the others have',
    test: 'longer-log-leads',
    edits: [replace(bestLog, 'promises[0]')],
  },
  {
    name: 'longest-log-wins',
    description: 'takes over with the longest log, even one of an earlier epoch',
    test: 'longer-log-leads',
    edits: [replace(bestLog, 'max(promises, key=lambda each: len(each["log"]))')],
  },
  {
    name: 'followers-forget',
    description: 'lets followers acknowledge commands that are only in memory',
    test: 'followers-forget',
    edits: [
      redefine(`
def store(record: Json) -> None:
    if record["kind"] == "epoch" or node.role != "follower":
        journal.save(record)
    restore(record)`),
    ],
  },
  {
    name: 'never-fails-over',
    description: 'lets only one node lead',
    test: 'leader-lost',
    edits: [replace('if node.role != "leader" and time', 'if ME == 1 and node.role != "leader" and time')],
  },
  {
    name: 'catch-up-capped',
    description: 'can send a follower only its last 50 commands',
    test: 'far-behind-then-leads',
    edits: [
      above('request = {"epoch": epoch', 'start = max(start, len(log) - 50)'),
      above(
        'reply = call(peer, "/replicate"',
        'if start > copied[peer]:',
        '    time.sleep(HEARTBEAT_SECONDS)',
      ),
    ],
  },
  journalCapped('restart-after-many'),
];

export const leaderFollower: Family = {
  model: 'leader-follower',
  main: 'leader_follower.py',
  modules: ['machine.py'],
  manifest: { options: { failover: 'highest-log' } },
  toleratedOptions: ['failover', 'reads'],
  styles: [...styles, ...followerStyles, ...plumbingStyles],
  mistakes,
};
