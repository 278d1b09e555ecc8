/** The parts of a report that save memory give the same data as the obvious ones. */
import assert from 'node:assert/strict';
import { inflateSync } from 'node:zlib';
import type { NodeId } from '../../harness/base/ids.ts';
import { createPrng } from '../../harness/base/prng.ts';
import type { Op, Operation } from '../../harness/contract/event.ts';
import { History } from '../../harness/history/columns/history.ts';
import { viewOfColumns } from '../../reports/data/columns.ts';
import { historyDataOf, type HistoryData } from '../../reports/data/view.ts';
import { deflatedJson } from '../../reports/explorer/deflatedJson.ts';

const fieldsOf = (op: Op | undefined): unknown =>
  op && [op.index, op.timeNs, op.process, op.type, op.f, op.key, op.value, op.error, op.node];

const contentOf = ({ operations, bands, endNs, malformed }: HistoryData): unknown => ({
  ...{ bands, endNs, malformed },
  operations: operations.map((one) => {
    const { invocation, completion, description } = one.operation;
    return [
      one.index,
      one.startNs,
      one.endNs,
      one.outcome,
      description,
      fieldsOf(invocation),
      fieldsOf(completion),
    ];
  }),
});

describe('a view of columns', () => {
  it('has the data of the same events as objects', () => {
    const events: readonly Omit<Op, 'index' | 'timeNs'>[] = [
      { process: 0, type: 'invoke', f: 'write', key: 'x', value: [1, { a: 2 }], node: 'n1' as NodeId },
      { process: 'nemesis', type: 'info', f: 'partition', value: {} },
      { process: 1, type: 'invoke', f: 'read', value: null },
      { process: 2, type: 'invoke', f: 'cas', key: 'y', value: [1, 2] },
      { process: 3, type: 'invoke', f: 'write', key: 'y', value: 'open' },
      { process: 0, type: 'info', f: 'write', key: 'x', value: [1, { a: 2 }], error: 'timeout' },
      { process: 2, type: 'fail', f: 'cas', key: 'y', value: [1, 2] },
      { process: 1, type: 'ok', f: 'read', value: null },
      { process: 'nemesis', type: 'info', f: 'heal', value: {} },
    ];
    const ops = events.map((event, index) => ({ ...event, index, timeNs: 7 * index }));
    const describeOne = ({ invocation }: Operation): string => `my ${invocation.f}`;
    // The reading changes what checkers see, but not what a report shows.
    const history = History.of(ops, { nilRead: 'unknown', failedCas: 'constrain' });
    const view = viewOfColumns(history, (index) => 7 * index, describeOne);
    assert.deepEqual(Array.from(view.history, fieldsOf), ops.map(fieldsOf));
    assert.deepEqual(contentOf(view), contentOf(historyDataOf(ops, describeOne)));
  });
});

describe('deflated JSON', () => {
  const prng = createPrng(1);
  const texts = (length: number): string[] => Array.from({ length }, () => `é → 😀 ${prng.int(0, 1e9)}`);

  it('inflates to the JSON of the fields, in one piece or in several', () => {
    for (const length of [0, 1, 1024, 1025, 150_000]) {
      const fields = { none: null, text: 'a"b', absent: undefined, items: texts(length), last: [{ a: [1] }] };
      const bytes = deflatedJson({ ...fields, items: fields.items.values() }, Infinity);
      assert.ok(bytes && inflateSync(bytes).toString() === JSON.stringify(fields), `${length} items`);
    }
  });

  it('gives up exactly if the result is too large', () => {
    const fields = { items: texts(100) };
    const length = deflatedJson(fields, Infinity)?.length ?? 0;
    assert.equal(deflatedJson(fields, length)?.length, length);
    assert.equal(deflatedJson(fields, length - 1), undefined);
  });
});
