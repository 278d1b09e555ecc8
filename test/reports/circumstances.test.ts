import assert from 'node:assert/strict';
import { stripVTControlCharacters } from 'node:util';
import { summary } from '../../harness/cli/summary.ts';
import type { Op } from '../../harness/contract/event.ts';
import type { Language } from '../../harness/contract/language.ts';
import { message, withCoded } from '../../harness/contract/messages/index.ts';
import type { InternalFailure, Results } from '../../harness/contract/results.ts';
import { situationEvents, type SituationName } from '../../harness/contract/situation.ts';
import { judge } from '../../harness/results/judge.ts';
import { planTest } from '../../harness/engine/planTest.ts';
import { VerificationError } from '../../harness/engine/verify.ts';
import { unlimited } from '../../harness/checkers/budget.ts';
import { suiteOfRun } from '../../reports/ci/cases.ts';
import { renderReport } from '../../reports/report.tsx';
import { situationAt } from '../../reports/story/circumstances.ts';
import { explainRun } from '../../reports/story/explanation.ts';
import { languages } from '../../reports/story/languages.ts';
import { decoded } from './outline.ts';

type Event = Omit<Op, 'index'>;

function nemesis(seconds: number, f: string, value: Op['value']): Event {
  return { timeNs: seconds * 1e9, process: 'nemesis', type: 'info', f, value };
}

function turn(name: SituationName, from: number, to: number, hasArisen = true): Event[] {
  return [
    nemesis(from, situationEvents.tried, { name }),
    ...(hasArisen ? [nemesis(to - 0.1, situationEvents.arose, { name })] : []),
    nemesis(to, situationEvents.ended, { name }),
  ];
}

function fault(name: string, entry: number, node: string, from: number, to: number): Event[] {
  const value = { entry, target: 'named', nodes: [node] };
  return [nemesis(from, `start-${name}`, { ...value, changed: true }), nemesis(to, `stop-${name}`, value)];
}

/** A write of 1 that ends at `writtenAt`, and a read that misses it and ends at `readAt`. */
function staleRead(writtenAt: number, readAt: number): Event[] {
  const write = { process: 0, f: 'write', key: 'k0', node: 'n1', value: 1 };
  const read = { process: 1, f: 'read', key: 'k0', node: 'n2', value: null };
  return [
    { ...write, type: 'invoke', timeNs: writtenAt * 1e9 - 1e6 },
    { ...write, type: 'ok', timeNs: writtenAt * 1e9 },
    { ...read, type: 'invoke', timeNs: readAt * 1e9 - 1e6 },
    { ...read, type: 'ok', timeNs: readAt * 1e9 },
  ];
}

function historyOf(...events: readonly Event[][]): Op[] {
  const sorted = events.flat().sort((one, other) => one.timeNs - other.timeNs);
  return sorted.map((event, index) => ({ ...event, index }));
}

function invariantAt(seconds: number): InternalFailure {
  const explanation = message('own-term-lost', { node: 'n2', term: 3, lastTerm: 2 });
  return withCoded({ kind: 'durable-log', node: 'n2', timeNs: seconds * 1e9, explanation });
}

const turns = [
  ...turn('leader-crashes', 1, 3),
  ...turn('late-replies', 4, 6),
  ...turn('slow-election', 7, 8, false),
  nemesis(9, 'heal', { started: [] }),
];

const plan = await planTest({ model: 'raft', seed: 1 });

function resultsOf(history: readonly Op[], failure: InternalFailure | null = null): Results {
  const sampled = { hasState: true, states: [], invariants: ['durable-log'], warnings: [] };
  return judge(plan, { history, failure, sampled }, { budget: unlimited });
}

function printed(
  history: readonly Op[],
  failure: InternalFailure | null,
  language: Language = 'en',
): string[] {
  const results = resultsOf(history, failure);
  const explanation = explainRun(languages[language], history, results);
  const situation = failure === null ? undefined : situationAt(history, failure.timeNs, language);
  return stripVTControlCharacters(summary(results, explanation, language, situation)).split('\n');
}

function headerOf(history: readonly Op[], results: Results, brokenInvariant?: InternalFailure): string {
  const html = renderReport({ config: plan.config, history, results, brokenInvariant, environment: {} });
  return decoded(/<header[^]*<\/header>/.exec(html)![0]);
}

describe('the situation of a failure', () => {
  const situationOf = (writtenAt: number, readAt: number, events: Event[] = turns): string | undefined =>
    printed(historyOf(events, staleRead(writtenAt, readAt)), null).find((line) => line.includes('Situation'));

  const rows = [
    ['is the one during which it was seen', 1.5, 2, 'seen at 2.000 s, during “leader crash”'],
    ['is said to be over if it was', 3.2, 3.5, 'seen at 3.500 s, after “leader crash”'],
    ['is an attempt if it did not arise', 7.2, 7.5, 'seen at 7.500 s, during an attempt at “slow election”'],
    ['is none during the warm-up', 0.2, 0.5, 'seen at 0.500 s, before the first situation'],
    [
      'comes with that of the missed write, if that is another',
      2,
      5,
      'seen at 5.000 s, during “late replies”; the operation that the read missed ended during “leader crash”',
    ],
    [
      'is only that of the missed write after healing',
      2,
      10,
      'seen at 10.000 s, after all faults were healed; the operation that the read missed ended during “leader crash”',
    ],
  ] as const;
  for (const [title, writtenAt, readAt, text] of rows)
    it(title, () => assert.equal(situationOf(writtenAt, readAt), `  Situation: ${text}.`));

  it('lasts to the end of a run that stopped in it', () => {
    const opened = turn('leader-crashes', 1, 1.2).slice(0, -1);
    assert.match(situationOf(1.5, 2, opened)!, /, during “leader crash”/);
  });

  it('is left out if the run had none', () => assert.equal(situationOf(1.5, 2, []), undefined));

  it("is named if only the nodes' state shows the failure, in the terminal and on the page", () => {
    const history = historyOf(turns, staleRead(1.5, 2).slice(0, 2));
    const text = 'seen at 5.000 s, during “late replies”';
    assert.equal(printed(history, invariantAt(5))[2], `  Situation: ${text}.`);
    assert.ok(headerOf(history, resultsOf(history, invariantAt(5))).includes(text));
  });
});

describe('a write that is acknowledged while a partition heals', () => {
  const causeWith = (tookMs: number): string | undefined => {
    const cut = { entry: 1, nodes: ['n1'], groups: [['n1'], ['n2', 'n3', 'n4', 'n5']] };
    const partition = [
      nemesis(1, 'start-partition', { ...cut, changed: true }),
      nemesis(2.04, 'stop-partition', { ...cut, tookMs }),
    ];
    return printed(historyOf(partition, staleRead(2, 2.1)), null).find((line) =>
      line.includes('Likely cause'),
    );
  };

  it('is blamed on its node only if no link can have been open yet', () => {
    assert.match(causeWith(10)!, /acknowledged before it had reached a majority/);
    assert.doesNotMatch(causeWith(60) ?? '', /acknowledged before/);
  });
});

describe('an invariant that broke besides what clients saw', () => {
  const history = historyOf(turns, staleRead(4.5, 5));

  it('follows the description, and is no warning', () => {
    const lines = printed(history, invariantAt(2));
    assert.match(lines[0]!, /Not linearizable/);
    assert.match(
      lines[2]!,
      /^ {2}Before clients saw this, at 2\.000 s, during “leader crash”, the nodes' state violated durable-log \(the log is durable\): n2 /,
    );
    assert.equal(lines.filter((line) => line.includes('durable-log')).length, 1);
  });

  it('does so in the error of `verify` too', () => {
    const results = resultsOf(history, invariantAt(2));
    const error = new VerificationError(
      { ...results, folder: '/run' },
      explainRun(languages.en, history, results),
    );
    const lines = error.message.split('\n');
    assert.match(lines[2]!, /^ {2}Before clients saw this, .* violated durable-log/);
    assert.equal(lines.filter((line) => line.includes('durable-log')).length, 1);
  });

  it('stays among the warnings of the results', () =>
    assert.match(resultsOf(history, invariantAt(2)).warnings.join(), /also violates durable-log/));

  it('is not said to be earlier if it was seen later', () =>
    assert.match(
      printed(history, invariantAt(5.5))[2]!,
      /^ {2}At 5\.500 s, the nodes' state also violated /,
    ));

  it('is told in Spanish', () => {
    const lines = printed(history, invariantAt(2), 'es');
    assert.match(lines[2]!, /a los 2,000 s, durante «caída del líder», el estado de los nodos incumplió/);
    assert.doesNotMatch(lines[2]!, /\bterm\b/);
    assert.equal(lines.filter((line) => line.includes('durable-log')).length, 1);
    assert.ok(lines.includes('  Situación: se observó a los 5,000 s, durante «respuestas tardías».'));
  });

  it('begins the details of the failure for a CI server', () => {
    const results = resultsOf(history, invariantAt(2));
    const { cases } = suiteOfRun(results, 1, explainRun(languages.en, history, results));
    assert.match(
      cases.find(({ name }) => name === 'linearizable')!.detail!,
      /^Before .* violated durable-log/,
    );
  });

  it('stands above the counterexample on the page', () => {
    const header = headerOf(history, resultsOf(history), invariantAt(2));
    assert.match(header, /violated durable-log[^]*id="counterexample"[^]*during “late replies”/);
  });
});

describe('the diagram of a counterexample', () => {
  it('has every fault that the text mentions, and no other', () => {
    const history = historyOf(
      staleRead(2, 5),
      fault('pause', 1, 'n3', 0.2, 0.5),
      fault('kill', 2, 'n4', 2.5, 3),
      fault('pause', 3, 'n5', 3.5, 4),
    );
    const header = headerOf(history, resultsOf(history));
    assert.match(header, /kill at n4, 2\.500–3\.000 s; pause at n5, 3\.500–4\.000 s/);
    const [drawing] = /<svg class="lanes"[^]*?<\/svg>/.exec(header)!;
    const labels = [...drawing.matchAll(/class="band-label"[^>]*>(\w+ n\d)/g)].map(([, label]) => label);
    assert.deepEqual(labels, ['kill n4', 'pause n5']);
  });
});

describe('the search in the simulator', () => {
  it('is offered on the page of a failure as one that may miss', () => {
    const history = historyOf(staleRead(1, 2));
    const results = resultsOf(history);
    assert.doesNotMatch(headerOf(history, results), /simulator/);
    const header = headerOf(history, { ...results, simCommand: "npm run sim -- --set 'a=<b>'" });
    assert.match(header, /may miss it[^]*npm run sim -- --set 'a=<b>'/);
  });
});

describe('the situation of a moment after the last turn', () => {
  const events = [
    ...turn('leader-pauses', 1, 3),
    ...fault('partition', 1, 'n1', 30, 32),
    nemesis(32, 'absence', { node: 'n1', awayMs: 1990, servedMs: 400 }),
    nemesis(35, 'heal', { started: [] }),
  ].map((event, index) => ({ ...event, index }));

  for (const [seconds, place] of [
    [10, /after “paused leader”/],
    [31, /while each node was taken away in turn/],
    [34, /after “without n1”/],
    [36, /after all faults were healed/],
  ] as const)
    it(`at ${seconds} s is ${place.source}`, () => {
      assert.match(situationAt(events, seconds * 1e9, 'en')!.text, place);
    });
});
