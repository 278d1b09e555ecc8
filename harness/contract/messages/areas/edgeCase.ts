/** Edge cases (harness/run/edgeCases.ts): the rule that each one tests, and what became of it. */
import { entry, type Texts } from '../message.ts';

export const edgeCaseMessages = {
  'checks-edge-cases': entry({
    en: () => 'a client that is alone on a key gets the results of the spec for unusual inputs too',
    es: () =>
      'un cliente que usa una clave en solitario obtiene los resultados de la especificación también con entradas inusuales',
  }),
  'edge-rule.repeated-value': entry({
    en: () => 'an update takes effect even if its value is smaller than an earlier one, or the same',
    es: () => 'una actualización surte efecto aunque su valor sea menor que uno anterior, o el mismo',
  }),
  'edge-rule.added-again': entry({
    en: () => 'an element that was removed can be added again',
    es: () => 'un elemento eliminado se puede volver a añadir',
  }),
  'edge-rule.cas-on-missing-key': entry({
    en: () => 'a cas that expects a value does not match a missing key',
    es: () => 'un cas que espera un valor no coincide con una clave inexistente',
  }),
  'edge-rule.cas-from-null': entry({
    en: () => 'a cas from null does not match a key that has a value',
    es: () => 'un cas desde null no coincide con una clave que tiene valor',
  }),
  'edge-rule.release-by-another': entry({
    en: () => 'only the holder of a lock can release it',
    es: () => 'solo quien tiene un cerrojo puede liberarlo',
  }),
  'edge-rule.transfer-to-self': entry({
    en: () => 'a transfer from an account to itself changes no balance',
    es: () => 'una transferencia de una cuenta a sí misma no cambia ningún saldo',
  }),
  'on-unused-key': entry<Texts<'key'>>({
    en: ({ key }) => `on the unused key ${key}`,
    es: ({ key }) => `en la clave sin usar ${key}`,
  }),
  'on-unused-keys': entry({ en: () => 'on unused keys', es: () => 'en claves sin usar' }),
  'step-at': entry<Texts<'step' | 'node'>>({
    en: ({ step, node }) => `${step} at ${node}`,
    es: ({ step, node }) => `${step} en ${node}`,
  }),
  'edge-case-violated': entry<Texts<'rule' | 'where' | 'before' | 'wrong'>>({
    en: ({ rule, where, before, wrong }) =>
      `the last of these operations has an impossible result: ${before}; ${wrong}. One client ran them in turn ${where}, after the final reads. All succeeded, unless marked as failed. Either a node answered from an outdated state, or it breaks the rule that ${rule}.`,
    es: ({ rule, where, before, wrong }) =>
      `la última de estas operaciones tiene un resultado imposible: ${before}; ${wrong}. Un solo cliente las ejecutó una a una ${where}, tras las lecturas finales. Todas tuvieron éxito, salvo que se indique que fallaron. O bien un nodo respondió con un estado desactualizado, o bien incumple la regla de que ${rule}.`,
  }),
  'edge-case-waited': entry<Texts<'violation'> & { seconds: number }>({
    en: ({ violation, seconds }) =>
      `${violation} The last read was repeated for ${seconds} s, the time that replicas have to converge.`,
    es: ({ violation, seconds }) =>
      `${violation} La última lectura se repitió durante ${seconds} s, el tiempo que tienen las réplicas para converger.`,
  }),
  'edge-case-read-early': entry<Texts<'rule'>>({
    en: ({ rule }) =>
      `one read did not show that ${rule}, but it may only have been stale, which the claim allows. A new run repeats that read`,
    es: ({ rule }) =>
      `una lectura no mostró que ${rule}, pero quizá solo estaba desactualizada, lo que la garantía permite. Una ejecución nueva repite esa lectura`,
  }),
  'edge-case-untested': entry<Texts<'rule'>>({
    en: ({ rule }) =>
      `could not test that ${rule}: the operations that try it after the final reads kept failing, or their unused key did not work. Check how the system handles that input`,
    es: ({ rule }) =>
      `no se pudo comprobar que ${rule}: las operaciones que lo prueban tras las lecturas finales fallaron repetidamente, o su clave sin usar no funcionó. Comprueba cómo trata el sistema esa entrada`,
  }),
};
