// The operations on a single copy of the data. Each takes that `Map` and a request, and returns the outcome.
export const lookups = new Set(['read', 'elements', 'count', 'balances', 'stock']);

export function ok(value) {
  return { type: 'ok', value };
}

const unmet = { type: 'unmet' };

function put(data, key, value, result) {
  data.set(key, value);
  return ok(result);
}

function addTo(data, key, amount) {
  return put(data, key, (data.get(key) ?? 0) + amount);
}

const listAt = (data, key) => data.get(key) ?? [];
const without = (list, element) => list.filter((other) => other !== element);

const operations = {
  read: (data, { key }) => ok(data.get(key) ?? null),
  write: (data, { key, value }) => put(data, key, value),
  delete: (data, { key }) => put(data, key, null),
  cas: (data, { key, from, to }) => ((data.get(key) ?? null) === from ? put(data, key, to) : unmet),

  txn(data, { txn }) {
    const steps = txn.map(([step, key, value]) => {
      if (step === 'r') return [step, key, data.get(key) ?? null];
      data.set(key, step === 'w' ? value : [...listAt(data, key), value]);
      return [step, key, value];
    });
    return ok(steps);
  },

  elements: (data, { key }) => ok(listAt(data, key)),
  add: (data, { key, element }) => put(data, key, [...without(listAt(data, key), element), element]),
  remove: (data, { key, element }) => put(data, key, without(listAt(data, key), element)),

  count: (data, { key }) => ok(data.get(key) ?? 0),
  increment: (data, { key, amount }) => addTo(data, key, amount),

  enqueue: (data, { key, value }) => put(data, key, [...listAt(data, key), value]),
  dequeue(data, { key }) {
    const [first = null, ...rest] = listAt(data, key);
    return put(data, key, rest, first);
  },

  acquire(data, { key, owner }) {
    const lock = data.get(key) ?? { token: 0 };
    if (lock.owner !== undefined) return unmet;
    return put(data, key, { owner, token: lock.token + 1 }, lock.token + 1);
  },
  release(data, { key, owner }) {
    const lock = data.get(key);
    return lock?.owner === owner ? put(data, key, { token: lock.token }) : unmet;
  },

  open(data, { accounts, balance }) {
    for (const account of accounts) if (!data.has(account)) data.set(account, balance);
    return ok();
  },
  balances: (data, { accounts }) => ok(Object.fromEntries(accounts.map((a) => [a, data.get(a) ?? null]))),
  transfer(data, { from, to, amount }) {
    if ((data.get(from) ?? 0) < amount) return unmet;
    addTo(data, from, -amount);
    return addTo(data, to, amount);
  },

  stock: (data, { key }) => ok(data.get(key) ?? 0),
  restock: (data, { key, quantity }) => addTo(data, key, quantity),
  sell: (data, { key, quantity }) => ((data.get(key) ?? 0) < quantity ? unmet : addTo(data, key, -quantity)),
};

export function isOperation(kind) {
  return Object.hasOwn(operations, kind);
}

export function apply(data, request) {
  return operations[request.kind](data, request);
}
