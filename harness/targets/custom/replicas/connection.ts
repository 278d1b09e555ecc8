/** A client's connection to a replica. It carries one request at a time. */
import type { Platform } from './platform.ts';
import { readFrames, replicaPort, writeFrame, type Reply, type Request } from './wire.ts';

export interface ReplicaConnection {
  ask(request: Request): Promise<unknown>;
  isOpen(): boolean;
  close(): void;
}

export async function connectToReplica(host: string, platform: Platform): Promise<ReplicaConnection> {
  const socket = platform.net.connect({ host, port: replicaPort });
  let onReply = (_: Reply): void => undefined;
  readFrames<Reply>(socket, platform, (reply) => onReply(reply));
  socket.on('close', () => onReply({ error: { message: 'the replica closed the connection' } }));
  await new Promise((resolve, reject) => socket.once('connect', resolve).once('error', reject));
  return {
    ask: (request) =>
      new Promise((resolve, reject) => {
        onReply = ({ result, error }) =>
          error ? reject(Object.assign(new Error(), error)) : resolve(result);
        writeFrame(socket, request);
      }),
    isOpen: () => socket.writable,
    close: () => void socket.destroy(),
  };
}
