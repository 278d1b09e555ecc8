// node-localstorage promises atomic writes. One that a crash interrupts must not leave a key that nobody set.
import { LocalStorage } from 'node-localstorage';
import { defineReplicas } from 'ordeal';

export default defineReplicas({
  count: 1,
  transport: { loses: true },
  faults: ['disk'],
  start: (node) => new LocalStorage(node.folder),
  operations: {
    set: (storage, value, key) => void storage.setItem(key, value),
    keys: (storage) => Array.from({ length: storage.length }, (_, at) => storage.key(at)),
  },
  generate: (random, index) => (random.chance(0.8) ? { f: 'set', value: String(index) } : { f: 'keys' }),
  checkers: {
    'only-set-keys'(operations) {
      const setKeys = new Set(operations.filter(({ f }) => f === 'set').map(({ key }) => key));
      const listings = operations.filter(({ f, type }) => f === 'keys' && type === 'ok');
      return listings.flatMap((listing) => {
        const strays = listing.result.filter((key) => !setKeys.has(key));
        return strays.map((key) => ({ message: `nobody set the key ${key}`, operations: [listing] }));
      });
    },
  },
});
