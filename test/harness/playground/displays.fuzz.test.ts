/** The playground's displays under load, faults and planted bugs. */
import assert from 'node:assert/strict';
import { fieldsOf } from '../../../harness/base/json.ts';
import type { Playground } from '../../../harness/playground/playground.ts';
import { models } from '../../../nodes/index.ts';
import { messageLookOf, plainDisplay } from '../../../nodes/kernel/display.ts';
import { itLongUnless } from '../../depth.ts';
import { context, leadersOf, localReads, n1, start, wait } from './displayedCluster.ts';

/** Looks more often than a message takes to travel. */
function underFaults(playground: Playground, look: () => void): void {
  const watch = (): void => {
    for (let frame = 0; frame < 100; frame++) {
      wait(playground, 15);
      look();
    }
  };
  playground.act({ kind: 'start-load' });
  watch();
  for (const [fault, repair] of [
    ['kill', 'restart'],
    ['pause', 'resume'],
  ] as const) {
    const [node = n1] = leadersOf(playground);
    for (const move of [
      playground.linksAround('cut', [node]),
      playground.linksAround('heal'),
      { kind: fault, node },
      { kind: repair, node },
    ]) {
      playground.act(move);
      watch();
    }
  }
}

/** Every model, and every option that adds a kind of message. The other setups differ only in their data or reads. */
const inCi = /proxyReads|failover|append|sloppy|^eventual|keptWrites|delta|^crdt inventory/;

describe("the playground's displays", () => {
  describe('label every message under load and faults', () => {
    for (const words of [
      ...localReads,
      'raft register proxy=on',
      'raft inventory proxy=on proxyReads=quorum',
      'leader-follower set proxy=on failover=highest-log',
      'quorum register n=2 r=1 w=2 sloppy=on',
      'quorum register handoff=off',
      'crdt inventory',
    ])
      itLongUnless(inCi.test(words))(words, () => {
        const playground = start(words);
        const topics = new Set<string>();
        underFaults(playground, () => {
          for (const { label, topic, content, isReply } of playground.view.messages) {
            topics.add(topic);
            assert.match(label, /^.{1,40}$/);
            assert.doesNotMatch(label, /undefined|NaN|\[object/);
            if (content === null || typeof fieldsOf(content)['status'] === 'number') assert(isReply, label);
            if (content !== null) assert.notEqual(label, messageLookOf(plainDisplay, content, context).label);
          }
        });
        assert(playground.nowUs > 14e6, 'the run ended early');
        assert(topics.has('data') && topics.has('control'));
        assert.equal(topics.has('election'), /raft|failover/.test(words));
      });
  });

  describe('survive every planted bug', () => {
    for (const model of models)
      itLongUnless(model.name === 'causal')(model.name, () => {
        const ofProxy = (model.front?.model.bugs ?? []).map((bug) => ({ ...bug, options: { proxy: 'on' } }));
        for (const { name, options = {}, nodes: size = 3 } of [...model.bugs, ...ofProxy]) {
          if ('machine' in options) continue;
          const set = Object.entries(options).map((option) => option.join('='));
          const workload = /type=\w+-(\w+)/.exec(set.join())?.[1] ?? model.workloads[0];
          const playground = start(`${model.name} ${workload}`, { bug: name, set, nodes: size });
          underFaults(playground, () => {
            for (const { fields } of playground.view.nodes)
              assert.doesNotMatch(JSON.stringify(fields), /undefined|NaN|\[object/, name);
          });
          assert.doesNotMatch(JSON.stringify(playground.run.simulation.failure), /TypeError/, name);
        }
      });
  });
});
