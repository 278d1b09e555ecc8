/** Berkeley sockets. None of these calls reaches Linux, so a guest never has a real socket. */
import { has, ints, longAt } from '../bytes.ts';
import { noBytes } from '../descriptors/byteQueue.ts';
import { POLL } from '../descriptors/openFile.ts';
import { errno, fail, refuseCall, requireFlags } from '../errors.ts';
import { restartable, type Outcome } from '../kernel/tasks.ts';
import { RoutingSocket } from '../sockets/interfaces.ts';
import { AF, SOCK, Socket } from '../sockets/socket.ts';
import { TcpSocket } from '../sockets/tcpSocket.ts';
import { UdpSocket } from '../sockets/udpSocket.ts';
import { UnixSocket } from '../sockets/unixSocket.ts';
import { O } from '../x64/layouts.ts';
import {
  answer,
  call,
  fileOfKind,
  flagsAmong,
  install,
  installPair,
  int,
  long,
  pointer,
  unsigned,
  type Caller,
  type Calls,
  type Parameter,
} from './call.ts';
import { blocking, gather, MSG, receive, spansAt, transmit, type Span } from './transfer.ts';
import { unixNamesOf } from './unixNames.ts';

export const IPPROTO = { IP: 0, TCP: 6, UDP: 17, IPV6: 41, MPTCP: 262 } as const;
const NETLINK_ROUTE = 0;
const SHUT = { RD: 0, WR: 1, RDWR: 2 } as const;
const addressBytesMax = 128;
/** Offsets in `struct msghdr`, and in the `struct mmsghdr` that extends it. */
const header = {
  name: 0,
  nameLength: 8,
  spans: 16,
  spanCount: 24,
  controlLength: 40,
  bytes: 56,
  withResultBytes: 64,
} as const;

export const anySocket = fileOfKind(Socket, errno.ENOTSOCK);

/** For a call that may name a path, which is then the caller's to resolve. */
const addressedSocket: Parameter<Socket> = (caller, at) => {
  const socket = anySocket(caller, at);
  if (socket instanceof UnixSocket) socket.names = unixNamesOf(caller);
  return socket;
};

function addressAt({ memory }: Caller, address: number, length: number): Buffer {
  return length < 2 || length > addressBytesMax ? fail(errno.EINVAL) : memory.read(address, length);
}

/** Stores as much as fits, and the full length. */
function putAddress(
  caller: Caller,
  bytes: Buffer | undefined = noBytes,
  address: number,
  lengthAt: number,
): number {
  if (address === 0) return 0;
  caller.memory.write(address, bytes.subarray(0, Math.max(0, caller.memory.int(lengthAt))));
  return answer(caller, lengthAt, ints(bytes.length));
}

function createSocket(caller: Caller, family: number, typeAndFlags: number, protocol: number): Socket {
  const { network } = caller.kernel;
  const type = typeAndFlags & ~(O.NONBLOCK | O.CLOEXEC);
  if (family === AF.INET || family === AF.INET6) {
    if (type === SOCK.STREAM && (protocol === 0 || protocol === IPPROTO.TCP))
      return new TcpSocket(network, family);
    if (type === SOCK.DGRAM && (protocol === 0 || protocol === IPPROTO.UDP))
      return new UdpSocket(network, family);
    // Go tries it first.
    if (protocol === IPPROTO.MPTCP) fail(errno.EPROTONOSUPPORT);
  }
  if (family === AF.UNIX && (type === SOCK.STREAM || type === SOCK.DGRAM || type === SOCK.SEQPACKET))
    return new UnixSocket(unixNamesOf(caller), type);
  if (family === AF.NETLINK && protocol === NETLINK_ROUTE)
    return new RoutingSocket(network, caller.process.id);
  return refuseCall('socket', `${family}, ${type}, ${protocol}`);
}

function accept(caller: Caller, listener: Socket, address: number, lengthAt: number, flags = 0): Outcome {
  if (listener.type === SOCK.DGRAM) return -errno.EOPNOTSUPP;
  const attempt = (): number => {
    const { backlog } = listener;
    if (backlog === undefined) return -errno.EINVAL;
    const [socket] = backlog;
    if (socket === undefined) return -errno.EAGAIN;
    putAddress(caller, socket.acceptedAddress(), address, lengthAt);
    const fd = install(caller, socket, flags);
    backlog.shift();
    return fd;
  };
  return blocking(caller, listener, 0, { event: POLL.IN, attempt });
}

function connect(caller: Caller, socket: Socket, address: number, length: number): Outcome {
  const to = addressAt(caller, address, length);
  const result = socket.connect(to);
  if (socket.isNonBlocking || (result !== -errno.EINPROGRESS && result !== -errno.EALREADY)) return result;
  caller.thread.hold(socket);
  const isReady = (): boolean => has(socket.events(), POLL.OUT);
  return { untilNs: Infinity, isReady, finish: () => socket.connect(to), interrupt: restartable };
}

function send(
  caller: Caller,
  socket: Socket,
  bytes: Buffer,
  flags: number,
  address: number,
  length: number,
): Outcome {
  requireFlags(
    'sendmsg',
    flags,
    MSG.DONTWAIT | MSG.NOSIGNAL | MSG.EOR | MSG.CONFIRM | (socket.type === SOCK.STREAM ? MSG.MORE : 0),
  );
  const to = address === 0 || length === 0 ? undefined : addressAt(caller, address, length);
  return transmit(caller, socket, bytes, flags, (rest) => socket.write(rest, to));
}

function sendMessage(caller: Caller, socket: Socket, address: number, flags: number): Outcome {
  const fields = caller.memory.read(address, header.bytes);
  if (longAt(fields, header.controlLength) > 0) refuseCall('sendmsg', 'msg_control');
  const bytes = gather(
    caller,
    spansAt(caller, longAt(fields, header.spans), longAt(fields, header.spanCount)),
  );
  return send(
    caller,
    socket,
    bytes,
    flags,
    longAt(fields, header.name),
    fields.readInt32LE(header.nameLength),
  );
}

/** Sending a datagram never waits. */
function sendDatagrams(
  caller: Caller,
  socket: Socket,
  address: number,
  count: number,
  flags: number,
): Outcome {
  if (socket.type !== SOCK.DGRAM) refuseCall('sendmmsg', 'SOCK_STREAM');
  for (let sent = 0; sent < count; sent++) {
    const at = address + sent * header.withResultBytes;
    const result = sendMessage(caller, socket, at, flags) as number;
    if (result < 0) return sent === 0 ? result : sent;
    caller.memory.write(at + header.bytes, ints(result));
  }
  return count;
}

/** `describe` tells the program who sent the data, and whether some of it did not fit. */
function receiveFrom(
  caller: Caller,
  socket: Socket,
  spans: readonly Span[],
  flags: number,
  describe: (sender: Buffer | undefined, isCut: boolean) => void,
): Outcome {
  const isStream = socket.type === SOCK.STREAM;
  requireFlags(
    'recvmsg',
    flags,
    MSG.PEEK |
      MSG.DONTWAIT |
      MSG.WAITALL |
      MSG.ERRQUEUE |
      MSG.NOSIGNAL |
      MSG.CMSG_CLOEXEC |
      (isStream ? 0 : MSG.TRUNC),
  );
  if (isStream && has(flags, MSG.PEEK) && has(flags, MSG.WAITALL))
    refuseCall('recvmsg', 'MSG_PEEK | MSG_WAITALL');
  if (has(flags, MSG.ERRQUEUE)) return -errno.EAGAIN;
  return receive(caller, socket, spans, isStream ? flags : flags & ~MSG.WAITALL, (count) => {
    const fullCount = socket.lastDatagram?.bytes.length ?? count;
    describe(socket.lastDatagram?.sender, fullCount > count);
    return has(flags, MSG.TRUNC) ? fullCount : count;
  });
}

export const socketCalls: Calls = {
  socket: call([int, int, int], (caller, family, type, protocol) =>
    install(caller, createSocket(caller, family, type, protocol), type),
  ),
  socketpair: call([int, int, int, pointer], (caller, family, type, protocol, address) => {
    const first = createSocket(caller, family, type, protocol);
    if (!(first instanceof UnixSocket)) return -errno.EOPNOTSUPP;
    return installPair(caller, [first, first.createPeer()], type, address);
  }),
  bind: call([addressedSocket, pointer, int], (caller, socket, address, length) =>
    socket.bind(addressAt(caller, address, length)),
  ),
  listen: call([anySocket], ({ kernel, process }, socket) => {
    kernel.observer?.onListen(process);
    return socket.listen();
  }),
  accept: call([anySocket, pointer, pointer], accept),
  accept4: call([anySocket, pointer, pointer, flagsAmong(O.NONBLOCK | O.CLOEXEC)], accept),
  connect: call([addressedSocket, pointer, int], connect),
  shutdown: call([anySocket, unsigned], (_, socket, how) =>
    how > SHUT.RDWR ? -errno.EINVAL : socket.shutdown(how !== SHUT.WR, how !== SHUT.RD),
  ),
  getsockname: call([anySocket, pointer, pointer], (caller, socket, address, lengthAt) =>
    putAddress(caller, socket.localAddress(), address, lengthAt),
  ),
  getpeername: call([anySocket, pointer, pointer], (caller, socket, address, lengthAt) =>
    putAddress(caller, socket.remoteAddress() ?? fail(errno.ENOTCONN), address, lengthAt),
  ),

  sendto: call(
    [addressedSocket, pointer, long, int, pointer, int],
    (caller, socket, address, length, flags, to, toLength) =>
      send(caller, socket, caller.memory.read(address, length), flags, to, toLength),
  ),
  sendmsg: call([addressedSocket, pointer, int], sendMessage),
  sendmmsg: call([addressedSocket, pointer, unsigned, int], sendDatagrams),
  recvfrom: call(
    [anySocket, pointer, long, int, pointer, pointer],
    (caller, socket, address, length, flags, from, lengthAt) =>
      receiveFrom(caller, socket, [{ address, length }], flags, (sender) =>
        putAddress(caller, sender, from, lengthAt),
      ),
  ),
  recvmsg: call([anySocket, pointer, int], (caller, socket, address, flags) => {
    const fields = caller.memory.read(address, header.bytes);
    const spans = spansAt(caller, longAt(fields, header.spans), longAt(fields, header.spanCount));
    return receiveFrom(caller, socket, spans, flags, (sender, isCut) => {
      putAddress(caller, sender, longAt(fields, header.name), address + header.nameLength);
      // No control data, and then the flags.
      caller.memory.write(address + header.controlLength, ints(0, 0, isCut ? MSG.TRUNC : 0));
    });
  }),
};
