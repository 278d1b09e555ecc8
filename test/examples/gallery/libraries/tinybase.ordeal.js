// TinyBase's mergeable stores must hold the same rows once they have merged each other's content.
import { deserialize, serialize } from 'node:v8';
import { createMergeableStore } from 'tinybase';
import { testDocuments } from './documents.js';

const schema = { pets: { age: { type: 'number' }, price: { type: 'number', default: 0 } } };

function shared(edit) {
  return ({ store, send }, n) => {
    edit(store, n);
    // A deletion is `undefined`, which JSON would turn into null.
    send(serialize(store.getMergeableContent()));
  };
}

export default testDocuments({
  create: (node, send) => ({ store: createMergeableStore(node.name).setTablesSchema(schema), send }),
  receive: ({ store }, update) => store.applyMergeableChanges(deserialize(update)),
  edits: {
    rows: {
      setRow: shared((store, n) => store.setRow('pets', 'rex', { age: n, price: n })),
      setCell: shared((store, n) => store.setCell('pets', 'rex', 'age', n)),
      delRow: shared((store) => store.delRow('pets', 'rex')),
    },
  },
  view: ({ store }) => store.getTables(),
});
