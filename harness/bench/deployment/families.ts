/** Works out what the flags of a benchmark fix, and what they leave to the search. Throws UsageError. */
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { oneRoundOptions } from '../../decision/findings.ts';
import type { BenchSubject } from '../../contract/bench.ts';
import { UsageError } from '../../contract/exit.ts';
import { regionsOf } from '../../latency/networks.ts';
import { parsePlacement, regionFor } from '../../latency/placement.ts';
import { choose } from '../../text/choice.ts';
import { selectSubjects } from '../plan/selection.ts';
import { defaultSweeps, isFixed, type BenchSetup } from '../plan/setup.ts';
import { nodesMax, type SubjectSelection } from '../plan/subjects.ts';
import { parseSweeps } from '../plan/sweep.ts';
import { defaultModel } from '../plan/targets.ts';
import { message } from '../../contract/messages/index.ts';
import { inTurn } from './placements.ts';
import type { Family } from './search.ts';
import { levelOptions } from './protocols.ts';

export interface Families extends Pick<SubjectSelection, 'skipped'> {
  /** Each is measured, in its best deployment. */
  readonly requested: readonly Family[];
  /** Measured only if they are among the best. */
  readonly others: readonly Family[];
}

const searchedSizes = [3, 4, 5, 6, 7];
/** A larger grid of r and w would take longer than the search that makes it unnecessary. */
const gridNodesMax = 3;
/** In a longer sweep, only the regions are searched. */
export const variedSubjectsMax = 24;
/** A sweep over one of these is meant for one cluster size. */
export const nodeCounts = ['nodes', 'r', 'w', 'commitQuorum', 'electionQuorum'];

export function familiesOf(setup: BenchSetup): Families {
  const { config, targets, isPlanned } = setup;
  const grid = defaultSweeps(config);
  const isConstrained =
    typeof config.nodes === 'string' ||
    (config.nodes ?? 0) > gridNodesMax ||
    (config.placement ?? config.leader) !== undefined ||
    ['n', ...levelOptions].some((name) => isFixed(config, name));
  const selections = placementsIn(setup).map((places) => {
    const sized = places ? { ...setup, config: { ...config, nodes: places.length } } : setup;
    return selected(sized, [], places);
  });
  const open = selections.flatMap(({ requested }) => requested);
  if (isPlanned) checkPlacing(setup, open);
  if (grid.length === 0 || (isPlanned && isConstrained))
    return { requested: open, others: [], skipped: selections.flatMap(({ skipped }) => skipped) };
  const gridSetup = { ...setup, targets: targets.filter(({ name }) => name === defaultModel) };
  return { ...selected(gridSetup, grid), others: open };
}

/** Empty unless it is a family of quorums whose protocol the user has left open. */
export function inOneRound(family: Family): readonly Family[] {
  const { model, options } = family.subject;
  if (model !== 'quorum' || Object.keys(oneRoundOptions).some((name) => name in options)) return [];
  return [{ ...family, subject: { ...family.subject, options: { ...options, ...oneRoundOptions } } }];
}

function checkPlacing({ config }: BenchSetup, families: readonly Family[]): void {
  if (config.leader !== undefined && families.every(({ model }) => !model || model.leaderless))
    throw new UsageError(message('bench-leaderless'));
  for (const [option, flag] of Object.entries({ regions: '--placement', firstLeader: '--leader' }))
    if (families.some(({ subject }) => option in subject.options))
      throw new UsageError(message('bench-region-option', { option, flag }));
}

/** Undefined stands for the best placement. */
function placementsIn({ config, network, isPlanned }: BenchSetup): readonly Family['places'][] {
  if (!isPlanned || config.placement === undefined) return [undefined];
  return config.placement.map((text) => {
    if (text === 'best') return undefined;
    const places = parsePlacement(text, network, nodesMax);
    const isSwept = parseSweeps(config.sweep).some(({ option }) => option === 'nodes');
    if (isSwept || places.length !== (config.nodes ?? places.length))
      throw new UsageError(
        message('bench-placement-fixes-nodes', {
          nodes: places.length,
          flag: isSwept ? '--sweep nodes' : '--nodes',
        }),
      );
    return places;
  });
}

function selected(setup: BenchSetup, grid: readonly string[], given?: Family['places']): Families {
  const { config, network, targets } = setup;
  const { subjects, skipped } = selectSubjects(setup, grid);
  // A network that repeats a region, as in wan:tokyo,tokyo,oregon, is a placement too.
  const isPlaced = setup.isPlanned && !config.placement && network.places.length > regionsOf(network).length;
  const requested = subjects.flatMap((subject) => {
    const target = choose('model', targets, subject.model).open({});
    const model = target.isSimulatable ? (target.model as NodeModel) : undefined;
    const places = isPlaced ? inTurn(network.places, subject.nodes).sort() : given;
    // A user's program has one size, and the models that it is compared with keep that size too.
    const isOpen = model !== undefined && config.submission === undefined;
    // The cells of a grid must differ in nothing but their quorums.
    const isCell = grid.length > 0 || ('r' in subject.swept && 'w' in subject.swept);
    const variesOptions = isOpen && !isCell && subjects.length <= variedSubjectsMax;
    const isSized = !variesOptions || (config.nodes ?? places) !== undefined || fixesSize(subject);
    const sizes = isSized ? [subject.nodes] : searchedSizes;
    const leaders = model && !model.leaderless ? leadersIn(setup, places) : [undefined];
    return leaders.map((leader): Family => ({ subject, model, sizes, variesOptions, places, leader }));
  });
  return { requested, others: [], skipped };
}

function fixesSize({ options, swept }: BenchSubject): boolean {
  return 'n' in options || nodeCounts.some((name) => name in swept);
}

function leadersIn({ config, network }: BenchSetup, places: Family['places']): readonly Family['leader'][] {
  if (config.leader === undefined) return [undefined];
  return config.leader.map((name) => {
    if (name === 'best') return undefined;
    const region = regionFor('--leader', name, network);
    if (places?.includes(region) === false)
      throw new UsageError(
        message('bench-leader-without-node', { region, regions: [...new Set(places)].join(', ') }),
      );
    return region;
  });
}
