/** A correct system, useless ones made from it, and a run of any of them in virtual time. */
import { fieldsOf, type Json } from '../../../../harness/base/json.ts';
import type { NodeId } from '../../../../harness/base/ids.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import { nodeBudget } from '../../../../harness/checkers/budget.ts';
import { operationsProfile } from '../../../../harness/client/profiles/operations.ts';
import { isObserver, type Action } from '../../../../harness/contract/action.ts';
import type { ApiProfile } from '../../../../harness/contract/apiProfile.ts';
import type { Claim } from '../../../../harness/contract/claim.ts';
import type { RunConfig } from '../../../../harness/contract/config.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import type { Recorded } from '../../../../harness/contract/recorded.ts';
import type { Results } from '../../../../harness/contract/results.ts';
import type { Report, WireOutcome } from '../../../../harness/contract/runtime.ts';
import { errorResponse, type WireRequest } from '../../../../harness/contract/wire.ts';
import type { Workload } from '../../../../harness/generator/workload.ts';
import { judge, type JudgedPlan } from '../../../../harness/results/judge.ts';
import { Runner } from '../../../../harness/run/runner.ts';
import { Scheduler } from '../../../../harness/simulator/scheduler.ts';
import { systemOf } from '../../../../harness/targets/database/asSystem.ts';
import { applied, type Applied } from '../../../workloads/atomicStore.ts';
import { defaultConfig } from '../../run/defaultConfig.ts';
import { described } from '../../run/described.ts';

type Data = Map<string, Json>;

/** What a cluster does with an action that arrives at one of its nodes. */
export type Serve = (action: Action, node: NodeId) => Applied | 'error' | 'hang';

/** Starts a cluster from the function that applies an action correctly to one copy of the data. */
export type System = (apply: (action: Action, data: Data) => Applied) => Serve;

export const correct: System = (apply) => {
  const data: Data = new Map();
  return (action) => apply(action, data);
};

function isUpdate(action: Action): boolean {
  if (action.kind !== 'txn') return !isObserver(action.kind);
  return action.txn.some((micro) => (micro as readonly Json[])[0] !== 'r');
}

/** The correct system, except for the updates that `isKept` turns down. They are `dropped` after their acknowledgement, or fail. */
function keepingOnly(
  isKept: (before: Data, after: Data, kept: number) => boolean,
  otherwise: 'dropped' | 'error' | 'hang',
): System {
  return (apply) => {
    let data: Data = new Map();
    let kept = 0;
    return (action) => {
      if (!isUpdate(action)) return apply(action, data);
      const draft = new Map(data);
      const response = apply(action, draft);
      if (!isKept(data, draft, kept)) return otherwise === 'dropped' ? response : otherwise;
      data = draft;
      kept++;
      return response;
    };
  };
}

const changesNoKey = (before: Data, after: Data): boolean =>
  [...before].every(([key, value]) => after.get(key) === value);

export const uselessSystems = {
  'stores nothing': keepingOnly(() => false, 'dropped'),
  'shares nothing': (apply) => {
    const copies = new Map<NodeId, Serve>();
    return (action, node) => {
      if (!copies.has(node)) copies.set(node, correct(apply));
      return copies.get(node)!(action, node);
    };
  },
  'stops writing': keepingOnly((_before, _after, kept) => kept < 12, 'hang'),
  "keeps only a key's first write": keepingOnly(changesNoKey, 'dropped'),
  "accepts only a key's first write": keepingOnly(changesNoKey, 'error'),
  // It passes updates on to the others, and hears of none.
  'leaves one node behind': (apply) => {
    const others = correct(apply);
    return (action, node) =>
      node === 'n3' && !isUpdate(action) ? apply(action, new Map()) : others(action, node);
  },
} satisfies Record<string, System>;

const profile: ApiProfile = {
  ...operationsProfile,
  operations: {
    ...operationsProfile.operations,
    leader: { method: 'POST', path: '/leader', result: 'result' },
  },
};

function planOf(workload: Workload, claim: Claim): JudgedPlan & { readonly workload: Workload } {
  const config: RunConfig = {
    ...defaultConfig,
    ...{ model: 'toy', workload: workload.name, options: {}, faults: [] },
    ...{ nodes: 3, concurrency: 6, rate: 60, timeLimitSeconds: 2 },
    system: { given: 'toy', version: null, claim },
  };
  const model = systemOf({
    ...{ name: 'toy', summary: '', programs: [], nodesDefault: 3, operations: {} },
    workloads: [workload.name],
    claim: () => claim,
  });
  return described({ config, workload, model });
}

/** A run without faults on three nodes. */
export function runOn(system: System, workload: Workload, claim: Claim): Recorded {
  return recordedRun(new Runner({ ...planOf(workload, claim), profile }), system(applied));
}

export function resultsOfRun(recorded: Recorded, workload: Workload, claim: Claim): Results {
  return judge(planOf(workload, claim), recorded, { budget: nodeBudget(200_000), isBrief: true, depth });
}

const depth = { strongest: 'never', measured: 'never', minimisedMax: 0 } as const;

function recordedRun(run: Runner, serve: Serve): Recorded {
  const scheduler = new Scheduler();
  const prng = createPrng('latency');
  const history: Op[] = [];
  let isOver = false;
  function report(what: Report): void {
    for (const command of run.on(what, scheduler.nowUs * 1000)) {
      if (command.kind === 'record') history.push(command.op);
      if (command.kind === 'finish') isOver = true;
      if (command.kind === 'wake')
        scheduler.at(Math.max(scheduler.nowUs, Math.ceil(command.atNs / 1000)), () =>
          report({ kind: 'wake' }),
        );
      if (command.kind === 'perform')
        scheduler.after(0, () => report({ kind: 'performed', id: command.id, problems: [] }));
      if (command.kind !== 'send') continue;
      scheduler.after(prng.int(100, 5000), () => {
        const outcome = outcomeOf(serve, command.node, command.request);
        const delayUs =
          outcome.kind === 'timeout' ? Math.ceil(command.timeoutMs * 1000) : prng.int(100, 5000);
        scheduler.after(delayUs, () => report({ kind: 'outcome', id: command.id, outcome }));
      });
    }
  }
  report({ kind: 'start' });
  while (!isOver) if (!scheduler.step()) throw new Error('the run is stuck: no event is pending');
  return { history, failure: null, observed: { ...run.observed, applied: {}, linkMessages: 0 } };
}

function outcomeOf(serve: Serve, node: NodeId, { method, path, body }: WireRequest): WireOutcome {
  if (method === 'GET') return { kind: 'answer', status: 200, body: {} };
  const response = serve({ kind: path.slice(1), ...fieldsOf(body) } as Action, node);
  if (response === 'hang') return { kind: 'timeout' };
  if (response === 'error') return { kind: 'answer', status: 500, body: { error: 'it broke' } };
  if (response === 'refused') return { kind: 'answer', ...errorResponse('precondition-failed', 'refused') };
  return { kind: 'answer', status: 200, body: response };
}
