/** The parts of the history explorer that need no browser, and the reports of histories that are not runs. */
import assert from 'node:assert/strict';
import { inflateSync } from 'node:zlib';
import * as fc from 'fast-check';
import { operationsOf } from '../../harness/contract/event.ts';
import { check, CheckError, defineSpec, renderReport, type OperationInput } from '../../harness/index.ts';
import { createPrng } from '../../harness/base/prng.ts';
import { describeOperation, outcomeOf } from '../../reports/data/describe.ts';
import { linkTo, noFilter, parseLink } from '../../reports/explorer/filter.ts';
import { lanesOf, pointsOf, spacedEvents } from '../../reports/explorer/layout.ts';
import { unpack, type Model } from '../../reports/explorer/model.ts';
import type { PackedHistory } from '../../reports/explorer/packed.ts';
import { renderReport as renderRun } from '../../reports/report.tsx';
import { itLong } from '../depth.ts';
import { behaviours, correctHistory, drawFrom } from '../harness/checkers/randomHistory.ts';
import { hostileRun } from './hostileRun.ts';
import { scriptsOf } from './outline.ts';
import { syntheticRun } from './syntheticRun.ts';

function packedIn(html: string): string {
  return inflateSync(Buffer.from(scriptsOf(html)[0]?.text ?? '', 'base64')).toString();
}

const modelIn = (html: string): Model => unpack(JSON.parse(packedIn(html)) as PackedHistory);

describe('the history in a page', () => {
  it('unpacks to every operation, with its events, times, client, key, node and outcome', () => {
    const run = syntheticRun({ seed: 9, operations: 2_000, seconds: 20, faults: true, staleRead: true });
    const { rows, timesNs } = modelIn(renderRun(run));
    assert.deepEqual(
      [...timesNs],
      run.history.map(({ timeNs }) => Math.round(timeNs / 1e3) * 1e3),
    );
    assert.deepEqual(
      rows.map(({ id, end, process, keys, node, outcome, label }) => [
        id,
        end,
        process,
        keys,
        node,
        outcome,
        label,
      ]),
      operationsOf(run.history).map((operation) => {
        const { invocation, completion } = operation;
        const { index, process, key, node } = invocation;
        const end = completion?.index ?? run.history.length - 1;
        return [
          index,
          end,
          process,
          [key],
          completion?.node ?? node,
          outcomeOf(operation),
          describeOperation(operation),
        ];
      }),
    );
  });

  it('has no invisible characters, whatever the nodes returned', () => {
    const packed = packedIn(renderRun(hostileRun()));
    assert.doesNotMatch(packed, /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]|(?<!\\)\\u[\da-f]{4}/u);
    assert.ok(packed.includes('u{202e}'));
  });

  itLong('takes at most 3 MB for 100,000 operations, even if their values do not compress', () => {
    const prng = createPrng(1);
    const operations = Array.from({ length: 50_000 }, (_, at): OperationInput[] => {
      const value = [1, 2, 3, 4].map(() => prng.next().toString(36).slice(2, 8)).join('');
      const common = { process: at % 10, key: `k${at % 500}` };
      const time = (step: number): bigint => BigInt((4 * at + step) * 1e6 + Math.floor(prng.next() * 1e6));
      return [
        { ...common, f: 'write', input: value, call: time(0), return: time(1) },
        { ...common, f: 'read', output: value, call: time(2), return: time(3) },
      ];
    }).flat();
    const html = renderReport(check(operations, { spec: 'register' }));
    assert.ok(Buffer.byteLength(html) <= 3_000_000, `${Buffer.byteLength(html)} bytes`);
    assert.equal(modelIn(html).rows.filter(({ step }) => step !== undefined).length, 100_000);
  });
});

describe('the layout of the explorer', () => {
  it('keeps overlaps, gives each label room and each client one lane, and puts steps inside their operations', async () => {
    const [behaviour] = behaviours;
    assert.ok(behaviour);
    const shape = { operations: 25, processes: 4, keys: 2, crashOneIn: 5, failOneIn: 8 };
    await fc.assert(
      fc.property(fc.array(fc.nat(1_000), { minLength: 400, maxLength: 400 }), (tape) => {
        const history = correctHistory(behaviour, drawFrom(tape), shape);
        const { rows, timesNs } = modelIn(renderReport(check(history, { spec: behaviour.spec })));
        const positions = spacedEvents(rows, timesNs.length, () => 70);
        const x = (event: number): number => positions[event] ?? NaN;
        const lanes = lanesOf(rows);
        const open = rows.filter(({ outcome }) => outcome === 'open');
        assert.ok(new Set(lanes.values()).size <= shape.processes + open.length);
        for (const one of rows) {
          if (one.outcome !== 'open') assert.ok(x(one.end) - x(one.id) >= 70);
          for (const later of rows.filter(({ id }) => id > one.id)) {
            assert.equal(x(one.end) < x(later.id), one.end < later.id);
            if (later.id < one.end) assert.notEqual(lanes.get(one.process), lanes.get(later.process));
          }
          if (one.outcome !== 'ok') continue;
          assert.ok(one.order && one.step !== undefined);
          const points = pointsOf(one.order, positions);
          const point = points[one.step] ?? NaN;
          assert.ok(x(one.id) < point && point < x(one.end) && point > (points[one.step - 1] ?? 0));
        }
      }),
      { seed: 24, numRuns: 40 },
    );
  });

  it('has links that survive any key', () => {
    const filter = { ...noFilter, key: 'a&b=#c +é', outcome: 'info' };
    assert.deepEqual(parseLink(linkTo(12, filter)), { op: '12', filter });
    assert.equal(parseLink('#checks'), undefined);
  });
});

describe('the report of a checked history', () => {
  const stale = [
    { process: 0, f: 'write', input: 1, call: 0, return: 1 },
    { process: 1, f: 'read', output: null, call: 2, return: 3 },
  ];
  const long = [
    ...stale,
    ...Array.from({ length: 40 }, (_, n) => ({
      process: 0,
      f: 'write',
      input: 2 + n,
      call: 4 + 2 * n,
      return: 5 + 2 * n,
    })),
  ];

  it('shows no times, faults or causes that the history does not record', () => {
    const html = renderReport(check(long, { spec: 'register' }), { title: 'my test' });
    assert.match(html, /<title>Not linearizable · my test<\/title>/);
    assert.match(html, /Minimal counterexample: 2 operations/);
    const body = html.slice(html.indexOf('<body>'), html.indexOf('<script'));
    assert.doesNotMatch(body, /\d\.\d{3} s|Likely cause|injected|id="(overview|faults|environment)"/);
  });

  it('plots a history with a clock from its first event, unless it is short', () => {
    const at = (ms: number): bigint => 1_700_000_000_000_000_000n + BigInt(ms * 1e6);
    const events = long.map((one, n) => ({ ...one, call: at(2 * n), return: at(2 * n + 1) }));
    assert.doesNotMatch(renderReport(check(events.slice(0, 2), { spec: 'register' })), /id="overview"/);
    const html = renderReport(check(events, { spec: 'register' }));
    assert.match(html, /id="overview"/);
    assert.match(html, /at 0\.003 s/);
  });

  it('has no linearization if only a weaker guarantee was required', () => {
    const { rows } = modelIn(renderReport(check(stale, { spec: 'register', guarantee: 'sequential' })));
    assert.deepEqual(
      rows.map(({ order }) => order),
      [undefined, undefined],
    );
  });

  it("uses a spec's partitions and descriptions", () => {
    const spec = defineSpec<number>({
      name: 'tickets',
      init: 0,
      step: (state, _, output) =>
        output === 'unknown' || output.value === state ? state + 1 : 'inconsistent',
      partition: ({ value }) => value as string,
      describeOperation: (_, output) =>
        `ticket #${JSON.stringify(output === 'unknown' ? null : output.value)}`,
      describeState: (state) => `${state} sold`,
    });
    const sales = [
      ['a', 0],
      ['b', 0],
      ['a', 1],
    ] as const;
    const history = sales.map(([input, output], at) => ({
      f: 'buy',
      input,
      output,
      call: 2 * at,
      return: 2 * at + 1,
    }));
    const [, , last] = modelIn(renderReport(check(history, { spec }))).rows;
    assert.deepEqual([last?.keys, last?.label], [['a'], 'ticket #1']);
    assert.deepEqual(
      last?.order?.steps.map(({ state }) => state),
      ['1 sold', '2 sold'],
    );
  });

  it('lists a transaction under each of its keys', () => {
    const micros = [
      ['w', 'x', 1],
      ['w', 2, 1],
    ];
    const result = check([{ f: 'txn', input: micros, output: micros, call: 0, return: 1 }], {
      spec: 'rw-register',
    });
    assert.deepEqual(modelIn(renderReport(result)).rows[0]?.keys, ['x', '2']);
  });

  it('rejects a copy of a check result', () => {
    assert.throws(() => renderReport({ ...check(stale, { spec: 'register' }) }), CheckError);
  });
});
