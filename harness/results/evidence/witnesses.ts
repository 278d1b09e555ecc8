/** How each witness is observed. */
import type { Effect, Need, Witness } from '../../contract/evidence.ts';
import { withCoded } from '../../contract/messages/index.ts';
import type { Gap, Sighting } from '../../contract/results.ts';
import { searchName } from '../../contract/statement.ts';
import { claimsToSurvive } from '../../faults/survival.ts';
import { separationSightings } from './crossings.ts';
import { diskGap } from './disks.ts';
import { doubtGap } from './doubts.ts';
import { exitGap } from './exits.ts';
import { failoverDueMin, failoverSightings } from './failover.ts';
import { effectSightings, faultGap, idleFaults, injectedFaults } from './faults.ts';
import { finalGap } from './finals.ts';
import { seenUnless } from './ledger.ts';
import { linkSightings } from './links.ts';
import { memberSightings } from './members.ts';
import { replicaGap, usableReads } from './reads.ts';
import { restartGap } from './restarts.ts';
import type { RunScene, Scene } from './scene.ts';
import { serviceSightings } from './service.ts';
import { hangGap, silenceGap } from './silentNodes.ts';
import { situationGap } from './situation.ts';
import { kindGap, roleGap, stats } from './successes.ts';
import { updateSightings } from './updates.ts';
import { writeGap } from './writes.ts';

interface Observer extends Pick<Need, 'dueMin'> {
  /** Empty if the witness does not apply. */
  readonly observe: (scene: Scene) => readonly Sighting[];
  /** One seed may lack it by chance, so a campaign needs it only of all its seeds together. */
  readonly isPooled?: true;
}

/** Causes come before their effects, because the first gap becomes the headline. */
export const observers: Readonly<Record<Witness, Observer>> = {
  end: onceInRun(endGap),
  restart: onceInRun(({ history, events }) => restartGap(history, events)),
  'member-changed': inRun(memberSightings),
  response: onceInRun(responseGap),
  'stayed-up': onceInRun(exitGap),
  success: { observe: (scene) => seenUnless(successGap(scene)) },
  service: inRun(serviceSightings),
  'update-seen': { observe: updateSightings, isPooled: true },
  'final-read': onceInRun(({ history, events, spec }) => finalGap(history, events, spec)),
  // A lagging replica may word a missing key in a way of its own.
  'usable-read': { ...inRun(usableReads), isPooled: true, dueMin: 3 },
  'recovery-write': onceInRun(({ history, events, plan }) => writeGap(history, events, plan.observers)),
  'replica-read': { observe: (scene) => seenUnless(replicaGap(scene)) },
  situation: onceInRun(({ events }) => situationGap(events)),
  'node-down': ofEffect('node-down'),
  'node-paused': ofEffect('node-paused'),
  'power-lost': ofEffect('power-lost'),
  // A node need not touch its disk during one short fault.
  'call-failed': { ...ofEffect('call-failed'), isPooled: true },
  'space-exhausted': { ...ofEffect('space-exhausted'), isPooled: true },
  'data-corrupted': { ...ofEffect('data-corrupted'), isPooled: true },
  'clock-shifted': ofEffect('clock-shifted'),
  'link-cut': ofEffect('link-cut'),
  'link-slowed': ofEffect('link-slowed'),
  'link-flaky': ofEffect('link-flaky'),
  'links-used': inRun(linkSightings),
  separation: inRun(separationSightings),
  fault: onceInRun((scene) => faultGap(scene.events, scene.run.config.faults, idleFaults(scene))),
  'data-reached': onceInRun(({ events }) => diskGap(events)),
  failover: { ...inRun(failoverSightings), isPooled: true, dueMin: failoverDueMin },
  settled: onceInRun(doubtGap),
};

export const witnesses = Object.keys(observers) as readonly Witness[];

export function needOf(witness: Witness): Need {
  const { dueMin = 1 } = observers[witness];
  return { witness, dueMin };
}

/** What a run needs, whatever its faults and checkers are. */
export function witnessesOfRun({ run, events }: Scene): readonly Witness[] {
  if (run === undefined) return [];
  if (run.workload?.isTestFunction) return ['end', 'restart'];
  const needed: Witness[] = ['end', 'response', 'situation', 'failover', 'settled'];
  // A campaign counts each fault by itself (campaign.ts).
  if (!run.inCampaign) needed.push('fault');
  const mustRecover = [...injectedFaults(events)].every((fault) => claimsToSurvive(run, fault));
  if (mustRecover) needed.push('restart', 'recovery-write');
  // The steps of a directed test say what must be served.
  const { test } = run.config;
  if (test === undefined) needed.push('service');
  if (mustRecover && (test === undefined || test === searchName)) needed.push('stayed-up');
  return needed;
}

/** For a witness that another tool's history cannot have. */
function inRun(observe: (scene: RunScene) => readonly Sighting[]): Observer {
  return { observe: ({ run, ...scene }) => (run === undefined ? [] : observe({ ...scene, run })) };
}

function onceInRun(gapOf: (scene: RunScene) => Gap | undefined): Observer {
  return inRun((scene) => seenUnless(gapOf(scene)));
}

function ofEffect(effect: Effect): Observer {
  return inRun((scene) => effectSightings(scene, effect));
}

function responseGap(scene: RunScene): Gap | undefined {
  return silenceGap(scene.history, scene.events, scene.run.observed?.lastResponses) ?? hangGap(scene);
}

function endGap({ run: { abandoned } }: RunScene): Gap | undefined {
  return abandoned === undefined ? undefined : withCoded({ code: 'no-end', text: abandoned });
}

/** A workload needs every operation that it generates. Another tool's history may have incidental ones. */
function successGap({ plan, history, rejected }: Scene): Gap | undefined {
  return plan.always.includes(stats) ? kindGap(history, rejected) : roleGap(history, plan);
}
