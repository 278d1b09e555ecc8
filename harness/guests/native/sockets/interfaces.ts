/** A node's network interfaces, and the routing socket that lists them: see rtnetlink(7). */
import { loopback } from '../../sockets/addresses.ts';
import { has, ints, padded } from '../bytes.ts';
import { readable, writable } from '../descriptors/openFile.ts';
import { errno, refuseCall } from '../errors.ts';
import { octetsOf } from './inetAddress.ts';
import type { Network } from './network.ts';
import { AF, SOCK, Socket } from './socket.ts';

export interface Interface {
  readonly index: number;
  readonly name: string;
  readonly host: string;
  readonly prefixBits: number;
  readonly flags: number;
  readonly mtu: number;
  readonly hardwareType: number;
  readonly hardwareAddress: Buffer;
}

const IFF = { UP: 0x1, LOOPBACK: 0x8, RUNNING: 0x40 } as const;
const ARPHRD = { ETHER: 1, LOOPBACK: 772 } as const;
const RTM = { NEWLINK: 16, GETLINK: 18, NEWADDR: 20, GETADDR: 22, GETROUTE: 26 } as const;
const NLM_F = { MULTI: 0x2, DUMP: 0x300 } as const;
const NLMSG_DONE = 3;
const IFLA = { ADDRESS: 1, IFNAME: 3, MTU: 4 } as const;
const IFA = { ADDRESS: 1, LOCAL: 2, LABEL: 3 } as const;
/** The list of routes is empty, since no node has a gateway. */
const dumps: readonly number[] = [RTM.GETLINK, RTM.GETADDR, RTM.GETROUTE];
const headerBytes = 16;
const kernelAddress = ints(AF.NETLINK, 0, 0);

export function interfacesOf(network: Network): readonly Interface[] {
  // glibc's AI_ADDRCONFIG resolves nothing on a machine that has only 127.0.0.1.
  const host = network.externalHost ?? '127.0.1.1';
  const flags = IFF.UP | IFF.RUNNING;
  return [
    {
      index: 1,
      name: 'lo',
      host: loopback,
      prefixBits: 8,
      flags: flags | IFF.LOOPBACK,
      mtu: 65_536,
      hardwareType: ARPHRD.LOOPBACK,
      hardwareAddress: Buffer.alloc(6),
    },
    {
      index: 2,
      name: 'eth0',
      host,
      prefixBits: 24,
      flags,
      mtu: 1500,
      hardwareType: ARPHRD.ETHER,
      hardwareAddress: Buffer.from([2, 0, ...octetsOf(host)]),
    },
  ];
}

/** Interfaces never change, so a subscription to changes needs no code. */
export class RoutingSocket extends Socket {
  private readonly network: Network;
  private readonly portId: number;

  constructor(network: Network, portId: number) {
    super(AF.NETLINK, SOCK.RAW);
    this.network = network;
    this.portId = portId;
  }

  localAddress(): Buffer {
    return ints(AF.NETLINK, this.portId, 0);
  }

  remoteAddress(): Buffer {
    return kernelAddress;
  }

  bind(): number {
    return 0;
  }

  connect(): number {
    return 0;
  }

  events(): number {
    return writable | (this.datagrams.length > 0 ? readable : 0);
  }

  override read(length: number, isPeek = false): Buffer | number {
    return this.takeDatagram(length, isPeek) ?? -errno.EAGAIN;
  }

  write(request: Buffer): number {
    if (request.length <= headerBytes) return -errno.EINVAL;
    const type = request.readUInt16LE(4);
    if (!has(request.readUInt16LE(6), NLM_F.DUMP) || !dumps.includes(type))
      refuseCall('sendto', `NETLINK_ROUTE ${type}`);
    const reply = (kind: number, body: Buffer): void => {
      const header = ints(
        headerBytes + body.length,
        kind | (NLM_F.MULTI << 16),
        request.readInt32LE(8),
        this.portId,
      );
      this.datagrams.push({ bytes: Buffer.concat([header, body]), sender: kernelAddress });
    };
    for (const one of interfacesOf(this.network))
      if (type === RTM.GETLINK) reply(RTM.NEWLINK, linkMessage(one));
      else if (type === RTM.GETADDR && request[headerBytes] !== AF.INET6)
        reply(RTM.NEWADDR, addressMessage(one));
    reply(NLMSG_DONE, ints(0));
    this.notify(readable);
    return request.length;
  }
}

function linkMessage({ index, name, flags, mtu, hardwareType, hardwareAddress }: Interface): Buffer {
  return Buffer.concat([
    ints(hardwareType << 16, index, flags, 0),
    attribute(IFLA.IFNAME, Buffer.from(`${name}\0`)),
    attribute(IFLA.MTU, ints(mtu)),
    attribute(IFLA.ADDRESS, hardwareAddress),
  ]);
}

function addressMessage({ index, name, host, prefixBits }: Interface): Buffer {
  return Buffer.concat([
    ints(AF.INET | (prefixBits << 8), index),
    attribute(IFA.ADDRESS, octetsOf(host)),
    attribute(IFA.LOCAL, octetsOf(host)),
    attribute(IFA.LABEL, Buffer.from(`${name}\0`)),
  ]);
}

function attribute(type: number, value: Buffer): Buffer {
  return Buffer.concat([
    ints((4 + value.length) | (type << 16)),
    padded(value, 4 * Math.ceil(value.length / 4)),
  ]);
}
