/**
 * Seeds C++'s `std::random_device`. libstdc++ takes its numbers from RDSEED or RDRAND, which cannot be trapped, and only some
 * processors can trap the CPUID that selects them. So its function is replaced in memory by a call of `getrandom`. Unlike a
 * preloaded library, that moves no address, and changes no run of a program that does not call it.
 */
import { closeSync, openSync, readlinkSync } from 'node:fs';
import { orElse } from '../../../base/orElse.ts';
import { ints } from '../bytes.ts';
import { hostCall } from '../tracer.ts';
import { callNumbers } from './callNumbers.ts';
import { functionsIn } from './symbols.ts';
import { syscallInstruction, type Tracee } from './tracee.ts';

/** `std::random_device::_M_getval()` */
const symbol = '_ZNSt13random_device9_M_getvalEv';

const replacement = Buffer.from([
  ...[0xf3, 0x0f, 0x1e, 0xfa], // endbr64
  0x50, // push rax
  ...[0x48, 0x89, 0xe7], // mov rdi, rsp
  ...[0xbe, ...ints(4)], // mov esi, 4
  ...[0x31, 0xd2], // xor edx, edx
  ...[0xb8, ...ints(callNumbers.getrandom)], // mov eax, getrandom
  ...syscallInstruction,
  0x58, // pop rax
  0xc3, // ret
]);

export function isCppLibrary(path: string): boolean {
  return /\/libstdc\+\+\.so[.\d]*$/.test(path);
}

/**
 * `file` has just been mapped: the executable, or the library with this descriptor. If it cannot be changed, its runs merely
 * do not repeat, which is detected.
 */
export function seedRandomDevice(tracee: Tracee, file: 'executable' | number): void {
  const link = `/proc/${tracee.pid}/${file === 'executable' ? 'exe' : `fd/${file}`}`;
  orElse(() => replaceIn(tracee, link), undefined);
}

function replaceIn({ pid, memory }: Tracee, link: string): void {
  const [found] = functionsIn(link, [`${symbol}\0`]);
  if (found === undefined || found.size < replacement.length) return;
  const path = readlinkSync(link);
  const mapping = memory
    .mappings()
    .filter(({ name, permissions }) => name === path && permissions.includes('x'))
    .find(({ start, end, offset }) => offset <= found.offset && found.offset < offset + end - start);
  if (mapping === undefined) return;
  // Unlike `Memory`, this file can write to pages that are read-only.
  const file = openSync(`/proc/${pid}/mem`, 'r+');
  try {
    hostCall(
      'pwrite64',
      file,
      replacement,
      replacement.length,
      mapping.start + found.offset - mapping.offset,
    );
  } finally {
    closeSync(file);
  }
}
