/**
 * Makes a follower miss a write. A copy shows only the last write of each key, and the workload's later writes cover most of
 * those that faults kept from a follower. So a leader that never sends a write again would be found only by luck.
 */
import type { NodeId } from '../../base/ids.ts';
import { message } from '../../contract/messages/index.ts';
import { openLink, type ClusterAction, type LinkRule } from '../../contract/runtime.ts';
import type { FinishedRun } from '../followUp.ts';
import type { RunnerOptions } from '../runnerOptions.ts';
import type { Waits } from '../waits.ts';
import { Probes } from './probes.ts';

/** Nothing else writes it. */
export const missedKey = 'probe999998';
const value = 899_999;
/** Unlike held messages, those of a reset connection do not arrive later. */
const cut: LinkRule = { ...openLink, mode: 'reset' };
/** The leader may wait for the follower's timeout before it responds. */
const pacesPerWrite = 4;
/** For the links to change, and for a leader that sends after it has responded. */
const pacesPerPause = 0.25;

/** Whether the run has partitions, and a leader that no other node can replace. */
export function canCutFollower({ config, stalls, lead }: RunnerOptions): boolean {
  if (config.failover !== 'fixed-leader' || config.nodes < 2) return false;
  // The scenario of a timed seed has only the faults that its schedule drew, and has to fail like the seed.
  if (stalls !== undefined && lead === undefined)
    return config.schedule.some(({ fault }) => fault === 'partition');
  return config.faults.includes('partition');
}

/** Cuts the node off, writes at the others, and reconnects it. Returns whether the write was acknowledged. */
export function* writeWithout(run: FinishedRun, absent: NodeId): Waits<boolean> {
  const { port, requests, profile, roster, progress } = run;
  const { watch, paceMs } = progress;
  const others = roster.nodes.filter((node) => node !== absent);
  const nextAction = () => ({ kind: 'write', key: missedKey, value }) as const;
  const probes = new Probes({ requests, profile, nextAction, name: 'missed write' });
  const timeoutMs = Math.ceil(pacesPerWrite * paceMs);

  port.perform(linksOf(absent, others, cut));
  yield* watch.until(() => false, pacesPerPause * paceMs);
  progress.otherWrites.push({ key: missedKey, first: value, last: value });
  for (const node of others) probes.send(node, timeoutMs, port.nowNs);
  yield* watch.until(() => probes.servedBy !== undefined || probes.errors.size === others.length, timeoutMs);
  yield* watch.until(() => false, pacesPerPause * paceMs);
  port.perform(linksOf(absent, others, openLink));
  if (probes.servedBy !== undefined) return true;
  const seconds = Math.ceil(timeoutMs / 1000);
  progress.caveats.push(message('catch-up-no-missed-write', { node: absent, seconds }));
  return false;
}

/** The actions that give this rule to the links between a node and the others of a group, in both directions. */
export function linksOf(node: NodeId, group: readonly NodeId[], rule: LinkRule): ClusterAction[] {
  const others = group.filter((other) => other !== node);
  return others.flatMap((other) => [
    { kind: 'link', from: other, to: node, rule },
    { kind: 'link', from: node, to: other, rule },
  ]);
}
