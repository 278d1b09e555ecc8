/** The constants and structures of system calls that differ between processors. */
import { ints, longAt, longs, padded } from '../bytes.ts';

export const processor = { node: 'x64', uname: 'x86_64', name: 'x86-64', audit: 0xc000003e } as const;

/** RDRAND and RDSEED cannot be trapped, so OpenSSL is told that the processor lacks them. */
export const processorVariables = { OPENSSL_ia32cap: '~0x4000000000000000:~0x40000' } as const;

export const pageBytes = 4096;
/** Far from where Linux and language runtimes map anything. */
export const sharedAddress = 0x6f00_0000_0000;

export const O = {
  RDONLY: 0,
  WRONLY: 0o1,
  RDWR: 0o2,
  CREAT: 0o100,
  EXCL: 0o200,
  TRUNC: 0o1000,
  APPEND: 0o2000,
  NONBLOCK: 0o4000,
  /** O_SYNC includes it. */
  DSYNC: 0o10000,
  ASYNC: 0o20000,
  DIRECT: 0o40000,
  NOFOLLOW: 0o400000,
  CLOEXEC: 0o2000000,
  TMPFILE: 0o20000000,
} as const;

/** `struct epoll_event` is packed. */
export const epollEvent = { bytes: 12, dataAt: 4 } as const;

/** The position of this argument of `clone`. */
export const childTidArgument = 3;

export interface FileStatus {
  readonly device: number;
  readonly inode: number;
  readonly links: number;
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  readonly rdev: number;
  readonly size: number;
  /** A `timespec`, which stands for all three times. */
  readonly modified: Buffer;
}

export function encodeStat({
  device,
  inode,
  links,
  mode,
  uid,
  gid,
  rdev,
  size,
  modified,
}: FileStatus): Buffer {
  const blocks = 8 * Math.ceil(size / pageBytes);
  const fields = [longs(device, inode, links), ints(mode, uid, gid, 0), longs(rdev, size, pageBytes, blocks)];
  return padded(Buffer.concat([...fields, modified, modified, modified]), 144);
}

export interface SignalAction {
  readonly handler: number;
  readonly flags: number;
}

export const sigactionBytes = 32;

export function decodeSigaction(bytes: Buffer): SignalAction {
  return { handler: longAt(bytes), flags: bytes.readInt32LE(8) };
}
