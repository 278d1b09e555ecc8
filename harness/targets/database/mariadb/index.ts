/** MariaDB: one server. */
import type { Guarantee } from '../../../contract/guarantee.ts';
import { message, withCoded, type Phrase } from '../../../contract/messages/index.ts';
import type { OptionValues } from '../../../contract/system.ts';
import type { Database } from '../database.ts';
import type { ServerNeeds } from '../deployment.ts';
import { compareVersions, versionOf } from '../installed.ts';
import { operations, expectedGuarantees } from '../sql.ts';
import { Connection } from './connection.ts';
import { command, initialize, port, prepare } from './server.ts';

/** Each isolation level's guarantee, with a quotation from the documentation. */
const levels = {
  'read-committed': ['read-committed', message('mariadb-read-committed')],
  'repeatable-read': ['read-committed', message('mariadb-repeatable-read')],
  serializable: [
    'serializable',
    'InnoDB “implicitly converts all plain SELECT statements to SELECT ... LOCK IN SHARE MODE”',
  ],
} as const satisfies Readonly<Record<string, readonly [Guarantee, Phrase]>>;

const detectsConflicts = ({ isolation, snapshotIsolation }: OptionValues): boolean =>
  isolation === 'repeatable-read' && snapshotIsolation === 'on';

const programs = ['mariadbd', 'mariadb-install-db'].map((name) => ({ name, package: 'mariadb-server' }));

export const mariadb: Database<Connection> & ServerNeeds = {
  name: 'mariadb',
  summary: 'MariaDB: one server with InnoDB',
  programs,
  port,
  nodesDefault: 1,
  options: [
    {
      name: 'isolation',
      type: 'choice',
      choices: Object.keys(levels),
      default: 'repeatable-read',
      meaning: 'isolation level of every transaction',
    },
    {
      name: 'snapshotIsolation',
      type: 'choice',
      choices: ['off', 'on'],
      // The vendor's default for the installed version. This is a getter, so the server binary runs only when the
      // value is needed.
      get default() {
        return compareVersions(versionOf({ programs }) ?? '0', '11.6.2') >= 0 ? 'on' : 'off';
      },
      meaning: 'abort repeatable-read transactions on write-write conflicts (innodb_snapshot_isolation)',
    },
  ],
  workloads: ['rw-register', 'list-append', 'bank', 'register'],
  claim: (options) => {
    if (detectsConflicts(options))
      return withCoded({
        guarantees: ['snapshot-isolation'],
        writeOrder: 'log',
        because: message('mariadb-snapshot'),
      });
    const [level, because] = levels[options['isolation'] as keyof typeof levels];
    return withCoded({ guarantees: [level], writeOrder: 'log', because });
  },
  // Applications that choose repeatable read expect read-modify-write to be safe.
  judged: (workload, { isolation }) =>
    expectedGuarantees[workload] ?? (isolation === 'repeatable-read' ? 'snapshot-isolation' : null),
  readySeconds: 60,
  dropRoot: true,
  initialize,
  prepare,
  command,
  syncsInstantly: true,
  url: (host) => `mysql://ordeal@${host}/ordeal`,
  connect: (node) => Connection.to(node),
  close: (connection) => connection.close(),
  isOpen: ({ isOpen }) => isOpen,
  // Report the server as the leader, so that faults can target it like any primary.
  status: (_connection, { address }) => Promise.resolve({ isReady: true, leader: address, term: 1 }),
  operations,
};
