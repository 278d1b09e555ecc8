/**
 * Socket options. Most only tune buffers, segments and probes, which the simulated network does not have, so they are just
 * stored. The sockets look up the others by name.
 */
import { ints, longAt, longs, padded } from '../bytes.ts';
import { errno, fail, refuseCall } from '../errors.ts';
import { AF, bufferBytes, SOCK, type Socket } from '../sockets/socket.ts';
import { encodeTcpInfo } from '../sockets/tcpInfo.ts';
import type { TcpSocket } from '../sockets/tcpSocket.ts';
import { answer, call, int, pointer, type Calls } from './call.ts';
import { anySocket, IPPROTO } from './sockets.ts';

const SOL_SOCKET = 1;
const switches = /_(REUSEADDR|REUSEPORT|BROADCAST|KEEPALIVE|OOBINLINE|V6ONLY|NODELAY|CORK)$/;

interface Option {
  readonly name: string;
  /** Its value until it is set, by default an `int` of 0. */
  readonly initial?: Buffer;
  /** For an option that cannot be set. */
  readonly read?: (socket: Socket) => Buffer;
  /** The simulated Linux is one without it. Only for options that programs are prepared to miss. */
  readonly isAbsent?: boolean;
}

/** By level and number. */
const options: Readonly<Record<number, Readonly<Record<number, Option>>>> = {
  [SOL_SOCKET]: {
    2: { name: 'SO_REUSEADDR' },
    3: { name: 'SO_TYPE', read: ({ type }) => ints(type) },
    4: { name: 'SO_ERROR', read: (socket) => ints(socket.takeError()) },
    6: { name: 'SO_BROADCAST' },
    7: { name: 'SO_SNDBUF', initial: ints(bufferBytes) },
    8: { name: 'SO_RCVBUF', initial: ints(bufferBytes) },
    9: { name: 'SO_KEEPALIVE' },
    10: { name: 'SO_OOBINLINE' },
    12: { name: 'SO_PRIORITY' },
    13: { name: 'SO_LINGER', initial: ints(0, 0) },
    15: { name: 'SO_REUSEPORT' },
    20: { name: 'SO_RCVTIMEO', initial: longs(0, 0) },
    21: { name: 'SO_SNDTIMEO', initial: longs(0, 0) },
    30: { name: 'SO_ACCEPTCONN', read: ({ backlog }) => ints(Number(backlog !== undefined)) },
    38: { name: 'SO_PROTOCOL', read: (socket) => ints(protocolOf(socket)) },
    39: { name: 'SO_DOMAIN', read: ({ family }) => ints(family) },
    56: { name: 'SO_INCOMING_NAPI_ID', isAbsent: true },
    60: { name: 'SO_ZEROCOPY', isAbsent: true },
  },
  [IPPROTO.IP]: {
    1: { name: 'IP_TOS' },
    2: { name: 'IP_TTL', initial: ints(64) },
    10: { name: 'IP_MTU_DISCOVER', initial: ints(1) },
    11: { name: 'IP_RECVERR' },
    15: { name: 'IP_FREEBIND' },
    24: { name: 'IP_BIND_ADDRESS_NO_PORT' },
    49: { name: 'IP_MULTICAST_ALL', initial: ints(1) },
  },
  [IPPROTO.IPV6]: {
    16: { name: 'IPV6_UNICAST_HOPS', initial: ints(64) },
    18: { name: 'IPV6_MULTICAST_HOPS', initial: ints(1) },
    25: { name: 'IPV6_RECVERR' },
    26: { name: 'IPV6_V6ONLY' },
    29: { name: 'IPV6_MULTICAST_ALL', initial: ints(1) },
    67: { name: 'IPV6_TCLASS' },
  },
  [IPPROTO.TCP]: {
    1: { name: 'TCP_NODELAY' },
    3: { name: 'TCP_CORK' },
    4: { name: 'TCP_KEEPIDLE', initial: ints(7200) },
    5: { name: 'TCP_KEEPINTVL', initial: ints(75) },
    6: { name: 'TCP_KEEPCNT', initial: ints(9) },
    7: { name: 'TCP_SYNCNT', initial: ints(6) },
    9: { name: 'TCP_DEFER_ACCEPT' },
    11: { name: 'TCP_INFO', read: (socket) => encodeTcpInfo((socket as TcpSocket).protocolState) },
    12: { name: 'TCP_QUICKACK', initial: ints(1) },
    18: { name: 'TCP_USER_TIMEOUT' },
    23: { name: 'TCP_FASTOPEN' },
    25: { name: 'TCP_NOTSENT_LOWAT' },
    36: { name: 'TCP_INQ', isAbsent: true },
  },
};

function protocolOf({ family, type }: Socket): number {
  if (family !== AF.INET && family !== AF.INET6) return 0;
  return type === SOCK.STREAM ? IPPROTO.TCP : IPPROTO.UDP;
}

function hasLevel(socket: Socket, level: number): boolean {
  if (level === SOL_SOCKET) return true;
  if (socket.family === AF.UNIX) fail(errno.EOPNOTSUPP);
  if (level === IPPROTO.IPV6) return socket.family === AF.INET6;
  return level === IPPROTO.IP || level === protocolOf(socket);
}

function timeoutNsOf(timeval: Buffer): number {
  const [seconds, us] = [longAt(timeval), longAt(timeval, 8)];
  if (us < 0 || us >= 1e6) fail(errno.EDOM);
  return seconds < 0 ? 0 : seconds * 1e9 + us * 1000 || Infinity;
}

/** What `getsockopt` reports after this value has been set. */
function storedForm(name: string, value: Buffer): Buffer {
  if (name === 'SO_SNDBUF' || name === 'SO_RCVBUF')
    return ints(2 * Math.min(value.readUInt32LE(), bufferBytes));
  return switches.test(name) ? ints(Number(value.readInt32LE() !== 0)) : value;
}

export const socketOptionCalls: Calls = {
  setsockopt: call(
    [anySocket, int, int, pointer, int],
    ({ memory }, socket, level, number, address, length) => {
      const {
        name,
        initial = ints(0),
        read,
        isAbsent,
      } = options[level]?.[number] ?? refuseCall('setsockopt', `${level}, ${number}`);
      if (read !== undefined || isAbsent === true || !hasLevel(socket, level)) return -errno.ENOPROTOOPT;
      if (length < initial.length && level !== IPPROTO.IP) return -errno.EINVAL;
      const value = padded(memory.read(address, Math.min(length, initial.length)), initial.length);
      if (name === 'SO_RCVTIMEO') socket.readTimeoutNs = timeoutNsOf(value);
      if (name === 'SO_SNDTIMEO') socket.writeTimeoutNs = timeoutNsOf(value);
      socket.options.set(name, storedForm(name, value));
      return 0;
    },
  ),
  getsockopt: call(
    [anySocket, int, int, pointer, pointer],
    (caller, socket, level, number, address, lengthAt) => {
      const option = options[level]?.[number];
      if (option === undefined)
        return caller.kernel.omissions.declineOption(`getsockopt (${level}, ${number})`);
      const { name, initial = ints(0), read, isAbsent } = option;
      if (!hasLevel(socket, level)) return -errno.EOPNOTSUPP;
      if (isAbsent === true) return -errno.ENOPROTOOPT;
      const value = read?.(socket) ?? socket.options.get(name) ?? initial;
      const bytes = value.subarray(0, caller.memory.int(lengthAt));
      caller.memory.write(address, bytes);
      return answer(caller, lengthAt, ints(bytes.length));
    },
  ),
};
