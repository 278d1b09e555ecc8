/** The configurations that the flags of a benchmark ask for. Throws UsageError. */
import { models } from '../../../nodes/index.ts';
import { oneRoundOptions } from '../../decision/findings.ts';
import type { BenchResults, BenchSubject } from '../../contract/bench.ts';
import { UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import type { OptionValues } from '../../contract/system.ts';
import { isCandidate, isLarge, type Merit } from './candidates.ts';
import { isFixed, sizeSweeps, systemOf, type BenchSetup } from './setup.ts';
import { subjectsOf, type SubjectSelection } from './subjects.ts';
import { parseSweeps } from './sweep.ts';

export type Selection = SubjectSelection & Pick<BenchResults, 'isGridPruned'>;

/** `grid` has the sweeps of the default benchmark, if they apply. */
export function selectSubjects(setup: BenchSetup, grid: readonly string[]): Selection {
  const { config, targets } = setup;
  if (typeof config.nodes === 'string' && parseSweeps(config.sweep).some(({ option }) => option === 'nodes'))
    throw new UsageError(message('bench-swept-and-fixed', { option: 'nodes', flag: 'nodes' }));
  // A single row or column is short enough, and so are the three that real processes get.
  const mayPrune = grid.length > 1 && !config.real;
  let isGridPruned = false;
  const isWanted = (values: OptionValues, merit: Merit): boolean => {
    if (!mayPrune || !isLarge(values) || isCandidate(values, config, merit)) return true;
    isGridPruned = true;
    return false;
  };
  const select = (set: readonly string[], merit: Merit): SubjectSelection =>
    subjectsOf({
      models: targets.map(({ name, open }) => {
        const target = open({});
        return { ...target.model, name, requiredNodes: (options) => target.requiredNodes?.(options) };
      }),
      others: config.system === undefined ? models : [],
      set,
      sweeps: parseSweeps([...sizeSweeps(config), ...config.sweep, ...grid]),
      nodes: typeof config.nodes === 'number' ? config.nodes : null,
      isWanted: (values) => isWanted(values, merit),
      whyNot: (subject) => whyNot(setup, subject),
    });
  const isProtocolFixed =
    setup.program !== undefined || Object.keys(oneRoundOptions).some((name) => isFixed(config, name));
  // Without intersecting quorums, ABD is only slower than one round. With them, one round guarantees no more than without.
  const { subjects, skipped } = select(config.set, isProtocolFixed ? 'both' : 'consistency');
  if (grid.length === 0) return { subjects, skipped };
  const oneRound = isProtocolFixed
    ? []
    : select(
        [...config.set, ...Object.entries(oneRoundOptions).map((pair) => pair.join('='))],
        'speed',
      ).subjects.map((subject) => ({ ...subject, name: subject.name.replace(' ', ' one-round ') }));
  const all = [...oneRound, ...subjects];
  // All combinations of r and w would take too long on real processes.
  if (config.real) return { subjects: all.filter(isRepresentative), skipped };
  return { subjects: all, skipped, ...(isGridPruned ? { isGridPruned: true } : {}) };
}

/** Read one and write one, majority quorums, or read one and write all. */
function isRepresentative({ nodes, options, swept }: BenchSubject): boolean {
  const n = Number(options['n'] ?? nodes);
  const [r, w] = [Number(swept['r'] ?? options['r']), Number(swept['w'] ?? options['w'])];
  const majority = Math.floor(n / 2) + 1;
  return (r === w && (r === 1 || r === majority)) || (r === 1 && w === n);
}

function whyNot(setup: BenchSetup, subject: BenchSubject): string | null {
  try {
    systemOf(setup, subject);
    return null;
  } catch (error) {
    if (error instanceof UsageError) return error.message;
    throw error;
  }
}
