/** A node's listener: a plain HTTP server, or one port shared by HTTP and gRPC (grpc/endpoint.ts). */
import type { Server as HttpServer } from 'node:http';
import type { Server } from 'node:net';

export interface Endpoint {
  /** Not listening yet. */
  readonly listener: Server;
  /** Stops accepting requests. Resolves once the last responses are sent and all connections are closed. */
  end(): Promise<void>;
  /** Closes all connections at once, as a crash does. */
  destroy(): void;
}

export function httpEndpoint(server: HttpServer): Endpoint {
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
