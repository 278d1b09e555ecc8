/** What a person can choose for a cluster, and what else has to change with each choice. */
import { protocolBugs } from '../../nodes/kernel/processConfig.ts';
import { orElse } from '../base/orElse.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import { defaultOptions, generalOptions } from '../contract/options.ts';
import type { BugSpec, OptionSpec, OptionValues } from '../contract/system.ts';
import { sessionWorkloads } from '../campaign/session/requests.ts';
import { unavailableOptions, type Setup } from '../campaign/session/session.ts';
import { SessionRun } from '../campaign/session/sessionRun.ts';
import { modelIn, optionName } from '../targets/modelOptions.ts';

/** The options that decide a model's guarantee. The others are folded away. */
const mainOptions = [
  'reads',
  'checkQuorum',
  'ack',
  'failover',
  'r',
  'w',
  'readRepair',
  'resolve',
  'type',
  'sessions',
];

/** Options that count replicas. */
export const quorumOptions: readonly string[] = ['n', 'r', 'w'];

/** They need a change of membership or a transfer of leadership, for which there is no move. */
const unreachableBugs = [
  'members-changed-before-own-commit',
  'two-changes-at-once',
  'lease-survives-transfer',
];

const levels: readonly Guarantee[] = [
  'linearizable',
  'regular',
  'sequential',
  'ccv',
  'read-your-writes',
  'monotonic-reads',
  'convergence',
  'no-lost-writes',
  'never-oversold',
];

/** In slow motion, a longer interval looks as if nothing happened. */
const syncIntervalMs = 150;

/** Raft elects n1, which is the node that is selected at first. */
const seed = 6;

export interface Choices {
  readonly main: readonly OptionSpec[];
  readonly further: readonly OptionSpec[];
  readonly bugs: readonly BugSpec[];
  readonly workloads: readonly string[];
  readonly guarantees: readonly string[];
}

export function choicesFor(setup: Setup): Choices {
  const model = modelIn(setup);
  const options = generalOptions(model).filter(({ name }) => !unavailableOptions.includes(name));
  const workload = planOf(setup)?.workload;
  return {
    main: options.filter(({ name }) => mainOptions.includes(name)),
    further: options.filter(({ name }) => !mainOptions.includes(name)),
    bugs: protocolBugs(model).filter(
      ({ name, options = {} }) =>
        !unreachableBugs.includes(name) && !unavailableOptions.some((one) => one in options),
    ),
    workloads: sessionWorkloads.map(({ name }) => name).filter((name) => planOf(withWorkload(setup, name))),
    guarantees: levels.filter((level) => workload?.checker(level)),
  };
}

/** A linearizable model is still held to that when its options weaken its claim, so that one can see what they break. */
export function defaultSetup(name: string): Setup {
  const model = modelIn({ model: name });
  const isSlow = Number(defaultOptions(model)['syncInterval']) > syncIntervalMs;
  const setup = {
    model: name,
    nodes: model.nodesDefault,
    set: isSlow ? [`syncInterval=${syncIntervalMs}`] : [],
    seed,
  };
  const { guarantees } = model.claim(planOf(setup)?.config.options ?? defaultOptions(model));
  return guarantees.includes('linearizable') ? withGuarantee(setup, 'linearizable') : setup;
}

/** A quorum that no longer fits returns to its default. */
export function withNodes(setup: Setup, nodes: number): Setup {
  const fits = (pair: string): boolean =>
    !quorumOptions.includes(optionName(pair)) || Number(pair.split('=')[1]) <= nodes;
  return { ...setup, nodes, set: setup.set.filter(fits) };
}

/** A data type may need another workload. */
export function withOptions(setup: Setup, options: OptionValues): Setup {
  const others = setup.set.filter((pair) => !(optionName(pair) in options));
  const changed = { ...setup, set: [...others, ...Object.entries(options).map((pair) => pair.join('='))] };
  const { workload: _, ...withAnyWorkload } = changed;
  return checkable(planOf(changed) ? changed : withAnyWorkload);
}

export function withWorkload(setup: Setup, workload: string): Setup {
  return checkable({ ...setup, workload });
}

/** The empty name stands for the model's claim. */
export function withGuarantee({ guarantee: _, ...setup }: Setup, guarantee: string): Setup {
  return guarantee === '' ? setup : { ...setup, guarantee };
}

/** Also sets what the bug needs, and checks only the claim, so that a violation is the bug's. The empty name undoes both. */
export function withBug({ bug: previous, ...given }: Setup, name: string): Setup {
  const [old, bug] = [previous, name].map((wanted) =>
    protocolBugs(modelIn(given)).find((one) => one.name === wanted),
  );
  const wasNeeded = (pair: string): boolean => optionName(pair) in (old?.options ?? {});
  const initial = defaultSetup(given.model);
  const restored = initial.set.filter(wasNeeded);
  const setup = { ...given, set: [...given.set.filter((pair) => !wasNeeded(pair)), ...restored] };
  if (bug === undefined) return checkable(withGuarantee(setup, setup.guarantee ?? initial.guarantee ?? ''));
  const sized = withNodes(withGuarantee(setup, ''), bug.nodes ?? setup.nodes);
  return withOptions({ ...sized, bug: name }, bug.options ?? {});
}

function checkable(setup: Setup): Setup {
  const plan = planOf(setup);
  const level = plan?.config.guarantee;
  return level && plan.workload.checker(level) === null ? withGuarantee(setup, '') : setup;
}

/** Undefined if the setup is invalid. */
function planOf(setup: Setup): SessionRun['plan'] | undefined {
  return orElse(() => new SessionRun({ setup, moves: [], endUs: 0 }).plan, undefined);
}
