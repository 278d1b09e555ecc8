/**
 * The tests of the unit `g-counter`. One demands the exact sum, one that a node counts no more, and one that it counts no less,
 * so that counting twice and missing an increment are told apart. None needs a node to pass on the increments of another.
 */
import { message } from '../../contract/messages/index.ts';
import type { DirectedTest, OperationStep, Step } from '../directedTest.ts';
import { outageSteps, service, type Look } from './outages.ts';
import {
  after,
  agreement,
  agreesAtLast,
  agreesInTime,
  heal,
  inTime,
  isolate,
  isolateAll,
  keepsResponding,
  nodes,
  oneInterval,
  served,
  unjudged,
  whileServed,
} from './steps.ts';

const key = 'counter';

function add(at: number, value: number): OperationStep {
  return { ask: 'add', key, value, at, ...served };
}

/** A read that has to return this at once. */
function shows(at: number, sum: number): OperationStep {
  return { ask: 'read', key, at, until: sum, expect: 'result', since: message('other-sum') };
}

function atLeast(look: Look): Look {
  return (node, entries) => look(node, entries).map((step) => ({ ...step, bound: 'at-least' }));
}

function reaches(look: Look, at: readonly number[], sum: number): readonly Step[] {
  return at.flatMap((node) => look(node, [{ key, value: sum }]));
}

/** The node's requests arrive, but it gets no responses. So it sends its first increment again, along with the second. */
function unanswered(node: number, mode: 'reset' | 'drop' | 'silent'): readonly Step[] {
  const others = nodes.filter((other) => other !== node);
  return [
    { start: 'partition', from: others, to: [node], mode },
    { ...add(node, 5), ...unjudged },
    oneInterval,
    { ...add(node, 3), ...unjudged },
    oneInterval,
    heal,
  ];
}
const unansweredSum = 8;

/** The sums differ, so the largest one is not theirs. Then the amounts are equal, so that they do not tell increments apart. */
const sumSteps: readonly Step[] = [
  ...nodes.map((node) => shows(node, 0)),
  ...isolateAll,
  ...nodes.flatMap((node) => [{ ...add(node, 10 ** node), ...inTime }, shows(node, 10 ** node)]),
  heal,
  // These also reach the others in a program that synchronizes only after an increment.
  ...nodes.map((node) => ({ ...add(node, 1), omits: 'amount' })),
  ...reaches(agreesAtLast, nodes, 1113),
  isolate(1, 'hold'),
  isolate(2, 'hold'),
  ...keepsResponding(1, key),
  ...nodes.flatMap((node) => [
    { ...add(node, 2), ...inTime },
    { ...add(node, 2), ...inTime },
    { ask: 'read', key, at: node, ...served, ...inTime },
    shows(node, 1117),
  ]),
  heal,
  ...nodes.map((node) => add(node, 2)),
  ...reaches(agreesAtLast, nodes, 1131),
  // The others keep sending node 1 what they have, and do not get its next increment.
  { start: 'partition', from: [1], to: [2, 3], mode: 'reset' },
  add(1, 7),
  add(2, 20),
  oneInterval,
  heal,
  ...nodes.map((node) => add(node, 1)),
  ...reaches(agreesAtLast, nodes, 1161),
  oneInterval,
  ...nodes.map((node) => shows(node, 1161)),
];

const onceSteps: readonly Step[] = [
  ...unanswered(1, 'reset'),
  // Nodes that exchange nothing count nothing twice.
  ...reaches(atLeast(agreesAtLast), [2], 1),
  ...unanswered(2, 'drop'),
  ...unanswered(3, 'silent'),
  // One peer confirms an increment, and the other does not.
  isolate(2),
  { ...add(1, 4), ...unjudged },
  oneInterval,
  heal,
  // Its requests time out, and arrive all the same.
  { start: 'partition', from: [2], to: [1, 3], mode: 'hold' },
  { ...add(2, 2), ...unjudged },
  oneInterval,
  heal,
  agreement,
  ...nodes.map((node): Step => ({ ...shows(node, 3 * unansweredSum + 6), bound: 'at-most' })),
];

const arrivesInTime = atLeast(agreesInTime);

/** The two other nodes agree on an increment of 1 while this one is away. `sum` includes it. */
function addsWithout(away: number, sum: number): readonly Step[] {
  return [
    isolate(away, away === 3 ? 'hold' : 'reset'),
    add(after(away), 1),
    ...reaches(arrivesInTime, [after(after(away))], sum),
    heal,
    ...reaches(arrivesInTime, nodes, sum),
  ];
}

/** An increment of 1 gets out of the node that was away. `sum` includes it. */
function addsAlone(away: number, sum: number): readonly Step[] {
  return [
    isolate(away, away === 3 ? 'hold' : 'reset'),
    { ...add(away, 1), ...unjudged },
    oneInterval,
    heal,
    ...reaches(arrivesInTime, nodes, sum),
  ];
}

const outages = outageSteps({
  away: nodes,
  writer: (away) => ({ at: after(away), ...served }),
  look: arrivesInTime,
  data: 'counter',
  longMs: 35_000,
});
const outagesSum = outages.reduce((sum, step) => sum + ('ask' in step ? Number(step.value ?? 0) : 0), 0);

const withoutLevel = { models: ['crdt'], workload: 'counter', level: 'none', readsAll: true } as const;

export const gCounterTests: readonly DirectedTest[] = [
  {
    name: 'increments-add-up',
    mistake: message('mistake-increments-add-up'),
    reliesOn: ['written'],
    ...withoutLevel,
    steps: sumSteps,
  },
  {
    name: 'increments-count-once',
    mistake: message('mistake-increments-count-once'),
    reliesOn: [...service, 'delivered'],
    ...withoutLevel,
    waivesRecovery: true,
    steps: onceSteps,
  },
  {
    name: 'increments-arrive-in-time',
    mistake: message('mistake-increments-arrive-in-time'),
    reliesOn: [...service, 'own-writes', 'monotonic'],
    owns: 'diverged',
    ...withoutLevel,
    steps: [
      ...outages,
      ...nodes.flatMap((away) => addsWithout(away, outagesSum + away)),
      ...whileServed([
        ...nodes.flatMap((away) => addsAlone(away, outagesSum + nodes.length + away)),
        ...unanswered(1, 'reset'),
        ...reaches(arrivesInTime, nodes, outagesSum + 2 * nodes.length + unansweredSum),
      ]),
    ],
  },
];
