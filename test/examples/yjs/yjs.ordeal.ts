// Three Yjs documents edit the same texts, over a transport that loses, duplicates and reorders their updates.
import { defineReplicas } from 'ordeal';
import * as Y from 'yjs';

export default defineReplicas({
  transport: { loses: true, duplicates: true, reorders: true },
  start(node) {
    const doc = new Y.Doc();
    doc.on('update', (update, origin) => {
      if (origin !== 'peer') node.broadcast(update);
    });
    node.onMessage((update) => Y.applyUpdate(doc, update, 'peer'));
    node.onConnect((peer) => node.send(peer, Y.encodeStateAsUpdate(doc)));
    return doc;
  },
  operations: {
    prepend: (doc, text: string, key) => doc.getText(key).insert(0, text),
    trim: (doc, _value: null, key) => doc.getText(key).delete(0, Math.min(2, doc.getText(key).length)),
  },
  generate: (random, index) => (random.chance(0.7) ? { f: 'prepend', value: `${index} ` } : { f: 'trim' }),
  view: (doc, key) => doc.getText(key).toJSON(),
});
