/** What a run leaves untested of its system's claim, and how to test it. It never affects the verdict. */
import { testsReferenceModel } from '../contract/config.ts';
import type { FailoverReport } from '../contract/failover.ts';
import { listOf, message, phrase, withCoded, type Phrase } from '../contract/messages/index.ts';
import type { Ledger, Results, Untested } from '../contract/results.ts';
import type { FaultKind } from '../contract/system.ts';
import { losesPower } from '../faults/disk.ts';
import { possibleAmong, usualFaults } from '../faults/index.ts';
import { witnessesOfFault, tookEffect } from './evidence/faults.ts';
import { leftOutFaults } from './evidence/links.ts';
import type { RunFacts } from './evidence/scene.ts';
import { givenUpBy } from './givenUp.ts';
import type { ModelDefaults } from './repro.ts';
import { withoutWarnings } from './withoutWarnings.ts';
import { badDiskFaults } from '../contract/diskTrouble.ts';

/** Each kind with the fault that tests it. A slow or lossy link does little that a partition does not. */
const kindFaults = {
  partitions: 'partition',
  crashes: 'kill',
  pauses: 'pause',
  disks: 'disk',
  clocks: 'clock',
  members: 'membership',
} as const satisfies Partial<Record<FaultKind, string>>;

/** The levels that only one kind of object can show, each with a workload that has such objects. */
const objectLevels = [
  { level: 'serializable', objects: 'transactions', workload: 'list-append' },
  { level: 'mutual-exclusion', objects: 'locks', workload: 'lock' },
  { level: 'never-oversold', objects: 'stock', workload: 'inventory' },
] as const;

/** The sizes at which majorities go wrong in different ways (campaign/sizes.ts). */
const majoritySizes = [3, 4, 5] as const;

/** The warnings that say the same as an entry. */
const repeatedBy: Readonly<Record<string, Untested['code']>> = {
  'syncs-untested': 'syncs',
  'syncs-left-out': 'faults',
};

type Run = Pick<RunFacts, 'config' | 'description' | 'defaultFaults'> & {
  readonly model?: ModelDefaults | undefined;
};
type Findings = Pick<Results, 'failover' | 'situations'> & {
  readonly guarantee: Pick<Results['guarantee'], 'instead'>;
};

/** For one run. A directed test claims nothing beyond its steps. */
export function untestedIn(run: Run, ledger: Ledger, findings: Findings): readonly Untested[] {
  if (run.config.test !== undefined) return [];
  return [
    ...givenUpLevel(run),
    ...untestedFailover(findings.failover, message('to-test-failover-by-default')),
    ...unclaimedFaults(run),
    // What a database can be given depends on its machine (engine/run.ts).
    ...(run.config.system === undefined ? untestedFaults(claimedFaults(run, ledger)) : []),
    ...untestedSituations(findings),
    ...(run.config.submission === undefined ? [] : untestedSizes(run)),
    ...untestedLevels(run, findings),
  ];
}

/** The part of that list which no choice of faults or of their timing changes. A campaign finds the rest over all its seeds. */
export function untestedBySettings(run: Run, findings: Findings): readonly Untested[] {
  const unchecked = Object.entries(findings.guarantee.instead ?? {}).flatMap(([level, checks]) =>
    checks.length === 0 && !needsOtherObjects(level) ? [level] : [],
  );
  return [
    ...givenUpLevel(run),
    ...unclaimedFaults(run),
    ...untestedSizes(run),
    ...untestedLevels(run, findings),
    ...(unchecked.length > 0 ? [entry('levels', unchecked.join(', '), message('to-test-levels'))] : []),
  ];
}

/** Whether only a workload with another kind of object can show this level. */
export function needsOtherObjects(level: string): boolean {
  return objectLevels.some((one) => one.level === level);
}

/** One entry for those of these faults that stand for a kind. */
export function untestedFaults(names: readonly string[]): readonly Untested[] {
  const faults = [...Object.values(kindFaults), ...badDiskFaults].filter((fault) => names.includes(fault));
  if (faults.length === 0) return [];
  const kinds = faults.map((fault) => message(`untested-${fault}`));
  return [entry('faults', listOf(kinds, 'and'), `--faults ${faults.join(',')}`)];
}

/** For a text that shows `untested`. The results must not have been translated yet. */
export function withoutUntestedWarnings<Shown extends Pick<Results, 'warnings' | 'coded' | 'untested'>>(
  results: Shown,
): Shown {
  const { untested = [] } = results;
  const told = Object.keys(repeatedBy).filter((code) =>
    untested.some((one) => one.code === repeatedBy[code]),
  );
  return withoutWarnings(results, told);
}

/** The faults that the system claims to survive and that could reach it, but of whose kind none took effect. */
function claimedFaults(run: Run, ledger: Ledger): readonly string[] {
  const { config, description } = run;
  const wasSeen = (fault: string): boolean =>
    witnessesOfFault(fault).every((witness) => witness in ledger) && tookEffect(fault, ledger);
  const claimed = description.survives.value ?? [];
  const missing = Object.entries(kindFaults).flatMap(([kind, fault]) => {
    // A power loss is also a crash.
    const isTested = wasSeen(fault) || (fault === 'kill' && wasSeen(kindFaults.disks));
    return claimed.some((one) => one === kind) && !isTested ? [fault] : [];
  });
  const badDisks = claimed.includes('bad-disks') ? badDiskFaults.filter((fault) => !wasSeen(fault)) : [];
  const leftOut = leftOutFaults(run, ledger);
  return possibleAmong(config.nodes, [...missing, ...badDisks]).filter(
    (fault) => !leftOut.includes(fault) && !isImpossible(fault, run),
  );
}

/** A usual fault is missing from the defaults only if the runtime cannot inject it. A warning then says what it needs. */
function isImpossible(fault: string, { description, defaultFaults }: Run): boolean {
  const claimsPowerLoss = description.durability.value === 'power-loss';
  return usualFaults(false, claimsPowerLoss).includes(fault) && defaultFaults?.includes(fault) === false;
}

/** The faults that a program gets only if its manifest claims to survive them. */
function unclaimedFaults({ config, description }: Run): readonly Untested[] {
  const { faults, nodes, submission } = config;
  const lacksSyncs = description.durability.value === 'crashes' && !faults.includes(kindFaults.disks);
  const lacksSkew =
    submission && !description.survives.value?.includes('clocks') && !faults.includes('clock');
  const syncs = description.durability.value === 'power-loss';
  const isDurable = syncs || description.durability.value === 'crashes';
  const lacksBadDisks = isDurable && !description.survives.value?.includes('bad-disks');
  const lacksFolders = syncs && submission !== undefined && submission.manifest.syncsFolders !== true;
  return [
    ...(lacksSyncs ? [entry('syncs', message('untested-disk'), message('to-test-syncs'))] : []),
    ...untestedFaults(lacksBadDisks ? badDiskFaults.filter((fault) => !faults.includes(fault)) : []),
    ...(lacksFolders ? [entry('syncs', message('untested-folders'), message('to-test-folders'))] : []),
    ...(lacksSkew && nodes > 1
      ? [entry('clocks', message('untested-clock'), message('to-test-clocks'))]
      : []),
  ];
}

/** A kill leaves unsynced writes in place, so a pass says nothing about the syncs of a program that keeps its data. */
export function syncWarnings({ config, description }: Run): readonly Phrase[] {
  const { value = 'nothing' } = description.durability;
  if (config.test !== undefined || losesPower(config.faults) || value === 'nothing') return [];
  return [value === 'power-loss' ? message('syncs-left-out') : message('syncs-untested')];
}

/** `byTiming` is the remedy if only the faults or their timing stood in the way. */
export function untestedFailover(
  failover: FailoverReport | undefined,
  byTiming: Phrase,
): readonly Untested[] {
  const reason = failover?.untested;
  // A system with a fixed leader claims no failover, and one that kept its leader was tested.
  if (reason === undefined || ['fixed-leader', 'kept', 'kept-keys'].includes(reason)) return [];
  const how =
    reason === 'one-writer' || reason === 'no-leader' ? message(`to-test-failover-${reason}`) : byTiming;
  return [entry('failover', message('untested-failover'), how)];
}

/** One entry for all that did not arise, with the remedy for each thing that stood in their way. */
function untestedSituations({ situations = {} }: Findings): readonly Untested[] {
  const planned = Object.values(situations);
  const missing = planned.filter(({ arose }) => arose === 0);
  if (missing.length === 0) return [];
  const unfinished = missing.filter(({ tried, isCutShort }) => tried === 0 || isCutShort);
  // Every situation that can arise has its first turn before any has its second (run/situations/player.ts).
  const hadTime = planned.some(({ tried }) => tried > 1);
  const remedies = [
    ...(unfinished.some(({ isCutShort }) => isCutShort || !hadTime) ? [message('to-test-situations')] : []),
    ...(unfinished.length < missing.length ? [message('to-test-missed-situations')] : []),
    ...(situations['behind-snapshot']?.tried === 0 ? [message('to-test-snapshots')] : []),
  ];
  const what = message('untested-situations', { count: missing.length, planned: planned.length });
  // An edited schedule may lack a fault that a situation needs.
  const how = remedies.length > 0 ? listOf(remedies, 'and') : message('to-test-failover-by-default');
  return [entry('situations', what, how)];
}

/** A campaign keeps the entry only if all its seeds have the same one, and so the same size. */
function untestedSizes({ config: { nodes, submission }, description }: Run): readonly Untested[] {
  if (description.leadership.value !== 'elected') return [];
  const others = majoritySizes.filter((size) => size !== nodes);
  const { ports, processes } = submission?.manifest ?? {};
  const flags = others.map((size) => `--nodes ${size}`);
  const how = (ports ?? processes) === undefined ? listOf(flags, 'or') : message('to-test-fixed-sizes');
  return [entry('sizes', message('untested-sizes', { sizes: listOf(others.map(String), 'and') }), how)];
}

/** A program inherits the claim of its model, but need not have the model's other kinds of object. */
function untestedLevels({ config }: Run, { guarantee }: Findings): readonly Untested[] {
  const missing = objectLevels.filter(({ level }) => guarantee.instead?.[level]?.length === 0);
  if (missing.length === 0 || !testsReferenceModel(config)) return [];
  const kinds = missing.map(({ objects }) => message(`untested-${objects}`));
  const names = missing.map(({ workload }) => workload);
  return [entry('levels', listOf(kinds, 'and'), phrase`--workload ${listOf(names, 'or')}`)];
}

function givenUpLevel({ config, model }: Run): readonly Untested[] {
  const level = givenUpBy(config, model);
  if (level === undefined) return [];
  return [entry('levels', message('untested-given-up', { level }), `--guarantee ${level}`)];
}

function entry(code: Untested['code'], what: Phrase, how: Phrase): Untested {
  return withCoded({ code, what, how });
}
