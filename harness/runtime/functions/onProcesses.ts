/** A test function beside real processes. It runs in the process of its run. */
import { AsyncResource } from 'node:async_hooks';
import * as net from 'node:net';
import type { NodeId } from '../../base/ids.ts';
import type { FromFunction, FunctionPort } from '../../contract/functionCalls.ts';
import type { LocatedFunction } from '../../contract/functionName.ts';
import type { Endpoint, GrpcService } from '../process/nodeClient.ts';
import { isInUserCode, onUncaughtOf, runAsUser } from '../userCode.ts';
import { originOfFile } from '../userModule.ts';
import { userFramesIn } from '../watch/userPlace.ts';
import { FunctionHost } from './host.ts';
import { loadFunction } from './load.ts';
import { send } from './send.ts';
import type { World } from './world.ts';

export interface ReachedCluster {
  readonly endpoint: (node: NodeId) => Endpoint;
  /** The node's address as the nodes know it. */
  readonly knownAs: (node: NodeId) => Endpoint;
  readonly grpc: GrpcService | undefined;
}

export function functionOnProcesses(
  test: LocatedFunction,
  cluster: ReachedCluster,
  report: (message: FromFunction) => void,
): FunctionPort {
  const origin = `test ${test.file}:${test.name}`;
  // What the run does in response is not the user's code.
  const deliver = AsyncResource.bind(report);
  const host = new FunctionHost({
    test,
    load: () => loadFunction({ file: test.path, name: test.name }),
    world: worldOf(cluster),
    report: (message) => queueMicrotask(() => deliver(message)),
  });
  // The file's own top-level code may have started the work that failed.
  for (const own of [origin, originOfFile(test.path)]) onUncaughtOf(own, (error) => host.onUncaught(error));
  const restoreExit = interceptExit((error) => host.onExit(error));
  return (message) => {
    if (message.kind === 'stop') restoreExit();
    // Through the event loop, so that a function which only makes calls cannot starve the run.
    setImmediate(() => runAsUser(origin, () => host.on(message)));
  };
}

/** Makes `process.exit` throw in a user's code, where it would end the run without a word. Returns what undoes that. */
function interceptExit(onExit: (error: Error) => void): () => void {
  const exit = process.exit.bind(process);
  process.exit = (code) => {
    if (!isInUserCode()) return exit(code);
    const error = new Error('the test called process.exit()');
    onExit(error);
    throw error;
  };
  return () => void (process.exit = exit);
}

function worldOf({ endpoint, knownAs, grpc }: ReachedCluster): World {
  return {
    addressOf(node) {
      const { host: address, port } = endpoint(node);
      const known = knownAs(node);
      return { address, port, peerAddress: `${known.host}:${known.port}` };
    },
    send: (node, request) => send(endpoint(node), request, { net, timers: globalThis, grpc }),
    json: JSON,
    framesIn: userFramesIn,
  };
}
