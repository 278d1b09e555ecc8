/** What `check` decides without the full computation, against that computation. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { Json } from '../../../../harness/base/json.ts';
import { checkFile } from '../../../../harness/check/checkFile.ts';
import { readsNilOnlyAtFirst } from '../../../../harness/check/valueFlow.ts';
import { nameOfValue, sameValue } from '../../../../harness/specs/describe.ts';
import { etcd } from '../../../../harness/specs/etcd.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { fileIn } from './inProcess.ts';

const seeded = { seed: 1, numRuns: 300 };

describe('the shortcuts of check', () => {
  const folder = temporaryFolder();

  it('compares values as their names do', async () => {
    const { value } = fc.letrec<{ value: Json }>((tie) => ({
      value: fc.oneof(
        { maxDepth: 2 },
        fc.constantFrom(null, 0, '0'),
        fc.array(tie('value'), { maxLength: 2 }),
        fc.dictionary(fc.constantFrom('0', 'a', 'length'), tie('value'), { maxKeys: 2 }),
      ),
    }));
    const values = await fc.sample(value, seeded);
    for (const a of values)
      for (const b of values) assert.equal(sameValue(a, b), nameOfValue(a) === nameOfValue(b));
  });

  it('omits the search with reads of nil only if they change nothing', async () => {
    const turn = fc.tuple(fc.nat(2), fc.constantFrom('write', 'read'), fc.constantFrom('nil', 'nil', '1'));
    let omitted = 0;
    for (const turns of await fc.sample(fc.array(turn, { minLength: 6, maxLength: 12 }), seeded)) {
      const open = new Map<number, string>();
      const events = turns.map(([process, f, result]) => {
        const begun = open.get(process);
        if (open.delete(process)) return `[${process} :ok :${begun} ${begun === 'read' ? result : 1}]`;
        open.set(process, f);
        return `[${process} :invoke :${f} ${f === 'read' ? 'nil' : 1}]`;
      });
      const { input, row } = checkFile(fileIn(folder(), 'a.edn', events.join('\n')), { spec: 'register' });
      const strict = input.history.readAs({ ...input.history.reading, nilRead: 'value' });
      if (row.valid !== true || !readsNilOnlyAtFirst(strict, input.spec)) continue;
      omitted++;
      const asValues = checkFile(row.file, { spec: 'register', nilRead: 'value' });
      assert.equal(asValues.row.valid, true, events.join());
    }
    assert(omitted > 20);
  });

  it("accepts each of etcd's responses at its own revision, and at no other", async () => {
    const key = fc.constantFrom('a', 'b');
    const request = fc.record({ f: fc.constantFrom('range', 'put', 'delete'), key });
    for (const run of await fc.sample(fc.array(request, { maxLength: 8 }), seeded)) {
      let store = etcd.init(null);
      // The obvious model: a revision, and for each key the revision and count of its writes.
      let revision = 1;
      const written = new Map<string, [revision: number, version: number]>();
      for (const { f, key } of run) {
        const old = written.get(key);
        if (f === 'put') written.set(key, [++revision, (old?.[1] ?? 0) + 1]);
        if (f === 'delete' && written.delete(key)) revision++;
        const success = [f === 'put' ? { put: { key, value: 0 } } : { delete: key }];
        const input = f === 'range' ? { f, value: { key } } : { f: 'transact', value: { success } };
        const kvs = old ? [[key, 0, ...old]] : [];
        const results = [f === 'put' ? null : { deleted: kvs.length }];
        const response = f === 'range' ? { kvs, count: kvs.length } : { succeeded: true, results };
        const stepAt = (at: number) => etcd.step(store, input, { value: { ...response, revision: at } });
        for (const distance of [-2, -1, 1, 2]) assert.equal(stepAt(revision + distance), 'inconsistent');
        const next = stepAt(revision);
        assert(next !== 'inconsistent', JSON.stringify(run));
        store = next;
      }
    }
  });

  it("names etcd's states alike only if they had the same entries at every revision", async () => {
    const key = fc.constantFrom('a', 'b', 'c');
    const operation = fc.oneof(
      fc.record({ put: fc.record({ key, value: fc.nat(1) }) }),
      fc.record({ delete: key }),
    );
    const transactions = fc.array(fc.array(operation, { maxLength: 2 }), { maxLength: 3 });
    const pasts = new Map<string, string>();
    for (const run of await fc.sample(transactions, { ...seeded, numRuns: 3000 })) {
      let store = etcd.init(null);
      const entries = new Map<number, unknown>([[1, []]]);
      for (const success of run) {
        const next = etcd.step(store, { f: 'transact', value: { success } }, 'unknown');
        assert(next !== 'inconsistent');
        store = next;
        entries.set(store.revision, store.entries);
      }
      const keys = store.entries.map((entry) => entry[0]);
      assert.deepEqual(keys, keys.toSorted());
      const [name, past] = [etcd.nameOf(store), JSON.stringify([...entries])];
      assert.equal(pasts.get(name) ?? past, past);
      pasts.set(name, past);
    }
    assert.equal(new Set(pasts.values()).size, pasts.size);
  });
});
