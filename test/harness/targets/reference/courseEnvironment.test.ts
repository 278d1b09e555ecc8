/** Starts a cluster as the course does, with environment variables in each terminal. */
import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import { courseSettings, type Environment } from '../../../../harness/targets/reference/courseEnvironment.ts';
import { freePort } from '../../../../harness/runtime/process/freePort.ts';
import { UsageError } from '../../../../harness/contract/exit.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { startCommand, type RunningCommand } from '../../../command.ts';
import { eventually } from '../../../eventually.ts';

describe('the environment variables of the course', () => {
  it('make node 1 the leader, and number its followers in list order', () => {
    const settings = courseSettings({
      NODE_ID: 'node_1',
      ES_LIDER: '1',
      SEGUIDORES: '["http://localhost:5001", "http://10.0.0.2:5002"]',
      PUERTO: '5000',
      MIN_CONFIRMACIONES_REQUERIDAS: '1',
      HEARTBEAT_INTERVAL: '0.5',
      HEARTBEAT_TIMEOUT: '2',
      ARCHIVO_LOG: 'log_1',
    });
    assert.deepEqual(settings, {
      id: 1,
      port: 5000,
      peers: { n2: 'http://127.0.0.1:5001', n3: 'http://10.0.0.2:5002' },
      set: ['ack=1', 'heartbeatInterval=500', 'heartbeatTimeout=2000'],
      data: 'log_1',
    });
  });

  it('give a follower its leader as its only peer', () => {
    const settings = courseSettings({
      NODE_ID: 'node_3',
      ES_LIDER: '0',
      SEGUIDORES: '[]',
      URL_LIDER: 'http://localhost:5000/',
      MIN_CONFIRMACIONES_REQUERIDAS: '0',
    });
    assert.deepEqual(settings, { id: 3, peers: { n1: 'http://127.0.0.1:5000' }, set: ['ack=none'] });
  });

  it('set nothing if they are unset or empty', () => {
    assert.deepEqual(courseSettings({ NODE_ID: '', PUERTO: ' ' }), { set: [] });
    assert.deepEqual(courseSettings({ ES_LIDER: '1' }), { id: 1, set: [] });
    assert.deepEqual(courseSettings({ ES_LIDER: '0', NODE_ID: '2' }, true), { id: 2, set: [] });
  });

  it('are rejected with all their problems listed', () => {
    const cases: [Environment, RegExp][] = [
      [{ NODE_ID: 'node_2', ES_LIDER: '1' }, /^the leader must be node 1/],
      [{ NODE_ID: 'node_1', ES_LIDER: '0', URL_LIDER: 'http://a' }, /^the leader must be node 1/],
      [{ NODE_ID: 'first' }, /^NODE_ID must be a name that ends in a positive number, not "first"/],
      [{ ES_LIDER: 'yes' }, /^ES_LIDER must be 1 or 0, not "yes"/],
      [{ ES_LIDER: '1', SEGUIDORES: '5001,5002' }, /^SEGUIDORES must be a JSON array of http:\/\/ URLs/],
      [
        { ES_LIDER: '1', SEGUIDORES: '["localhost:5001"]' },
        /^SEGUIDORES must be a JSON array of http:\/\/ URLs/,
      ],
      [{ ES_LIDER: '0', SEGUIDORES: '["http://localhost:1"]' }, /^SEGUIDORES must be \[\] on a follower/],
      [{ ES_LIDER: '0', NODE_ID: 'node_2' }, /^a follower \(ES_LIDER=0\) needs URL_LIDER, .* or --peers$/],
      [{ ES_LIDER: '0', URL_LIDER: 'localhost' }, /^URL_LIDER must be an http:\/\/ URL/],
      [
        { PUERTO: '-1', HEARTBEAT_TIMEOUT: '0', MIN_CONFIRMACIONES_REQUERIDAS: 'all' },
        /^PUERTO must .*\nMIN_CONF.* must .*\nHEARTBEAT_TIMEOUT must/,
      ],
    ];
    for (const [environment, message] of cases)
      assert.throws(() => courseSettings(environment), { name: UsageError.name, message });
  });
});

describe('three nodes started as in the course', () => {
  let running: RunningCommand[] = [];

  async function endAll(): Promise<void> {
    for (const { child } of running) child.kill('SIGTERM');
    await Promise.all(running.map(({ ended }) => ended));
    running = [];
  }
  afterEach(endAll);
  const data = temporaryFolder();

  /** Starts a leader and two followers. Retries on other ports if another process takes one first. */
  async function startThree(): Promise<readonly [number, number, number]> {
    const ports = [await freePort(), await freePort(), await freePort()] as const;
    const [leader, ...followers] = ports.map((port) => `http://localhost:${port}`);
    const followerEnv = { ES_LIDER: '0', SEGUIDORES: '[]', URL_LIDER: leader };
    const leaderEnv = {
      ES_LIDER: '1',
      SEGUIDORES: JSON.stringify(followers),
      MIN_CONFIRMACIONES_REQUERIDAS: '2',
    };
    running = ports.map((port, at) => {
      const own = { NODE_ID: `node_${at + 1}`, PUERTO: `${port}`, ...(at === 0 ? leaderEnv : followerEnv) };
      // A node that is killed leaves its data behind.
      return startCommand(['node', '--model', 'leader-follower'], { ...process.env, ...own, TMPDIR: data() });
    });
    const hasEnded = (): boolean => running.some(({ child }) => child.exitCode !== null);
    const isUp = async (): Promise<boolean> => {
      const index = await request(ports[0], '/').catch(() => null);
      return JSON.stringify(index?.body)?.includes('"alive":["n1","n2","n3"]') === true;
    };
    await eventually('the leader sees both followers', async () => hasEnded() || (await isUp()));
    if (!hasEnded()) return ports;
    const exits = await Promise.all(
      running.filter(({ child }) => child.exitCode !== null).map(({ ended }) => ended),
    );
    await endAll();
    for (const { stderr } of exits) assert.match(stderr, /port \d+ is in use/);
    return startThree();
  }

  async function request(
    port: number,
    path: string,
    body?: unknown,
  ): Promise<{ status: number; body: unknown }> {
    const init = body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) };
    const response = await fetch(`http://127.0.0.1:${port}${path}`, init);
    return { status: response.status, body: await response.json() };
  }

  it('replicate writes, reject misdirected ones, and report a write with too few acknowledgements', async () => {
    const [leader, second, third] = await startThree();
    // On a busy machine heartbeats are late, so nodes may briefly count as dead.
    await eventually('both followers confirm a write', async () => {
      const { status, body } = await request(leader, '/escribir', { clave: 'valor' });
      return status === 200 && Object.keys(body as object).join() === 'success';
    });
    assert.equal((await request(second, '/escribir', { clave: 'otro' })).status, 403);
    assert.equal((await request(leader, '/replicar', { clave: 'otro' })).status, 403);
    assert.deepEqual(await request(leader, '/get/clave'), {
      status: 200,
      body: { key: 'clave', value: 'valor' },
    });
    await eventually('a follower knows the leader', async () =>
      isDeepStrictEqual((await request(third, '/leader')).body, { leader: 'n1', term: 1 }),
    );
    running[2]?.child.kill('SIGKILL');
    await running[2]?.ended;
    // Two acknowledgements are required, but only one follower is left, so the outcome is unknown.
    const lacking = await request(leader, '/escribir', { clave: 'nuevo' });
    assert.deepEqual([lacking.status, (lacking.body as { code: number }).code], [500, 0]);
  });
});
