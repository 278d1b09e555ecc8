/** A test function against a simulated reference model, which takes requests as data and has no sockets. */
import { message } from '../../contract/messages/index.ts';
import { outcomeOfWire, wireRequestOf } from '../../runtime/functions/send.ts';
import {
  startSimulation,
  type Simulated,
  type Simulation,
  type SimulationSetup,
} from '../../simulator/simulation.ts';
import type { Reach } from '../transport.ts';
import type { ProcessSetup } from '../virtualProcess.ts';
import { Turns } from '../turns.ts';
import type { Watchdog } from '../watchdog.ts';
import { FunctionProcess, type LoadedFunction } from './functionProcess.ts';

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
      guest = new FunctionProcess(offline, reachIn(own), shared);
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

function reachIn({ cluster }: Simulation): Reach {
  return ({ machine }) => ({
    addressOf: (node) => ({ address: node, port: 80, peerAddress: `${node}:80` }),
    send: (node, request) =>
      new Promise((resolve) =>
        cluster.ask(node, wireRequestOf(request), request.timeoutMs, (outcome) =>
          machine.schedule(0, () => resolve(outcomeOfWire(outcome))),
        ),
      ),
  });
}
