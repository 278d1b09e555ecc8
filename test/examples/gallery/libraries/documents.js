// What the tests of CRDT libraries share: each key is a document, which every replica edits at random.
import { defineReplicas } from 'ordeal';

/**
 * `create(node, send)` returns a replica's copy of a document, which passes its updates to `send`, and `receive` applies one.
 * `edits` has the edits for each value of the option `data`. Each gets the document and an arbitrary number.
 */
export function testDocuments({ create, receive, edits, view, ...others }) {
  return defineReplicas({
    ...others,
    options: { data: Object.keys(edits) },
    convergeSeconds: 2,
    start(node) {
      const documents = new Map();
      function open(key) {
        const send = (update) => node.broadcast({ key, update });
        if (!documents.has(key)) documents.set(key, create(node, send));
        return documents.get(key);
      }
      node.onMessage(({ key, update }) => receive(open(key), update));
      return { open };
    },
    operations: {
      edit({ open }, { choice, n }, key, node) {
        const choices = Object.entries(edits[node.options.data]);
        const [name, edit] = choices[choice % choices.length];
        edit(open(key), n);
        return name;
      },
    },
    generate: (random) => ({ f: 'edit', value: { choice: random.int(0, 11), n: random.int(0, 59) } }),
    view: ({ open }, key) => view(open(key)),
  });
}
