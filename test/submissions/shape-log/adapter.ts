/** A client for a program without a read route: a key's value is its last entry in the leader's log file. */
import { readFile } from 'node:fs/promises';
import { NotApplied, type Adapter } from 'ordeal';

export default {
  operations: {
    async write({ url }, { key, value }) {
      const { status } = await fetch(`${url}/append`, {
        method: 'POST',
        body: `${key}=${JSON.stringify(value)}`,
      });
      // The second argument names the node to try instead.
      if (status === 403) throw new NotApplied('not the leader', 'n1');
      if (status !== 204) throw new Error(`HTTP ${status}`);
    },
    async read({ number, folder }, { key }) {
      if (number !== 1) throw new NotApplied('not the leader', 'n1');
      // The last line is empty, or still being written.
      const lines = (await readFile(`${folder}/writes.log`, 'utf8')).split('\n').slice(0, -1);
      return lines.findLast((line) => line.startsWith(`${key}=`))?.slice(key.length + 1);
    },
  },
} satisfies Adapter;
