// Two app servers sell the same stock from one PostgreSQL. They oversell with `--set sale=unlocked`.
import { defineTest, NotApplied } from 'ordeal';

async function post<Result>(url: string, product = '', units = 0): Promise<Result> {
  const response = await fetch(url, { method: 'POST', body: JSON.stringify({ product, units }) });
  if (response.status === 503) throw new NotApplied(await response.text());
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()) as Result;
}

export default defineTest({
  options: { sale: ['locked', 'unlocked'] },
  nodes: {
    db: 'postgresql',
    app: {
      count: 2,
      port: 8080,
      command: () => ['node', 'server.js'],
      env: (n) => ({ HOST: n.address, PORT: '8080', DATABASE_URL: n.urlOf('db'), SALE: n.options.sale }),
    },
  },
  connect: (node) => node.url,
  setup: (url) => post(`${url}/migrate`),
  operations: {
    restock: (url, units: number, product) => post<null>(`${url}/restock`, product, units),
    sell: (url, units: number, product) => post<boolean>(`${url}/sell`, product, units),
    stock: (url, _: null, product) => post<number>(`${url}/stock`, product),
  },
  generate: (random, index) =>
    index % 8 === 0 ? { f: 'restock', value: 6 } : { f: 'sell', value: random.int(1, 3) },
  final: { f: 'stock' },
  spec: {
    init: 0,
    observers: ['stock'],
    step(left, { f, value }, output) {
      if (f === 'restock') return left + value;
      const expected = f === 'stock' ? left : value <= left;
      if (output !== 'unknown' && output.value !== expected) return 'inconsistent';
      return f === 'sell' && expected ? left - value : left;
    },
  },
  faults: ['kill', 'partition'],
});
