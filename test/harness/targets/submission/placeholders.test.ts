import assert from 'node:assert/strict';
import {
  fillPlaceholders,
  hasPeerPlaceholder,
  type ClusterPlace,
} from '../../../../harness/targets/submission/placeholders.ts';
import { nodeId } from '../../../../harness/base/ids.ts';

const urlOf = (number: number): string => `http://127.0.0.1:${7000 + number}`;
const placeOf = (number: number): ClusterPlace => ({
  nodes: 3,
  node: nodeId(number),
  number,
  host: '127.0.0.1',
  port: 5000 + number,
  peers: [1, 2, 3]
    .filter((other) => other !== number)
    .map((other) => ({ node: nodeId(other), number: other, url: urlOf(other) })),
  dataDirectory: '/runs/x/data',
});

describe('placeholders of submissions', () => {
  const second = (text: string): string => fillPlaceholders(text, placeOf(2), { r: 2, level: 'ONE' });

  it('give a node its own address, and its peers through its links', () => {
    for (const [text, expected] of [
      ['{id} {index} of {nodes}', '2 1 of 3'],
      ['{host}:{port}', '127.0.0.1:5002'],
      ['{peerPorts}', '7001,7003'],
      ['{peerUrls}', '["http://127.0.0.1:7001","http://127.0.0.1:7003"]'],
      ['{peers}', '1=http://127.0.0.1:7001,3=http://127.0.0.1:7003'],
      ['{leaderUrl} {isLeader}', 'http://127.0.0.1:7001 0'],
      ['{peerAddresses}', '127.0.0.1:7001,127.0.0.1:7003'],
      ['{peerUrlList}', 'http://127.0.0.1:7001,http://127.0.0.1:7003'],
      ['{allPorts} {role}', '7001,5002,7003 follower'],
      ['{allAddresses}', '127.0.0.1:7001,127.0.0.1:5002,127.0.0.1:7003'],
      ['{dataDir}/log', '/runs/x/data/log'],
      ['--r={option.r} {option.level}', '--r=2 ONE'],
      ['{"json": {port}}', '{"json": 5002}'],
      ['no placeholder', 'no placeholder'],
    ] as const)
      assert.equal(second(text), expected);
  });

  it('give the first node its own address as the leader URL', () => {
    assert.equal(fillPlaceholders('{leaderUrl} {isLeader}', placeOf(1), {}), 'http://127.0.0.1:5001 1');
  });

  it('are not expanded in substituted text', () => {
    assert.equal(fillPlaceholders('{dataDir}', { ...placeOf(1), dataDirectory: '{port}' }, {}), '{port}');
  });

  it('reveal whether a node is given its peers', () => {
    assert.equal(hasPeerPlaceholder(['--port', '{port}', '{nodes}']), false);
    for (const name of ['peerPorts', 'peerUrls', 'peers', 'leaderUrl', 'peerAddresses', 'allUrlList'])
      assert.equal(hasPeerPlaceholder(['x', `--p={${name}}`]), true, name);
  });
});
