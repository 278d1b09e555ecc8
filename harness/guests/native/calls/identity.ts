/** The user and the group of a node. */
import { ints } from '../bytes.ts';
import { refuseCall } from '../errors.ts';
import { shownId } from '../identity.ts';
import type { Outcome } from '../kernel/tasks.ts';
import { absent, call, int, pointer, type Caller, type Calls } from './call.ts';

const userOf = ({ kernel }: Caller): number => shownId(kernel.machine, process.getuid!());
const groupOf = ({ kernel }: Caller): number => shownId(kernel.machine, process.getgid!());

/** The user cannot be changed, but shells and `posix_spawn` set it to what it is. */
function keepIdentity(name: string, current: number, wanted: readonly number[]): Outcome {
  return wanted.every((id) => id === -1 || id === current) ? 0 : refuseCall(name);
}

function writeId({ memory }: Caller, id: number, addresses: readonly number[]): Outcome {
  for (const address of addresses) memory.write(address, ints(id));
  return 0;
}

/** They are unobserved, unless root is hidden. */
export const identityQueries: Calls = {
  getuid: userOf,
  geteuid: userOf,
  getresuid: call([pointer, pointer, pointer], (caller, ...at) => writeId(caller, userOf(caller), at)),
  getgid: groupOf,
  getegid: groupOf,
  getresgid: call([pointer, pointer, pointer], (caller, ...at) => writeId(caller, groupOf(caller), at)),
  getgroups: () => 0,
};

export const identityCalls: Calls = {
  ...identityQueries,
  capget: absent,
  setuid: call([int], (caller, ...ids) => keepIdentity('setuid', userOf(caller), ids)),
  setgid: call([int], (caller, ...ids) => keepIdentity('setgid', groupOf(caller), ids)),
  setresuid: call([int, int, int], (caller, ...ids) => keepIdentity('setresuid', userOf(caller), ids)),
  setresgid: call([int, int, int], (caller, ...ids) => keepIdentity('setresgid', groupOf(caller), ids)),
};
