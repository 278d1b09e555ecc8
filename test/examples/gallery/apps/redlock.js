// Shopping carts. Adding an item reads the cart, changes it and writes it back, all under a Redlock.
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import pg from 'pg';
import Redlock from 'redlock';
import { Refused, serve } from './serve.js';

const { LOCKS, DATABASE_URL, WRITE } = process.env;
const leaseMs = 300;
const servers = LOCKS.split(',').map((host) => new Redis({ host }));
// A request waits for longer than a lease lasts, so it takes over the lock of a paused holder.
const redlock = new Redlock(servers, { retryCount: 15, retryDelay: 30, retryJitter: 20 });
const db = new pg.Pool({ connectionString: DATABASE_URL });

async function cartOf(id) {
  const { rows } = await db.query('select items, version from carts where id = $1', [id]);
  return rows[0] ?? { items: [], version: 0 };
}

serve({
  async migrate() {
    await db.query('create table if not exists carts (id text primary key, items int[], version int)');
  },
  items: async (id) => (await cartOf(id)).items,
  async add(id, item) {
    const lock = await redlock
      .lock(id, leaseMs)
      .catch(() => Promise.reject(new Refused('the cart is locked')));
    try {
      const { items, version } = await cartOf(id);
      await sleep(20); // Stands for pricing the item.
      // The fix: the database itself rejects a write that is based on an old version.
      const { rowCount } = await db.query(
        `insert into carts values ($1, $2, $3) on conflict (id) do update set items = $2, version = $3
         ${WRITE === 'conditional' ? 'where carts.version = $3 - 1' : ''}`,
        [id, [...items, item], version + 1],
      );
      if (rowCount === 0) throw new Refused('the cart has changed');
    } finally {
      await lock.unlock().catch(() => undefined);
    }
  },
});
