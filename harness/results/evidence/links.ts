/**
 * The evidence that network faults could reach what the nodes tell each other. One cut may meet no message, and some nodes
 * have nothing to exchange. But if nodes share data and no link ever carried anything, the data went another way. So may any
 * data, if a node was seen to connect to another around their link, or if that could have been missed and no fault met a message.
 */
import { nodeOf } from '../../checkers/objects/rows.ts';
import type { RunConfig } from '../../contract/config.ts';
import type { Observed } from '../../contract/evidence.ts';
import type { FaultEvent } from '../../contract/faultEvent.ts';
import type { Guarantee } from '../../contract/guarantee.ts';
import { message, withCoded, type Phrase } from '../../contract/messages/index.ts';
import type { Gap, Ledger, Sighting } from '../../contract/results.ts';
import type { History } from '../../history/columns/history.ts';
import { okOutcome } from '../../history/columns/operations.ts';
import { refusesConnections } from '../../contract/runtime.ts';
import { implies } from '../../verdict/levels.ts';
import { crossingIn } from './crossings.ts';
import { faultsNeeding, injectedFaults, tookEffect, witnessesOfFault } from './faults.ts';
import { seenUnless } from './ledger.ts';
import type { RunFacts, RunScene } from './scene.ts';

/** Nodes that know nothing of each other cannot keep these, or any stronger level. */
const sharingLevels: readonly Guarantee[] = ['convergence', 'regular', 'sequential', 'snapshot-isolation'];
const unsharedSpecs: readonly string[] = ['echo', 'unique-ids'];

/** O(1) if the links were used, and otherwise linear in the size of the history. */
export function linkSightings(scene: RunScene): readonly Sighting[] {
  const { observed, config, defaultFaults = [] } = scene.run;
  // A Maelstrom program may share everything through the services, which no fault cuts off.
  if (observed === undefined || config.maelstrom !== undefined) return [];
  const faults = faultsNeeding('links-used', scene.events);
  const text = whyUnreached(scene, observed, faults.join(', '));
  if (text === undefined) return seenUnless(undefined);
  const otherwise: Gap = withCoded({ code: 'no-fault', text, faults });
  const isLeftOut = faults.every((fault) => defaultFaults.includes(fault));
  return [{ seen: 0, due: isLeftOut ? 0 : 1, otherwise }];
}

function whyUnreached(scene: RunScene, observed: Observed, faults: string): Phrase | undefined {
  const { linkMessages, hasListedLinks = false } = observed;
  const avoided = whyAvoided(observed, faults);
  if (avoided !== undefined) return avoided;
  const unproven = whyUnproven(scene.run, scene.events, faults);
  if ((linkMessages > 0 && unproven === undefined) || !sharesData(scene, hasListedLinks)) return undefined;
  return unproven ?? (hasListedLinks ? message('no-packet-dropped') : message('links-bypassed', { faults }));
}

/** Set if the nodes were seen to have a way around their links. */
export function whyAvoided(observed: RunFacts['observed'], faults: string): Phrase | undefined {
  if (observed?.bypass !== undefined) return message('links-avoided', { faults, ...observed.bypass });
  return observed?.usesDatagrams && message('links-lack-datagrams', { faults });
}

/** Set if the links were used, but never during a fault, and another way could have been missed. */
function whyUnproven(run: RunFacts, events: readonly FaultEvent[], faults: string): Phrase | undefined {
  const { mayBypassLinks = false, linkMessages = 0 } = run.observed ?? {};
  const isUnproven = mayBypassLinks && linkMessages > 0 && metNoMessage(run, events);
  return isUnproven ? message('links-unproven', { faults }) : undefined;
}

function metNoMessage({ linkCounts }: RunFacts, events: readonly FaultEvent[]): boolean {
  if (linkCounts === undefined || faultsNeeding('links-used', events).length === 0) return false;
  // The kernel refuses connections for a link, which therefore cannot count them.
  if (events.some((event) => event.kind === 'start' && refusesConnections(event))) return false;
  return Object.entries(linkCounts).every(([name, count]) => name === 'messages-passed' || count === 0);
}

/** Whether a cut may have separated nothing: no link carried a message, or the nodes had a way around them. */
export function bypassesLinks(observed: RunFacts['observed']): boolean {
  return observed?.linkMessages === 0 || observed?.bypass !== undefined || observed?.usesDatagrams === true;
}

/** The default faults that cannot apply: the nodes have no links, or do not use them. */
export function leftOutFaults(
  { config, defaultFaults = [] }: Pick<RunFacts, 'config' | 'defaultFaults'>,
  ledger: Ledger,
): readonly string[] {
  const isBypassed = ledger['links-used']?.some(({ seen }) => seen === 0) === true;
  return defaultFaults.filter(
    (fault) =>
      !config.faults.includes(fault) || (isBypassed && witnessesOfFault(fault).includes('links-used')),
  );
}

/** Names the faults that were left out, and those that count although they met no message, or may have missed some. */
export function linkWarnings(
  run: RunFacts,
  events: readonly FaultEvent[],
  ledger: Ledger,
): readonly Phrase[] {
  const leftOut = leftOutFaults(run, ledger);
  if (leftOut.length > 0) {
    const why = whyAvoided(run.observed, leftOut.join(', ')) ?? whyUnproven(run, events, leftOut.join(', '));
    if (why !== undefined) return [why];
    const injected = injectedFaults(events);
    const code = leftOut.some((fault) => injected.has(fault)) ? 'faults-not-counted' : 'faults-left-out';
    const warning = message(code, { faults: leftOut.join(', ') });
    const mayBeMislisted = run.observed?.hasListedLinks === true && !tookEffect('partition', ledger);
    return mayBeMislisted ? [warning, message('no-packet-dropped')] : [warning];
  }
  if (run.linkCounts === undefined) return [];
  const faults = faultsNeeding('links-used', events).filter((fault) => tookEffect(fault, ledger));
  if (faults.length === 0) return [];
  const named = { faults: faults.join(', ') };
  if (metNoMessage(run, events)) return [message('links-unaffected', named)];
  return run.observed?.mayBypassLinks === true ? [message('only-given-addresses', named)] : [];
}

/** What goes through a shared folder need not be a value, so the history may not show it. */
export function sharedFolderWarnings(config: RunConfig, events: readonly FaultEvent[]): readonly Phrase[] {
  const isShared = config.submission?.manifest.sharedFolder === true;
  return isShared && faultsNeeding('links-used', events).length > 0 ? [message('shared-folder')] : [];
}

/** If the listed addresses are wrong, a leader that serves every client may still replicate unseen. */
function sharesData(scene: RunScene, hasListedLinks: boolean): boolean {
  const { plan, history, spec } = scene;
  if (spec !== undefined && unsharedSpecs.includes(spec.name)) return false;
  const isClaimed = plan.levels.some((level) => sharingLevels.some((weaker) => implies(level, weaker)));
  if (isClaimed && (hasListedLinks || hasSharedKey(history, plan.observers))) return true;
  // Links that carried nothing were as good as cut for the whole run.
  return crossingIn(scene, [{ first: 0, end: history.length, reachOf: (node) => [node] }]) !== undefined;
}

/** Whether a key was updated, and was served by several nodes. */
function hasSharedKey(history: History, observers: readonly string[]): boolean {
  const { f, key, outcome, length } = history.operations;
  const servers = new Map<number, Set<number>>();
  const updated = new Set<number>();
  for (let row = 0; row < length; row++) {
    if (outcome[row] !== okOutcome) continue;
    servers.set(key[row]!, (servers.get(key[row]!) ?? new Set<number>()).add(nodeOf(history, row)));
    if (!observers.includes(history.events.fNames.get(f[row]!))) updated.add(key[row]!);
  }
  return [...updated].some((id) => servers.get(id)!.size > 1);
}
