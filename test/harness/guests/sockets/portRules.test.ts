import assert from 'node:assert/strict';
import { nodeId } from '../../../../harness/base/ids.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import { inEnglish } from '../../../../harness/contract/messages/index.ts';
import { Addresses, type NodeAddress } from '../../../../harness/guests/sockets/addresses.ts';
import { SocketNetwork } from '../../../../harness/guests/sockets/socketNetwork.ts';
import type { BoundSocket, Stream } from '../../../../harness/guests/sockets/sockets.ts';
import type { TransportParts } from '../../../../harness/guests/transport.ts';
import { quietPersonality } from '../../../../harness/simulator/personality.ts';
import { Scheduler } from '../../../../harness/simulator/scheduler.ts';
import { TraceHash } from '../../../../harness/simulator/traceHash.ts';

const ignored = { data() {}, end() {}, error() {} };

/** n2 listens on port 80 of `host`, and n1 has connected to it. */
function world(host: string, place: Partial<NodeAddress> = {}) {
  const scheduler = new Scheduler();
  const parts = {
    simulation: { scheduler, hash: new TraceHash() },
    personality: quietPersonality,
    prng: createPrng(1),
  };
  const target = { host: 'beta', address: '10.0.0.2', port: 80, ...place };
  const addresses = new Addresses(
    new Map([
      [nodeId(1), { host: 'alpha', address: '127.0.0.1', port: 80 }],
      [nodeId(2), target],
    ]),
  );
  const network = new SocketNetwork(parts as TransportParts, addresses, []);
  const open = (number: number) =>
    network.open({ node: nodeId(number), step: (run) => scheduler.after(0, run) });
  const wait = (seconds: number) => scheduler.runUntil(scheduler.nowUs + seconds * 1e6);
  const [one, two] = [open(1), open(2)];
  let server: Stream | undefined;
  const listener = two.listen(80, (stream) => {
    server = stream;
    return ignored;
  });
  (listener as BoundSocket).receiveAt([host]);
  const client = one.connect({ host: target.address, port: 80 }, ignored);
  wait(1);
  const caveats = () => network.rules.caveats.map((one) => inEnglish(one)).join();
  return { one, two, client, server, open, wait, caveats };
}

describe('a simulated port', () => {
  it('is reached at the address that it bound', () => {
    for (const host of ['0.0.0.0', '::', '::0', '10.0.0.2']) assert(world(host).server, host);
    assert(world('127.0.0.1', { innerAddress: '127.0.0.1' }).server);
    assert(world('127.0.0.2', { address: '127.0.0.2' }).server);
  });

  it('is reached from within its node on loopback, if its address stands for that', () => {
    const reachesItself = ({ two, wait }: ReturnType<typeof world>): boolean => {
      let isConnected = false;
      two.connect({ host: '127.0.0.1', port: 80 }, { ...ignored, connected: () => (isConnected = true) });
      wait(1);
      return isConnected;
    };
    assert(reachesItself(world('10.0.0.2', { innerAddress: '127.0.0.1' })));
    assert(!reachesItself(world('10.0.0.2')));
  });

  it('is not reached at another address, and says so', () => {
    const { server, caveats } = world('127.0.0.1');
    assert.equal(server, undefined);
    assert.match(caveats(), /listens only on 127.0.0.1/);
  });

  it('is held for a minute if the server closes first', () => {
    const { two, server, wait } = world('::');
    server!.close();
    wait(59);
    assert(two.isHeld(80));
    wait(2);
    assert(!two.isHeld(80));
  });

  it('is free if the client closes first', () => {
    const { two, client, server } = world('::');
    client.close();
    server!.close();
    assert(!two.isHeld(80));
  });

  it('is free for a restarted node, with a warning', () => {
    const { two, open, caveats } = world('::');
    two.closeAll();
    assert.equal(caveats(), '');
    assert(!open(2).isHeld(80));
    assert.match(caveats(), /without SO_REUSEADDR/);
  });

  it('refuses UDP only within its node', () => {
    const { one, two } = world('::');
    assert(two.isUnreachable({ host: '10.0.0.2', port: 7 }));
    assert(!one.isUnreachable({ host: '10.0.0.2', port: 7 }));
  });
});
