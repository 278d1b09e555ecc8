/** A client for a line protocol over TCP, with a setup request and results inside sentences. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { NotApplied, type Adapter } from 'ordeal';

interface Connection {
  readonly socket: Socket;
  readonly lines: AsyncIterator<string, undefined>;
}

async function send({ socket, lines }: Connection, line: string): Promise<string> {
  socket.write(`${line}\n`);
  const { value: response } = await lines.next();
  // An ordinary error leaves the outcome unknown. NotApplied promises that nothing happened.
  if (response === undefined) throw new Error('the connection closed');
  if (response === 'CLOSED') throw new NotApplied('the store is not open');
  return response;
}

export default {
  async connect({ address, port }): Promise<Connection> {
    const socket = connect(port, address);
    await once(socket, 'connect');
    return { socket, lines: createInterface(socket)[Symbol.asyncIterator]() };
  },
  close: ({ socket }: Connection): Socket => socket.destroy(),
  setup: (connection: Connection): Promise<string> => send(connection, 'OPEN'),
  status: async (connection) => ({ isReady: (await send(connection, 'PING')) === 'OK' }),
  operations: {
    write: (connection, { key, value }) => send(connection, `SET ${key} ${JSON.stringify(value)}`),
    read: async (connection, { key }) =>
      /^The value is (\d+)$/.exec(await send(connection, `GET ${key}`))?.[1],
  },
} satisfies Adapter<Connection>;
