// A system definition: `ordeal jepsen --system test/examples/system`, with a `my-server` on the PATH.

/** @type {Partial<import('ordeal').Database<string>>} */
export default {
  name: 'my-database',
  port: 7000, // Every node has its own address, so they can share a port.
  nodesDefault: 3,
  workloads: ['register'],
  claim: () => ({ guarantees: ['linearizable'], because: 'its manual says so' }),
  command: ({ address, port, folder, addresses }) => [
    'my-server',
    ...['--listen', `${address}:${port}`, '--data', folder, '--peers', addresses.join()],
  ],
  connect: ({ address, port }) => Promise.resolve(`http://${address}:${port}`),
  close: () => undefined,
  operations: {
    read: async (url, { key }) => /** @type {unknown} */ (await (await fetch(`${url}/${key}`)).json()),
    write: async (url, { key, value }) => {
      const response = await fetch(`${url}/${key}`, { method: 'PUT', body: JSON.stringify(value) });
      // This server returns 503 only if the write did not and will not take effect.
      if (response.status === 503) throw Object.assign(new Error('no leader'), { applied: false });
      if (!response.ok) throw new Error(`status ${response.status}`);
    },
  },
};
