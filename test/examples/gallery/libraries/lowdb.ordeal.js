// lowdb promises "safe atomic writes". A power loss may take the last ones, but the database must still open.
import { join } from 'node:path';
import { JSONFilePreset } from 'lowdb/node';
import { defineReplicas } from 'ordeal';

export default defineReplicas({
  count: 1,
  transport: { loses: true },
  faults: ['disk'],
  start: (node) => JSONFilePreset(join(node.folder, 'db.json'), {}),
  operations: {
    set: (db, value, key) => db.update((data) => (data[key] = value)),
  },
  generate: (_random, index) => ({ f: 'set', value: index }),
  view: (db, key) => db.data[key] ?? null,
});
