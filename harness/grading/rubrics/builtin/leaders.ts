/** The rubrics for Raft and leader-follower replication. */
import type { Rubric, RubricItem, Text } from '../../../contract/grading.ts';
import { durable, oneCopy, starts, underFaults } from './sharedItems.ts';

const ofLeaders: readonly RubricItem[] = [
  {
    id: 'leader-lost',
    title: {
      en: 'What a leader has acknowledged survives that leader',
      es: 'Lo que confirmó un líder sobrevive a ese líder',
    },
    points: 5,
    tests: ['leader-lost', 'late-node-leads', 'longer-log-leads', 'missed-then-leads', 'confirmed-unsent'],
    requires: ['starts'],
  },
  {
    id: 'replaced',
    title: {
      en: 'A leader that was replaced leads no more, and drops what nobody has acknowledged',
      es: 'Un líder sustituido deja de liderar, y descarta lo que nadie confirmó',
    },
    points: 5,
    tests: [
      'paused-leader-reads',
      'old-leader-returns',
      'unconfirmed-shown',
      'late-entries',
      'late-confirmations',
      'term-used-again',
    ],
    requires: ['starts'],
  },
  {
    id: 'refusals',
    title: {
      en: 'What was reported as failed does not take effect later, and nothing takes effect twice',
      es: 'Lo que se dio por fallido no surte efecto más tarde, y nada surte efecto dos veces',
    },
    points: 5,
    tests: ['failed-but-stored', 'sent-twice', 'sent-again-after-restart'],
    requires: ['starts'],
  },
  {
    id: 'whole',
    title: {
      en: 'A compare-and-set or a transaction is done as a whole, or not at all',
      es: 'Un compare-and-set o una transacción se hace entera, o no se hace',
    },
    points: 5,
    tests: ['cas-without-comparison', 'half-a-transfer'],
    requires: ['starts'],
  },
];

const rubricOf = (model: string, title: Text): Rubric => ({
  version: 1,
  title,
  model,
  items: [
    starts('write-and-read'),
    ...oneCopy,
    ...ofLeaders,
    durable(
      10,
      'forgets-after-kill',
      'followers-forget',
      'older-after-restart',
      'lock-forgotten',
      'queue-forgotten',
    ),
    underFaults(15),
  ],
});

export const raft = rubricOf('raft', 'Raft');
export const leaderFollower = rubricOf('leader-follower', {
  en: 'Leader and followers',
  es: 'Líder y seguidores',
});
