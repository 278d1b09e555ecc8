/** A test from `defineTest` as a system under test. */
import type { NodeId } from '../../base/ids.ts';
import type { OptionSpec, OptionValues, System } from '../../contract/system.ts';
import { workloads } from '../../../workloads/index.ts';
import { choose } from '../../text/choice.ts';
import type { Connector } from '../../contract/clientDefinition.ts';
import { UsageError } from '../../contract/exit.ts';
import type { Roles } from '../../contract/roster.ts';
import { runLimits, type RunSettings } from '../../contract/runOptions.ts';
import { stateCall, type StateSource } from '../../contract/state.ts';
import { readRaft } from '../../run/state/raftFields.ts';
import { faults as builtInFaults } from '../../faults/index.ts';
import type { Workload } from '../../generator/workload.ts';
import type { Database } from '../database/database.ts';
import type { DatabaseSummary } from '../database/asSystem.ts';
import { clientGroupOf, countOf, serversDeployment } from '../database/deployment.ts';
import { summaryTarget } from '../database/target.ts';
import {
  nodesAfter,
  nodesIn,
  readyMsOf,
  type Deployment,
  type RoleClient,
} from '../deployment/deployment.ts';
import { startDeployment } from '../deployment/start.ts';
import type { SystemUnderTest, TargetFields } from '../systemUnderTest.ts';
import { attach } from './attach.ts';
import { checkersOf, withCheckers } from './checkers.ts';
import { convergenceAssumptions } from './convergence.ts';
import type { CustomOperations, TestDefinition } from './defineTest.ts';
import { declaredFaults, ownFaults, validateFaults } from './declaredFaults.ts';
import { withCustomFaults } from './faults.ts';
import { guardedClient } from './guard.ts';
import { onHosts } from './hosts.ts';
import type { LoadedTest } from './load.ts';
import { declaredRoles, fixedCountOf, sizedRoles, type DeclaredRole, type NodeOfTest } from './roles.ts';
import { claimOf, customWorkload, customWorkloadName } from './workload.ts';

/** The minimum timeout for the `start` and `stop` of a user-defined fault. */
const faultTimeoutMsMin = 5000;

/** Throws UsageError. */
export function testTarget(loaded: LoadedTest, given: string, settings: RunSettings): SystemUnderTest {
  const { test, name } = loaded;
  const urls = Array.isArray(test.nodes) ? (test.nodes as readonly string[]) : undefined;
  const roles = urls === undefined ? declaredRoles(loaded) : [];
  const client = roleClientOf(guardedClient(test, test.workload === undefined), name);
  const workload = test.workload === undefined ? customWorkload(test, name) : undefined;
  const checkers = checkersOf(test);
  const custom = ownFaults(test);
  const base = summaryTarget(summaryOf(loaded, client, roles, workload), given, settings, (nodes) =>
    testDeployment(roles, nodes, {}),
  );
  if (urls !== undefined && base.network === 'netns')
    throw new UsageError(`${name} tests a running cluster, which is unreachable with --network netns`);
  const customFaults = custom.map((fault) => fault.name);
  const declared = declaredFaults(test);
  const assumptions = convergenceAssumptions(test);
  const model = {
    ...(test.protocol === undefined ? base.model : asRaft(base.model)),
    ...(hasFixedLeader(test, roles) && { failoverTimeoutMs: () => null }),
    customFaults,
    ...declared,
    ...(urls === undefined && { rolesAt: (nodes: number) => rolesAt(roles, nodes) }),
  };
  return {
    ...base,
    model,
    baseModel: model,
    ...(urls && { runsAt: urls.map((url) => new URL(url).host) }),
    assumptions,
    profile: (options) => ({ ...base.profile(options), asksGivenNode: test.routesRequests !== true }),
    state: test.state && stateFunction(test.protocol === 'raft'),
    workloadFor: (requested, builtIn) =>
      withCheckers(
        workload ? choose(`${name} workload`, [workload], requested ?? workload.name) : builtIn(),
        checkers,
      ),
    validateSize: (nodes) => {
      validateSize(roles, nodes);
      validateFaults(declared.declaredFaults ?? [], nodesAfter(0, nodes), rolesAt(roles, nodes));
    },
    adaptSchedule: (schedule, nodes) =>
      schedule.map((entry) => {
        const fault = custom.find((one) => one.name === entry.fault);
        return fault
          ? { ...entry, params: { ...entry.params, among: membersOf(roles, fault.role, nodes) } }
          : entry;
      }),
    describe: (options, workloadName, nodes) =>
      identify(base.describe(options, workloadName, nodes), roles, nodes, !!workload || checkers.length > 0),
    start: async (config, context) => {
      const running = await (urls === undefined
        ? startDeployment(testDeployment(roles, config.nodes, config.options, client), config, context)
        : onHosts(() => attach(urls, client, config, context.signal), test, config, context.folder));
      return {
        ...running,
        cluster: withCustomFaults(running, custom, {
          deadlineMs: Math.max(faultTimeoutMsMin, test.timeoutMs ?? 0),
          restartMs: urls === undefined ? Math.max(...roles.map(({ server }) => readyMsOf(server))) : null,
          interrupt: context.signal,
        }),
      };
    },
    runnerOptions: (config) => ({
      ...base.runnerOptions?.(config),
      entrances: membersOf(roles, clientGroupOf(roles)?.name, config.nodes),
    }),
    warnings: (config) => [...assumptions, ...(urls === undefined ? (base.warnings?.(config) ?? []) : [])],
  };
}

/** `nodes` counts the nodes of all roles. */
export function testDeployment(
  roles: readonly DeclaredRole[],
  nodes: number,
  options: OptionValues,
  client?: RoleClient,
): Deployment {
  return serversDeployment(sizedRoles(roles, nodes), options, client);
}

function stateFunction(isRaft: boolean): StateSource {
  return {
    request: stateCall,
    name: 'the state function',
    ...(isRaft && { raft: { read: readRaft, isDurable: true } }),
  };
}

/** Whether only a built-in database names the leader, and it has a single server. */
function hasFixedLeader(test: TestDefinition, roles: readonly DeclaredRole[]): boolean {
  const serving = clientGroupOf(roles);
  if (test.status !== undefined || test.protocol !== undefined) return false;
  return serving?.database !== undefined && serving.count === 1;
}

/** Its state names the leader, so it needs no `status`. */
function asRaft({ leaderless: _, ...model }: System): System {
  return { ...model, protocol: 'raft' };
}

function identify(
  { system }: TargetFields,
  roles: readonly DeclaredRole[],
  nodes: number,
  hasOwnChecks: boolean,
): TargetFields {
  if (system === undefined) return {};
  // With several roles, the version would be that of a program that the test merely uses.
  const version = roles.length === 1 ? system.version : null;
  return {
    system: {
      ...system,
      version,
      ...(hasOwnChecks && { hasOwnChecks }),
      ...(roles.length > 1 && { roles: rolesAt(roles, nodes) }),
    },
  };
}

function rolesAt(roles: readonly DeclaredRole[], nodes: number): Roles {
  return Object.fromEntries(roles.map(({ name }) => [name, membersOf(roles, name, nodes)]));
}

/** The nodes of a role in a run of this size; all nodes if no role is given. */
function membersOf(
  roles: readonly DeclaredRole[],
  role: string | undefined,
  nodes: number,
): readonly NodeId[] {
  return role === undefined ? nodesAfter(0, nodes) : nodesIn(testDeployment(roles, nodes, {}), role);
}

/** A test's custom operations are all dispatched through a single action, `call`. Each gets a `clone` of its value. */
export function roleClientOf(test: TestDefinition, name: string, clone = structuredClone): RoleClient {
  const client: TestClient = test;
  const custom = client.operations as CustomOperations<unknown>;
  const call = async (
    connection: unknown,
    action: { f: string; key: string; value: unknown },
    node: NodeOfTest,
  ): Promise<unknown> => await custom[action.f]?.(connection, clone(action.value), action.key, node);
  const operations = test.workload === undefined ? { call } : (client.operations as RoleClient['operations']);
  return { ...client, name, operations, operate: undefined, setsUpAnywhere: true };
}

type TestClient = Connector<unknown, NodeOfTest> &
  Pick<TestDefinition, 'timeoutMs' | 'readySeconds' | 'operations'>;

/** Describes the whole cluster as if it were a single database, for planning. */
function summaryOf(
  { test, name }: LoadedTest,
  client: RoleClient,
  roles: readonly DeclaredRole[],
  workload: Workload | undefined,
): DatabaseSummary {
  const serving = clientGroupOf(roles);
  const nodes = serving === undefined ? Object.keys(test.nodes).length : countOf(roles);
  const writeOrder = test.writeOrder ?? (test.protocol === 'raft' ? 'log' : undefined);
  const claim = { ...claimOf(test, workload), ...(writeOrder && { writeOrder }) };
  const notStarted =
    "Ordeal did not start this cluster, so it can inject only the test's own faults, unless the test has `hosts`";
  const readyMs = Math.max(readyMsOf(test), ...roles.map(({ server }) => readyMsOf(server)));
  // A test of nothing but a built-in database is a test of that database.
  const protocol = roles.length === 1 ? serving?.database?.protocol : undefined;
  return {
    operations: client.operations,
    status: client.status?.bind(client) ?? serving?.database?.status,
    ...(protocol !== undefined && { protocol }),
    ...(test.timeoutMs !== undefined && { timeoutMs: test.timeoutMs }),
    readySeconds: readyMs / 1000,
    name,
    summary: name,
    nodesDefault: nodes,
    ...((serving === undefined || serving.database !== undefined) && { nodesWith: () => nodes }),
    programs: roles.flatMap(({ server }) => server.programs),
    options: optionsOf(test),
    compare: () => Object.fromEntries((test.compare ?? []).map((option) => [option, test.options![option]!])),
    workloads: [
      test.workload === undefined ? customWorkloadName : choose('workload', workloads, test.workload).name,
    ],
    claim: () => claim,
    immune: Object.assign(
      serving === undefined ? Object.fromEntries(builtInFaults.map(({ kind }) => [kind, notStarted])) : {},
      ...roles.map(({ database }) => database?.immune),
    ) as NonNullable<Database['immune']>,
  };
}

function optionsOf({ options = {} }: TestDefinition): readonly Extract<OptionSpec, { type: 'choice' }>[] {
  return Object.entries(options).map(([name, choices]) => ({
    name,
    type: 'choice',
    choices,
    default: choices[0] ?? '',
    meaning: 'defined by the test',
  }));
}

function validateSize(roles: readonly DeclaredRole[], nodes: number): void {
  const [min, max] = [fixedCountOf(roles) + 1, runLimits.nodes[1]];
  if (nodes < min || nodes > max)
    throw new UsageError(`this test needs from ${min} to ${max} nodes across all its roles, not ${nodes}`);
}
