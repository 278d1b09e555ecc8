// An app server that sells stock kept in PostgreSQL. Several of them share one database.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import pg from 'pg';

const { HOST, PORT, DATABASE_URL, SALE } = process.env;
const pool = new pg.Pool({ connectionString: DATABASE_URL });
// Connections break when the database restarts; the pool replaces them.
pool.on('connect', (db) => db.on('error', () => undefined));
pool.on('error', () => undefined);

/** @type {Record<string, (db: pg.PoolClient, product: string, units: number) => Promise<unknown>>} */
const routes = {
  '/migrate': (db) =>
    db.query('create table if not exists stock (product text primary key, units int)').then(() => null),
  '/restock': async (db, product, units) => {
    const sql =
      'insert into stock values ($1, $2) on conflict (product) do update set units = stock.units + $2';
    await db.query(sql, [product, units]);
    return null;
  },
  '/stock': (db, product) => unitsOf(db, product, ''),
  '/sell': async (db, product, units) => {
    await db.query('begin');
    // The bug: without the lock, two transactions can both see enough stock.
    const left = await unitsOf(db, product, SALE === 'locked' ? 'for update' : '');
    const isSold = left >= units;
    if (isSold) await db.query('update stock set units = $2 where product = $1', [product, left - units]);
    await db.query('commit');
    return isSold;
  },
};

/**
 * @param {pg.PoolClient} db
 * @param {string} product
 * @param {string} lock
 */
async function unitsOf(db, product, lock) {
  /** @type {pg.QueryResult<{ units: number }>} */
  const { rows } = await db.query(`select units from stock where product = $1 ${lock}`, [product]);
  return rows[0]?.units ?? 0;
}

/**
 * @param {import('node:http').IncomingMessage} request
 * @param {import('node:http').ServerResponse} response
 */
async function serve(request, response) {
  /** @type {pg.PoolClient | undefined} */
  let db;
  try {
    const { product, units } = /** @type {{ product: string, units: number }} */ (await json(request));
    db = await pool.connect();
    response.end(JSON.stringify(await routes[request.url ?? '']?.(db, product, units)));
    db.release();
  } catch (error) {
    // 503 promises that nothing was done. After any other error, the commit may have succeeded.
    response.writeHead(db === undefined ? 503 : 500).end(String(error));
    db?.release(true);
  }
}

createServer((request, response) => void serve(request, response)).listen(Number(PORT), HOST);
