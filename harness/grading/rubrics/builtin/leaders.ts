/** The rubrics for Raft and leader-follower replication. */
import type { Rubric, RubricItem, Text } from '../../../contract/grading.ts';
import { durable, overlappingWrites, singleCopyItems, starts, underFaults } from './sharedItems.ts';

const leaderItems: readonly RubricItem[] = [
  {
    id: 'leader-lost',
    title: {
      en: 'Acknowledged writes survive the loss of the leader',
      es: 'Las escrituras confirmadas sobreviven a la pérdida del líder',
    },
    points: 5,
    tests: [
      'leader-lost',
      'late-node-leads',
      'longer-log-leads',
      'missed-then-leads',
      'confirmed-unsent',
      'far-behind-then-leads',
    ],
    requires: ['starts'],
  },
  {
    id: 'replaced',
    title: {
      en: 'A term has one leader, and a deposed leader steps down and discards uncommitted entries',
      es: 'Cada término tiene un solo líder, y un líder reemplazado deja de serlo y descarta las entradas sin confirmar',
    },
    points: 5,
    tests: [
      'paused-leader-reads',
      'old-leader-returns',
      'unconfirmed-shown',
      'late-entries',
      'term-used-again',
    ],
    requires: ['starts'],
  },
  {
    id: 'refusals',
    title: {
      en: 'Failed requests have no effect, and retries apply only once',
      es: 'Las solicitudes fallidas no tienen efecto y los reintentos se aplican una sola vez',
    },
    points: 5,
    tests: ['failed-but-stored', 'sent-twice', 'sent-again-after-restart'],
    requires: ['starts'],
  },
  {
    id: 'whole',
    title: {
      en: 'Compare-and-set and transactions are atomic',
      es: 'Compare-and-set y las transacciones son atómicos',
    },
    points: 5,
    tests: ['cas-without-comparison', 'cas-at-once', 'half-a-transfer'],
    requires: ['starts'],
  },
];

const rubricOf = (model: string, title: Text, faults: RubricItem): Rubric => ({
  version: 1,
  title,
  model,
  runtime: 'auto',
  items: [
    starts('write-and-read'),
    ...singleCopyItems(
      ['late-confirmations', ...overlappingWrites, 'many-updates'],
      ['leader-away', 'follower-down', 'leader-down'],
    ),
    ...leaderItems,
    durable(
      10,
      'forgets-after-kill',
      'followers-forget',
      'older-after-restart',
      'lock-forgotten',
      'queue-forgotten',
      'crash-during-write',
      'restart-after-many',
    ),
    faults,
  ],
});

/** The tests that Raft adds, most of them of its own rules, by the item that they join. */
const raftTests: Readonly<Record<string, readonly string[]>> = {
  'leader-lost': [
    'shorter-log-campaigns',
    'older-log-campaigns',
    'old-term-committed',
    'old-batch-committed',
    'large-batch-committed',
    'overtaken-entries',
  ],
  replaced: [
    'old-leader-meets-follower',
    'replaced-but-acknowledged',
    'two-candidates',
    'vote-forgotten',
    'two-candidates-no-leader',
    'late-votes',
    'late-votes-no-leader',
  ],
  durable: ['replaced-entries-return'],
};

const withTests = (rubric: Rubric, more: typeof raftTests): Rubric => ({
  ...rubric,
  items: rubric.items.map((item) =>
    item.tests === undefined ? item : { ...item, tests: [...item.tests, ...(more[item.id] ?? [])] },
  ),
});

const raftFaults = underFaults(15, 20);

export const raft = withTests(
  rubricOf('raft', 'Raft', { ...raftFaults, random: { ...raftFaults.random, variesSize: true } }),
  raftTests,
);
export const leaderFollower = rubricOf(
  'leader-follower',
  { en: 'Leader-follower replication', es: 'Líder y seguidores' },
  { ...underFaults(15), tests: ['missed-while-away'] },
);
