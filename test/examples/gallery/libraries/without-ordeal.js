// The same bugs without Ordeal: `node --test without-ordeal.js`. Each test states a promise, and fails while its bug exists.
// lowdb's needs a power loss, so use `ordeal jepsen lowdb.ordeal.js`, which runs it on real processes and files.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import * as Automerge from '@automerge/automerge';
import crdtNamed from 'delta-crdts';
import { LoroDoc } from 'loro-crdt';
import { LocalStorage } from 'node-localstorage';
import { createMergeableStore } from 'tinybase';
import { applyUpdate, YDoc } from 'ywasm';

await test('Automerge: merged lists have the same order', () => {
  const first = Automerge.from({ list: [0, 1] }, '00');
  let a = Automerge.change(Automerge.clone(first, '01'), (doc) => doc.list.push(2));
  a = Automerge.change(a, (doc) => doc.list.deleteAt(1));
  let b = Automerge.change(Automerge.clone(first, '02'), (doc) => (doc.list[1] = 9));
  b = Automerge.merge(b, a);
  assert.equal(Automerge.merge(a, b).list.join(), b.list.join());
});

await test('Automerge: merged counters have the same value', () => {
  let a = Automerge.from({ n: new Automerge.Counter(10) }, '01');
  const b = Automerge.from({ n: new Automerge.Counter(20) }, '02');
  a = Automerge.change(Automerge.merge(a, b), (doc) => doc.n.increment(1));
  assert.equal(Automerge.merge(b, a).n.value, a.n.value);
});

await test('Automerge: applyPatches accepts what diff returns', () => {
  const before = Automerge.from({ x: 1 });
  const heads = Automerge.getHeads(before);
  const after = Automerge.change(before, (doc) => delete doc.x);
  const mirror = { x: 1 };
  Automerge.applyPatches(mirror, Automerge.diff(after, heads, Automerge.getHeads(after)));
  assert.deepEqual(mirror, {});
});

await test('TinyBase: merged stores have the same rows', () => {
  let now = Date.UTC(2025, 0);
  const schema = { pets: { name: { type: 'string' }, sold: { type: 'boolean', default: false } } };
  const [a, b] = ['a', 'b'].map((id) => createMergeableStore(id, () => now++).setTablesSchema(schema));
  a.setRow('pets', 'p', { name: 'Rex', sold: true }).merge(b);
  a.delRow('pets', 'p');
  b.setCell('pets', 'p', 'name', 'Max');
  a.merge(b).merge(b);
  assert.deepEqual(a.getTables(), b.getTables());
});

await test('ywasm: updates can arrive in any order', () => {
  const [a, b] = [1, 2].map((clientID) => new YDoc({ clientID }));
  const updates = [];
  a.on('update', (update) => updates.push(update));
  a.getArray('list').push(['first']);
  a.getArray('list').push(['second']);
  a.getMap('map').set('field', 1);
  for (const at of [1, 2, 0]) applyUpdate(b, updates[at]);
  assert.deepEqual(b.getArray('list').toJson(), ['first', 'second']);
});

await test('Loro: counters with the same increments are equal', () => {
  const docs = [0.3, 0.2, 0.1].map((amount) => {
    const doc = new LoroDoc();
    doc.getCounter('total').increment(amount);
    return doc;
  });
  const updates = docs.map((doc) => doc.export({ mode: 'update' }));
  for (const doc of docs) updates.forEach((update) => doc.import(update));
  assert.equal(docs[0].getCounter('total').value, docs[2].getCounter('total').value);
});

await test('delta-crdts: the delta of a removal removes', () => {
  const [a, b] = ['a', 'b'].map(crdtNamed('aworset'));
  b.apply(a.add('x'));
  b.apply(a.remove('x'));
  assert.deepEqual(b.value(), a.value());
});

await test('delta-crdts: a lexcounter counts to two', () => {
  const counter = crdtNamed('lexcounter')('a');
  counter.inc();
  counter.inc();
  assert.equal(counter.value(), 2);
});

await test('node-localstorage: a killed writer leaves only its own key', async (context) => {
  const root = mkdtempSync(join(tmpdir(), 'storage-'));
  context.after(() => rmSync(root, { recursive: true }));
  const script = `
    const storage = new (require('node-localstorage').LocalStorage)(process.argv[1]);
    storage.setItem('x', 1);
    console.log('writing');
    for (;;) storage.setItem('x', 1);`;
  for (let kills = 0; kills < 200; kills++) {
    // A process reads each folder only once.
    const folder = join(root, String(kills));
    const writer = spawn(process.execPath, ['--eval', script, folder], { cwd: import.meta.dirname });
    await once(writer.stdout, 'data');
    await setTimeout(20);
    writer.kill('SIGKILL');
    await once(writer, 'exit');
    assert.equal(new LocalStorage(folder).length, 1);
  }
});
