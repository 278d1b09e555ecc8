// The program in echo/ as a test file, which exports functions too.
import { defineTest } from 'ordeal';

export { everything } from './right.ts';

export default defineTest({
  nodes: {
    echo: {
      count: 3,
      port: 7431,
      env: () => ({ COLOUR: 'red' }),
      command: ({ address, port, addresses, folder }) => [
        'node',
        'echo/server.mjs',
        address,
        String(port),
        addresses.map((one) => `${one}:${port}`).join(','),
        folder,
      ],
    },
  },
  workload: 'register',
  guarantee: 'linearizable',
  connect: ({ url }) => url,
  operations: { read: () => Promise.resolve(null), write: () => Promise.resolve() },
});
