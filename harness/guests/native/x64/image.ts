/** Takes the real sources of time and chance from a program that Linux has just loaded, before its first instruction. */
import { readFileSync } from 'node:fs';
import { message } from '../../../contract/messages/index.ts';
import { Unsupported } from '../../machine.ts';
import { longAt, longs } from '../bytes.ts';
import { sharedLayout } from '../sharedPage.ts';
import type { CallName } from './callNumbers.ts';
import { pageBytes, processor, sharedAddress } from './layouts.ts';
import { syscallInstruction, type Tracee } from './tracee.ts';

const AT = { NULL: 0, RANDOM: 25, SYSINFO_EHDR: 33 } as const;
const [PR_SET_TSC, PR_TSC_SIGSEGV] = [26, 2];
const SECCOMP_SET_MODE_FILTER = 1;
const readWriteExecute = 7;
const sharedAndFixed = 0x11;
/** Without address randomisation. */
const stackEnd = 0x7fff_ffff_f000;

/** `random` has 16 bytes. Only a node's first program needs the address of the `filter`: the others inherit it. */
export function prepareImage(tracee: Tracee, random: Buffer, filter?: number): void {
  if (!tracee.is64Bit) throw new Unsupported(message('other-processor', { processor: processor.name }));
  const { memory } = tracee;
  const vdsoEntry = auxiliaryEntry(tracee, AT.SYSINFO_EHDR);
  const realVdso = memory.long(vdsoEntry);
  const offset = memory.readUpTo(realVdso, 2 * pageBytes).indexOf(syscallInstruction);
  if (offset < 0) throw new Error('cannot read the vDSO');
  const perform = (name: CallName, ...args: readonly number[]): void => {
    const result = tracee.perform(args, name, realVdso + offset);
    if (result < 0) throw new Error(`${name} failed with error ${-result}`);
  };

  perform(
    'mmap',
    sharedAddress,
    sharedLayout.bytes,
    readWriteExecute,
    sharedAndFixed,
    sharedLayout.descriptor,
    0,
  );
  memory.write(vdsoEntry, longs(sharedAddress));
  memory.write(memory.long(auxiliaryEntry(tracee, AT.RANDOM)), random);
  if (filter === undefined) return;
  perform('prctl', PR_SET_TSC, PR_TSC_SIGSEGV);
  perform('seccomp', SECCOMP_SET_MODE_FILTER, 0, filter);
}

/** The auxiliary vector as the program has it. Linux's copy still names the real vDSO. */
export function currentAuxiliaryVector({ pid }: Tracee): Buffer {
  const vector = readFileSync(`/proc/${pid}/auxv`);
  for (let at = 0; at < vector.length; at += 16)
    if (longAt(vector, at) === AT.SYSINFO_EHDR) vector.set(longs(sharedAddress), at + 8);
  return vector;
}

/** The address of a value in the auxiliary vector, which follows the arguments and the variables on the stack. */
function auxiliaryEntry({ memory, stackAddress }: Tracee, type: number): number {
  const stack = memory.read(stackAddress, stackEnd - stackAddress);
  let at = 8 * (longAt(stack) + 2);
  while (longAt(stack, at) !== 0) at += 8;
  for (at += 8; longAt(stack, at) !== AT.NULL; at += 16)
    if (longAt(stack, at) === type) return stackAddress + at + 8;
  throw new Error(`the auxiliary vector has no entry ${type}`);
}
