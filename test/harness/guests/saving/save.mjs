// A test of one store, in either language and with each way to save.
import { open } from './lines.mjs';

const commands = { python: ['python3', 'store.py'], javascript: ['node', 'store.mjs'] };
export default {
  options: {
    language: ['python', 'javascript'],
    way: [
      'append-late',
      'append',
      'append-late-keeps-tail',
      'truncate-late',
      'truncate-sync',
      'shrink-sync',
      'overwrite-late',
      'rename',
      'rename-sync',
      'rename-sync-folder',
    ],
  },
  nodes: {
    store: {
      count: 1,
      port: 8080,
      command: ({ options, address, folder }) => [
        ...commands[options.language],
        options.way,
        address,
        folder,
      ],
    },
  },
  timeoutMs: 3000,
  connect: ({ address, port }) => open(address, port),
  close: (store) => store.close(),
  workload: 'set',
  guarantee: 'no-lost-writes',
  operations: {
    add: async (store, { key, element }) => {
      await store.ask(`${key}=${element}`);
    },
    elements: async (store, { key }) => (await store.ask(key)).split(' ').filter(Boolean).map(Number),
  },
  faults: ['disk'],
};
