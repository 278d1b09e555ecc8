/** `node:tls`, which is not simulated, as far as HTTP clients touch it while they load. */
import type { Machine } from '../../machine.ts';
import { unsupportedValue } from '../unsupported.ts';

export function createTls(machine: Machine): Record<string, unknown> {
  /** got makes a socket only to take one of Node's classes from its handle. Any other use is rejected. */
  function TLSSocket(): object {
    const handle = { _parentWrap: { constructor: unsupportedValue(machine, 'tls.TLSSocket') } };
    return new Proxy(
      {},
      { get: (_, name) => (name === '_handle' ? handle : machine.unsupported('tls.TLSSocket')) },
    );
  }
  return { TLSSocket };
}
