/** Faults over SSH on a running etcd that systemd manages. ETCD_HOSTS lists its hosts, with commas between them. */
import { defineTest } from 'ordeal';

interface Status {
  readonly leader?: string;
  readonly header: { readonly member_id: string };
}

interface Range {
  readonly kvs?: readonly [{ readonly value: string }];
}

async function post<Reply>(url: string, path: string, body: object): Promise<Reply> {
  const reply = await fetch(`${url}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) });
  if (!reply.ok) throw new Error(await reply.text());
  return (await reply.json()) as Reply;
}

const hosts = process.env['ETCD_HOSTS']?.split(',');
if (hosts === undefined) throw new Error('set ETCD_HOSTS to the hosts of a test cluster');

export default defineTest({
  nodes: hosts.map((host) => `http://${host}:2379`),
  hosts: {
    shell: (node) => ['ssh', `root@${node.address}`],
    pid: () => ['systemctl', 'show', '--value', '--property=MainPID', 'etcd'],
    start: () => ['systemctl', 'start', 'etcd'],
    log: () => ['journalctl', '--follow', '--lines=0', '--unit=etcd'],
  },
  options: { reads: ['linearizable', 'serializable'] },
  connect: (node) => node.url,
  async status(url, node) {
    const { leader, header } = await post<Status>(url, 'maintenance/status', {});
    return { isReady: leader !== undefined, leader: leader === header.member_id ? node.name : null };
  },
  workload: 'register',
  guarantee: 'linearizable',
  operations: {
    async write(url, { key, value }) {
      await post(url, 'kv/put', { key: btoa(key), value: btoa(JSON.stringify(value)) });
    },
    async read(url, { key }, node) {
      const serializable = node.options.reads === 'serializable';
      const { kvs } = await post<Range>(url, 'kv/range', { key: btoa(key), serializable });
      return kvs === undefined ? null : Number(atob(kvs[0].value));
    },
  },
});
