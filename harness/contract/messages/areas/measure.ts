/** What checks mean, and what measurements found. */
import { entry, type Texts } from '../message.ts';

export const measureMessages = {
  unjudged: entry<Texts<'values'>>({
    en: ({ values }) => `could not be judged, because no single write explains ${values}`,
    es: ({ values }) => `no se pudo evaluar, porque ninguna escritura explica por sí sola ${values}`,
  }),
  'staleness-of': entry<Texts<'count' | 'unjudged'>>({
    en: ({ count, unjudged }) => `the staleness of ${count} read${count === 1 ? '' : 's'} ${unjudged}`,
    es: ({ count, unjudged }) => `la obsolescencia de ${count} lectura${count === 1 ? '' : 's'} ${unjudged}`,
  }),
  versions: entry<Texts<'count'>>({
    en: ({ count }) => `${count} ${count === 1 ? 'version' : 'versions'}`,
    es: ({ count }) => `${count} ${count === 1 ? 'versión' : 'versiones'}`,
  }),
  'its-value': entry({
    en: () => 'its value',
    es: () => 'su valor',
  }),
  'their-values': entry({
    en: () => 'their values',
    es: () => 'sus valores',
  }),
  'staleness-unmeasured': entry({
    en: () => 'the history has no read whose staleness can be measured',
    es: () => 'el historial no tiene ninguna lectura cuya obsolescencia se pueda medir',
  }),
  'stale-by': entry<Texts<'behind'>>({
    en: ({ behind }) => `, by at most ${behind}`,
    es: ({ behind }) => `, con un retraso máximo de ${behind}`,
  }),
  'was-stale': entry<Texts<'detail'>>({
    en: ({ detail }) => `was stale${detail}`,
    es: ({ detail }) => `fue obsoleta${detail}`,
  }),
  'were-stale': entry<Texts<'detail'>>({
    en: ({ detail }) => `were stale${detail}`,
    es: ({ detail }) => `fueron obsoletas${detail}`,
  }),
  'stale-of-judged': entry<Texts<'staleReads' | 'reads' | 'stale' | 'unjudgedReads' | 'unjudged'>>({
    en: ({ staleReads, reads, stale, unjudgedReads, unjudged }) =>
      `${staleReads} of ${reads} judged reads ${stale}; ${unjudgedReads} more ${unjudged}`,
    es: ({ staleReads, reads, stale, unjudgedReads, unjudged }) =>
      `${staleReads} de las ${reads} lecturas evaluadas ${stale}; en ${unjudgedReads} más, la obsolescencia ${unjudged}`,
  }),
  'stale-of-all': entry<Texts<'staleReads' | 'reads' | 'stale'>>({
    en: ({ staleReads, reads, stale }) => `${staleReads} of ${reads} reads ${stale}`,
    es: ({ staleReads, reads, stale }) => `${staleReads} de ${reads} lecturas ${stale}`,
  }),
  'latest-value': entry({
    en: () => 'the latest value',
    es: () => 'el valor más reciente',
  }),
  'last-values': entry<Texts<'k'>>({
    en: ({ k }) => `one of the last ${k} values`,
    es: ({ k }) => `uno de los últimos ${k} valores`,
  }),
  'every-read-returned': entry<Texts<'what'>>({
    en: ({ what }) => `every read returned ${what}`,
    es: ({ what }) => `todas las lecturas devolvieron ${what}`,
  }),
  'linearizable-if-earlier': entry<Texts<'time'>>({
    en: ({ time }) => `the history would be linearizable if reads were allowed to be ${time} out of date`,
    es: ({ time }) => `el historial sería linealizable si se permitiera a las lecturas un retraso de ${time}`,
  }),
  below: entry({
    en: () => 'below',
    es: () => 'menos de',
  }),
  above: entry({
    en: () => 'above',
    es: () => 'más de',
  }),
  'at-most': entry({
    en: () => 'at most',
    es: () => 'como máximo',
  }),
  'at-least': entry({
    en: () => 'at least',
    es: () => 'al menos',
  }),
  'threshold-unmeasured': entry<Texts<'name' | 'wanted'>>({
    en: ({ name, wanted }) => `${name} was not measured; required: ${wanted}`,
    es: ({ name, wanted }) => `${name} no se midió; se exige: ${wanted}`,
  }),
  'threshold-on-busy-machine': entry<{ percent: number }>({
    en: ({ percent }) =>
      `the machine was busy (${percent} % of its processor time), which may be why a threshold was missed. Run the same command with sim instead of jepsen: its figures do not depend on the machine`,
    es: ({ percent }) =>
      `la máquina estuvo ocupada (${percent} % de su tiempo de procesador), lo que puede explicar el umbral incumplido. Ejecuta el mismo comando con sim en vez de jepsen: sus cifras no dependen de la máquina`,
  }),
  'thresholds-not-decided': entry({
    en: () => 'this profile only searches for bugs. To decide the challenge or --fail-if, omit --profile',
    es: () => 'este perfil solo busca errores. Para decidir el reto o --fail-if, omite --profile',
  }),
  'threshold-missed': entry<Texts<'name' | 'value' | 'wanted'>>({
    en: ({ name, value, wanted }) => `${name} is ${value}; required: ${wanted}`,
    es: ({ name, value, wanted }) => `${name} es ${value}; se exige: ${wanted}`,
  }),
  'checks-applied-once': entry({
    en: () => 'no operation was applied twice',
    es: () => 'ninguna operación se aplicó dos veces',
  }),
  'checks-bank': entry({
    en: () => 'transfers conserve the total balance',
    es: () => 'las transferencias conservan el saldo total',
  }),
  'checks-counter-bounds': entry({
    en: () => 'every read is within the bounds set by acknowledged and attempted updates',
    es: () =>
      'toda lectura está dentro de los límites que fijan las actualizaciones confirmadas y las intentadas',
  }),
  'checks-follows-spec': entry<Texts<'spec'>>({
    en: ({ spec }) => `some order of the operations that respects real time explains every result (${spec})`,
    es: ({ spec }) =>
      `algún orden de las operaciones que respeta el tiempo real explica todos los resultados (${spec})`,
  }),
  'too-many-orders': entry({
    en: () => 'the search gave up, because the operations have too many possible orders. Use fewer clients',
    es: () =>
      'la búsqueda se abandonó, porque las operaciones tienen demasiados órdenes posibles. Usa menos clientes',
  }),
  'checks-restocks-kept': entry({
    en: () => 'the final stock includes every acknowledged restock',
    es: () => 'las existencias finales incluyen todas las reposiciones confirmadas',
  }),
  'checks-echoes': entry({
    en: () => 'every response equals its request',
    es: () => 'cada respuesta es igual a su solicitud',
  }),
  'checks-leader-terms': entry({
    en: () => 'no term has two leaders',
    es: () => 'ningún término tiene dos líderes',
  }),
  'checks-log-offsets': entry({
    en: () => 'every message has a unique offset, and polls return messages in order without gaps',
    es: () =>
      'cada mensaje tiene un offset único, y los sondeos devuelven los mensajes en orden y sin huecos',
  }),
  'checks-only-concurrent': entry({
    en: () => 'a read returns several values (siblings) only if their writes were concurrent',
    es: () => 'una lectura devuelve varios valores (siblings) solo si sus escrituras fueron concurrentes',
  }),
  'checks-only-written': entry({
    en: () => 'every value that is read was written',
    es: () => 'todo valor leído se escribió',
  }),
  'checks-set-full': entry({
    en: () => 'a set contains every added element and no others',
    es: () => 'un conjunto contiene todos los elementos añadidos, y ningún otro',
  }),
  'checks-total-queue': entry({
    en: () => 'every enqueued element is dequeued, and nothing else is',
    es: () => 'todo elemento que entra en la cola sale de ella, y no sale ningún otro',
  }),
  'checks-unique-ids': entry({
    en: () => 'no id is generated twice',
    es: () => 'ningún id se genera dos veces',
  }),
  'checks-versions': entry({
    en: () => 'no two writes of a key get the same version',
    es: () => 'dos escrituras de una clave nunca reciben la misma versión',
  }),
  'checks-write-order': entry({
    en: () => 'a read that includes a write also includes all earlier writes',
    es: () => 'una lectura que incluye una escritura incluye también todas las anteriores',
  }),
  'checks-long-fork': entry({
    en: () => 'no two transactions see two writes in opposite orders',
    es: () => 'dos transacciones nunca ven dos escrituras en órdenes opuestos',
  }),
  'checks-expectations': entry({
    en: () =>
      'requests succeed when the system must be available, and are rejected when serving them would be unsafe',
    es: () =>
      'las solicitudes tienen éxito cuando el sistema debe estar disponible, y se rechazan cuando atenderlas sería inseguro',
  }),
  'checks-successes': entry({
    en: () => 'at least one operation of every kind succeeded',
    es: () => 'al menos una operación de cada tipo tuvo éxito',
  }),
  'checks-lock': entry({
    en: () => 'every acquisition gets a larger token than those before it',
    es: () => 'cada adquisición recibe un token mayor que los anteriores',
  }),
  'checks-staleness': entry<Texts<'spec'>>({
    en: ({ spec }) => `measures how stale reads were; never fails (${spec})`,
    es: ({ spec }) => `mide cuán obsoletas fueron las lecturas; nunca falla (${spec})`,
  }),
};
