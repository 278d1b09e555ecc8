import assert from 'node:assert/strict';
import { nodeId, nodeNumber, type NodeId } from '../../../../harness/base/ids.ts';
import type { Manifest } from '../../../../harness/contract/submission.ts';
import { definitionOf, type LoadedTest } from '../../../../harness/targets/custom/load.ts';
import { rosterOf } from '../../../../harness/contract/roster.ts';
import { modelOf } from '../../../../harness/targets/submission/asModel.ts';
import { baseModelOf } from '../../../../harness/targets/submission/target.ts';
import { declaredRoles } from '../../../../harness/targets/custom/roles.ts';
import { testDeployment } from '../../../../harness/targets/custom/testTarget.ts';
import type { TestNode } from '../../../../harness/targets/custom/defineTest.ts';
import { databaseDeployment } from '../../../../harness/targets/database/deployment.ts';
import { databaseOf } from '../../../../harness/targets/database/index.ts';
import {
  addressingOf,
  fixedAddressesOf,
  seenFrom,
} from '../../../../harness/targets/deployment/addresses.ts';
import { listenMsOf, membersOf, type Deployment } from '../../../../harness/targets/deployment/deployment.ts';
import { Lifecycle } from '../../../../harness/targets/deployment/lifecycle.ts';
import type { ProcessCluster } from '../../../../harness/runtime/process/processCluster.ts';
import type { ClusterAction } from '../../../../harness/contract/runtime.ts';
import { RoleNodes } from '../../../../harness/targets/deployment/roleNodes.ts';
import { submissionDeployment } from '../../../../harness/targets/submission/deployment.ts';
import { virtualSubmission } from '../../../../harness/targets/submission/virtual.ts';
import type { NodePlace } from '../../../../harness/runtime/process/program.ts';
import type { RunConfig } from '../../../../harness/contract/config.ts';

function outline({ roles, startOrder, clientRole, peering }: Deployment): object {
  const addresses = roles.map(({ name, members }) => [
    name,
    members.map(({ node, host = '*', port = '*' }) => `${node} ${host}:${port}`),
  ]);
  return {
    roles: Object.fromEntries(addresses) as object,
    startOrder: startOrder.map(String),
    clientRole,
    peering,
  };
}

/** Node i is at 10.0.0.i, and reaches node j through a link on port 7000 + j. */
function placeIn(deployment: Deployment, node: NodeId): NodePlace {
  const members = membersOf(deployment);
  const number = nodeNumber(node);
  const peers = members
    .filter((peer) => peer.node !== node)
    .map((peer) => ({
      node: peer.node,
      number: nodeNumber(peer.node),
      url: `http://link:${7000 + nodeNumber(peer.node)}`,
    }));
  const port = members[number - 1]?.port ?? 1;
  return { node, number, host: `10.0.0.${number}`, port, peers, dataDirectory: `/data/${node}` };
}

function nodesOf(deployment: Deployment): RoleNodes {
  const placeOf = (node: NodeId): NodePlace => placeIn(deployment, node);
  return new RoleNodes(deployment, { clients: 1, placeOf, run: () => Promise.resolve() });
}

describe('the deployment of a submission', () => {
  const manifest: Manifest = {
    name: 'x',
    model: 'leader-follower',
    run: ['follower', '{host}:{port}', '{peerAddresses}', '{proxyUrl}'],
    leader: { run: ['leader', '{option.mode}'] },
    proxy: { run: ['proxy', '{allAddresses}'] },
    hosts: ['a', 'b', 'front'],
    ports: [5000, 5000, 80],
    startOrder: ['proxy', 'leader'],
  };
  const deployment = submissionDeployment(manifest, 2, { mode: 'sync' });

  it('has its nodes and proxies, their fixed addresses and their order', () => {
    assert.deepEqual(outline(deployment), {
      roles: { nodes: ['n1 a:5000', 'n2 b:5000'], proxy: ['n3 front:80'] },
      startOrder: ['n3', 'n1', 'n2'],
      clientRole: 'proxy',
      peering: 'links',
    });
  });

  it('restarts a proxy before the nodes only if it also starts before them', async () => {
    async function batchesOf(fields: Partial<Manifest>): Promise<readonly string[]> {
      const batches: string[] = [];
      const perform = (actions: readonly Extract<ClusterAction, { kind: 'start' }>[]): Promise<string[]> => {
        batches.push(actions.map(({ node }) => node).join());
        return Promise.resolve([]);
      };
      const processes = { perform, watch: () => undefined, isDown: () => false } as unknown as ProcessCluster;
      const context = { folder: '/', signal: new AbortController().signal };
      const lifecycle = new Lifecycle(
        submissionDeployment({ ...manifest, ...fields }, 2, {}),
        processes,
        1,
        context,
      );
      await lifecycle.perform([1, 2, 3].map((number) => ({ kind: 'start', node: nodeId(number) })));
      return batches;
    }
    assert.deepEqual(await batchesOf({}), ['n3', 'n1,n2']);
    assert.deepEqual(await batchesOf({ startOrder: ['leader'] }), ['n1,n2,n3']);
  });

  it('sends clients to the nodes if its proxy is only a controller', () => {
    const controlled = { ...manifest, clients: 'nodes' } as const;
    const { all, entrances } = rosterOf(modelOf(controlled, baseModelOf(controlled)), {}, 2);
    assert.equal(submissionDeployment(controlled, 2, {}).clientRole, 'nodes');
    assert.deepEqual([all.join(), entrances.join()], ['n1,n2,n3', 'n1,n2']);
  });

  it('leaves addresses to the runtime, and clients to the nodes, by default', () => {
    const plain = submissionDeployment({ name: 'x', model: 'raft', run: ['x'] }, 2, {});
    assert.deepEqual(
      plain.roles.map(({ members }) => members.map(({ host, port }) => host ?? port)),
      [[undefined, undefined]],
    );
    assert.equal(plain.clientRole, 'nodes');
    assert.deepEqual(addressingOf(plain, 'links', '/nodes').cluster, {});
  });

  it('gives the same commands on real processes and in virtual time', () => {
    const fixed = fixedAddressesOf(membersOf(deployment));
    const real = nodesOf(deployment).all.map(
      ({ role, own }) => role.program(seenFrom(placeIn(deployment, own.name), fixed), own).command,
    );
    assert.deepEqual(real, [
      ['leader', 'sync'],
      ['follower', 'b:5000', 'a:5000', 'http://front:80'],
      ['proxy', 'a:5000,b:5000'],
    ]);
    const virtual = virtualSubmission({ folder: '/', manifest });
    const faults: readonly string[] = [];
    const config = { nodes: 2, options: deployment.options, concurrency: 1, faults } as RunConfig;
    assert.deepEqual(
      [1, 2, 3].map((number) => virtual.programOf(nodeId(number), config).command),
      real,
    );
    assert.deepEqual(virtual.startWaves?.(config), deployment.startOrder);
  });
});

describe('the deployment of a database', () => {
  const deploymentOf = (name: string, nodes: number): Deployment =>
    databaseDeployment(databaseOf(name) ?? assert.fail(name), nodes, {});

  it("gives its nodes one array of addresses, by which etcd's client finds a lock that another node granted", () => {
    const nodes = nodesOf(deploymentOf('etcd', 3)).inRole('etcd');
    assert.equal(new Set(nodes.map(({ addresses }) => addresses)).size, 1);
  });

  it('has one role, whose nodes start together', () => {
    assert.deepEqual(outline(deploymentOf('etcd', 3)), {
      roles: { etcd: ['n1 *:2379', 'n2 *:2379', 'n3 *:2379'] },
      startOrder: ['n1,n2,n3'],
      clientRole: 'etcd',
      peering: 'direct',
    });
  });

  it('starts a primary before its standby', () => {
    assert.deepEqual(deploymentOf('postgresql', 2).startOrder, [['n1'], ['n2']]);
  });
});

describe('the deployment of a test', () => {
  const test = {
    nodes: {
      db: { system: 'postgresql', set: { isolation: 'serializable' } },
      app: { count: 2, port: 8080, command: (node: TestNode) => ['app', node.address, node.urlOf('db')] },
    },
    readySeconds: 3,
    connect: () => null,
    workload: 'register',
    guarantee: 'linearizable',
    operations: {},
  };
  const roles = declaredRoles(definitionOf(test, 'test.js') as LoadedTest);
  const deployment = testDeployment(roles, 4, { sale: 'locked', standby: 'of the test' });

  it('starts its roles in order, and sizes the last one, which clients use', () => {
    assert.deepEqual(outline(deployment), {
      roles: { db: ['n1 *:5432'], app: ['n2 *:8080', 'n3 *:8080', 'n4 *:8080'] },
      startOrder: ['n1', 'n2,n3,n4'],
      clientRole: 'app',
      peering: 'direct',
    });
    assert.deepEqual(
      [deployment.roles.map(({ readyMs }) => readyMs), listenMsOf(deployment)],
      [[60_000, 3000], 60_000],
    );
  });

  it('tells a command its own address and those of other roles', () => {
    const { role, own } = nodesOf(deployment).at(nodeId(3));
    assert.deepEqual(role.program(placeIn(deployment, own.name), own).command, [
      'app',
      '10.0.0.3',
      'postgresql://postgres@10.0.0.1:5432/postgres',
    ]);
    assert.deepEqual([own.number, own.addresses], [2, ['10.0.0.2', '10.0.0.3', '10.0.0.4']]);
  });

  it('shows the test its options on a built-in database too, without reconfiguring the database', () => {
    const nodes = nodesOf(deployment);
    const { node, own } = nodes.at(nodeId(1));
    assert.deepEqual(node.options, {
      isolation: 'serializable',
      sale: 'locked',
      standby: 'of the test',
      standbys: 0,
      any: 0,
      synchronousCommit: 'on',
      reads: 'primary',
    });
    assert.deepEqual(own.options, {
      isolation: 'serializable',
      standby: 'none',
      standbys: 0,
      any: 0,
      synchronousCommit: 'on',
      reads: 'primary',
    });
    assert.equal(nodes.at(nodeId(2)).node.nodesOf('db')[0], node);
  });
});
