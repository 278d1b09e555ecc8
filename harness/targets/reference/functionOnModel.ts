/** A test function against a simulated reference model, which takes requests as data and has no sockets. */
import { ClientApi } from '../../../nodes/host/clientApi.ts';
import { message } from '../../contract/messages/index.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import { outcomeOfWire, wireRequestOf } from '../../runtime/functions/send.ts';
import { hostRouteOf } from '../../simulator/requests.ts';
import {
  startSimulation,
  type Simulated,
  type Simulation,
  type SimulationSetup,
} from '../../simulator/simulation.ts';
import type { Reach } from '../../guests/transport.ts';
import type { ProcessSetup } from '../../guests/virtualProcess.ts';
import { Turns } from '../../guests/turns.ts';
import type { Watchdog } from '../../guests/watchdog.ts';
import { FunctionProcess, type LoadedFunction } from '../../guests/functionProcess.ts';

const noTransport: ProcessSetup['transport'] = { started: () => undefined, ended: () => undefined };

/** Throws Unsupported. Only one run may be in progress in a process. */
export async function simulateOnModel(
  setup: SimulationSetup,
  test: LoadedFunction,
  watchdog: Watchdog,
): Promise<Simulated> {
  const turns = new Turns(watchdog);
  const sockets = (): never => turns.unsupported(message('function.model-sockets'));
  const offline: LoadedFunction = { ...test, create: (machine) => test.create({ ...machine, sockets }) };
  let guest: FunctionProcess | undefined;
  const simulation = startSimulation({
    ...setup,
    hostFunction(own) {
      const shared = { simulation: own, transport: noTransport, turns, prng: setup.prng };
      guest = new FunctionProcess(offline, reachIn(own, setup), shared);
      return guest.port;
    },
  });
  try {
    await turns.run(() => {
      if (simulation.isOver) return false;
      simulation.step();
      return true;
    });
    return simulation.result();
  } finally {
    guest?.process.discard();
  }
}

/** The simulated host trusts its requests, so a function's are validated here as the real host would. */
function reachIn({ cluster }: Simulation, { model }: SimulationSetup): Reach {
  const api = new ClientApi(model);
  return ({ machine }) => ({
    addressOf: (node) => ({ address: node, port: 80, peerAddress: `${node}:80` }),
    send(node, request) {
      const wire = wireRequestOf(request);
      const { method, path, requestId } = wire;
      const parsed = api.parseRequest({
        method,
        path,
        requestId,
        body: request.body?.bytes.toString() ?? '',
      });
      if (parsed === null && hostRouteOf(model, wire) === null)
        machine.unsupported(message('function.model-route', { path }).text);
      return new Promise((resolve) => {
        const done = (outcome: WireOutcome): void =>
          machine.schedule(0, () => resolve(outcomeOfWire(outcome)));
        if (parsed !== null && 'response' in parsed) done({ kind: 'answer', ...parsed.response });
        else cluster.ask(node, wire, request.timeoutMs, done);
      });
    },
  });
}
