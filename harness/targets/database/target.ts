/** `--system redis`: a database in the place of a model. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { FaultKind } from '../../../nodes/kernel/model.ts';
import { clientProfileOf } from '../../client/profiles/index.ts';
import type { NetworkKind } from '../../contract/config.ts';
import { UsageError } from '../../contract/exit.ts';
import { faultNamed, survivedBy } from '../../faults/index.ts';
import { lackingForFaketime } from '../../runtime/process/faketime.ts';
import { whyNoNamespaces } from '../../runtime/netns/machine.ts';
import { isInWorld } from '../../runtime/netns/world.ts';
import { systemOf, whyImmune } from './asSystem.ts';
import type { Database } from './database.ts';
import { databaseOf, databases } from './index.ts';
import { installLine, versionOf } from './installed.ts';
import { choose } from '../../contract/choice.ts';
import type { PlanFlags } from '../../cli/jepsen/planFlags.ts';
import { networkOf, planFor, type Plan, type Started } from '../../engine/plan.ts';
import { movesClocks } from '../submission/target.ts';
import type { Tested } from '../systemUnderTest.ts';

interface DatabaseFlags extends PlanFlags {
  readonly submission?: string;
  readonly test?: string;
}

/** Servers take longer than our nodes to start, and to find each other again. */
const timings = { performTimeoutMs: 15_000, recoveryTimeoutMs: 15_000 };

/** How nodes of a database reach each other: as somebody has chosen, else so that they can be cut off, if that works here. */
export function databaseNetwork(chosen: string | undefined): NetworkKind {
  if (chosen === 'links')
    throw new UsageError(
      'databases tell others their address, so --network links is not for them: there are netns and loopback',
    );
  if (chosen !== undefined) return chosen === 'loopback' ? 'loopback' : 'netns';
  return isInWorld() || whyNoNamespaces() === null ? 'netns' : 'loopback';
}

/** Throws UsageError for one that there is not, or that is not installed. */
function databaseNamed(given: string): Database {
  const database = databaseOf(given);
  if (database === undefined) return choose('system', databases, given);
  const line = installLine(database);
  if (line !== null) throw new UsageError(`${database.name} is not installed: ${line}`);
  return database;
}

/** As `planRun`, of a database. */
export function planDatabase(given: string, flags: DatabaseFlags): Plan {
  refuseFlags(flags);
  const database = databaseNamed(given);
  const tested = testedDatabase(database, given, networkOf(flags));
  const plan = planFor(tested, flags);
  const { config } = plan;
  const start = async (folder: string, signal: AbortSignal): Promise<Started> => {
    const { startDatabase } = await import('./start.ts');
    return startDatabase({ database, config, folder, signal, movesClocks: movesClocks(config.faults) });
  };
  const model = { ...plan.model, claim: () => database.claim(config.options, config.workload) };
  return { ...plan, model, others: { timings, start } };
}

function testedDatabase(database: Database, given: string, network: NetworkKind): Tested {
  const model = systemOf(database, network);
  const isSomebodys = existsSync(given) && !databases.includes(database);
  return {
    model,
    bug: null,
    offering: model,
    profileOf: (options) => clientProfileOf(model, options),
    survived: (options) =>
      survivedBy(model, options).filter((name) => !movesClocks([name]) || lackingForFaketime().length === 0),
    refuseFaults: (faults) => refuseFaults(database, faults, network),
    nodesWith: (options) => database.nodesWith?.(options),
    judged: (workload, options) => database.judged?.(workload, options) ?? null,
    // A cut swallows what is sent, and it is sent again.
    played: (schedule) =>
      schedule.map((entry) =>
        entry.fault === 'partition' ? { ...entry, params: { ...entry.params, mode: 'hold' } } : entry,
      ),
    named: (options, workload) => ({
      system: {
        given: isSomebodys ? resolve(given) : database.name,
        version: versionOf(database),
        claim: database.claim(options, workload),
      },
    }),
  };
}

/** What deserves to be known of every run on such a network. */
export function networkWarnings(network: NetworkKind): readonly string[] {
  if (network !== 'loopback') return [];
  return [
    `nodes had addresses on the loopback interface, so nothing between them could be cut; that takes --network netns${reason()}`,
  ];
}

function reason(): string {
  const why = whyNoNamespaces();
  return why === null ? '' : `, which does not work here: ${why}`;
}

function refuseFlags({ model, submission, test, bug, sandbox, latency }: DatabaseFlags): void {
  const wrong = [
    ...(model === undefined ? [] : ['--model: give one of them']),
    ...(submission === undefined ? [] : ['--submission: give one of them']),
    ...(test === undefined ? [] : ['--test: directed tests are made for models']),
    ...(bug === undefined ? [] : ['--bug: a mistake is planted in a reference model']),
    ...(sandbox === true ? ['--sandbox: databases need more of this machine than it shows'] : []),
    ...(latency === undefined ? [] : ['--latency: it takes links, and databases have none']),
  ];
  if (wrong.length > 0) throw new UsageError(`--system excludes ${wrong.join('; ')}`);
}

function refuseFaults(database: Database, faults: readonly string[], network: NetworkKind): void {
  const whyNot = (name: string): string | undefined =>
    whyImmune(database, network, faultNamed(name)?.kind as FaultKind);
  const impossible = faults.filter((name) => whyNot(name) !== undefined);
  if (impossible.length > 0)
    throw new UsageError(
      impossible
        .map((name) => `${name} cannot be injected into ${database.name}: ${whyNot(name)}`)
        .join('; '),
    );
  const lacking = lackingForFaketime();
  if (movesClocks(faults) && lacking.length > 0)
    throw new UsageError(`the fault clock needs ${lacking.join(', ')} to move the clocks of a database`);
}
