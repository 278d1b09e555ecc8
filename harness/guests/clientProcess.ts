/** Runs a user's client in a process of its own, which no fault affects. */
import { nodeId, type NodeId } from '../base/ids.ts';
import { message } from '../contract/messages/index.ts';
import { stateCall } from '../contract/state.ts';
import type { VirtualCluster } from '../simulator/virtualCluster.ts';
import { FolderDraft, type FolderChanges } from './folderDraft.ts';
import type { Machine } from './machine.ts';
import type { ClientGuest, GuestTransport } from './transport.ts';
import { VirtualProcess, type ProcessSetup } from './virtualProcess.ts';

type Shared = Pick<ProcessSetup, 'simulation' | 'turns' | 'prng' | 'workingDirectory'> & {
  readonly transport: GuestTransport;
};

/** Resolves to the problem, or to null. */
type Hook = (guest: ClientGuest) => Promise<string | null> | undefined;

/** The nodes of a submission are numbered from 1. */
const node = nodeId(0);

export class ClientProcess {
  readonly process: VirtualProcess;
  private readonly shared: Shared;
  private guest: ClientGuest | undefined;
  /** The first is in progress. They take turns, because all nodes have their data folder at the same path. */
  private readonly preparations: (() => void)[] = [];
  private draft: FolderDraft | undefined;
  private hasFormed = false;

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
        draft: () => this.draft,
        refuse: () =>
          shared.turns.unsupported(
            this.guest?.hooks === undefined ? message('adapter-changes-files') : message('own.changes-files'),
          ),
      },
    });
  }

  /** Calls `ready` once the client finds the cluster ready, and fails the simulation if it does not. */
  start(ready: () => void): void {
    this.require(
      nodeId(1),
      (guest) => guest.prepare(),
      () => {
        this.hasFormed = true;
        ready();
      },
    );
  }

  beforeStart(target: VirtualProcess, done: (prepared: FolderChanges) => void): void {
    const draft = new FolderDraft((path) => target.peek('data', path));
    const hook: Hook = (guest) => {
      this.draft = draft;
      return guest.hooks?.beforeStart(target.node);
    };
    const finish = (): void => {
      this.draft = undefined;
      this.preparations.shift();
      this.preparations[0]?.();
      done(draft.changes());
    };
    const begin = (): void => this.require(target.node, hook, finish);
    if (this.preparations.push(begin) === 1) begin();
  }

  /** Once the cluster has formed, a fault may be why the hook fails, so the run goes on. */
  afterStart(target: NodeId, done: (problem: string | null) => void): void {
    const hook: Hook = (guest) => guest.hooks?.afterStart(target);
    if (this.hasFormed) this.attempt(hook, done);
    else this.require(target, hook, () => done(null));
  }

  afterWave(wave: number, done: () => void): void {
    this.require(nodeId(1), (guest) => guest.hooks?.afterWave(wave), done);
  }

  readonly ask: VirtualCluster['ask'] = (to, request, timeoutMs, done) => {
    if (this.guest?.hasOperations === true || request === stateCall)
      this.call((guest) => guest.ask(to, request, timeoutMs), done);
    else this.shared.transport.ask(to, request, timeoutMs, done);
  };

  /** A problem fails the simulation, as a crash of `blamed`. */
  private require(blamed: NodeId, hook: Hook, done: () => void): void {
    this.attempt(hook, (problem) =>
      problem === null ? done() : this.shared.simulation.fail('crash', blamed, problem),
    );
  }

  private attempt(hook: Hook, done: (problem: string | null) => void): void {
    this.process.start(() => undefined);
    this.call((guest) => hook(guest) ?? Promise.resolve(null), done);
  }

  /** `done` gets an event of its own, so that the run does not continue inside guest code. */
  private call<Result>(act: (guest: ClientGuest) => Promise<Result>, done: (result: Result) => void): void {
    const { scheduler } = this.shared.simulation;
    this.process.schedule(0, () => {
      if (this.guest !== undefined) void act(this.guest).then((result) => scheduler.after(0, done, result));
    });
  }
}
