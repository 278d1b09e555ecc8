/** Membership changes by the `join` and `leave` hooks of a role. */
import { entry, type Texts } from '../message.ts';

export const memberMessages = {
  'without-member-hooks': entry<Texts<'name'>>({
    en: ({ name }) => `in ${name}, which has no role with join and leave hooks and at least three nodes`,
    es: ({ name }) => `en ${name}, que no tiene ningún rol con funciones join y leave y al menos tres nodos`,
  }),
  'hooks-only-remove': entry({
    en: () =>
      'join and leave hooks can only take a node out and back in: use the fault membership, with the mode remove',
    es: () =>
      'las funciones join y leave solo pueden sacar un nodo y volver a añadirlo: usa el fallo membership, con el modo remove',
  }),
  'hooks-need-processes': entry({
    en: () => 'the fault membership, which runs join and leave hooks (--faults can leave it out)',
    es: () => 'el fallo membership, que ejecuta las funciones join y leave (--faults permite omitirlo)',
  }),
  'member-hook-failed': entry<Texts<'hook' | 'node' | 'error' | 'log'>>({
    en: ({ hook, node, error, log }) =>
      `${hook} on ${node} did not succeed: ${error}. Every attempt is in ${log}`,
    es: ({ hook, node, error, log }) =>
      `${hook} no tuvo éxito en ${node}: ${error}. Todos los intentos están en ${log}`,
  }),
  'no-member-left': entry({
    en: () => 'no node is known to have left the cluster, so membership changes were not tested',
    es: () => 'no consta que ningún nodo saliera del clúster, así que no se probaron los cambios de miembros',
  }),
};
