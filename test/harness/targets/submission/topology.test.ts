import assert from 'node:assert/strict';
import type { RunConfig } from '../../../../harness/contract/config.ts';
import type { Manifest } from '../../../../harness/contract/submission.ts';
import {
  hostsFileText,
  uniqueAddress,
  type FixedAddresses,
} from '../../../../harness/runtime/netns/fixedAddresses.ts';
import { fixedAddressesOf } from '../../../../harness/targets/deployment/addresses.ts';
import { membersOf } from '../../../../harness/targets/deployment/deployment.ts';
import { programIn } from '../../../../harness/targets/deployment/virtual.ts';
import { submissionDeployment } from '../../../../harness/targets/submission/deployment.ts';
import { networkFor } from '../../../../harness/targets/index.ts';
import { unusedLinkWarnings } from '../../../../harness/targets/submission/diagnosis.ts';
import { manifestProblems } from '../../../../harness/targets/submission/manifest.ts';
import { modelNamed } from '../../../../nodes/index.ts';
import { rejectDerivedPorts } from '../../../../harness/targets/submission/network.ts';
import { startWaves, topologyProblems } from '../../../../harness/targets/submission/topology.ts';
import { nodeId } from '../../../../harness/base/ids.ts';
import { english } from '../../../english.ts';

const base: Manifest = { name: 'x', model: 'raft', run: ['x'] };
const proxy = { run: ['proxy'] };
const addressesOf = (manifest: Manifest): FixedAddresses =>
  fixedAddressesOf(membersOf(submissionDeployment(manifest, 3, {})));

describe('the topology of a submission', () => {
  it('starts the listed groups first, then nodes, then proxies', () => {
    const waves = (fields: Partial<Manifest>): string =>
      startWaves({ ...base, proxy, ...fields }, 3)
        .map((wave) => wave.join(' '))
        .join(', ');
    assert.equal(waves({}), 'n1 n2 n3, n4');
    assert.equal(waves({ startOrder: ['proxy'] }), 'n4, n1 n2 n3');
    assert.equal(waves({ startOrder: ['proxy', 'leader'] }), 'n4, n1, n2 n3');
    assert.equal(waves({ startOrder: ['nodes', 'leader'] }), 'n2 n3, n1, n4');
  });

  it('gives each host name an address, which processes on that host share', () => {
    const addresses = addressesOf({
      ...base,
      hosts: ['db', '192.0.2.7', 'db'],
      ports: [5001, 5001, 5002],
    });
    assert.equal(
      hostsFileText(addresses),
      '127.0.0.1 localhost\n10.77.1.1 db n1\n192.0.2.7 n2\n10.77.1.1 db n3\n',
    );
    assert.equal(uniqueAddress(nodeId(3), addresses)?.port, 5002);
  });

  it('cannot identify a node by a port that others on its address use too', () => {
    const addresses = addressesOf({ ...base, ports: [8080, 8080, 9090] });
    assert.deepEqual(
      [1, 2, 3].map((number) => uniqueAddress(nodeId(number), addresses)?.port),
      [undefined, undefined, 9090],
    );
  });

  it('reports invalid hosts and an invalid start order', () => {
    assert.deepEqual(
      english(topologyProblems({ ...base, hosts: ['10.77.0.1', '300.1.1.1'], startOrder: ['proxy'] })),
      [
        'hosts has length 2, but needs one entry for each of 3 nodes',
        'hosts needs "ports", with one port for each host',
        'hosts: 10.77.0.1 is an invalid or reserved IPv4 address',
        'hosts: 300.1.1.1 is an invalid or reserved IPv4 address',
        'startOrder includes "proxy", but no proxy is defined',
      ],
    );
  });

  it('gives each node a host of its own if it has a second port, and names that port to its peers only', () => {
    const run = ['{host}:{port}', '{peerPort}', '{allAddresses}', '{peers}', '{leaderUrl}', '{proxyUrl}'];
    const deployment = submissionDeployment({ ...base, run, proxy: { run }, peerPort: 7000 }, 2, {});
    const config = { concurrency: 1, faults: [] } as unknown as RunConfig;
    const commandOf = (number: number): string =>
      programIn(deployment, nodeId(number), config).command.join(' ').replaceAll('10.77.1.', 'h');
    assert.equal(commandOf(2), 'h2:8000 7000 h1:7000,h2:7000 1=http://h1:7000 http://h1:7000 http://h3:8000');
    assert.equal(
      commandOf(3),
      'h3:8000 7000 h1:8000,h2:8000 1=http://h1:8000,2=http://h2:8000 http://h1:8000 http://h3:8000',
    );
    assert.equal(addressesOf({ ...base, peerPort: 8000 }).get(nodeId(1))?.port, 8001);
    assert.equal(addressesOf({ ...base, peerPort: 7000, ports: [81, 82, 83] }).get(nodeId(2))?.port, 82);
  });

  it('reports a second port that is also a first one, or comes with hosts', () => {
    const problems = (fields: Partial<Manifest>): string =>
      english(manifestProblems({ ...base, ...fields }, [modelNamed('raft')!])).join();
    assert.match(problems({ peerPort: 2, ports: [1, 2, 3] }), /"ports" has 2 too$/);
    assert.match(problems({ peerPort: 4, ports: [1, 2, 3], hosts: ['a', 'b', 'c'] }), /remove "hosts"$/);
    assert.equal(problems({ peerPort: 4, run: ['x', '{peerPort}'] }), '');
  });

  it('gets a warning if no link was ever used', () => {
    const idle = {
      from: nodeId(1),
      to: nodeId(2),
      passed: 0,
      held: 0,
      dropped: 0,
      delayed: 0,
      duplicated: 0,
      reset: 0,
    };
    assert.match(
      english(unusedLinkWarnings(base, [idle])).join(),
      /no node ever connected to another.*\{peerUrlList\}/,
    );
    assert.deepEqual(english(unusedLinkWarnings(base, [idle, { ...idle, reset: 1 }])), []);
  });

  it('never lets hard-coded hosts run outside namespaces', () => {
    const submission = 'test/submissions/shape-hosts';
    assert.equal(networkFor({ submission }), 'netns');
    assert.equal(networkFor({ submission: '.', manifest: `${submission}/submission.json` }), 'netns');
    assert.throws(
      () => networkFor({ submission, network: 'links' }),
      /needs --network netns, because it sets "hosts"/,
    );
    const other = 'test/submissions/eventual-node';
    assert.equal(networkFor({ submission: other }), 'links');
    assert.equal(networkFor({ submission: other, rules: '{"ports": [8080, 8080, 8080]}' }), 'netns');
    assert.equal(networkFor({ submission: other, rules: '{"ports": [80, 81, 82]}' }), 'netns');
    const rules = '{"peerPort": 7000}';
    assert.equal(networkFor({ submission: other, rules }), 'netns');
    assert.throws(() => networkFor({ submission: other, rules, network: 'links' }), /it sets "peerPort"/);
  });

  it('asks for namespaces if every node derives a second port from its own', () => {
    const nodes = (...second: number[]) =>
      [5000, 6000].map((port, at) => ({ port, listensOn: [port, ...second.slice(at, at + 1)] }));
    assert.throws(() => rejectDerivedPorts(nodes(5100, 6100)), /needs --network netns.*\{port\} \+ 100/);
    for (const other of [nodes(), nodes(5100), nodes(9001, 9002)]) rejectDerivedPorts(other);
  });
});
