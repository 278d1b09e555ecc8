/**
 * Host laws 4 and 5: what the network and a crash may lose, and what must survive, including for carried messages.
 */
import assert from 'node:assert/strict';
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import { call, append, send, type Lab, type LawCluster, n1, n2, quietMs, read, until } from './lawLab.ts';
import type { LawRequest } from './lawModel.ts';

export function networkLaw(lab: () => Lab): void {
  it('a lost message is not resent', async () => {
    const cluster = await lab().open();
    await call(cluster, n1, { do: 'tell', to: n2, value: 'before' });
    await until(cluster, 'the first message came', () => cluster.status(n2)?.heard.length === 1);
    cluster.cut(n1, n2);
    await call(cluster, n1, { do: 'tell', to: n2, value: 'lost' });
    await cluster.pass(quietMs);
    cluster.heal();
    await cluster.pass(4 * quietMs);
    assert.deepEqual(cluster.status(n2)?.heard, ['before']);
    await until(cluster, 'a later message came', () => {
      send(cluster, n1, { do: 'tell', to: n2, value: 'after' });
      return cluster.status(n2)?.heard.includes('after') ?? false;
    });
    assert.equal(cluster.status(n2)?.heard.includes('lost'), false);
  });

  it('cutting one direction does not affect the other', async () => {
    const cluster = await lab().open();
    cluster.cut(n1, n2);
    await call(cluster, n2, { do: 'tell', to: n1, value: 'against it' });
    await until(cluster, 'the message came', () => cluster.status(n1)?.heard.length === 1);
  });

  it('a duplicated message is delivered twice', async () => {
    const cluster = await lab().open();
    cluster.deliver(n1, n2, { type: 'told', value: 'twice' });
    cluster.deliver(n1, n2, { type: 'told', value: 'twice' });
    await until(cluster, 'both were delivered', () => cluster.status(n1)?.heard.length === 2);
  });

  it('a message to a dead or unknown node blocks nothing', async () => {
    const cluster = await lab().open();
    await cluster.crash(n2);
    for (const to of [n2, nodeId(99)]) {
      await call(cluster, n1, { do: 'tell', to, value: 'anyone?' });
      await call(cluster, n1, append(to));
    }
    await cluster.pass(quietMs);
    assert.deepEqual(await call(cluster, n1, read), [n2, nodeId(99)]);
  });
}

export function crashLaw(lab: () => Lab): void {
  it('acknowledged records are recovered in order', async () => {
    const cluster = await lab().open();
    for (const value of ['a', 'b', 'c']) await call(cluster, n1, append(value));
    await cluster.crash(n1);
    await cluster.start(n1);
    await call(cluster, n1, append('d'));
    await cluster.crash(n1);
    await cluster.start(n1);
    assert.deepEqual(await call(cluster, n1, read), ['a', 'b', 'c', 'd']);
  });

  it('unsynced records are lost, along with all output that depended on them', async () => {
    const cluster = await lab().open();
    await call(cluster, n1, append('synced'));
    cluster.holdSyncs(n1);
    const pending = send(cluster, n1, { do: 'append-and-tell', to: n2, value: 'unsynced' });
    await until(
      cluster,
      'n1 has received it',
      () => lab().probe.steps.filter((s) => s.event.kind === 'request').length === 2,
    );
    await cluster.crash(n1);
    await until(cluster, 'the connection broke', () => pending.answer === 'broken');
    await cluster.start(n1);
    assert.deepEqual(await call(cluster, n1, read), ['synced']);
    await cluster.pass(quietMs);
    assert.deepEqual(cluster.status(n2)?.heard ?? [], []);
  });

  it('open requests end in a broken connection', async () => {
    const cluster = await lab().open();
    const pending = send(cluster, n1, { do: 'ignore' });
    await until(cluster, 'n1 has received it', () =>
      lab().probe.steps.some((s) => s.event.kind === 'request'),
    );
    await cluster.crash(n1);
    await until(cluster, 'the connection broke', () => pending.answer === 'broken');
  });

  it('the next core remembers nothing but the journal', async () => {
    const cluster = await lab().open();
    await call(cluster, n1, append('a'));
    cluster.deliver(n1, n2, { type: 'told', value: 'forget me' });
    await until(cluster, 'it was delivered', () => cluster.status(n1)?.heard.length === 1);
    await cluster.crash(n1);
    await cluster.start(n1);
    await call(cluster, n1, read);
    assert.deepEqual(
      { values: cluster.status(n1)?.values, heard: cluster.status(n1)?.heard },
      { values: ['a'], heard: [] },
    );
  });

  it('compaction replaces earlier records, and later ones are appended', async () => {
    const cluster = await lab().open();
    for (const value of ['a', 'b']) await call(cluster, n1, append(value));
    await call(cluster, n1, { do: 'compact' });
    await call(cluster, n1, append('c'));
    await cluster.crash(n1);
    await cluster.start(n1);
    assert.deepEqual(await call(cluster, n1, read), ['a+b', 'c']);
  });

  it('no output is released before a compaction is durable', async () => {
    const cluster = await lab().open();
    for (const value of ['a', 'b']) await call(cluster, n1, append(value));
    cluster.holdSyncs(n1);
    const pending = send(cluster, n1, { do: 'compact' });
    await cluster.pass(quietMs);
    assert.equal(pending.answer, 'open');
    await cluster.crash(n1);
    await cluster.start(n1);
    assert.deepEqual(await call(cluster, n1, read), ['a', 'b']);
  });

  it('the PRNG is reproducible, and differs by seed, node and incarnation', async () => {
    const cluster = await lab().open(2, 1);
    const draws = async (): Promise<(number | undefined)[]> => {
      for (const node of [n1, n2]) await call(cluster, node, read);
      return [cluster.status(n1)?.draw, cluster.status(n2)?.draw];
    };
    const first = await draws();
    await cluster.crash(n1);
    await cluster.start(n1);
    const second = await draws();
    assert.equal(second[1], first[1]);
    const other = await lab().open(2, 1);
    for (const node of [n1, n2]) await call(other, node, read);
    assert.deepEqual([other.status(n1)?.draw, other.status(n2)?.draw], first);
    const foreign = await lab().open(2, 2);
    await call(foreign, n1, read);
    const distinct = new Set([...first, second[0], foreign.status(n1)?.draw]);
    assert.equal(distinct.size, 4);
  });
}

/** Messages that are sent as standalone requests obey the same laws. */
export function carriedLaw(lab: () => Lab): void {
  const carry = (request: LawRequest, value?: string): LawRequest => ({
    do: 'carry',
    to: n2,
    request,
    ...(value !== undefined && { value }),
  });
  const heard = (cluster: LawCluster): readonly string[] => cluster.status(n1)?.heard ?? [];
  const requestsOf = (node: NodeId): number =>
    lab().probe.steps.filter((step) => step.node === node && step.event.kind === 'request').length;

  it("use the receiver's client routes, and their responses arrive as messages from it", async () => {
    const cluster = await lab().open();
    for (const value of ['a', 'b']) await call(cluster, n1, carry(append(value)));
    await until(cluster, 'both responses came', () => heard(cluster).length === 2);
    assert.deepEqual(cluster.status(n2)?.values, ['a', 'b']);
    assert.deepEqual(heard(cluster), ['200 {"values":["a"]}', '200 {"values":["a","b"]}']);
    const froms = lab().probe.steps.flatMap(({ event }) => (event.kind === 'message' ? [event.from] : []));
    assert.deepEqual(froms, [n2, n2]);
  });

  it('are sent only once the records of their step and all earlier steps are synced', async () => {
    const cluster = await lab().open();
    cluster.holdSyncs(n1);
    const requests = [append('before'), carry(append('a'), 'with it'), carry(append('b'))];
    for (const [at, request] of requests.entries()) {
      send(cluster, n1, request);
      await until(cluster, 'n1 has received it', () => requestsOf(n1) === at + 1);
    }
    await cluster.pass(quietMs);
    assert.equal(requestsOf(n2), 0);
    cluster.releaseSyncs(n1);
    await until(cluster, 'n2 got the request', () => requestsOf(n2) === 2);
    assert.deepEqual(cluster.status(n1)?.values, ['before', 'with it']);
  });

  it('get a response only once the request is durable at the receiver', async () => {
    const cluster = await lab().open();
    cluster.holdSyncs(n2);
    await call(cluster, n1, carry(append('a')));
    await until(cluster, 'n2 got the request', () => requestsOf(n2) === 1);
    await cluster.pass(quietMs);
    assert.deepEqual(heard(cluster), []);
    cluster.releaseSyncs(n2);
    await until(cluster, 'the response came', () => heard(cluster).length === 1);
  });

  it('yield null if they are lost, and are not resent', async () => {
    const cluster = await lab().open();
    cluster.cut(n1, n2);
    await call(cluster, n1, carry(append('lost')));
    await until(cluster, 'the request failed', () => heard(cluster).length === 1);
    cluster.heal();
    await call(cluster, n1, carry(append('after')));
    await until(cluster, 'the next completed', () => heard(cluster).length === 2);
    await cluster.pass(4 * quietMs);
    assert.deepEqual(heard(cluster), ['none', '200 {"values":["after"]}']);
    assert.equal(requestsOf(n2), 1);
  });

  it('yield null on a timeout, and if the receiver is down or unknown', async () => {
    const cluster = await lab().open();
    await call(cluster, n1, carry({ do: 'ignore' }));
    await until(cluster, 'the request failed', () => heard(cluster).length === 1);
    await cluster.crash(n2);
    await call(cluster, n1, carry(append('a')));
    await until(cluster, 'the second failed', () => heard(cluster).length === 2);
    await call(cluster, n1, { do: 'carry', to: nodeId(99), request: append('a') });
    await until(cluster, 'the third failed', () => heard(cluster).length === 3);
    assert.deepEqual(heard(cluster), ['none', 'none', 'none']);
    assert.equal(requestsOf(n2), 1);
  });

  it('yield null if the receiver crashes before responding', async () => {
    const cluster = await lab().open();
    await call(cluster, n1, carry({ do: 'ignore' }));
    await until(cluster, 'n2 got the request', () => requestsOf(n2) === 1);
    await cluster.crash(n2);
    await until(cluster, 'it broke', () => heard(cluster).length === 1);
    assert.deepEqual(heard(cluster), ['none']);
  });

  it('deliver no response to a later incarnation', async () => {
    const cluster = await lab().open();
    cluster.holdSyncs(n2);
    await call(cluster, n1, carry(append('a')));
    await until(cluster, 'n2 got the request', () => requestsOf(n2) === 1);
    await cluster.crash(n1);
    await cluster.start(n1);
    cluster.releaseSyncs(n2);
    await call(cluster, n1, read);
    await call(cluster, n2, read);
    await cluster.pass(2000);
    assert.deepEqual(heard(cluster), []);
  });
}
