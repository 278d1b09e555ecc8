/** `--system redis`: a real database. Users' definitions and tests build on this, in ../custom. */
import { apiProfileOf } from '../../client/profiles/index.ts';
import { UsageError } from '../../contract/exit.ts';
import { functionNamed } from '../../contract/functionName.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { RunSettings } from '../../contract/runOptions.ts';
import { clientTimings, timingsDefault, type RunTimings } from '../../run/runnerOptions.ts';
import { whyNoNamespaces } from '../../runtime/netns/machine.ts';
import { memberHooksOf, readyMsOf, type Deployment } from '../deployment/deployment.ts';
import { startDeployment } from '../deployment/start.ts';
import { databaseNetwork } from '../networks.ts';
import type { SystemUnderTest } from '../systemUnderTest.ts';
import { accessOf, systemOf, type DatabaseSummary } from './asSystem.ts';
import type { Database } from './database.ts';
import { whyNotInstalled, versionOf } from './installed.ts';
import { databaseDeployment } from './deployment.ts';

const excluded = {
  model: 'test one system at a time',
  submission: 'test one system at a time',
  test: 'the built-in directed tests do not support databases, but a function of your own does (FILE:NAME)',
  bug: 'only reference models have planted bugs',
  sandbox: 'databases cannot run in the sandbox',
} as const;

export function rejectConflicts(settings: RunSettings): void {
  const conflicts = Object.entries(excluded)
    .filter(([flag]) => (settings[flag as keyof typeof excluded] ?? false) !== false)
    .filter(([flag]) => flag !== 'test' || functionNamed(settings.test) === undefined)
    .map(([flag, why]) => `--${flag}: ${why}`);
  if (conflicts.length > 0) throw new UsageError(`--system cannot be used with ${conflicts.join('; ')}`);
}

/** `given` is the `--system` argument that selects this database. */
export function databaseTarget(database: Database, given: string, settings: RunSettings): SystemUnderTest {
  return {
    ...summaryTarget(database, given, settings, (nodes) => databaseDeployment(database, nodes, {})),
    start: (config, context) =>
      startDeployment(databaseDeployment(database, config.nodes, config.options), config, context),
  };
}

/** The parts of a target that databases and users' tests share. */
export function summaryTarget(
  database: DatabaseSummary,
  given: string,
  settings: RunSettings,
  deploymentAt: (nodes: number) => Deployment,
): Omit<SystemUnderTest, 'start'> {
  rejectConflicts(settings);
  const install = whyNotInstalled(database);
  if (install !== null) throw new UsageError(message('database-missing', { name: database.name, install }));
  const timings = timingsOf(database);
  const network = databaseNetwork(settings);
  if (settings.latency !== undefined && network !== 'netns')
    throw new UsageError(message('latency-needs-netns', { unavailable: unavailable() }));
  const model = { ...systemOf(database), memberHooks: memberHooksOf(deploymentAt, readyMsOf(database)) };
  return {
    model,
    baseModel: model,
    settings,
    network,
    access: accessOf(database),
    startupMs: Math.max(timings.performTimeoutMs, timings.finalReadsTimeoutMs),
    profile: (options) => apiProfileOf(model, options),
    requiredNodes: (options) => database.nodesWith?.(options),
    compared: database.compare,
    claimFor: (options, workload) => database.claim(options, workload),
    defaultGuarantee: (options, workload) => database.judged?.(workload, options) ?? null,
    describe: (options, workload) => ({
      system: {
        given,
        version: versionOf(database),
        claim: database.claim(options, workload),
      },
    }),
    runnerOptions: () => ({ timings }),
    warnings: () => (network === 'loopback' ? [loopbackWarning()] : []),
  };
}

/** Servers take longer than the reference nodes to start and to rejoin. */
function timingsOf(database: DatabaseSummary): RunTimings {
  const { timeoutMs = timingsDefault.attemptTimeoutMs } = database;
  const scale = Math.max(1, timeoutMs / timingsDefault.attemptTimeoutMs);
  return {
    ...timingsDefault,
    ...clientTimings(timeoutMs),
    // A restart must reach its own deadline first, since only then is it known why it failed.
    performTimeoutMs: Math.max(scale * 15_000, timingsDefault.performTimeoutMs + readyMsOf(database)),
    // Enough to give up on `leave`, to wait for its last call, and then to `join`.
    membersTimeoutMs: 3 * readyMsOf(database),
    recoveryTimeoutMs: scale * 15_000,
  };
}

function unavailable(): Phrase {
  const why = whyNoNamespaces();
  return why === null ? '' : message('unavailable-here', { why });
}

function loopbackWarning(): Phrase {
  return message('on-loopback', { unavailable: unavailable() });
}
