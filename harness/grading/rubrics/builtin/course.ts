/** A 100-point rubric for a whole course: four programs, each found by its folder name or its model. */
import type { Rubric } from '../../../contract/grading.ts';

export const course: Rubric = {
  version: 1,
  title: { en: 'Models of consistency', es: 'Modelos de consistencia' },
  programs: {
    eventual: { model: 'eventual' },
    quorum: { model: 'quorum' },
    counter: { model: 'crdt', durable: true },
    leader: { model: 'leader-follower', durable: true },
  },
  items: [
    {
      id: 'eventual-starts',
      title: { en: 'Eventual: starts; a write and a read work', es: 'Eventual: arranca; escribe y lee' },
      points: 10,
      program: 'eventual',
      tests: ['write-and-read'],
    },
    {
      id: 'eventual-agrees',
      title: {
        en: 'Eventual: nodes agree after writes at one node, then at another',
        es: 'Eventual: los nodos se ponen de acuerdo tras escribir en un nodo y luego en otro',
      },
      points: 10,
      program: 'eventual',
      tests: ['missed-while-away'],
      requires: ['eventual-starts'],
    },
    {
      id: 'eventual-conflicts',
      title: {
        en: 'Eventual: nodes agree after concurrent writes and a partition',
        es: 'Eventual: los nodos se ponen de acuerdo tras escrituras concurrentes y una partición',
      },
      points: 15,
      program: 'eventual',
      tests: ['conflict', 'conflict-of-three'],
      random: { runs: 1, seconds: 10, faults: ['partition'] },
      requires: ['eventual-starts'],
    },
    {
      id: 'eventual-keeps',
      title: {
        en: 'Eventual: no acknowledged write is lost to an older one',
        es: 'Eventual: ninguna escritura confirmada pierde contra otra más vieja',
      },
      points: 10,
      program: 'eventual',
      tests: ['older-wins'],
      requires: ['eventual-starts'],
    },
    {
      id: 'quorum-reads',
      title: {
        en: 'Quorum: a read sees the last acknowledged write',
        es: 'Quórum: una lectura ve la última escritura confirmada',
      },
      points: 10,
      program: 'quorum',
      tests: ['stale-read'],
    },
    {
      id: 'quorum-majority',
      title: {
        en: 'Quorum: refuses without a majority, answers with one',
        es: 'Quórum: rechaza sin mayoría, responde con ella',
      },
      points: 10,
      program: 'quorum',
      tests: ['no-majority', 'one-node-away'],
    },
    {
      id: 'quorum-repair',
      title: { en: 'Extra: read repair', es: 'Extra: reparación en la lectura' },
      points: 10,
      program: 'quorum',
      tests: ['read-goes-back'],
      requires: ['quorum-reads'],
    },
    {
      id: 'quorum-levels',
      title: { en: 'Extra: ONE and ALL; hinted handoff', es: 'Extra: ONE y ALL; hinted handoff' },
      points: 5,
      program: 'quorum',
      tests: ['level-one', 'level-all', 'missed-write'],
      policy: 'proportional',
      requires: ['quorum-reads'],
    },
    {
      id: 'counter',
      title: {
        en: 'Counter: the sum is right after partitions and restarts',
        es: 'Contador: la suma es correcta tras particiones y reinicios',
      },
      points: 10,
      program: 'counter',
      tests: ['sum-overwritten', 'counter-forgotten'],
      policy: 'proportional',
    },
    {
      id: 'leader',
      title: {
        en: 'Leader and followers: what was acknowledged survives a kill',
        es: 'Líder y seguidores: lo confirmado sobrevive a una caída',
      },
      points: 10,
      program: 'leader',
      tests: ['forgets-after-kill'],
    },
  ],
};
