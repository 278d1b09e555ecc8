/** PostgreSQL: one server, or a primary with standbys. */
import type { Guarantee } from '../../../contract/guarantee.ts';
import { message, withCoded, type Phrase } from '../../../contract/messages/index.ts';
import type { OptionValues } from '../../../contract/system.ts';
import type { Database } from '../database.ts';
import type { ServerNeeds } from '../deployment.ts';
import { operations, expectedGuarantees } from '../sql.ts';
import { Connection, status } from './connection.ts';
import { operate } from './failover.ts';
import { command, initialize, port, prepare } from './server.ts';
import { isAsynchronous, standbysOf, whyRefused } from './standbys.ts';

/** Install locations for Debian, PostgreSQL's own RPMs, and Homebrew on ARM and Intel. */
const folder = [
  '/usr/lib/postgresql/*/bin',
  '/usr/pgsql-*/bin',
  '/opt/homebrew/opt/postgresql@*/bin',
  '/usr/local/opt/postgresql@*/bin',
];
const programs = ['postgres', 'initdb', 'pg_basebackup', 'pg_isready'];

/** Each isolation level's guarantee, with a quotation from the manual. */
const levels = {
  'read-committed': ['read-committed', message('postgresql-read-committed')],
  'repeatable-read': [
    'snapshot-isolation',
    'repeatable read “prevents all of the phenomena … except for serialization anomalies”',
  ],
  serializable: ['serializable', message('postgresql-serializable')],
} as const satisfies Readonly<Record<string, readonly [Guarantee, Phrase]>>;

const levelOf = ({ isolation }: OptionValues): readonly [Guarantee, Phrase] =>
  levels[isolation as keyof typeof levels];

export const postgresql: Database<Connection> & ServerNeeds = {
  name: 'postgresql',
  summary: 'PostgreSQL: one server, or a primary with standbys and automatic failover',
  programs: programs.map((name) => ({ name, package: 'postgresql', folder })),
  port,
  nodesDefault: 1,
  nodesWith: (options) => 1 + standbysOf(options).count,
  options: [
    {
      name: 'isolation',
      type: 'choice',
      choices: Object.keys(levels),
      default: 'read-committed',
      meaning: 'isolation level of every transaction',
    },
    {
      name: 'standby',
      type: 'choice',
      choices: ['none', 'asynchronous', 'synchronous'],
      default: 'none',
      meaning: 'add a standby server; if it is synchronous, commits wait for it',
    },
    { name: 'standbys', type: 'number', min: 0, max: 8, default: 0, meaning: 'number of standby servers' },
    {
      name: 'any',
      type: 'number',
      min: 0,
      max: 8,
      default: 0,
      meaning: 'number of standbys that each commit waits for (ANY in synchronous_standby_names)',
    },
    {
      name: 'synchronousCommit',
      type: 'choice',
      choices: ['on', 'off', 'local', 'remote_write', 'remote_apply'],
      default: 'on',
      meaning: 'what a commit waits for (synchronous_commit)',
    },
    {
      name: 'reads',
      type: 'choice',
      choices: ['primary', 'any'],
      default: 'primary',
      meaning: 'which nodes serve reads of one key; standbys may be stale',
    },
  ],
  // Without fsync, `remote_write` costs what `on` does, and `local` and `off` what any=0 does.
  compare: (nodes) => {
    const standbys = nodes === 1 ? 2 : nodes - 1;
    const any = Array.from({ length: standbys + 1 }, (_, count) => count);
    return { standbys: [standbys], reads: ['any'], any, synchronousCommit: ['on', 'remote_apply'] };
  },
  refuses: whyRefused,
  workloads: ['list-append', 'rw-register', 'bank', 'register'],
  claim: (options, workload) => {
    if (isAsynchronous(options))
      return {
        guarantees: [],
        writeOrder: 'log',
        because:
          '“some transactions that were committed may not have been replicated to the standby server, causing data loss”',
      };
    if (options['synchronousCommit'] === 'off')
      return {
        guarantees: [],
        writeOrder: 'log',
        because: '“the most recent transactions may be lost if the database should crash”',
      };
    if (workload === 'register' && standbysOf(options).any > 0)
      return {
        guarantees: ['no-lost-writes'],
        writeOrder: 'log',
        because:
          'no commit is acknowledged “until the WAL data is known to be safely received by all the synchronous standbys”',
      };
    const [level, because] = levelOf(options);
    return withCoded({ guarantees: [level], writeOrder: 'log', because });
  },
  judged: (workload, options) => {
    const level = expectedGuarantees[workload];
    if (level !== undefined) return level;
    const [isolationLevel] = levelOf(options);
    const isLossy = isAsynchronous(options) || options['synchronousCommit'] === 'off';
    // The bank workload cannot check levels weaker than snapshot isolation.
    if (workload === 'bank' && (isLossy || isolationLevel === 'read-committed')) return 'snapshot-isolation';
    return isLossy ? isolationLevel : null;
  },
  readySeconds: 60,
  first: 1,
  dropRoot: true,
  initialize,
  prepare,
  command,
  syncsInstantly: true,
  url: (host) => `postgresql://postgres@${host}/postgres`,
  operate,
  connect: (node) => Connection.to(node),
  close: (connection) => connection.close(),
  isOpen: ({ isOpen }) => isOpen,
  status,
  operations: {
    ...operations,
    read: (connection, action, node) =>
      node.options['reads'] === 'any'
        ? connection.read(action.key)
        : operations.read!(connection, action, node),
  },
};
