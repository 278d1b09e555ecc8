/** The configurations that the flags of a benchmark ask for. Throws UsageError. */
import { models } from '../../../nodes/index.ts';
import { oneRoundOptions } from '../../../reports/bench/findings.ts';
import type { BenchSubject } from '../../contract/bench.ts';
import { UsageError } from '../../contract/exit.ts';
import { isFixed, systemOf, type BenchSetup } from './setup.ts';
import { subjectsOf, type SubjectSelection } from './subjects.ts';
import { parseSweeps } from './sweep.ts';

/** `grid` has the sweeps of the default benchmark, if they apply. */
export function selectSubjects(setup: BenchSetup, grid: readonly string[]): SubjectSelection {
  const { config, targets } = setup;
  const select = (set: readonly string[]): SubjectSelection =>
    subjectsOf({
      models: targets.map(({ name, open }) => {
        const target = open({});
        return { ...target.model, name, requiredNodes: (options) => target.requiredNodes?.(options) };
      }),
      others: config.system === undefined ? models : [],
      set,
      sweeps: parseSweeps([...config.sweep, ...grid]),
      nodes: config.nodes ?? null,
      whyNot: (subject) => whyNot(setup, subject),
    });
  const { subjects, skipped } = select(config.set);
  if (grid.length === 0) return { subjects, skipped };
  const isProtocolFixed =
    config.isLegacy || Object.keys(oneRoundOptions).some((name) => isFixed(config, name));
  const oneRound = isProtocolFixed
    ? []
    : select([...config.set, ...Object.entries(oneRoundOptions).map((pair) => pair.join('='))]).subjects.map(
        (subject) => ({ ...subject, name: subject.name.replace(' ', ' one-round ') }),
      );
  const all = [...oneRound, ...subjects];
  // All combinations of r and w would take too long on real processes.
  return { subjects: config.real ? all.filter(isRepresentative) : all, skipped };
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
