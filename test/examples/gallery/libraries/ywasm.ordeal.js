// ywasm is the Rust port of Yjs, whose updates can be applied in any order.
import { applyUpdate, YDoc } from 'ywasm';
import { testDocuments } from './documents.js';

export default testDocuments({
  transport: { reorders: true },
  create(node, send) {
    const doc = new YDoc({ clientID: node.number });
    const replica = { doc, list: doc.getArray('list'), map: doc.getMap('map'), isReceiving: false };
    doc.on('update', (update) => {
      if (!replica.isReceiving) send(update);
    });
    return replica;
  },
  receive(replica, update) {
    replica.isReceiving = true;
    applyUpdate(replica.doc, update);
    replica.isReceiving = false;
  },
  edits: {
    mixed: {
      push: ({ list }, n) => list.push([n]),
      set: ({ map }, n) => map.set('field', n),
    },
  },
  view: ({ list, map }) => ({ list: list.toJson(), map: map.toJson() }),
});
