/** What replicas and their clients need from Node. The simulator supplies its own, so the same code runs in both runtimes. */
import net from 'node:net';

export interface Platform {
  readonly net: Pick<typeof net, 'connect' | 'createServer'>;
  /** Of the realm in which the test runs. */
  readonly global: Pick<typeof globalThis, 'JSON' | 'Math' | 'Uint8Array' | 'setTimeout' | 'process'>;
}

export const realPlatform: Platform = { net, global: globalThis };
