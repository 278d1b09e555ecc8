/** The two ways in which a system call does not succeed: it fails as on Linux, or the simulator refuses the program. */
import { constants } from 'node:os';
import { message } from '../../contract/messages/index.ts';
import { Unsupported } from '../machine.ts';

export const { errno } = constants;

/** Thrown where it is inconvenient to return a negated error number. The program sees no difference. */
export class CallFailure extends Error {
  readonly result: number;

  constructor(code: number) {
    super(`error ${code} in a system call`);
    this.result = -code;
  }
}

export function fail(code: number): never {
  throw new CallFailure(code);
}

/** `detail` is the flag, operation or option that is not simulated. */
export function refuseCall(name: string, detail?: string | number): never {
  const text = typeof detail === 'number' ? `0x${(detail >>> 0).toString(16)}` : detail;
  throw new Unsupported(message('system-call', { call: text === undefined ? name : `${name} (${text})` }));
}

export function requireFlags(name: string, flags: number, known: number): void {
  if ((flags & ~known) !== 0) refuseCall(name, flags & ~known);
}
