/** Rafts that break no guarantee, but waste their time. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SimResult } from '../../../harness/campaign/result.ts';
import { simulate, type SimOptions } from '../../../harness/campaign/simulate.ts';
import { itLong } from '../../depth.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

type Edit = readonly [from: string, to: string];

const ignoresHeartbeats: Edit = [
  'votedFor = m.from;\n  postpone();\n  if (log[',
  'votedFor = m.from;\n  if (log[',
];
const neverCommits: Edit = ['advance(Math.min(m.commit, m.prev + m.entries.length));', ''];
const neverPauses: Edit = ['if (next === log.length)', 'if (false)'];
const chatty: Edit = ['Math.min(100, timeoutMs / 3)', '10'];

describe('a Raft that serves', () => {
  const folder = temporaryFolder();

  function campaignOf(edits: readonly Edit[], options: SimOptions): Promise<SimResult> {
    let source = readFileSync('test/harness/guests/programs/raft.mjs', 'utf8');
    for (const [from, to] of edits) {
      assert.ok(source.includes(from), from);
      source = source.replace(from, to);
    }
    const run = ['node', 'node.mjs', '{id}', '{port}', '{peerPorts}', '{dataDir}'];
    const manifest = { name: 'raft', model: 'raft', nodes: 3, run, state: '/state' };
    writeFileSync(join(folder(), 'node.mjs'), source);
    writeFileSync(join(folder(), 'submission.json'), JSON.stringify(manifest));
    const quick = { seed: 1, jobs: 1, profile: 'partition', timeLimit: 2, rate: 20, store: false };
    return simulate({ submission: folder(), ...quick, ...options });
  }

  it('gets warnings if its leaders keep changing and its followers never commit', async () => {
    const { failures, caveats } = await campaignOf([ignoresHeartbeats, neverCommits], { seeds: 1 });
    assert.deepEqual(failures, []);
    assert.match(caveats.join('\n'), /leaders keep changing without any fault/);
    assert.match(caveats.join('\n'), /followers never commit/);
    assert.doesNotMatch(caveats.join('\n'), /needs a commit index/);
  });

  itLong('gets neither, and a verdict, if it is only chatty', async () => {
    const { passed, caveats } = await campaignOf([chatty], { seeds: 1 });
    assert.equal(passed, 1);
    assert.doesNotMatch(caveats.join('\n'), /keep changing|commit|storm/);
  });

  itLong('has no verdict after its first seed if it sends without a pause', async () => {
    const { valid, seeds, gaps, firstUnknown, caveats } = await campaignOf([neverPauses], { seeds: 40 });
    assert.deepEqual([valid, seeds], ['unknown', 1]);
    assert.match(firstUnknown?.reason ?? gaps[0]!.text, /a storm of requests: .* such as POST \/append/);
    assert.match(caveats.at(-1)!, /^stopped early, since storms/);
  });
});
