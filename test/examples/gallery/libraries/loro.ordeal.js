// Loro's counters take fractions, and must have the same value after the same increments.
import { LoroDoc } from 'loro-crdt';
import { testDocuments } from './documents.js';

export default testDocuments({
  create(node, send) {
    const doc = new LoroDoc();
    doc.setPeerId(node.number);
    doc.subscribeLocalUpdates(send);
    return doc;
  },
  receive: (doc, update) => doc.import(update),
  edits: {
    counter: {
      addTenths(doc, n) {
        doc.getCounter('total').increment(n / 10);
        doc.commit();
      },
    },
  },
  view: (doc) => doc.getCounter('total').value,
});
