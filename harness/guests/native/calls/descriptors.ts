/** Creating, copying, configuring and closing descriptors. */
import { has, ints, longs, padded } from '../bytes.ts';
import { EventCounter } from '../descriptors/devices.ts';
import type { OpenFile } from '../descriptors/openFile.ts';
import { pipeBytes, PipeWriter } from '../descriptors/pipe.ts';
import { DiskFile } from '../disk/disk.ts';
import { errno, fail, refuseCall, requireFlags } from '../errors.ts';
import type { Outcome } from '../kernel/tasks.ts';
import { encodeAddress } from '../sockets/inetAddress.ts';
import { interfacesOf, type Interface } from '../sockets/interfaces.ts';
import { AF } from '../sockets/socket.ts';
import { O } from '../x64/layouts.ts';
import { isCppLibrary, seedRandomDevice } from '../x64/randomDevice.ts';
import {
  absent,
  answer,
  anyFile,
  call,
  flagsAmong,
  install,
  installPair,
  int,
  pointer,
  unsigned,
  type Caller,
  type Calls,
} from './call.ts';
import { awaitLock, isSink } from './files.ts';

const F = {
  DUPFD: 0,
  GETFD: 1,
  SETFD: 2,
  GETFL: 3,
  SETFL: 4,
  GETLK: 5,
  SETLK: 6,
  SETLKW: 7,
  OFD_GETLK: 36,
  OFD_SETLK: 37,
  OFD_SETLKW: 38,
  DUPFD_CLOEXEC: 1030,
  SETPIPE_SZ: 1031,
  GETPIPE_SZ: 1032,
} as const;
const FIO = { NREAD: 0x541b, NBIO: 0x5421, NCLEX: 0x5450, CLEX: 0x5451 } as const;
const terminalQueries = {
  TCGETS: 0x5401,
  TIOCGPGRP: 0x540f,
  TIOCGWINSZ: 0x5413,
  TCGETS2: 0x802c542a,
} as const;
const FICLONE = 0x40049409;
const SIOCGIF = {
  CONF: 0x8912,
  FLAGS: 0x8913,
  ADDR: 0x8915,
  NETMASK: 0x891b,
  MTU: 0x8921,
  HWADDR: 0x8927,
  INDEX: 0x8933,
} as const;
const F_UNLCK = 2;
const EFD_SEMAPHORE = 1;
/** The offset in `struct flock`. */
const lockOwnerAt = 24;
const ifreq = { nameBytes: 16, bytes: 40 } as const;

const encodeHost = (host: string): Buffer => encodeAddress(AF.INET, { host, port: 0 });

const interfaceQueries: Readonly<Record<number, (one: Interface) => Buffer>> = {
  [SIOCGIF.FLAGS]: ({ flags }) => ints(flags),
  [SIOCGIF.ADDR]: ({ host }) => encodeHost(host),
  [SIOCGIF.NETMASK]: ({ prefixBits }) =>
    encodeHost(
      ints(-1 << (32 - prefixBits))
        .reverse()
        .join('.'),
    ),
  [SIOCGIF.MTU]: ({ mtu }) => ints(mtu),
  [SIOCGIF.HWADDR]: ({ hardwareType, hardwareAddress }) =>
    Buffer.concat([padded(ints(hardwareType), 2), hardwareAddress]),
  [SIOCGIF.INDEX]: ({ index }) => ints(index),
};

function duplicate({ process, tracee }: Caller, file: OpenFile): Outcome {
  return process.descriptors.set(tracee.perform(), file);
}

function createPipe(caller: Caller, address: number, flags = 0): Outcome {
  requireFlags('pipe2', flags, O.NONBLOCK | O.CLOEXEC);
  const writer = new PipeWriter();
  return installPair(caller, [writer.reader, writer], flags, address);
}

function createCounter(caller: Caller, count: number, flags = 0): Outcome {
  return install(caller, new EventCounter(count, has(flags, EFD_SEMAPHORE)), flags);
}

function fcntl(caller: Caller, file: OpenFile, command: number, value: number): Outcome {
  if (command === F.DUPFD || command === F.DUPFD_CLOEXEC) return duplicate(caller, file);
  if (command === F.GETFD || command === F.SETFD) return 'proceed';
  if (command === F.SETFL) requireFlags('fcntl', value, ~O.ASYNC);
  if (file instanceof DiskFile) return fcntlOnDisk(caller, file, command, value);
  switch (command) {
    case F.GETFL:
      return file.access | (file.isNonBlocking ? O.NONBLOCK : 0);
    case F.SETFL:
      requireFlags('fcntl', value, ~O.DIRECT);
      file.isNonBlocking = has(value, O.NONBLOCK);
      return 0;
    // etcd asks this of stdin, to learn whether Linux has such locks.
    case F.OFD_GETLK:
      return answer(caller, pointer(caller, 2), Buffer.from([F_UNLCK, 0]));
    case F.GETPIPE_SZ:
      return pipeBytes;
    case F.SETPIPE_SZ:
      return value > pipeBytes ? -errno.EPERM : pipeBytes;
    default:
      return refuseCall('fcntl', command);
  }
}

function fcntlOnDisk(caller: Caller, file: DiskFile, command: number, value: number): Outcome {
  const { kernel, tracee, memory } = caller;
  switch (command) {
    case F.GETFL:
      return file.isDirect ? tracee.perform() | O.DIRECT : 'proceed';
    case F.SETFL: {
      const isDirect = has(value, O.DIRECT);
      if (isDirect && (file.listing !== undefined || isSink(file.location))) return -errno.EINVAL;
      file.isDirect = isDirect;
      return isDirect ? tracee.perform([undefined, undefined, value & ~O.DIRECT]) : 'proceed';
    }
    case F.SETLK:
    case F.OFD_SETLK:
      return 'proceed';
    case F.SETLKW:
      return awaitLock(caller, () => tracee.perform([undefined, F.SETLK]));
    case F.OFD_SETLKW:
      return awaitLock(caller, () => tracee.perform([undefined, F.OFD_SETLK]));
    case F.GETLK:
    case F.OFD_GETLK: {
      const result = tracee.perform();
      const address = pointer(caller, 2) + lockOwnerAt;
      const owner = memory.int(address);
      if (owner > 0) memory.write(address, ints(kernel.processes.find(({ pid }) => pid === owner)?.id ?? 0));
      return result;
    }
    default:
      return refuseCall('fcntl', command);
  }
}

function ioctl(caller: Caller, file: OpenFile, request: number, address: number): Outcome {
  if (Object.values<number>(terminalQueries).includes(request)) return -errno.ENOTTY;
  switch (request) {
    case FIO.CLEX:
    case FIO.NCLEX:
      return 'proceed';
    case FIO.NBIO:
      file.isNonBlocking = caller.memory.int(address) !== 0;
      return file instanceof DiskFile ? 'proceed' : 0;
    case FIO.NREAD:
      return file instanceof DiskFile
        ? 'proceed'
        : answer(caller, address, ints(file.unreadBytes() ?? fail(errno.ENOTTY)));
    case FICLONE:
      return -errno.EOPNOTSUPP;
    case SIOCGIF.CONF:
      return listInterfaces(caller, address);
    default: {
      const query = interfaceQueries[request] ?? refuseCall('ioctl', request);
      const found = interfacesOf(caller.kernel.network).find(
        ({ name }) => name === caller.memory.path(address),
      );
      return found ? answer(caller, address + ifreq.nameBytes, query(found)) : -errno.ENODEV;
    }
  }
}

/** Without a buffer, it only reports the size. */
function listInterfaces(caller: Caller, address: number): Outcome {
  const { kernel, memory } = caller;
  const buffer = memory.long(address + 8);
  const entries = interfacesOf(kernel.network)
    .slice(0, buffer === 0 ? undefined : Math.floor(memory.int(address) / ifreq.bytes))
    .map(({ name, host }) =>
      Buffer.concat([padded(Buffer.from(name), ifreq.nameBytes), encodeHost(host)], ifreq.bytes),
    );
  memory.writeOptional(buffer, Buffer.concat(entries));
  return answer(caller, address, longs(entries.length * ifreq.bytes));
}

function close({ process, tracee }: Caller, fd: number): Outcome {
  const file = process.descriptors.find(fd);
  // The dynamic linker closes a library once it has mapped it.
  if (file instanceof DiskFile && isCppLibrary(file.location.path)) seedRandomDevice(tracee, fd);
  return process.descriptors.close(fd) ? 'proceed' : -errno.EBADF;
}

export const descriptorCalls: Calls = {
  close: call([int], close),
  close_range: absent,
  dup: call([anyFile], duplicate),
  dup2: call([anyFile], duplicate),
  dup3: call([anyFile], duplicate),
  fcntl: call([anyFile, int, int], fcntl),
  ioctl: call([anyFile, unsigned, pointer], ioctl),
  pipe: call([pointer], createPipe),
  pipe2: call([pointer, int], createPipe),
  eventfd: call([unsigned], createCounter),
  eventfd2: call([unsigned, flagsAmong(EFD_SEMAPHORE | O.NONBLOCK | O.CLOEXEC)], createCounter),
};
