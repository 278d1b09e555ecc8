/** Runs a user's client in a process of its own, which no fault affects. */
import { nodeId } from '../../base/ids.ts';
import { message } from '../../contract/messages/index.ts';
import { stateCall } from '../../contract/state.ts';
import type { VirtualCluster } from '../sim/virtualCluster.ts';
import type { Machine } from './machine.ts';
import type { ClientGuest } from './transport.ts';
import { VirtualProcess, type ProcessSetup } from './virtualProcess.ts';

type Shared = Pick<ProcessSetup, 'simulation' | 'transport' | 'turns' | 'prng' | 'workingDirectory'>;

/** The nodes of a submission are numbered from 1. */
const node = nodeId(0);

export class ClientProcess {
  readonly process: VirtualProcess;
  private readonly shared: Shared;
  private guest: ClientGuest | undefined;

  constructor(create: (machine: Machine) => ClientGuest, shared: Shared, nodes: readonly VirtualProcess[]) {
    this.shared = shared;
    this.process = new VirtualProcess({
      ...{ ...shared, node, script: '', args: [], env: {}, stdin: undefined, trace: undefined },
      create: (machine) => (this.guest = create(machine)),
      preempts: false,
      losesPower: false,
      excusesExit: () => false,
      mounts: {
        peekOf: (name) => nodes.find((one) => one.node === name)?.peek,
        refuse: () => shared.turns.unsupported(message('adapter-changes-files')),
      },
    });
  }

  /** Calls `ready` once the client finds the cluster ready, and fails the simulation if it does not. */
  start(ready: () => void): void {
    const { simulation } = this.shared;
    this.process.start(() => undefined);
    this.call(
      (guest) => guest.prepare(),
      (problem) => (problem === null ? ready() : simulation.fail('crash', nodeId(1), problem)),
    );
  }

  readonly ask: VirtualCluster['ask'] = (to, request, timeoutMs, done) => {
    if (this.guest?.hasOperations === true || request === stateCall)
      this.call((guest) => guest.ask(to, request, timeoutMs), done);
    else this.shared.transport.ask(to, request, timeoutMs, done);
  };

  /** `done` gets an event of its own, so that the run does not continue inside guest code. */
  private call<Result>(act: (guest: ClientGuest) => Promise<Result>, done: (result: Result) => void): void {
    const { scheduler } = this.shared.simulation;
    this.process.schedule(0, () => {
      if (this.guest !== undefined) void act(this.guest).then((result) => scheduler.after(0, done, result));
    });
  }
}
