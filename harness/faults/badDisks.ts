/**
 * Disks that fail while their machine runs: Rebello et al., "Can Applications Recover from fsync Failures?" (ATC 2020), and Ganesan et
 * al., "Redundancy Does Not Imply Fault Tolerance" (FAST 2017). contract/diskTrouble.ts says what a node meets.
 *
 *   start |== calls fail ==|== they succeed again ==| the machine restarts on a sound disk
 *
 * Until that restart the node may exit, refuse requests or refuse to start. Afterwards it must work as after any power loss.
 * The second half lets a node that has ignored the failure build on it.
 */
import type { NodeId } from '../base/ids.ts';
import type { Prng } from '../base/prng.ts';
import { corruptions, failingCalls, type DiskTrouble } from '../contract/diskTrouble.ts';
import { message } from '../contract/messages/index.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import {
  MalformedEntry,
  type ClusterView,
  type Fault,
  type FaultEffect,
  type GenerateOptions,
  type Unavailable,
} from './fault.ts';
import { choiceOf, namedNodes, pickWeighted, resolveTarget, targets } from './targets.ts';

/** Smaller clusters cannot lose a node. */
const redundantNodesMin = 3;

const common = {
  kind: 'bad-disks',
  simulated: 'never',
  lasts: { min: 0.4, max: 0.9 },
} as const satisfies Partial<Fault>;

export const diskError: Fault = {
  ...common,
  name: 'disk-error',
  meaning: 'syncs, writes or reads fail with EIO; what a failed sync covered is gone after the next restart',
  evidence: ['call-failed'],
  plot: { color: '#8a5a00', label: 'disk-error' },
  defaults: { call: 'sync' },
  generate: (prng, options) => ({
    nodes: victimAmong(options, prng),
    call: pickWeighted(prng, { sync: 3, write: 1, read: 1 }),
  }),
  effect(params, view, prng) {
    const call = choiceOf(params, 'call', failingCalls);
    return effectOf({ kind: 'error', call }, call, { params, view, prng });
  },
};

export const diskFull: Fault = {
  ...common,
  name: 'disk-full',
  meaning: 'a write comes up short, and later ones fail with ENOSPC',
  evidence: ['space-exhausted'],
  plot: { color: '#a8763e', label: 'disk-full' },
  generate: (prng, options) => ({ nodes: victimAmong(options, prng) }),
  effect: (params, view, prng) => effectOf({ kind: 'full' }, 'ENOSPC', { params, view, prng }),
};

export const corrupt: Fault = {
  ...common,
  name: 'corrupt',
  meaning:
    'while a node is down, a file that it had synced gets a flipped bit or a zeroed block, or loses its end',
  evidence: ['data-corrupted'],
  plot: { color: '#7a1f3d', label: 'corrupt' },
  defaults: { how: 'flip', files: '*' },
  generate(prng, options) {
    const sparesEnd = options.nodes.length < redundantNodesMin || options.expendable?.haveCopies === false;
    const nodes = victimAmong(options, prng);
    const how = prng.pick(corruptions.filter((one) => one !== 'truncate' || !sparesEnd));
    return { nodes, files: '*', how, ...(sparesEnd && { sparesEnd }) };
  },
  effect(params, view, prng) {
    const how = choiceOf(params, 'how', corruptions);
    const { files } = params;
    if (typeof files !== 'string')
      throw new MalformedEntry('the parameter "files" of a fault must be a pattern such as "*.wal"');
    const sparesEnd =
      view.nodes.length < redundantNodesMin || (params['sparesEnd'] === true && how !== 'truncate');
    if (sparesEnd && how === 'truncate') return { unavailable: message('no-end-to-lose').text };
    return effectOf({ kind: 'corrupt', how, files, sparesEnd }, how, { params, view, prng });
  },
};

/** Always one of the same minority, since a node may never get back what it has lost. */
function victimAmong({ nodes, expendable }: GenerateOptions, prng: Prng): readonly NodeId[] {
  return [prng.pick(expendable?.nodes ?? nodes.slice(0, Math.max(1, Math.floor((nodes.length - 1) / 2))))];
}

interface Start {
  readonly params: ScheduleEntry['params'];
  readonly view: ClusterView;
  readonly prng: Prng;
}

function effectOf(
  trouble: DiskTrouble,
  mode: string,
  { params, view, prng }: Start,
): FaultEffect | Unavailable {
  const named = namedNodes(params, view);
  const target = named === null ? choiceOf(params, 'target', targets) : 'named';
  const nodes = target === 'named' ? named! : resolveTarget(target, view, prng);
  if ('unavailable' in nodes) return nodes;
  return { disks: nodes.map((node) => ({ node, trouble })), resolved: { target, nodes, mode } };
}

const over: DiskTrouble = { kind: 'over' };

/** When calls stop failing. Infinite for other faults, and for an entry that lasts until it is stopped. */
export function recoveryMsOf({ disks }: FaultEffect, startMs: number, endMs: number): number {
  return disks === undefined ? Infinity : Math.ceil((startMs + endMs) / 2);
}

/** The effect from then on. */
export function recovered(effect: FaultEffect): FaultEffect {
  return { ...effect, disks: effect.disks!.map(({ node }) => ({ node, trouble: over })) };
}
