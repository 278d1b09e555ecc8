/** A 100-point rubric for a whole course: four programs, each found by its folder name or its model. */
import type { Rubric } from '../../../contract/grading.ts';

export const course: Rubric = {
  version: 1,
  title: { en: 'Consistency models', es: 'Modelos de consistencia' },
  programs: {
    eventual: { model: 'eventual' },
    quorum: { model: 'quorum' },
    counter: { model: 'crdt', durable: true },
    leader: { model: 'leader-follower', durable: true },
  },
  runtime: 'auto',
  items: [
    {
      id: 'eventual-starts',
      title: {
        en: 'Eventual: starts and serves a write and a read',
        es: 'Eventual: arranca y atiende una escritura y una lectura',
      },
      points: 10,
      program: 'eventual',
      tests: ['write-and-read'],
    },
    {
      id: 'eventual-agrees',
      title: {
        en: 'Eventual: replicas converge after successive writes on different nodes',
        es: 'Eventual: las réplicas convergen tras escrituras sucesivas en distintos nodos',
      },
      points: 10,
      program: 'eventual',
      tests: ['missed-while-away', 'far-behind'],
      requires: ['eventual-starts'],
    },
    {
      id: 'eventual-conflicts',
      title: {
        en: 'Eventual: replicas converge after concurrent writes and a partition',
        es: 'Eventual: las réplicas convergen tras escrituras concurrentes y una partición',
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
        en: 'Eventual: an older write never replaces a newer one',
        es: 'Eventual: una escritura antigua nunca reemplaza a otra más reciente',
      },
      points: 10,
      program: 'eventual',
      tests: ['older-wins', 'many-overwrites'],
      requires: ['eventual-starts'],
    },
    {
      id: 'quorum-reads',
      title: {
        en: 'Quorum: reads return the latest acknowledged write',
        es: 'Quórum: las lecturas devuelven la última escritura confirmada',
      },
      points: 10,
      program: 'quorum',
      tests: ['stale-read', 'many-updates'],
    },
    {
      id: 'quorum-majority',
      title: {
        en: 'Quorum: serves requests with a majority and rejects them without one',
        es: 'Quórum: atiende solicitudes con mayoría y las rechaza sin ella',
      },
      points: 10,
      program: 'quorum',
      tests: ['no-majority', 'one-node-away', 'partition-during-write'],
    },
    {
      id: 'quorum-repair',
      title: { en: 'Extra: read repair', es: 'Extra: reparación de lectura (read repair)' },
      points: 10,
      program: 'quorum',
      tests: ['read-goes-back'],
      requires: ['quorum-reads'],
    },
    {
      id: 'quorum-levels',
      title: {
        en: 'Extra: consistency levels ONE and ALL, and hinted handoff',
        es: 'Extra: niveles de consistencia ONE y ALL, y hinted handoff',
      },
      points: 5,
      program: 'quorum',
      tests: ['level-one', 'level-all', 'never-handed-off'],
      policy: 'proportional',
      requires: ['quorum-reads'],
    },
    {
      id: 'counter',
      title: {
        en: 'Counter: the total is correct after partitions and restarts',
        es: 'Contador: el total es correcto tras particiones y reinicios',
      },
      points: 10,
      program: 'counter',
      tests: ['sum-overwritten', 'counter-forgotten'],
      policy: 'proportional',
    },
    {
      id: 'leader',
      title: {
        en: 'Leader-follower: acknowledged writes survive a crash',
        es: 'Líder y seguidores: las escrituras confirmadas sobreviven a una caída',
      },
      points: 10,
      program: 'leader',
      tests: ['forgets-after-kill', 'restart-after-many'],
    },
  ],
};
