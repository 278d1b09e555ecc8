import assert from 'node:assert/strict';

/** @param {import('ordeal').TestContext} t */
export async function takenOnce(t) {
  const { status } = await t.nodes[0].request('POST', '/add', { job: 'mail' });
  assert.equal(status, 201, 'a job must be accepted');
  const takes = await Promise.all(t.nodes.map((node) => node.request('POST', '/take')));
  const jobs = takes.filter((take) => take.status === 200).map((take) => take.body.job);
  assert.deepEqual(jobs, ['mail'], 'exactly one worker must get the job');
}

/** @param {import('ordeal').TestContext} t */
export async function survivesRestart(t) {
  const [a] = t.nodes;
  await a.request('POST', '/add', { job: 'mail' });
  await a.request('POST', '/add', { job: 'print' });
  await a.request('POST', '/take');
  await a.kill();
  await a.start();
  const { body } = await a.request('POST', '/take');
  assert.equal(body.job, 'print', 'a restarted node must go on with the next job');
}
