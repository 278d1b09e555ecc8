/** The addresses of Unix sockets: see unix(7). A path gets a real file of the socket type, but no real socket is behind it. */
import { S_IF } from '../descriptors/openFile.ts';
import { statsAt } from '../disk/disk.ts';
import type { Location } from '../disk/paths.ts';
import { errno, fail } from '../errors.ts';
import { unnamed, type UnixNames } from '../sockets/unixSocket.ts';
import type { Caller } from './call.ts';
import { create } from './folders.ts';
import { AT, locate, locateEntry, performWithPaths } from './locations.ts';

/** Paths are resolved for this caller. */
export function unixNamesOf(caller: Caller): UnixNames {
  const { unixSockets, disk } = caller.kernel;
  // The sockets of the real machine, such as that of its name service, seem not to exist.
  const keyOf = ({ real, origin }: Location): string =>
    String(disk.inodeOf((origin === 'own' ? statsAt(real) : undefined) ?? fail(errno.ENOENT)).number);
  return {
    claim(address, socket) {
      const name = nameIn(address) || `\0${unixSockets.size.toString(16).padStart(5, '0')}`;
      if (isAbstract(name)) {
        if (unixSockets.get(name)?.isClosed === false) fail(errno.EADDRINUSE);
        unixSockets.set(name, socket);
        return Buffer.concat([unnamed, Buffer.from(name, 'latin1')]);
      }
      const location = locateEntry(caller, AT.FDCWD, name);
      const result = create(caller, location, (real) =>
        performWithPaths(caller, 'mknodat', AT.FDCWD, real, S_IF.SOCK | 0o777, 0),
      );
      if (result < 0) fail(result === -errno.EEXIST ? errno.EADDRINUSE : -result);
      unixSockets.set(keyOf(location), socket);
      return Buffer.concat([unnamed, Buffer.from(`${name}\0`)]);
    },
    find(address) {
      const name = nameIn(address);
      const socket = unixSockets.get(isAbstract(name) ? name : keyOf(locate(caller, AT.FDCWD, name)));
      return socket?.isClosed === false ? socket : fail(errno.ECONNREFUSED);
    },
  };
}

function nameIn(address: Buffer): string {
  const bytes = address.subarray(unnamed.length);
  return bytes[0] === 0 ? bytes.toString('latin1') : bytes.toString().split('\0', 1)[0]!;
}

function isAbstract(name: string): boolean {
  return name.startsWith('\0');
}
