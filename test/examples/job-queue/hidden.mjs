import assert from 'node:assert/strict';

/** @param {import('ordeal').TestContext} t */
export async function waitsForHealing(t) {
  const [a, b] = t.nodes;
  await t.partition([a]);
  assert.equal(
    (await a.request('POST', '/add', { job: 'mail' })).status,
    201,
    'a node alone must accept jobs',
  );
  assert.equal((await b.request('POST', '/take')).status, 404, 'a node must respond without its peer');
  await t.heal();
  await t.eventually(async () => {
    assert.equal(
      (await b.request('POST', '/take')).body.job,
      'mail',
      'the job must be available after healing',
    );
  });
}
