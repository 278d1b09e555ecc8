// Up to Loro 1.13.8, replicas that have the same moves of a tree's nodes can end with different trees.
// The changelog of 1.13.9: https://github.com/loro-dev/loro/blob/main/crates/loro-wasm/CHANGELOG.md
import { LoroDoc } from 'loro-crdt';
import { defineReplicas } from 'ordeal';

export default defineReplicas({
  start(node) {
    // Every replica starts with the same three folders and twenty files.
    const doc = new LoroDoc();
    doc.setPeerId(0);
    const create = (length) => Array.from({ length }, () => doc.getTree('files').createNode());
    const [folders, files] = [create(3), create(20)];
    doc.commit();
    doc.setPeerId(node.number);
    doc.subscribeLocalUpdates(node.broadcast);
    node.onMessage((update) => doc.import(update));
    return { doc, files, folders };
  },
  operations: {
    move({ doc, files, folders }, { file, folder }) {
      files[file].move(folders[folder]);
      doc.commit();
    },
  },
  // A file is moved a few times and then left alone, because a later move would repair it.
  generate: (random, index) => ({
    f: 'move',
    value: { file: Math.floor(index / 3) % 20, folder: random.int(0, 2) },
  }),
  view: ({ files }) => files.map((file) => file.parent()?.creationId().counter ?? '-').join(''),
});
