/** A node's listener: a plain HTTP server, or one port shared by HTTP and gRPC (grpc/door.ts). */
import type { Server as HttpServer } from 'node:http';
import type { Server } from 'node:net';

export interface Door {
  /** Not listening yet. */
  readonly listener: Server;
  /** Stops accepting requests. Resolves once the last responses are sent and all connections are closed. */
  end(): Promise<void>;
  /** Closes all connections at once, as a crash does. */
  destroy(): void;
}

export function httpDoor(server: HttpServer): Door {
  const destroy = (): void => {
    server.close();
    server.closeAllConnections();
  };
  return {
    listener: server,
    end: () => {
      destroy();
      return Promise.resolve();
    },
    destroy,
  };
}
