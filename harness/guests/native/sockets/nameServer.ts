/** Resolves the names of the cluster over DNS (RFC 1035, 4.1), which serves glibc, musl, Go, Java and c-ares alike. */
import type { Sockets } from '../../sockets/sockets.ts';
import { padded } from '../bytes.ts';
import { octetsOf } from './inetAddress.ts';

export const nameServer = { host: '127.0.0.53', port: 53 } as const;

const headerBytes = 12;
const typeA = 1;
/** An authoritative response, with recursion desired and available. */
const responseFlags = 0x8580;
const noSuchName = 3;
/** A pointer to the question's name, type A, class IN, 60 seconds to live, and four bytes of data. */
const recordStart = Buffer.from([0xc0, headerBytes, 0, typeA, 0, 1, 0, 0, 0, 60, 0, 4]);

export function answerQuery(query: Buffer, sockets: Pick<Sockets, 'lookUp'>): Buffer {
  const labels: string[] = [];
  let at = headerBytes;
  for (let length = query[at++] ?? 0; length > 0; length = query[at++] ?? 0) {
    labels.push(query.toString('latin1', at, at + length));
    at += length;
  }
  const host = sockets.lookUp(labels.join('.'));
  const response = padded(query, at + 4).fill(0, 2, headerBytes);
  response.writeUInt16BE(responseFlags | (host === null ? noSuchName : 0), 2);
  response.writeUInt16BE(1, 4);
  if (host === null || response.readUInt16BE(at) !== typeA) return response;
  response.writeUInt16BE(1, 6);
  return Buffer.concat([response, recordStart, octetsOf(host)]);
}
