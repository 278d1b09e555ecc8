// Automerge documents with the same changes must be equal, and so must plain objects that follow their patches.
import * as Automerge from '@automerge/automerge';
import { testDocuments } from './documents.js';

const content = () => ({ list: [0, 1], counter: new Automerge.Counter(0) });
// Every replica makes the same first change, so it must not depend on the time.
const first = Automerge.save(
  Automerge.change(Automerge.init('00'), { time: 0 }, (doc) => Object.assign(doc, content())),
);

function change(edit) {
  return (replica, n) => {
    const before = replica.doc;
    replica.doc = Automerge.change(before, (doc) => edit(doc, n));
    if (replica.doc !== before) replica.send(Automerge.getLastLocalChange(replica.doc));
  };
}

export default testDocuments({
  create(node, send) {
    const mirror = {};
    function patchCallback(patches) {
      const changes = patches.filter(({ path }) => path[0] === 'field');
      Automerge.applyPatches(mirror, changes);
    }
    const options = { actor: `0${node.number}`, ...(node.options.data === 'patches' && { patchCallback }) };
    return { doc: Automerge.load(first, options), mirror, send };
  },
  receive(replica, update) {
    [replica.doc] = Automerge.applyChanges(replica.doc, [update]);
  },
  edits: {
    list: {
      insert: change(({ list }, n) => list.insertAt(n % (list.length + 1), n)),
      overwrite: change(({ list }, n) => {
        if (list.length > 0) list[n % list.length] = n;
      }),
      remove: change(({ list }, n) => {
        if (list.length > 0) list.deleteAt(n % list.length);
      }),
    },
    counter: {
      replace: change((doc, n) => (doc.counter = new Automerge.Counter(n))),
      increment: change((doc) => doc.counter.increment(1)),
    },
    patches: {
      set: change((doc, n) => (doc.field = n)),
      remove: change((doc) => delete doc.field),
    },
  },
  view: ({ doc, mirror }) => ({ list: doc.list.join(' '), counter: doc.counter.value, mirror }),
});
