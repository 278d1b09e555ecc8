/** A test's `hosts`: which built-in faults a running cluster can get, and the cluster that performs them. */
import { join } from 'node:path';
import type { RunConfig } from '../../contract/config.ts';
import { UsageError } from '../../contract/exit.ts';
import type { NodeAccess } from '../../contract/injection.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { RunSettings } from '../../contract/runOptions.ts';
import type { DeclaredFault, ScheduleEntry } from '../../contract/schedule.ts';
import type { FaultKind } from '../../contract/system.ts';
import { faultOf, faults as builtInFaults, faultsDefault } from '../../faults/index.ts';
import { HostCluster } from '../../runtime/hosts/hostCluster.ts';
import type { HostAccess } from '../../runtime/hosts/session.ts';
import { shellCommand } from '../../text/shellQuote.ts';
import { readyMsOf } from '../deployment/deployment.ts';
import type { RunningRoles } from '../deployment/start.ts';
import type { SystemUnderTest } from '../systemUnderTest.ts';
import { nodesAt } from './attach.ts';
import type { Hosts, TestDefinition } from './defineTest.ts';
import { asUsageError, guarded } from './guard.ts';
import type { NodeOfTest } from './roles.ts';

type CommandField = Exclude<keyof Hosts, 'port'>;

/** The target of a running cluster, with the built-in faults that its hosts can take. Throws UsageError. */
export function withHostFaults(target: SystemUnderTest, hosts: Hosts): SystemUnderTest {
  const { settings } = target;
  const isAllowed = settings.hostFaults === true;
  for (const fault of target.model.declaredFaults ?? []) requirePossible(fault);
  const survived = target.model.survives({});
  const possible = faultsDefault.filter((fault) => {
    const { kind } = faultOf({ fault });
    return survived.includes(kind) && whyImpossible(kind, hosts) === undefined;
  });
  // The default does not depend on the flag, so that a run without it is refused instead of passing without faults.
  const model = { faultsDefault: possible, ...target.model };
  return {
    ...target,
    model,
    baseModel: model,
    hasHosts: true,
    access: accessOf(hosts, isAllowed),
    adaptSchedule: (schedule, nodes) =>
      (target.adaptSchedule?.(schedule, nodes) ?? schedule).map((entry) => forHosts(entry, settings)),
    describe: (...planned) => {
      const { system } = target.describe(...planned);
      return system === undefined ? {} : { system: { ...system, ...(isAllowed && { hostFaults: true }) } };
    },
  };
}

function accessOf(hosts: Hosts, isAllowed: boolean): NodeAccess {
  const immune: Partial<Record<FaultKind, Phrase>> = {};
  for (const { kind } of builtInFaults) {
    const why = whyImpossible(kind, hosts) ?? (isAllowed ? undefined : message('needs-host-faults'));
    if (why !== undefined) immune[kind] = why;
  }
  // No namespaces are needed to come between these nodes.
  return { peers: 'given', immune };
}

function whyImpossible(kind: FaultKind, hosts: Hosts): Phrase | undefined {
  if (kind === 'partitions') return undefined;
  if (kind !== 'pauses' && kind !== 'crashes') return message('not-on-hosts');
  if (hosts.pid === undefined) return message('hosts-without-pid');
  return kind === 'crashes' && hosts.start === undefined ? message('hosts-without-start') : undefined;
}

/** What the user asked for is refused if hosts cannot do it. What was chosen at random is replaced. */
function forHosts(entry: ScheduleEntry, { schedule }: RunSettings): ScheduleEntry {
  if (schedule !== undefined) requirePossible(entry);
  if (entry.fault !== 'partition') return entry;
  const isOneWay = entry.params['shape'] === 'one-way';
  return { ...entry, params: { ...entry.params, mode: 'hold', ...(isOneWay && { shape: 'halves' }) } };
}

/** A filter sees packets. TCP sends the dropped ones again, and needs both directions to deliver anything. */
function requirePossible({ fault, params }: DeclaredFault): void {
  const { mode = 'hold', shape, from, to, erases } = params;
  const isOneWay = shape === 'one-way' || from !== undefined || to !== undefined;
  if (fault === 'partition' && (mode !== 'hold' || isOneWay))
    throw new UsageError(message('filter-only-holds'));
  if (erases === true) throw new UsageError(message('not-on-hosts'));
}

/** Asks the test about the host of each node. Throws UsageError. */
export function hostsOf(test: TestDefinition, config: RunConfig): readonly HostAccess[] {
  if (test.hosts === undefined) return [];
  const { port } = test.hosts;
  const hooks = guarded(test.hosts, ['shell', 'pid', 'start', 'log', 'addresses'], asUsageError);
  const nodes = nodesAt(test.nodes as readonly string[], config) as readonly NodeOfTest[];
  return nodes.map((node) => {
    const ask = (field: CommandField): readonly string[] | undefined =>
      hooks[field] && wordsIn(hooks[field](node), field);
    return {
      node: node.name,
      shell: wordsIn(hooks.shell(node), 'shell'),
      pid: ask('pid'),
      start: ask('start'),
      log: ask('log'),
      addresses: ask('addresses') ?? [node.address],
      port: port ?? node.port,
      readyMs: readyMsOf(test),
    };
  });
}

function wordsIn(value: unknown, field: CommandField): readonly string[] {
  if (Array.isArray(value) && value.length > 0 && value.every((word) => typeof word === 'string'))
    return value;
  throw new UsageError(message('hosts-need-words', { field }));
}

/**
 * Opens a shell on each host, if the run may. Otherwise none of the commands in `hosts` is run. The hosts come before
 * `attach`, because another run's faults would only show there as a cluster that does not form.
 */
export async function onHosts(
  attach: () => Promise<RunningRoles>,
  test: TestDefinition,
  config: RunConfig,
  folder: string,
): Promise<RunningRoles> {
  const { system, faults, options } = config;
  if (system?.hostFaults !== true) return attach();
  // The commands in `hosts` may depend on the test's options.
  const set = Object.entries(options).flatMap(([name, value]) => ['--set', `${name}=${value}`]);
  const hosts = await HostCluster.open({
    hosts: hostsOf(test, config),
    folder: join(folder, 'nodes'),
    hasPartitions: faults.includes('partition'),
    healCommand: shellCommand(['npx', '--no-install', 'ordeal', 'heal', system.given, ...set]),
  });
  try {
    return performedBy(hosts, await attach());
  } catch (error) {
    await hosts.close();
    throw error;
  }
}

function performedBy(hosts: HostCluster, running: RunningRoles): RunningRoles {
  const close = async (): Promise<void> => {
    await Promise.all([hosts.close(), running.close()]);
  };
  return {
    ...running,
    close,
    // The run is over by then, and whether the hosts have healed belongs among its warnings.
    warnings: async () => [...(await hosts.close()), ...((await running.warnings?.()) ?? [])],
    cluster: {
      ...running.cluster,
      close,
      readyClock: hosts.readyClock,
      perform: (actions) => hosts.perform(actions),
      isDown: (node) => hosts.isDown(node),
      watch: (watcher) => hosts.watch(watcher),
      applied: hosts.applied,
      hasListedLinks: true,
      traffic: () => Promise.resolve(hosts.traffic()),
    },
  };
}
