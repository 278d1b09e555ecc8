import assert from 'node:assert/strict';
import { nodeId } from '../../../../../harness/base/ids.ts';
import { NodeSockets } from '../../../../../harness/runtime/process/bypass/nodeSockets.ts';
import { portPair } from '../../../../../harness/runtime/process/bypass/ownConnections.ts';
import { rowsIn, type SocketRow } from '../../../../../harness/runtime/process/bypass/socketRows.ts';

const loopback = '127.0.0.1';
const linkPort = 9000;

type Event = (sockets: NodeSockets) => void;

function row(state: SocketRow['state'], local: number, remote: number, host = loopback): SocketRow {
  return {
    protocol: 'tcp',
    state,
    local: { host: state === 'listening' ? host : loopback, port: local },
    remote: { host, port: remote },
    inode: '1',
  };
}

function open(node: number, socket: SocketRow): Event {
  return (sockets) => sockets.onOpen(nodeId(node), socket);
}

const listens = (node: number, port: number, host?: string): Event =>
  open(node, row('listening', port, 0, host));
const dials = (node: number, port: number, host?: string): Event =>
  open(node, row('connected', 40_000, port, host));

/** Connections to a port that have closed. */
function closed(port: number, count: number, areOwn = false): Event {
  const callers = Array.from({ length: count }, (_, at) => 50_000 + at);
  return (sockets) => {
    // Either end may be the one that is still listed.
    for (const caller of callers)
      sockets.onClosed(caller % 2 === 0 ? row('closed', port, caller) : row('closed', caller, port));
    sockets.settle(areOwn ? callers.map((caller) => portPair(caller, port)) : []);
  };
}

/** n1 listens on 5001, and n2 on every address at 5002. */
function socketsAfter(
  events: readonly Event[],
  started = [listens(1, 5001), listens(2, 5002, '*')],
): NodeSockets {
  const peers = [{ node: nodeId(2), number: 2, url: `http://${loopback}:${linkPort}` }];
  const sockets = new NodeSockets([
    { node: nodeId(1), port: 5001, peers },
    { node: nodeId(2), port: 5002, peers: [] },
  ]);
  for (const event of [...started, ...events]) event(sockets);
  return sockets;
}

describe('the sockets of nodes', () => {
  const secondPorts = [listens(1, 6001), listens(2, 6002)];
  const bypasses: readonly (readonly [string, readonly Event[], fitsNamespaces: boolean])[] = [
    ["a peer's own port", [dials(1, linkPort), dials(1, 5001), dials(1, 5002)], true],
    ["a peer's second port", [...secondPorts, dials(1, 6002)], true],
    ['a second port that is found later', [dials(1, 6002), ...secondPorts], true],
    ['a second port that only the peer has', [listens(2, 6002), dials(1, 6002)], false],
    [
      'a peer, and strays at a port that only it has',
      [listens(2, 6002), dials(1, 5002), closed(6002, 1)],
      false,
    ],
    ['a peer at another address', [dials(1, 5002, '127.0.1.1')], false],
    ['a peer, beside a service of this machine', [dials(1, 5002), dials(2, 5432)], false],
  ];
  for (const [title, events, fitsNamespaces] of bypasses)
    it(`show a bypass that ${fitsNamespaces ? 'fits' : 'does not fit'} namespaces: ${title}`, () => {
      const sockets = socketsAfter(events);
      assert.deepEqual([sockets.bypass, sockets.fitsNamespaces], [{ from: 'n1', to: 'n2' }, fitsNamespaces]);
    });

  const others: readonly (readonly [string, readonly Event[], isDoubtful: boolean])[] = [
    ['a link', [dials(1, linkPort)], false],
    ['a service of this machine', [dials(1, 5432), closed(5432, 9)], false],
    ["another machine's service on a peer's port", [dials(1, 5002, '192.0.2.1')], false],
    ['a port that all nodes share', [listens(2, 7000), listens(1, 7000), dials(1, 7000)], false],
    ["an accepted connection from a peer's port number", [open(1, row('connected', 5001, 5002))], false],
    ["Ordeal's closed connections", [closed(5002, 9, true)], false],
    ['a few strays, however often they are listed', [closed(5002, 4), closed(5002, 4)], false],
    ['strays at a node that calls itself', [closed(5002, 9), dials(2, 5002)], false],
    ['strays at another node', [closed(5001, 5), dials(2, 5002)], true],
    ['datagrams', [open(1, { ...row('listening', 5001, 0), protocol: 'udp' })], true],
  ];
  for (const [title, events, isDoubtful] of others)
    it(`show no bypass, ${isDoubtful ? 'but leave a' : 'and leave no'} doubt: ${title}`, () => {
      const sockets = socketsAfter(events);
      assert.deepEqual([sockets.bypass, sockets.isDoubtful], [undefined, isDoubtful]);
    });

  it('show that nodes use datagrams only if several listen for them', () => {
    const udp = [1, 2].map((node) => open(node, { ...row('listening', 7000 + node, 0), protocol: 'udp' }));
    assert.deepEqual(
      [udp.slice(1), udp].map((events) => socketsAfter(events).usesDatagrams),
      [false, true],
    );
  });

  it("leave a doubt if a node's are hidden", () => assert(socketsAfter([], [listens(1, 5001)]).isDoubtful));

  it('are read from the tables of either address family', () => {
    const mapped = '0000000000000000FFFF00000100007F';
    const table = `  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 00000000:1389 00000000:0000 0A 00000000:00000000 00:00000000 00000000  1000        0 63739 1
   1: ${mapped}:9C40 ${mapped}:138A 01 00000000:00000000 00:00000000 00000000     0        0 7 1
1002: 0100007F:138A 0101007F:C350 06 00000000:00000000 03:00000F00 00000000     0        0 0 3
`;
    const texts = rowsIn(table, 'tcp').map(
      ({ state, local, remote, inode }) =>
        `${state} ${local.host}:${local.port} ${remote.host}:${remote.port} ${inode}`,
    );
    assert.deepEqual(texts, [
      'listening *:5001 *:0 63739',
      'connected 127.0.0.1:40000 127.0.0.1:5002 7',
      'closed 127.0.0.1:5002 127.0.1.1:50000 undefined',
    ]);
  });
});
