/** Runs a test function as a guest in a process of its own, so that its timers, sockets and random numbers are simulated too. */
import { resolve } from 'node:path';
import type { FromFunction, FunctionPort } from '../contract/functionCalls.ts';
import type { LocatedFunction } from '../contract/functionName.ts';
import { FunctionHost } from '../runtime/functions/host.ts';
import { functionIn } from '../runtime/functions/load.ts';
import type { World } from '../runtime/functions/world.ts';
import { frameAt } from '../runtime/watch/userPlace.ts';
import type { LibraryGuest } from './javascript/libraryGuest.ts';
import type { Guest, Machine } from './machine.ts';
import type { Reach } from './transport.ts';
import { VirtualProcess, type ProcessSetup } from './virtualProcess.ts';
import { testProcess } from './watchdog.ts';

export interface LoadedFunction extends LocatedFunction {
  /** The real folder of its file. */
  readonly folder: string;
  /** Its library exports the whole module. */
  readonly create: (machine: Machine) => LibraryGuest;
}

type Shared = Pick<ProcessSetup, 'simulation' | 'transport' | 'turns' | 'prng'>;

/** The nodes of a reference model start within this time. */
const beginUs = 2500;

export class FunctionProcess {
  readonly process: VirtualProcess;
  private readonly test: LoadedFunction;
  private readonly reach: Reach;
  private readonly simulation: Shared['simulation'];
  private host: FunctionHost | undefined;

  constructor(test: LoadedFunction, reach: Reach, shared: Shared) {
    this.test = test;
    this.reach = reach;
    this.simulation = shared.simulation;
    this.process = new VirtualProcess({
      ...shared,
      node: testProcess,
      script: test.path,
      workingDirectory: test.folder,
      args: [],
      env: {},
      stdin: undefined,
      trace: undefined,
      prng: shared.prng.fork('test-function'),
      create: (machine) => this.guestOn(machine),
      preempts: false,
      losesPower: false,
      excusesExit: () => false,
    });
  }

  readonly port: FunctionPort = (message) => {
    const isFirst = message.kind === 'begin';
    if (isFirst) this.process.start(() => undefined);
    this.process.schedule(isFirst ? beginUs : 0, () => this.host?.on(message));
  };

  private guestOn(machine: Machine): Guest {
    const { test, simulation } = this;
    // The end of this process must not count as the crash of a node.
    const exit: Machine['exit'] = (why) => host.onExit(new Error(`the test ${why}`));
    const library = test.create({ ...machine, exit });
    const { environment, exported } = library;
    const framesIn: World['framesIn'] = (stack) => {
      const own = library.framesIn(stack).filter((place) => !place.includes('node_modules/'));
      return own.map((place) => frameAt(resolve(test.folder, place)));
    };
    const deliver = (message: FromFunction): void => simulation.report({ kind: 'from-function', message });
    const host: FunctionHost = new FunctionHost({
      test,
      load: async () => functionIn(await exported, test),
      world: { ...this.reach(environment), json: environment.realm.global.JSON, framesIn },
      report: (message) => simulation.scheduler.after(0, deliver, message),
    });
    // The host reports it when the test begins.
    exported.catch(() => undefined);
    this.host = host;
    return { ...library, uncaught: (error) => host.onUncaught(error), place: () => host.place };
  }
}
