import assert from 'node:assert/strict';
import { createServer, type Server } from 'node:http';
import { listenOnFreePort } from '../../../../harness/runtime/process/freePort.ts';
import { itLongUnless } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { inNamespaces } from './inNamespaces.ts';
import { needsNamespaces } from './needsNamespaces.ts';

describe('a node in its own network namespace', () => {
  const folder = temporaryFolder();
  let outside: Server;
  let requests = 0;

  before(function () {
    needsNamespaces(this);
    outside = createServer((_, response) => response.end(`${requests++}`));
  });
  after(() => outside?.close());

  it('reaches its own links, which can be cut, and nothing else', async () => {
    const port = await listenOnFreePort(outside);
    assert.deepEqual(await inNamespaces('isolatedMain.ts', folder(), String(port)), {
      'itself, for a client': 'n1 asked from 127.0.0.1',
      'its link': 'n2 asked from 127.0.0.1',
      'the port of a peer': 'n3 asked from 127.0.0.1',
      'a link of another node': 'ECONNREFUSED',
      'the address of a peer': 'ECONNREFUSED',
      'the harness': 'ECONNREFUSED',
      'the harness, at its address': 'ECONNREFUSED',
      'the machine': 'ECONNREFUSED',
      'its link, cut': 'ECONNREFUSED',
      'another link': 'n3 asked from 127.0.0.1',
    });
    assert.equal(requests, 0);
  });

  for (const layout of ['hosts', 'one host', 'direct', 'direct without links'])
    itLongUnless(layout === 'hosts')(
      `has an ordinary network on every TCP and UDP port: ${layout}`,
      async () => {
        assert.equal(await inNamespaces('ordinaryMain.ts', folder(), layout), 'as expected');
      },
    );
});
