/** Runs a user's program in virtual time, on the same scheduler, network and faults as a reference model. */
import { dirname } from 'node:path';
import { assert } from '../base/assert.ts';
import type { NodeId } from '../base/ids.ts';
import type { RunConfig } from '../contract/config.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import type { Personality } from '../simulator/personality.ts';
import { Simulation, type RunSetup, type Simulated } from '../simulator/simulation.ts';
import { ClusterActions, type VirtualCluster, type VirtualNode } from '../simulator/virtualCluster.ts';
import type { NodeObserver } from './debugging.ts';
import { firstDataOf } from './firstData.ts';
import { FirstWriteWait } from './firstWriteWait.ts';
import { FunctionProcess, type LoadedFunction } from './functionProcess.ts';
import { Hosts } from './isolated/hosts.ts';
import { HookedNode } from './hookedNode.ts';
import { rethrowForFallback } from './languages.ts';
import { Unsupported, type Language, type Launch, type Origin } from './machine.ts';
import { native } from './native/language.ts';
import { python } from './python/language.ts';
import type { GuestTransport, VirtualProgram } from './transport.ts';
import { Turns } from './turns.ts';
import { VirtualProcess, type ProcessSetup } from './virtualProcess.ts';
import type { Watchdog } from './watchdog.ts';
import { changedLaunch, nodeLaunchOf } from './nodeLaunch.ts';
import { LimitedRun } from './limitedRun.ts';
import { PausePoints } from './pausePoints.ts';
import { SlowDisk } from './slowDisk.ts';
import { StateSampler } from './stateSampler.ts';
import { stateCall, type SampledStates } from '../contract/state.ts';
import { ClientProcess } from './clientProcess.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import { crashOf } from '../faults/disk.ts';
import { faultNamed } from '../faults/index.ts';
import { Executed } from './source/executed.ts';
import { OwnFiles } from './source/ownFiles.ts';
import { timePowerLoss } from './fileCallTrap.ts';
import { PowerLossAfterSend, type AfterSendSetup } from './powerLossAfterSend.ts';
import { isAfterSend } from '../faults/triggered.ts';

type LoadedNode = Pick<
  ProcessSetup,
  keyof Launch | 'node' | 'env' | 'stdin' | 'create' | 'hasFallback' | 'launchWith'
> & {
  readonly language: Language;
};

/** Starts a debugger once the nodes are loaded, and takes each step of the run. */
interface DebugControl extends NodeObserver {
  open(nodes: readonly LoadedNode[]): void;
  step(simulation: Simulation, takeStep: () => boolean): boolean;
}

export interface ProgramSetup extends RunSetup {
  /** The caller closes it. */
  readonly debugged?: DebugControl;
}

interface StartPlan {
  readonly program: VirtualProgram;
  readonly config: RunConfig;
  readonly wait: FirstWriteWait;
  readonly client: ClientProcess | undefined;
  /** The client, if it takes part in starting nodes. */
  readonly hooks: ClientProcess | undefined;
  readonly sampler: StateSampler | undefined;
  readonly waves: readonly (readonly NodeId[])[];
}

export class ProgramSimulator {
  private readonly program: VirtualProgram;
  private readonly watchdog: Watchdog | undefined;
  /** Keyed by script. */
  private readonly loaded = new Map<string, ReturnType<Language['load']>>();
  /** Present if the program is isolated. */
  private readonly hosts: Hosts | undefined;
  private ownFiles: OwnFiles | undefined;
  private loadedClient: ReturnType<NonNullable<VirtualProgram['loadClient']>> | undefined;

  constructor(program: VirtualProgram, watchdog?: Watchdog) {
    this.program = program;
    this.watchdog = watchdog;
    this.hosts = program.isolation && new Hosts(program, program.isolation);
  }

  /** For a process that goes on after its simulations. Otherwise the program ends with the process. */
  async close(): Promise<void> {
    await this.hosts?.close();
    const scripts = await Promise.allSettled(this.loaded.values());
    this.loaded.clear();
    for (const script of scripts) if (script.status === 'fulfilled') await script.value.close?.();
  }

  /** Throws Unsupported. Only one run may be in progress in a process. */
  async simulate(
    config: RunConfig,
    nodes: readonly NodeId[],
    setup: ProgramSetup,
    test?: LoadedFunction,
  ): Promise<Simulated> {
    const disks = disksOf(this.program, config);
    const loaded = await this.load(nodes, config);
    const createClient = await (this.loadedClient ??= this.program.loadClient?.());
    const { run, personality, prng, trace, debugged } = setup;
    debugged?.open(loaded);
    const turns = new Turns(debugged ? undefined : this.watchdog);
    this.ownFiles ??= ownFilesOf(this.program, loaded);
    const executed = new Executed(this.ownFiles, trace?.source);
    const { program } = this;
    const waves = this.program.startWaves?.(config) ?? [nodes];
    let transport: GuestTransport | undefined;
    let processes: readonly VirtualProcess[] = [];
    let client: ClientProcess | undefined;
    let tester: FunctionProcess | undefined;
    let sampler: StateSampler | undefined;
    let pausePoints: PausePoints | undefined;
    const wait = new FirstWriteWait();
    const excusesExit = (how: Phrase): boolean => wait.excusesExit(how) || run.isProbing === true;
    const usesHooks = this.program.usesHooks?.(config) === true;
    const pausesMs = waves.length * (program.startPauseMs?.(config) ?? 0);
    const limitMs = setup.limitMs + pausesMs + (6 + (usesHooks ? nodes.length : 0)) * program.readyMs;
    const simulation = new Simulation({ ...setup, limitMs, hostFunction: () => tester?.port }, (sim) => {
      transport = this.program.connect({ config, simulation: sim, personality, prng, trace });
      const shared = { simulation: sim, transport, turns, trace, workingDirectory: this.program.folder };
      const onSync = (node: NodeId): void => sampler?.soon(node);
      const onTooManyThreads = (node: NodeId): void => limited.storms.onTooManyThreads(node);
      pausePoints = pausePointsOf(sim, setup);
      const callbacks = { excusesExit, onSync, onTooManyThreads };
      const world = { ...rulesOf(personality), ...disks, ...callbacks, executed, pausePoints };
      processes = loaded.map(
        (one) => new VirtualProcess({ ...one, ...shared, ...world, ...partsOf(one.node, sim, setup) }),
      );
      client =
        createClient &&
        new ClientProcess(
          (machine) => createClient(machine, config),
          {
            ...shared,
            prng: prng.fork('adapter'),
          },
          processes,
        );
      tester = test && new FunctionProcess(test, program.reach!(config), { ...shared, prng });
      sampler = run.states && samplerOf(run.states, sim, processes, transport, client);
      const hooks = usesHooks ? client : undefined;
      const plan = { program, config, waves, wait, client, hooks, sampler };
      return clusterOf(processes, transport, sim, { ...setup, ...plan });
    });
    const limited: LimitedRun = new LimitedRun(simulation, config, setup, nodes.length);
    limited.watchNetwork(sampler);
    const ended = await turns
      .run(() => (debugged ? debugged.step(simulation, () => limited.step()) : limited.step()))
      .then(() => resultOf(simulation, transport, wait))
      .finally(() => keepData(processes, setup))
      .finally(() => [...processes, client?.process, tester?.process].forEach((one) => one?.discard()));
    const result = {
      ...withNotes(ended, executed, pausePoints),
      calls: simulation.calls,
      ...factsOfGuests(loaded),
    };
    if (simulation.isOver) return withSamples(result, setup);
    // A broken invariant may be what caused a storm.
    const checked = setup.stormLimit && withSamples(result, setup);
    return checked?.failure ? checked : { ...result, ...limited.whyAbandoned() };
  }

  private async load(nodes: readonly NodeId[], config: RunConfig): Promise<LoadedNode[]> {
    const { folder } = this.program;
    const launches = nodes.map((node) => nodeLaunchOf(this.program, node, config));
    const loading =
      this.hosts?.load(launches, config.submission?.folder ?? folder) ??
      Promise.all(launches.map(({ language, script, origin }) => this.loadHere(language, script, origin)));
    const hasFallback = launches.some((launch) => launch.hasFallback);
    const creators = await (hasFallback ? loading.catch(rethrowForFallback) : loading);
    const servers = await Promise.all(nodes.map((node) => this.loadServer(node, config)));
    return launches.map((launch, at) => ({
      ...launch,
      ...servers[at],
      launchWith: (env) => changedLaunch(launch, nodeLaunchOf(this.program, launch.node, config, env)),
      create: creators[at] as LoadedNode['create'],
    }));
  }

  private async loadServer(
    node: NodeId,
    config: RunConfig,
  ): Promise<Pick<Launch, 'dropsRoot' | 'firstData'>> {
    const { folder, campaignFolder } = this.program;
    const { dropsRoot, initialize: command } = this.program.serverOf?.(node, config) ?? {};
    if (command === undefined) return { dropsRoot };
    assert(campaignFolder !== undefined, 'first data needs the folder of a campaign');
    return { dropsRoot, firstData: await firstDataOf({ command, folder, dropsRoot }, campaignFolder) };
  }

  private loadHere(language: Language, script: string, origin: Origin): ReturnType<Language['load']> {
    const loading = this.loaded.get(script) ?? this.program.loadNode?.() ?? language.load(script, origin);
    this.loaded.set(script, loading);
    return loading;
  }
}

/** A Maelstrom command has no folder of its own, and the one that is guessed for it may be the interpreter's. */
function ownFilesOf({ folder, isFolderGuessed }: VirtualProgram, nodes: readonly LoadedNode[]): OwnFiles {
  const scripts = nodes.map(({ script }) => script);
  return new OwnFiles(isFolderGuessed === true ? dirname(scripts[0]!) : folder, scripts);
}

/** What a node does not share with the others. */
function partsOf(
  node: NodeId,
  simulation: Simulation,
  { run, personality: { slowSyncs }, prng, debugged, stepCpuMs }: ProgramSetup,
): Pick<ProcessSetup, 'prng' | 'slowDisk' | 'debugged' | 'stepCpuMs' | 'holdsThreads'> {
  return {
    stepCpuMs,
    holdsThreads: () => run.holdsThreads === true,
    debugged: debugged?.node === node ? debugged : undefined,
    prng: prng.fork(node),
    slowDisk:
      slowSyncs && new SlowDisk({ ...slowSyncs, node, run, simulation, prng: prng.fork(`disk-${node}`) }),
  };
}

function pausePointsOf(
  simulation: Simulation,
  { run, personality, prng }: RunSetup,
): PausePoints | undefined {
  const { threadPauses } = personality;
  return threadPauses && new PausePoints({ ...threadPauses, run, simulation, prng: prng.fork('pauses') });
}

function samplerOf(
  states: SampledStates,
  simulation: Simulation,
  all: readonly VirtualProcess[],
  transport: GuestTransport,
  client: ClientProcess | undefined,
): StateSampler | undefined {
  const { request } = states.source;
  const isRoute = request !== stateCall;
  const ask = isRoute ? transport.inspect : client?.ask;
  const processes = all.filter(({ node }) => states.nodes().includes(node));
  return ask && new StateSampler({ simulation, processes, request, ask, isRoute });
}

function resultOf(
  simulation: Simulation,
  transport: GuestTransport | undefined,
  wait: FirstWriteWait,
): Simulated {
  const result = simulation.result();
  return {
    ...result,
    probes: { ...result.probes, ...transport?.probes?.() },
    warnings: transport?.problems?.() ?? [],
    caveats: [
      ...(result.caveats ?? []),
      ...(transport?.caveats?.() ?? []),
      ...wait.caveats(simulation.failure),
    ],
  };
}

/** All nodes end first, so that none changes a folder while it is read. */
function keepData(processes: readonly VirtualProcess[], { trace }: RunSetup): void {
  if (trace?.limits === undefined) return;
  for (const one of processes) one.kill();
  for (const one of processes) trace.dataFolder(one.node, one.copyData(trace.limits.data));
}

/** A run's report shows its warnings, and a campaign's summary its caveats. */
function withNotes(result: Simulated, executed: Executed, pausePoints: PausePoints | undefined): Simulated {
  const { warnings = [], caveats = [] } = result;
  const statements = executed.finish();
  const noted = [...executed.warnings, ...(pausePoints?.caveats ?? [])];
  return { ...result, statements, warnings: [...warnings, ...noted], caveats: [...caveats, ...noted] };
}

/** A broken invariant is known only at the end of the run. */
function withSamples(result: Simulated, { run, trace }: RunSetup): Simulated {
  if (run.states === undefined || result.history.length === 0) return result;
  const { states, failure, ...sampled } = run.states.findings();
  trace?.sampled(states, run.states.simulatedTimesUs);
  // It may be what caused a stall.
  const first = run.stall === undefined ? (result.failure ?? failure) : (failure ?? result.failure);
  return { ...result, failure: first, sampled };
}

/** Throws Unsupported. */
function disksOf(
  program: VirtualProgram,
  config: RunConfig,
): Pick<ProcessSetup, 'losesPower' | 'syncsFolders' | 'failsCalls' | 'sharedFolder'> {
  const losesPower = config.schedule.some(isPowerLoss) || crashOf(config) === 'disk';
  const sharedFolder = program.sharesFolder === true ? {} : undefined;
  if (losesPower && sharedFolder) throw new Unsupported(message('disk-with-shared-folder'));
  const failsCalls = config.schedule.some(({ fault }) => fault === 'disk-error' || fault === 'disk-full');
  return {
    losesPower,
    syncsFolders: losesPower && config.submission?.manifest.syncsFolders,
    failsCalls,
    sharedFolder,
  };
}

function isPowerLoss({ fault }: ScheduleEntry): boolean {
  return ['disks', 'bad-disks'].includes(faultNamed(fault)?.kind ?? '');
}

function lookUpIn(
  processes: readonly VirtualProcess[],
  hooks: ClientProcess | undefined,
): (id: NodeId) => VirtualNode {
  const byName = new Map(processes.map((one) => [one.node, hooks ? new HookedNode(one, hooks) : one]));
  return (id) => {
    const found = byName.get(id);
    if (found === undefined) throw new RangeError(`there is no node ${id}`);
    return found;
  };
}

function askOf(
  processes: readonly VirtualProcess[],
  transport: GuestTransport,
  { program, config, client }: Pick<StartPlan, 'program' | 'config' | 'client'>,
): VirtualCluster['ask'] {
  const ask = client?.ask ?? transport.ask.bind(transport);
  const peekOf = (id: NodeId): VirtualProcess['peek'] => processes.find(({ node }) => node === id)!.peek;
  return program.askWithFiles?.(ask, peekOf, config) ?? ask;
}

function clusterOf(
  processes: readonly VirtualProcess[],
  transport: GuestTransport,
  simulation: Simulation,
  { run, personality, prng, program, config, waves, wait, client, hooks, sampler }: RunSetup & StartPlan,
): VirtualCluster {
  const { scheduler } = simulation;
  const { network } = transport;
  const { readyMs, hasDurableSetup } = program;
  const nodeOf = lookUpIn(processes, hooks);
  const actions = new ClusterActions({
    scheduler,
    network,
    nodeOf,
    start: personality.start,
    prng: prng.fork('starts'),
    onDiskFailure: (node, failure) => simulation.report({ kind: 'disk-failed', node, failure }),
  });

  function startFrom(wave: number, ready: () => void): void {
    const nodes = waves[wave];
    if (nodes === undefined) return ready();
    const starting = new Set(nodes);
    const pauseMs = program.startPauseMs?.(config) ?? 0;
    const startNext = (): void => afterPause(simulation, pauseMs, () => startFrom(wave + 1, ready));
    for (const node of nodes) {
      const onStarted = (problems: readonly string[]): void => {
        if (problems.length > 0 || !starting.delete(node) || starting.size > 0) return;
        if (hooks === undefined) startNext();
        else hooks.afterWave(wave, startNext);
      };
      actions.perform([{ kind: 'start', node }], onStarted, () => undefined);
    }
    if (nodes.length === 0) startFrom(wave + 1, ready);
    // Each hook has the same limit, and reports by itself that it is overdue.
    const hooksMs = hooks === undefined ? 0 : (nodes.length + 1) * readyMs;
    scheduler.after((readyMs + hooksMs) * 1000, () => {
      for (const node of starting)
        simulation.fail(
          'crash',
          node,
          message('guest-not-ready', { node, readiness: transport.readiness, seconds: readyMs / 1000 }),
        );
    });
  }

  const afterSend = afterSendOf(config, network, { processes, run, simulation });
  const ask = askOf(processes, transport, { program, config, client });
  const awaitWrite = (ready: () => void): void =>
    run.firstWrite === undefined ? ready() : wait.start(run.firstWrite, { ask }, scheduler, ready);
  return {
    network,
    applied: actions.applied,
    perform: performOf(actions, processes, { scheduler, prng, sampler, afterSend }),
    ask,
    startAll(start) {
      const ready = (): void => {
        if (hasDurableSetup) for (const one of processes) one.syncDisk();
        start();
        sampler?.start();
      };
      startFrom(0, () => (client ? client.start(() => awaitWrite(ready)) : awaitWrite(ready)));
    },
  };
}

interface PerformParts
  extends Pick<Simulation, 'scheduler'>, Pick<RunSetup, 'prng'>, Pick<StartPlan, 'sampler'> {
  readonly afterSend: PowerLossAfterSend | undefined;
}

function performOf(
  actions: ClusterActions,
  processes: readonly VirtualProcess[],
  { scheduler, prng, sampler, afterSend }: PerformParts,
): VirtualCluster['perform'] {
  return (list, done, damaged) => {
    if (afterSend) afterSend.openBatches++;
    const onDone = (problems: readonly string[]): void => {
      if (afterSend) afterSend.openBatches--;
      for (const action of list) if (action.kind === 'start') sampler?.soon(action.node);
      done(problems);
    };
    const strike = (): void => actions.perform(list, onDone, damaged);
    const mayWait = afterSend?.isStriking !== true;
    if (mayWait) timePowerLoss(list, processes, { scheduler, prng }, strike);
    else strike();
  };
}

function afterSendOf(
  { schedule }: RunConfig,
  network: VirtualCluster['network'],
  parts: Omit<AfterSendSetup, 'entry' | 'traps'>,
): PowerLossAfterSend | undefined {
  const entry = schedule.find(isAfterSend);
  const { traps } = network;
  if (entry === undefined || traps === undefined) return undefined;
  const afterSend = new PowerLossAfterSend({ ...parts, entry, traps });
  network.onSend = (sent) => afterSend.onSend(sent);
  network.onWrite = (from, to) => afterSend.onWrite(from, to);
  return afterSend;
}

/** The parts of a personality that act inside a process. */
function rulesOf(personality: Personality): Pick<ProcessSetup, 'preempts' | 'hasFreeOutput'> {
  const { preempts = false, hasFreeOutput } = personality;
  return { preempts, hasFreeOutput };
}

function factsOfGuests(loaded: readonly LoadedNode[]): Pick<Simulated, 'isNative' | 'timesOutput'> {
  const languages = loaded.map(({ language }) => language);
  if (languages.includes(native)) return { isNative: true, timesOutput: true };
  return languages.includes(python) ? { timesOutput: true } : {};
}

/** Without a pause there is no event, which would change the order of the others. */
function afterPause({ scheduler }: Simulation, pauseMs: number, run: () => void): void {
  if (pauseMs === 0) run();
  else scheduler.after(pauseMs * 1000, run);
}
