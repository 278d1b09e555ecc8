import { connect } from 'node:net';

/** A connection that answers each line with a line. */
export const open = (address, port) =>
  new Promise((opened, failed) => {
    let text = '',
      pending;
    const ask = (line) =>
      new Promise((resolve, reject) => {
        if (socket.destroyed) return reject(new Error('closed'));
        pending = { resolve, reject };
        socket.write(`${line}\n`);
      });
    const socket = connect(port, address, () => opened({ ask, close: () => socket.destroy() }));
    socket.on('error', failed).on('close', () => pending?.reject(new Error('closed')));
    socket.on('data', (bytes) => {
      text += bytes.toString();
      if (!text.endsWith('\n')) return;
      pending?.resolve(text.trim());
      text = '';
    });
  });
