import assert from 'node:assert/strict';
import { errorLineIn } from '../../../../harness/text/errorLine.ts';
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { freePort, listenOnFreePort } from '../../../../harness/runtime/process/freePort.ts';
import { isLinux } from '../../../../harness/runtime/platform.ts';
import {
  accepts,
  describeNeverReady,
  isSelfConnected,
  hasListener,
  type NeverReady,
} from '../../../../harness/runtime/process/readiness.ts';
import { nodeId } from '../../../../harness/base/ids.ts';
import { english } from '../../../english.ts';

const host = '127.0.0.1';

describe('whether a port accepts connections', () => {
  it('is true only while a server listens', async () => {
    const server = createServer((socket) => socket.destroy());
    const port = await listenOnFreePort(server);
    assert.equal(await accepts({ host, port }), true);
    await new Promise((resolve) => server.close(resolve));
    assert.equal(await accepts({ host, port }), false);
  });

  for (const bound of [host, undefined])
    it(`can be read from the socket table without a connection, at ${bound ?? 'every address'}`, async function () {
      if (!isLinux) this.skip();
      const server = createServer();
      const place = { host, port: await freePort() };
      // Without an address, it listens on `::` where IPv6 exists, as a JVM does.
      await once(server.listen(place.port, bound), 'listening');
      const accepted = once(server, 'connection');
      const isListening = await hasListener(place, place);
      const client = connect(place).end('first');
      const [socket] = (await accepted) as [Socket];
      const received = await text(socket);
      client.destroy();
      await new Promise((resolve) => server.close(resolve));
      assert.deepEqual([isListening, received], [true, 'first']);
      assert.equal(await hasListener(place, place), false);
    });

  it('is not proved by a self-connection', async () => {
    const port = await freePort();
    const socket = connect({ host, port, localPort: port });
    await once(socket, 'connect');
    assert.equal(isSelfConnected(socket), true);
    socket.destroy();
  });
});

describe('the error line in the output of a program', () => {
  it('is the error message, not the stack trace or version that follows it', () => {
    const node = 'x.mjs:1\n\nError: boom\n    at Server.emit\n    code: 5\n}\n\nNode.js v20.20.2';
    const python = 'Traceback (most recent call last):\n  File "x.py", line 1\nKeyError: 5';
    const go = 'panic: boom\n\ngoroutine 1 [running]:\nmain.main()\n\t/x.go:5\nexit status 2';
    assert.deepEqual([node, python, go, 'out of paper', ''].map(errorLineIn), [
      'Error: boom',
      'KeyError: 5',
      'panic: boom',
      'out of paper',
      '',
    ]);
  });

  it('is no part of a banner, unless that reports a failure', () => {
    const banners = ['=====\nWorkers: 2\n=====\n', '*****\ncannot open node1.wal\n*****'];
    assert.deepEqual(banners.map(errorLineIn), ['', 'cannot open node1.wal']);
  });
});

describe('a program that listens on the wrong port', () => {
  const failure: NeverReady = {
    place: { node: nodeId(1), number: 1, host, port: 5001, dataDirectory: '/', peers: [] },
    program: { command: ['node', 'x.mjs', '8080'] },
    exit: null,
    printed: { text: '', file: 'stderr.log' },
    portProblem: 'none',
    listensOn: [8080],
    readyMs: 20_000,
  };

  it('gets a hint about {port} if it was never given one', () => {
    assert.match(english(describeNeverReady(failure)), /never given its port: add \{port\} to "run"/);
    const crashed = { ...failure, listensOn: [], portProblem: 'another-port' } as const;
    assert.match(english(describeNeverReady(crashed)), /never given its port/);
    for (const program of [
      { command: ['node', 'x.mjs', '--port=5001'] },
      { command: ['node', 'x.mjs'], env: { PORT: '5001' } },
      { command: ['node', 'x.mjs'], stdin: '5001\n' },
    ])
      assert.match(
        english(describeNeverReady({ ...failure, program })),
        /must use the port that it is given .*, not 8080/,
      );
  });
});
