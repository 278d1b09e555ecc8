/**
 * Runs a phase of a benchmark in a worker with namespaces of its own, as `jepsen` runs a database. The worker plans the benchmark
 * again, and reports each step to its parent, which keeps the journal.
 */
import type { ChildProcess } from 'node:child_process';
import { askWorker } from '../../engine/worker.ts';
import { isolatedCommand } from '../../runtime/netns/isolation.ts';
import { systemPath } from '../../runtime/netns/systemPath.ts';
import type { BenchConfig } from '../config.ts';
import type { Step } from '../plan/duration.ts';
import { planBench, type BenchPlan } from '../plan/plan.ts';
import { loadTarget } from '../plan/targets.ts';
import { BenchSteps, type StepProgress } from '../steps.ts';
import type { Workspace } from './freshCluster.ts';
import { measurePhase, stateOf, type Figures, type Phase, type SubjectState } from './phases.ts';
import { WarmClusters } from './warmClusters.ts';

interface PhaseOrder {
  readonly config: BenchConfig;
  readonly phase: Phase;
  /** The subjects' names. */
  readonly names: readonly string[];
  readonly keepsClusters: boolean;
  readonly folder: string;
  /** The results of the steps that are done. */
  readonly journal: Readonly<Record<string, unknown>>;
}

type Note =
  | { readonly kind: 'bench-progress'; readonly progress: StepProgress }
  | { readonly kind: 'bench-step'; readonly step: Step; readonly result: unknown }
  | { readonly kind: 'bench-figures'; readonly figures: readonly Figures[] };

/** Adds the phase's figures to `states`. Namespaces hold one cluster at a time, so with `keepsClusters` there is one subject. */
export async function measureInNamespaces(
  { config }: BenchPlan,
  phase: Phase,
  states: readonly SubjectState[],
  steps: BenchSteps,
  { folder, signal, keepsClusters }: Workspace & Pick<PhaseOrder, 'keepsClusters'>,
): Promise<void> {
  const names = states.map(({ system }) => system.subject.name);
  const order: PhaseOrder = { config, phase, names, keepsClusters, folder, journal: steps.finished };
  const onNote = (note: Note): void => {
    if (note.kind === 'bench-progress') steps.report(note.progress);
    if (note.kind === 'bench-step') steps.finish(note.step, note.result);
    if (note.kind === 'bench-figures')
      for (const [at, { figures }] of states.entries()) Object.assign(figures, note.figures[at]);
  };
  const serve = (worker: ChildProcess): void => void worker.on('message', onNote);
  const isolation = { wrap: isolatedCommand, serve };
  await askWorker({}, { signal, isolation, env: { PATH: systemPath() } }, { bench: order });
}

/** The worker's side. `order` is what `measureInNamespaces` sent. */
export async function serveBenchPhase(order: object, signal: AbortSignal): Promise<void> {
  const { config, phase, names, keepsClusters, folder, journal } = order as PhaseOrder;
  const send = (note: Note): void => void process.send?.(note);
  const plan = planBench(config, await loadTarget(config));
  const steps = new BenchSteps(
    {
      results: new Map(Object.entries(journal)),
      store: (step: Step, result) => send({ kind: 'bench-step', step, result }),
    },
    (progress) => progress.type !== 'step-finished' && send({ kind: 'bench-progress', progress }),
    plan.effort,
  );
  const states = plan.subjects.filter(({ name }) => names.includes(name)).map((one) => stateOf(plan, one));
  const warm = keepsClusters ? new WarmClusters({ folder, signal }) : undefined;
  try {
    await measurePhase(plan, phase, states, steps, { folder, signal, warm });
  } finally {
    send({ kind: 'bench-figures', figures: states.map(({ figures }) => figures) });
    await warm?.close();
  }
}
