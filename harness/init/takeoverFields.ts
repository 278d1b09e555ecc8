/** Turns a measured takeover into the fields of the manifest that state it. Pure. */
import { absenceLimits } from '../contract/absence.ts';
import type { Mapped } from '../contract/initTrial.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import { ordinaryPace, paceSecondsMax } from '../contract/pace.ts';
import type { Manifest } from '../contract/submission.ts';
import { nodesDefault } from '../targets/submission/asModel.ts';
import type { Draft } from './draft.ts';

export interface TakeoverFields {
  readonly fields: Pick<Manifest, 'options' | 'pace' | 'random'>;
  readonly notes: readonly Phrase[];
  /** Another node accepted writes in place of the only one that had. */
  readonly isReplaced: boolean;
}

/** False if the manifest states it already. A grading measures the pace by itself, and its rubric has the claim. */
export function isTakeoverOpen({ manifest: { options, pace, random }, settings }: Draft): boolean {
  return (
    (options?.['failover'] ?? pace?.failoverSeconds ?? random?.needs ?? settings.description) === undefined
  );
}

export function takeoverFields(
  manifest: Manifest,
  { takeover, writers }: Pick<Mapped, 'takeover' | 'writers'>,
): TakeoverFields {
  if (takeover === undefined) return { fields: {}, notes: [], isReplaced: false };
  const { model, options, pace, nodes = nodesDefault, proxy, clients } = manifest;
  const { servedMs, needed, heir, wereSilent = false } = takeover;
  // Where several nodes accept writes, a follower may merely keep them to itself. A proxy hides who accepts them.
  const hadSoleWriter = writers.length === 1 && (proxy === undefined || clients === 'nodes');
  const isReplaced = hadSoleWriter && servedMs.length > 0;
  const hasOption = model === 'leader-follower';
  // The option demands a takeover whichever node is away.
  const takesOver = hasOption && isReplaced && servedMs.length === nodes;
  const isRuledOut = needed !== undefined && heir === undefined && !wereSilent;
  const node = `n${needed}`;
  const isFixed = hasOption && isRuledOut && needed === 1 && servedMs.length === 0;
  // Raft claims to do without any node, and a run must find out that it does not.
  const isNeeded = isRuledOut && !isFixed && !isReplaced && model !== 'raft';
  const longestMs = Math.max(0, ...servedMs);
  const isSlow = longestMs > 1000 * ordinaryPace.failoverSeconds;
  const isQuick = !isSlow && !takesOver && servedMs.length === nodes;
  const failoverSeconds = Math.min(paceSecondsMax, Math.ceil(longestMs / 1000));
  const seconds = absenceLimits.usualMs / 1000;
  return {
    fields: {
      ...((takesOver || isFixed) && {
        options: { ...options, failover: takesOver ? 'highest-log' : 'none' },
      }),
      ...(isNeeded && { random: { ...manifest.random, needs: [node] } }),
      ...(isSlow && { pace: { ...pace, failoverSeconds } }),
    },
    notes: [
      ...(takesOver ? [message('init.takes-over')] : []),
      ...(isFixed ? [message('init.fixed-leader', { seconds })] : []),
      ...(isRuledOut && !isFixed ? [message('init.node-needed', { node, seconds })] : []),
      ...(heir === undefined ? [] : [message('init.opens-port', { node, heir: `n${heir}` })]),
      ...(wereSilent ? [message('init.takeover-untold', { node })] : []),
      ...(isQuick ? [message('init.serves-without-each')] : []),
      ...(isSlow ? [message('init.slow-takeover', { seconds: failoverSeconds })] : []),
    ],
    isReplaced,
  };
}
