import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { listenOnFreePort } from '../../../../harness/runtime/process/freePort.ts';
import { portHint, portProblem, WrongPortDetector } from '../../../../harness/runtime/process/portProblem.ts';
import { english } from '../../../english.ts';

const bindError = 'OSError: [Errno 98] Address already in use';

describe('a node that cannot bind its port', () => {
  it('is diagnosed as a port in use', async () => {
    const server = createServer();
    const port = await listenOnFreePort(server);
    assert.equal(portProblem(bindError, port), 'taken');
    assert.equal(portProblem('no such file', port), 'none');
    server.close();
  });

  it('is diagnosed as TIME_WAIT, with the fix', async () => {
    // The side that closes first stays in TIME_WAIT for a minute.
    const server = createServer((socket) => socket.end());
    const port = await listenOnFreePort(server);
    const socket = connect({ host: '127.0.0.1', port });
    socket.resume();
    await once(socket, 'close');
    server.close();
    await once(server, 'close');
    const problem = portProblem(bindError, port);
    assert.equal(problem, 'old-connections');
    const text = english(portHint(problem, port)) ?? '';
    assert.match(text, /the node's own old connections \(TIME_WAIT/);
    assert.match(text, /SO_REUSEADDR/);
  });

  it('is diagnosed as a conflict on another port', () => {
    // A free port may have TIME_WAIT connections from other tests; no test uses port 1.
    assert.equal(portProblem(bindError, 1), 'another-port');
  });
});

describe('a program that listens on another port', () => {
  const readyMs = 20_000;
  const [nowhere, elsewhere] = [(): readonly number[] => [], (): readonly number[] => [8080]];

  it('gets a few seconds to open the right port, not the whole timeout', () => {
    const wrongPort = new WrongPortDetector(5001, readyMs);
    assert.equal(wrongPort.isCertain(0, nowhere), false);
    assert.equal(wrongPort.isCertain(6_000, elsewhere), false);
    assert.equal(wrongPort.isCertain(10_000, elsewhere), false);
    assert.equal(wrongPort.isCertain(11_000, elsewhere), true);
  });

  it('gets the whole timeout once it also listens on the right port', () => {
    const wrongPort = new WrongPortDetector(5001, readyMs);
    assert.equal(wrongPort.isCertain(0, elsewhere), false);
    assert.equal(
      wrongPort.isCertain(6_000, () => [8080, 5001]),
      false,
    );
  });

  it('gets the whole timeout once it stops listening on the wrong port', () => {
    const wrongPort = new WrongPortDetector(5001, readyMs);
    assert.equal(wrongPort.isCertain(0, elsewhere), false);
    assert.equal(wrongPort.isCertain(4_000, nowhere), false);
    assert.equal(wrongPort.isCertain(6_000, elsewhere), false);
  });
});
