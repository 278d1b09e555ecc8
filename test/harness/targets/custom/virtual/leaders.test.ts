/** A failover of the leader that a test's `status` names, without terms. */
import assert from 'node:assert/strict';
import { simulate, type SimOptions } from '../../../../../harness/campaign/simulate.ts';
import type { SimResult } from '../../../../../harness/campaign/result.ts';
import { itLong } from '../../../../depth.ts';
import { temporaryFolder } from '../../../../e2e/folder.ts';
import { written } from './simulated.ts';

/** n2 copies n1's values, and takes over after ten seconds without it. n1 then yields, and its latest writes are lost. */
const standby = `const [me, ...all] = process.argv.slice(2);
  let state = { leader: all[0], values: {} }; let heardMs = Date.now();
  setInterval(async () => {
    const url = 'http://' + all.find((one) => one !== me) + ':8080/';
    const other = await fetch(url).then((reply) => reply.json()).catch(() => null);
    if (other) heardMs = Date.now();
    if (other && other.leader !== me && (state.leader !== me || me === all[0])) state = other;
    if (me === all[1] && Date.now() - heardMs > 10_000) state.leader = me;
  }, 500);
  require('node:http').createServer(({ url }, out) => {
    const [, key, value] = url.split('/');
    if (value && state.leader === me) (state.values[key] ??= []).push(Number(value));
    out.end(JSON.stringify({ ...state, leads: state.leader === me }));
  }).listen(8080);`;

const standbyTest = `import { NotApplied } from 'ordeal';
  const get = async (url) => (await fetch(url)).json();
  const atLeader = async (url) => {
    const { leads, leader, values } = await get(url);
    if (!leads) throw new NotApplied('a standby', leader);
    return values;
  };
  export default {
    nodes: { db: { count: 2, port: 8080, command: (node) => ['node', 'standby.cjs', node.address, ...node.addresses] } },
    connect: (node) => node.url,
    status: async (url) => ({ isReady: true, leader: (await get(url)).leader }),
    workload: 'set', guarantee: 'no-lost-writes', faults: ['partition'],
    operations: {
      add: async (url, { key, element }) => void (await atLeader(url + '/' + key + '/' + element)),
      elements: async (url, { key }) => (await atLeader(url))[key] ?? [],
    },
  };`;

describe('a test with a standby that waits for ten seconds', function () {
  this.timeout(150_000);
  const folder = temporaryFolder();

  function campaign(options: SimOptions): Promise<SimResult> {
    written(folder(), 'standby.cjs', standby);
    const system = written(folder(), 'standby.ordeal.mjs', standbyTest);
    return simulate({ system, seed: 1, jobs: 1, rate: 10, shrink: false, out: folder(), ...options });
  }

  it('loses writes in the seed that holds its partition', async () => {
    const { failures, failover } = await campaign({ seed: 4, seeds: 1 });
    assert.deepEqual(
      failures.map(({ profile, kind }) => [profile, kind]),
      [['failover', 'no-lost-writes']],
    );
    assert.deepEqual(failover, { leaderChanges: 1 });
  });

  itLong('does not pass without that seed', async () => {
    const { valid, failover } = await campaign({ seeds: 2, profile: 'partition' });
    assert.deepEqual([valid, failover?.untested], ['unknown', 'too-short']);
  });
});
