// What a test and a system definition of node.mjs have in common.
import { NotApplied } from 'ordeal';

export async function ask(url, body) {
  const response = await fetch(url, body && { method: 'POST', body: JSON.stringify(body) });
  const answer = await response.json();
  if (response.status === 421) throw new NotApplied('not the leader');
  return answer;
}

export const mistakes = ['none', 'two-terms', 'stale-tail-kept'];

export const server = {
  port: 8000,
  command: ({ number, addresses, folder }) => {
    const places = Array.from(addresses, (address) => `${address}:8000`);
    return ['node', 'node.mjs', `${number}`, places.join(), folder];
  },
  env: ({ options }) => ({ MISTAKE: options.mistake }),
};

export const client = {
  connect: ({ address }) => `http://${address}:8000`,
  operations: {
    read: async (url, { key }) => (await ask(`${url}/get/${key}`)).value,
    write: (url, { key, value }) => ask(`${url}/put`, { key, value }),
  },
};
