import assert from 'node:assert/strict';
import type { CampaignOptions } from '../../../harness/campaign/campaign.ts';
import { otherSizeOf } from '../../../harness/campaign/sizes.ts';
import { openCampaign } from '../../../harness/campaign/workers.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { editedRaft, sim } from './editedRaft.ts';

const twoAreEnough: [string, string] = ['2 * count > places.length', 'count >= 2'];
const rounds = '--profile rounds --jobs 1 --no-store';

describe("the sizes of a program's campaign", function () {
  const folder = temporaryFolder();

  async function otherSizes(fields: object, flags: Partial<CampaignOptions> = {}): Promise<unknown[]> {
    const { campaign } = await openCampaign({
      submission: editedRaft(folder(), undefined, fields),
      ...flags,
    });
    return [1, 2, 3, 4, 5].flatMap((seed) => otherSizeOf(campaign, seed) ?? []);
  }

  it('are also five and four, within five seeds', async () => {
    assert.deepEqual(await otherSizes({}), [5, 4]);
    assert.deepEqual(await otherSizes({ run: ['node', 'node.mjs'], env: { PEERS: '{peers}' } }), [5, 4]);
  });

  it('stay the same if anything states one, or the program could not count its peers', async () => {
    assert.deepEqual(await otherSizes({ nodes: 3 }), []);
    assert.deepEqual(await otherSizes({}, { nodes: 3 }), []);
    assert.deepEqual(await otherSizes({ ports: [7001, 7002, 7003] }), []);
    assert.deepEqual(await otherSizes({ run: ['node', 'node.mjs', '{leaderUrl}'] }), []);
    assert.deepEqual(await otherSizes({ random: { faults: ['partition'] } }), []);
  });

  it('stay the same without elections', async () => {
    assert.deepEqual(await otherSizes({ model: 'quorum', state: undefined }), []);
  });

  it('show a majority that is only right for three, and say how to state that size', async () => {
    const program = editedRaft(folder(), twoAreEnough);
    const found = await sim(
      `${program} --profile rounds --jobs 1 --seed 1 --seeds 10 --fail-fast --no-shrink --out ${folder()}`,
    );
    const [failure] = found.failures;
    assert.equal(found.code, 1);
    assert.ok(failure!.otherSize! > 3);
    assert.equal(failure!.unshrunk!.nodes, failure!.otherSize);
    assert.match(found.caveats.join('\n'), /may have 4 or 5 nodes.* add "nodes": 3/);
    const again = await sim(`${failure!.repro} --no-store`);
    assert.equal(again.failures[0]!.explanation, failure!.explanation);
  });

  it('are listed as not tested by a pass on the stated one', async () => {
    const program = editedRaft(folder(), twoAreEnough, { nodes: 3 });
    const { code, account } = await sim(`${program} ${rounds} --seed 2 --seeds 1`);
    assert.equal(code, 0);
    const { what, how } = account!.untested.find((one) => one.code === 'sizes')!;
    assert.deepEqual([what, how], ['clusters of 4 and 5 nodes', '--nodes 4 or --nodes 5']);
  });

  it('leave out one on which the program does not work without faults', async () => {
    const onlyOdd = "if (places.length % 2 === 0) throw new Error('the size must be odd');\nconst peers =";
    const program = editedRaft(folder(), ['const peers =', onlyOdd]);
    const { code, account, caveats } = await sim(`${program} ${rounds} --seed 2 --seeds 3`);
    assert.equal(code, 0);
    assert.deepEqual(account!.tested.nodes, [3, 5]);
    assert.match(
      caveats.join('\n'),
      /no seed ran on 4 nodes, where the program does not work even without faults/,
    );
  });
});
