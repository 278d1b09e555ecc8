/** Whole gradings of a simulated Raft, for what a single node cannot show. */
import assert from 'node:assert/strict';
import { textIn } from '../../../../harness/contract/grading.ts';
import { itLong } from '../../../depth.ts';
import { durable, item } from '../items.ts';
import { labOf, raft, summary } from './lab.ts';

describe('grading a cluster in virtual time', () => {
  const { submit, graded } = labOf(raft);

  describe('with hard-coded ports, and without namespaces', () => {
    const source = raft.source.replace(
      'const peers = ',
      "const peers = ['47101', '47102', '47103'].filter((one) => one !== port) ?? ",
    );
    const manifest = {
      ports: [47101, 47102, 47103],
      run: ['node', 'node.mjs', '{id}', '{port}', '-', '{dataDir}'],
    };
    const local = source.replace(
      "return submit({ op: 'get', key: path.slice('/get/'.length) });",
      `
      return role === 'leader' && values.has(path.slice(5)) ? [200, { value: values.get(path.slice(5)) }] : submit({ op: 'get', key: path.slice(5) });`,
    );

    async function summaryOf(program: string): Promise<readonly string[]> {
      const items = [item('fresh', { tests: ['old-leader-reads'] })];
      const { grades } = await graded({ runtime: 'auto', items }, [
        submit('fixed', { source: program, manifest }),
      ]);
      return grades.flatMap(summary);
    }

    itLong('partitions the nodes', async () => {
      assert.deepEqual(await summaryOf(local), ['fresh failed, sim violated']);
    });

    itLong('passes a correct program', async () => {
      assert.deepEqual(await summaryOf(source), ['fresh passed, sim held']);
    });
  });

  describe("with the nodes' state", () => {
    const faults = item('faults', { random: { simulatedSeeds: 3, faults: [] } });
    // The states that give a forgotten term away are brief, so each has to be proof by itself.
    const state = { state: { path: '/state', atomic: true } };

    // In CI, trials/outcome.test.ts names the invariant, and scoring/owners.test.ts finds its owner.
    itLong('charges an invariant that breaks in an unrelated test to the random item', async () => {
      const path = submit('shows', { traits: 'forgets-term' });
      const { grades } = await graded({ runtime: 'sim', ...state, items: [durable, faults] }, [path]);
      assert.deepEqual(summary(grades[0]), ['durable passed, sim held', 'faults failed, sim violated']);
      const [charged] = grades[0]?.items[1]?.trials ?? [];
      assert.match(charged?.repeat ?? '', /--test forgets-after-kill/);
      assert.match(textIn(charged?.why ?? '', 'en'), /breaks the invariant “one (leader|vote) per term”/);
    });

    itLong('charges a correct program nothing', async () => {
      const path = submit('right');
      const { grades } = await graded({ runtime: 'sim', ...state, items: [durable, faults] }, [path]);
      assert.deepEqual(summary(grades[0]), ['durable passed, sim held', 'faults passed, sim held']);
    });

    itLong('pays nothing for hiding the state, or a part of it, if the rubric requires it', async () => {
      const without = (text: string, rest: string) => ({
        source: raft.source.replace(text, rest),
        traits: 'forgets-term',
      });
      const paths = [
        submit('undeclared', { traits: 'forgets-term' }),
        submit('hides', without("'/state'", "'/secret'")),
        submit('hides-log', { source: raft.source.replace(', log: terms }', ' }') }),
        submit('right'),
      ];
      const { grades } = await graded({ runtime: 'sim', ...state, items: [durable, faults] }, paths);
      assert.deepEqual(
        grades.map(({ score }) => score),
        [1, 0, 0, 2],
      );
      const [, hides, hidesLog] = grades.map(({ items }) => textIn(items[1]?.why ?? '', 'en'));
      assert.match(hides ?? '', /GET \/state returned no JSON object/);
      assert.match(hidesLog ?? '', /GET \/state lacks a usable "log"/);
    });
  });
});
