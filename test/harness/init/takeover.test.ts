import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { takeoverFields } from '../../../harness/init/takeoverFields.ts';
import { runCommand } from '../../command.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { writePrimary } from '../run/absences/stores.ts';

describe('the takeover that init measures', () => {
  const folder = temporaryFolder();
  const manifest = { name: 'store', model: 'leader-follower', run: [], options: { reads: 'any' } };
  const failover = (value: string) => ({ options: { reads: 'any', failover: value } });
  const rows = [
    ['a quick one', manifest, [1], { servedMs: [900, 10, 10] }, failover('highest-log')],
    [
      'a slow one',
      manifest,
      [1],
      { servedMs: [2500, 10, 10] },
      { ...failover('highest-log'), pace: { failoverSeconds: 3 } },
    ],
    ['none', manifest, [1], { servedMs: [], needed: 1 }, failover('none')],
    ['no backup that opens the same port', manifest, [1], { servedMs: [], needed: 1, heir: 2 }, {}],
    ['no followers that fall silent', manifest, [1], { servedMs: [], needed: 1, wereSilent: true }, {}],
    [
      'one that works only once',
      manifest,
      [1],
      { servedMs: [4100], needed: 2 },
      { pace: { failoverSeconds: 5 } },
    ],
    ['followers that accept writes anyway', manifest, [1, 2, 3], { servedMs: [5, 5, 5] }, {}],
    [
      'a model without the option',
      { ...manifest, model: 'raft' },
      [1, 2, 3],
      { servedMs: [5, 6000, 5] },
      { pace: { failoverSeconds: 6 } },
    ],
    [
      'a node that the others need',
      { ...manifest, model: 'eventual' },
      [1, 2],
      { servedMs: [], needed: 1 },
      { random: { needs: ['n1'] } },
    ],
    ['no Raft that needs a node', { ...manifest, model: 'raft' }, [1, 2], { servedMs: [], needed: 1 }, {}],
    ['no measurement', manifest, [1], undefined, {}],
  ] as const;
  for (const [title, drafted, writers, takeover, fields] of rows)
    it(`is stated for ${title}`, () => {
      assert.deepEqual(takeoverFields(drafted, { writers, takeover }).fields, fields);
    });

  it('is written into the manifest, and clients then follow the new leader', async function () {
    this.timeout(120_000);
    rmSync(join(writePrimary(folder(), 'splits'), 'submission.json'));
    const run = 'node node.cjs splits refuse {id} {port} {peerPorts}';
    const { code, stdout } = await runCommand(['init', folder(), '--run', run, '--in-memory']);
    assert.equal(code, 0, stdout);
    const text = readFileSync(join(folder(), 'submission.json'), 'utf8');
    assert.match(text, /"failover": "highest-log"/);
    assert.match(text, /"failoverSeconds": (8|9|\d\d)\b/);
    assert.doesNotMatch(text, /"writes"/);
  });
});
