/** Memory is left to Linux. Without address randomisation, and with one thread at a time, its layout repeats. */
import { absent, type Calls } from './call.ts';

export const memoryCalls: Calls = {
  arch_prctl: 'unobserved',
  brk: 'unobserved',
  madvise: 'unobserved',
  membarrier: 'unobserved',
  mlock: 'unobserved',
  mmap: 'unobserved',
  mprotect: 'unobserved',
  mremap: 'unobserved',
  munlock: 'unobserved',
  munmap: 'unobserved',
  get_mempolicy: absent,
  mbind: absent,
  memfd_create: absent,
  mincore: absent,
  mseal: absent,
  pkey_alloc: absent,
  set_mempolicy: absent,
};
