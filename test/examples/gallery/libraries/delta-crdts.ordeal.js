// Replicas of delta-crdts must have the same value once they have applied each other's deltas.
import crdtNamed from 'delta-crdts';
import codec from 'delta-crdts-msgpack-codec';
import { testDocuments } from './documents.js';

function shared(edit) {
  return ({ crdt, send }, n) => send(codec.encode(edit(crdt, n)));
}

export default testDocuments({
  // Between two replicas, the order of each sender is also causal order.
  count: 2,
  create: (node, send) => ({ crdt: crdtNamed(node.options.data)(node.name), send }),
  receive: ({ crdt }, update) => crdt.apply(codec.decode(Buffer.from(update))),
  edits: {
    aworset: {
      add: shared((set) => set.add('x')),
      remove: shared((set) => set.remove('x')),
    },
    lexcounter: {
      increment: shared((counter) => counter.inc()),
      decrement: shared((counter) => counter.dec()),
    },
  },
  view({ crdt }) {
    const value = crdt.value();
    return value instanceof Set ? [...value] : value;
  },
});
