/** The answer to TCP_INFO, which gRPC in Go asks of every connection. Only the state is simulated. */
import { ints, padded } from '../bytes.ts';

export const TCP_STATE = {
  ESTABLISHED: 1,
  SYN_SENT: 2,
  FIN_WAIT2: 5,
  CLOSE: 7,
  CLOSE_WAIT: 8,
  LISTEN: 10,
} as const;

/** The size of `struct tcp_info` in Linux 2.6. Later fields are optional. */
const infoBytes = 104;

/** Fields that programs divide by, with the values of a new connection on a local network. */
const metrics = {
  retransmissionTimeoutUs: { at: 8, value: 200_000 },
  sentSegmentBytes: { at: 16, value: 1448 },
  receivedSegmentBytes: { at: 20, value: 1448 },
  pathMtu: { at: 60, value: 1500 },
  roundTripUs: { at: 68, value: 1000 },
  windowSegments: { at: 80, value: 10 },
} as const;

export function encodeTcpInfo(state: number): Buffer {
  const info = padded(ints(state), infoBytes);
  for (const { at, value } of Object.values(metrics)) info.writeUInt32LE(value, at);
  return info;
}
