/**
 * API profile for relational models. Each action is one request, whose statements run as one transaction. Writes
 * create the table if needed. Preconditions are table constraints, or the number of rows that must change.
 */
import type { ApiProfile } from '../../contract/apiProfile.ts';

const sql = { method: 'POST', path: '/sql' } as const;

/** The value column has no declared type, so it stores values without conversion. */
const registers = { sql: 'CREATE TABLE IF NOT EXISTS registers (key TEXT PRIMARY KEY, value)' };
const accounts = {
  sql: 'CREATE TABLE IF NOT EXISTS accounts (id TEXT PRIMARY KEY, balance INTEGER NOT NULL CHECK (balance >= 0))',
};

export const sqlProfile: ApiProfile = {
  name: 'sql',
  operations: {
    read: {
      ...sql,
      // Always returns one row, with null for a missing key.
      body: { sql: 'SELECT (SELECT value FROM registers WHERE key = ?)', params: ['{key}'] },
      result: 'rows.0.0',
    },
    write: {
      ...sql,
      body: {
        statements: [
          registers,
          {
            sql: 'INSERT INTO registers VALUES (?, ?) ON CONFLICT (key) DO UPDATE SET value = excluded.value',
            params: ['{key}', '{value}'],
          },
        ],
      },
    },
    cas: {
      ...sql,
      body: {
        statements: [
          registers,
          {
            sql: `INSERT INTO registers SELECT ?1, ?3 WHERE (SELECT value FROM registers WHERE key = ?1) IS ?2
              ON CONFLICT (key) DO UPDATE SET value = excluded.value`,
            params: ['{key}', '{from}', '{to}'],
            changes: 1,
          },
        ],
      },
    },
    open: {
      ...sql,
      body: {
        statements: [
          accounts,
          '{each accounts}',
          {
            sql: 'INSERT INTO accounts VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET balance = excluded.balance',
            params: ['{each}', '{balance}'],
          },
        ],
      },
    },
    transfer: {
      ...sql,
      body: {
        // On an overdraft, the balance constraint rejects the second statement and rolls back the first.
        statements: [
          {
            sql: 'UPDATE accounts SET balance = balance + ? WHERE id = ?',
            params: ['{amount}', '{to}'],
            changes: 1,
          },
          {
            sql: 'UPDATE accounts SET balance = balance - ? WHERE id = ?',
            params: ['{amount}', '{from}'],
            changes: 1,
          },
        ],
      },
    },
    balances: {
      ...sql,
      // Always returns at least one row. Missing accounts have no balance.
      body: { sql: "SELECT id, balance FROM accounts UNION ALL SELECT 'nobody', 0" },
      result: 'rows',
    },
    leader: { method: 'GET', path: '/leader', result: '' },
  },
  leader: { method: 'GET', path: '/leader' },
};
