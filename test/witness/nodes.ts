/** What witnesses can tell about their processes, clocks and files, and about which nodes a fault chose. */
import assert from 'node:assert/strict';
import { fieldsOf } from '../../harness/base/json.ts';
import {
  assertEach,
  assertNone,
  namesIn,
  type Check,
  type Episode,
  type Note,
  type Process,
  type Span,
} from './episode.ts';

const hit = (episode: Episode): readonly Process[] =>
  episode.run.processes.filter(({ node }) => episode.targets.includes(node));
const spared = (episode: Episode): readonly Process[] =>
  episode.run.processes.filter(({ node }) => !episode.targets.includes(node));

/** The history names the nodes that the parameters ask for. The leader is always n1, and the proxy is the last. */
export const rightNodes: Check = ({ params, claimed, targets, run: { nodes } }) => {
  const { target, role, shape, between } = params;
  const half = nodes.length / 2;
  for (const name of ['nodes', 'from', 'to'])
    if (name in params) assert.deepEqual(claimed[name], params[name]);
  if (role === 'proxy') assert.deepEqual(targets, nodes.slice(-1));
  else if (between !== undefined)
    assert.deepEqual(
      [claimed['from'], claimed['to'], claimed['direction']],
      [nodes.slice(-1), nodes.slice(0, -1), 'both'],
    );
  else if (target === 'leader' || shape === 'isolate-leader') assert.deepEqual(targets, ['n1']);
  else if (target === 'all') assert.deepEqual(targets, nodes);
  else if (target === 'majority') assert.equal(targets.length, Math.floor(half) + 1);
  else if (target === 'minority') assert.ok(targets.length > 0 && targets.length < half);
  else if (shape === 'halves') assert.equal(targets.length, Math.floor(half));
  else if (target === 'one' || shape === 'one' || shape === 'minority-third') assert.equal(targets.length, 1);
};

/** A process may go on until it has finished its shutdown. */
export const signsOfLife: Check = (episode) => {
  const [fromMs, toMs] = episode.during;
  const isSilent = (one: Process): boolean => {
    const endedMs = episode.seen('finished', episode.whole, one)[0]?.ms ?? fromMs;
    return episode.seen('tick', [Math.max(fromMs, endedMs), toMs], one).length === 0;
  };
  assertEach(hit(episode), isSilent, 'processes went on');
};

export const othersRunning: Check = (episode) =>
  assertNone(
    spared(episode).filter(
      (one) =>
        episode.seen('tick', episode.during, one).length === 0 ||
        episode.seen('start', episode.whole, one).length > 0,
    ),
    'other processes were disturbed',
  );

const backAfter =
  (starts: number): Check =>
  (episode) =>
    assertEach(
      hit(episode),
      (one) =>
        episode.seen('tick', episode.after, one).length > 0 &&
        episode.seen('start', episode.whole, one).length === starts,
      `processes were not back after ${starts} starts`,
    );

export const resumption: Check = backAfter(0);
export const oneRestart: Check = backAfter(1);

export const sigterm: Check = (episode) =>
  assertNone(episode.seen('sigterm', episode.whole), 'processes got SIGTERM');

export const wholeShutdown: Check = (episode) =>
  assertEach(
    hit(episode),
    (one) => episode.seen('finished', episode.whole, one).length === 1,
    'processes could not finish their shutdown',
  );

/** The manual allows 2 s. */
export const killAfterTwoSeconds: Check = (episode) => {
  const lastedMs = hit(episode).map((one) => {
    const [signal] = episode.seen('sigterm', episode.whole, one);
    return episode.seen('tick', [signal!.ms, episode.during[1]], one).at(-1)!.ms - signal!.ms;
  });
  assertEach(lastedMs, (ms) => Math.abs(ms - 2000) < 300, 'shutdowns were not cut short after 2 s');
};

const clockToleranceMs = 40;

/** How far the wall clock was from where it was before the fault, at each tick. */
function shiftsOf(episode: Episode, one: Process, span: Span): readonly number[] {
  const leadOf = ({ wallMs, ms }: Note): number => wallMs! - ms;
  const usual = leadOf(episode.seen('tick', [-Infinity, episode.whole[0]], one).at(-1)!);
  return episode.seen('tick', span, one).map((tick) => leadOf(tick) - usual);
}

function isShiftedBy(shiftsMs: readonly number[], wantedMs: number): boolean {
  const medianMs = shiftsMs.toSorted((a, b) => a - b)[Math.floor(shiftsMs.length / 2)];
  return medianMs !== undefined && Math.abs(medianMs - wantedMs) < clockToleranceMs;
}

/** If all nodes are hit, each gets an offset of its own, which only the history knows. */
export const clockJump: Check = (episode) => {
  const { params, claimed, during } = episode;
  const offsetOf = (node: string): number =>
    params['target'] === 'all'
      ? Number.parseInt((fieldsOf(claimed['clocks'])[node] as string).replace('−', '-'))
      : (params['offsetMs'] as number);
  assertEach(
    hit(episode),
    (one) => isShiftedBy(shiftsOf(episode, one, during), offsetOf(one.node)),
    'clocks did not jump by their offset',
  );
};

/** The drift is added at the start, and then every 250 ms. */
export const clockDrift: Check = (episode) => {
  const stepMs = episode.params['driftMs'] as number;
  const hasEachStep = (shiftsMs: readonly number[]): boolean =>
    [1, 2].every((steps) => shiftsMs.some((ms) => isShiftedBy([ms], steps * stepMs)));
  assertEach(
    hit(episode),
    (one) => hasEachStep(shiftsOf(episode, one, episode.during)),
    'clocks did not drift in steps',
  );
};

export const otherwiseRightClocks: Check = (episode) => {
  const isRight = (span: Span) => (one: Process) => isShiftedBy(shiftsOf(episode, one, span), 0);
  assertEach(hit(episode), isRight(episode.after), 'clocks stayed wrong');
  assertNone(
    spared(episode).filter((one) => !isRight(episode.during)(one)),
    'other clocks moved',
  );
};

interface Remains extends Required<Pick<Note, 'zeroed' | 'altered'>> {
  readonly missing: number;
  /** Whether every write that the witness has noted is still there. */
  readonly hasNotedWrites: boolean;
}

const fileIs =
  (file: string, holds: (remains: Remains) => boolean, otherwise: string): Check =>
  (episode) => {
    const remains = episode.targets.map((node): Remains => {
      const { ms, bytes, zeroed, altered, intact } = episode.seen('found', episode.whole, { node, file })[0]!;
      const written = episode.seen('wrote', [-Infinity, ms], { node, file }).at(-1)!.bytes!;
      return {
        missing: written - bytes!,
        zeroed: zeroed!,
        altered: altered!,
        hasNotedWrites: intact! >= written,
      };
    });
    assertEach(remains, holds, `the ${file} file ${otherwise}`);
  };

const isIntact = ({ missing, zeroed, altered }: Remains): boolean => missing <= 0 && zeroed + altered === 0;

export const syncedDataIntact: Check = fileIs('synced', isIntact, 'was damaged');
/** A write is noted after its sync. The power can fail during the next sync, and damage that block. */
export const finishedSyncsIntact: Check = fileIs('synced', (left) => left.hasNotedWrites, 'was damaged');
export const unsyncedDataIntact: Check = fileIs('unsynced', isIntact, 'was damaged');
export const unsyncedDataCut: Check = fileIs(
  'unsynced',
  ({ missing, zeroed, altered }) => missing > 0 && zeroed + altered === 0,
  'was not merely truncated',
);
export const unsyncedDataTorn: Check = fileIs('unsynced', ({ zeroed }) => zeroed > 0, 'has no hole');
export const unsyncedDataFlipped: Check = fileIs(
  'unsynced',
  ({ altered }) => altered > 0,
  'has no wrong byte',
);

/** A change of members takes a moment, so only the last part of a span shows its result. */
function isHeardFrom(episode: Episode, node: string, [fromMs, toMs]: Span): boolean {
  return episode.seen('ping', [(fromMs + 3 * toMs) / 4, toMs], { peer: node }).length > 0;
}

/** Whether the nodes in that field of the history take part in replication, while the fault lasts and after it. */
export const takingPart =
  (field: string, expected: Readonly<Record<'during' | 'after', boolean>>): Check =>
  (episode) => {
    const [node] = namesIn(episode.claimed[field]);
    const [during, after] = [episode.during, episode.after].map((span) => isHeardFrom(episode, node!, span));
    assert.deepEqual({ during, after }, expected);
  };
