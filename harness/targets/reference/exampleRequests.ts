/** Example curl and grpcurl commands for a reference node. */
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import type { OptionValues } from '../../contract/system.ts';
import { grpcService, rpcPath, rpcs, transportOf, type Rpc } from '../../contract/transport.ts';
import { clientProfileOf } from '../../client/profiles/index.ts';

/** An example message for each gRPC method. Values are JSON strings. */
const examples: Readonly<Record<Rpc, object>> = {
  Read: { key: 'k1' },
  Write: { key: 'k1', value: '1' },
  Cas: { key: 'k1', from: '1', to: '2' },
  Delete: { key: 'k1' },
  Txn: { txn: [{ kind: 'append', key: 'k2', arguments: ['1'] }] },
  Leader: {},
};

/** A gRPC node also serves HTTP on the same port. */
export function exampleRequests(model: NodeModel, options: OptionValues, port: number): string[] {
  const curl = curlLines(model, options, port);
  return transportOf(options) === 'http' ? curl : [...grpcurlLines(model, options, port), ...curl];
}

/** One line for each method that the model serves. */
function grpcurlLines(model: NodeModel, options: OptionValues, port: number): string[] {
  const { operations } = clientProfileOf(model, options);
  const served = new Set(Object.values(operations).map(({ path }) => path));
  return rpcs
    .filter((rpc) => served.has(rpcPath(rpc)))
    .map((rpc) => {
      const message = JSON.stringify(examples[rpc]);
      return `grpcurl -plaintext -proto nodes/host/kv.proto -d '${message}' 127.0.0.1:${port} ${grpcService}/${rpc}`;
    });
}

/** One line for each route that the model serves with these options. */
export function curlLines(model: NodeModel, options: OptionValues, port: number): string[] {
  const routes = model.servedRoutes?.(options) ?? model.routes;
  const lines = routes.map(({ method, example, meaning }) => {
    const url = `http://127.0.0.1:${port}${example.path}`;
    const body = example.body === undefined ? '' : ` -d '${JSON.stringify(example.body)}'`;
    return { command: method === 'GET' ? `curl '${url}'` : `curl -X POST '${url}'${body}`, meaning };
  });
  lines.push({
    command: `curl 'http://127.0.0.1:${port}/status'`,
    meaning: "shows the node's state and counters",
  });
  const width = Math.min(100, Math.max(...lines.map(({ command }) => command.length)));
  return lines.map(({ command, meaning }) => `${command.padEnd(width)}  # ${meaning}`);
}
