/** The rubric for quorum replication. */
import type { Rubric } from '../../../contract/grading.ts';
import {
  catchesUp,
  durable,
  overlappingWrites,
  singleCopyItems,
  starts,
  underFaults,
} from './sharedItems.ts';

export const quorum: Rubric = {
  version: 1,
  title: { en: 'Quorum replication', es: 'Replicación con quórums' },
  model: 'quorum',
  runtime: 'auto',
  items: [
    starts('write-and-read'),
    ...singleCopyItems(['replicas-differ'], ['one-node-down']),
    {
      id: 'versions',
      title: {
        en: 'Versions order all writes, and an outdated node does not overwrite newer values',
        es: 'Las versiones ordenan todas las escrituras y un nodo desactualizado no sobrescribe valores más recientes',
      },
      points: 10,
      tests: ['late-writer', 'old-copy-wins', 'old-hint-wins', ...overlappingWrites, 'many-updates'],
      requires: ['starts'],
    },
    {
      id: 'read-repair',
      title: {
        en: 'Once a value is read, later reads never return an older one',
        es: 'Una vez leído un valor, ninguna lectura posterior devuelve otro más antiguo',
      },
      points: 5,
      tests: ['read-goes-back', 'read-one-write-all', 'partition-during-read'],
      requires: ['starts'],
    },
    catchesUp(5, 'never-repaired', 'missed-write'),
    durable(10, 'forgets-after-kill', 'hint-forgotten', 'crash-during-write', 'restart-after-many'),
    underFaults(15),
  ],
};
