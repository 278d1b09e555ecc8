/** Why a check has no verdict, or a metric no value. */
import { entry, type Texts } from '../message.ts';

export const verdictMessages = {
  'and-more': entry<Texts<'count'>>({
    en: ({ count }) => ` (and ${count} more)`,
    es: ({ count }) => ` (y ${count} más)`,
  }),
  'no-reason': entry({
    en: () => 'unknown, with no reason given',
    es: () => 'resultado desconocido, sin motivo indicado',
  }),
  'nothing-claimed': entry({
    en: () => 'no guarantee is claimed, so none was checked. Name one with --guarantee',
    es: () => 'no se declara ninguna garantía, así que no se comprobó ninguna. Indica una con --guarantee',
  }),
  'choose-workload': entry<Texts<'workloads'>>({
    en: ({ workloads }) => `; workloads that have one: ${workloads}`,
    es: ({ workloads }) => `; cargas de trabajo que sí pueden: ${workloads}`,
  }),
  'choose-guarantee': entry<Texts<'checkable'>>({
    en: ({ checkable }) => `; use --guarantee to choose one that the workload supports: ${checkable}`,
    es: ({ checkable }) => `; elige con --guarantee una que admita la carga de trabajo: ${checkable}`,
  }),
  'workload-lacks-checker': entry<Texts<'name' | 'instead'>>({
    en: ({ name, instead }) => `the workload ${name} has no checker for this guarantee${instead}`,
    es: ({ name, instead }) => `la carga de trabajo ${name} no puede comprobar esta garantía${instead}`,
  }),
  'test-checks-no-guarantee': entry({
    en: () => 'this directed test checks only the outcomes of its own steps: omit --guarantee',
    es: () => 'esta prueba dirigida solo comprueba los resultados de sus propios pasos: omite --guarantee',
  }),
  'convergence-unchecked': entry({
    en: () => 'this run does not check convergence',
    es: () => 'esta ejecución no comprueba la convergencia',
  }),
  'not-converged': entry({
    en: () => 'the replicas did not converge',
    es: () => 'las réplicas no convergieron',
  }),
  'no-key-compared': entry({
    en: () => 'no key was read at two nodes after the last write and the last fault',
    es: () => 'no se leyó ninguna clave en dos nodos después de la última escritura y del último fallo',
  }),
  'no-faults': entry({
    en: () => 'no faults were injected',
    es: () => 'no se inyectaron fallos',
  }),
  'no-write-succeeded': entry({
    en: () => 'no write succeeded',
    es: () => 'ninguna escritura tuvo éxito',
  }),
  'losses-uncounted': entry({
    en: () => 'this workload does not count lost writes',
    es: () => 'esta carga de trabajo no cuenta las escrituras perdidas',
  }),
  'no-read-after-fault': entry({
    en: () => 'nothing was read after the last fault',
    es: () => 'no se leyó nada después del último fallo',
  }),
  'not-measured': entry({
    en: () => 'not measured',
    es: () => 'no se midió',
  }),
  'only-registers': entry({
    en: () => 'measured only for registers',
    es: () => 'solo se mide en registros',
  }),
  'no-verdict': entry({
    en: () => 'the check gave no verdict',
    es: () => 'la comprobación no dio un veredicto',
  }),
  'no-sessions': entry({
    en: () => 'the history has no process ids, so session order is unknown; add a "process" column',
    es: () =>
      'el historial no tiene identificadores de proceso, así que se desconoce el orden de las sesiones; añade una columna "process"',
  }),
  'only-parts': entry({
    en: () =>
      'the single sends and polls are linearizable, but whole Kafka transactions are not checked for isolation',
    es: () =>
      'los envíos y sondeos sueltos son linealizables, pero no se comprueba el aislamiento de las transacciones completas de Kafka',
  }),
  'nothing-proved': entry<Texts<'why'>>({
    en: ({ why }) => `${why}, so nothing is proved`,
    es: ({ why }) => `${why}, así que no se demuestra nada`,
  }),
  'no-operations': entry({
    en: () => 'there are no operations',
    es: () => 'no hay operaciones',
  }),
  'no-value-read': entry({
    en: () => 'no read returned a value',
    es: () => 'ninguna lectura devolvió un valor',
  }),
  'nothing-succeeded': entry({
    en: () => 'no operation succeeded',
    es: () => 'ninguna operación tuvo éxito',
  }),
  'checker-malformed': entry({
    en: () =>
      "the checker must return, without a promise, an object whose `valid` is false, 'unknown', or true with no `anomalies`",
    es: () =>
      "el verificador debe devolver, sin promesa, un objeto cuyo `valid` sea false, 'unknown', o true sin `anomalies`",
  }),
  'checker-silent': entry({
    en: () => 'the checker returned no verdict',
    es: () => 'el verificador no devolvió un veredicto',
  }),
  'checker-failed': entry<Texts<'error'>>({
    en: ({ error }) => `the checker failed: ${error}`,
    es: ({ error }) => `el verificador falló: ${error}`,
  }),
  'tried-briefly': entry({
    en: () => 'not requested, so tried only briefly',
    es: () => 'no se pidió, así que solo se intentó brevemente',
  }),
  'spec-lacks-checker': entry<Texts<'name' | 'level'>>({
    en: ({ name, level }) => `${name} has no checker for ${level}`,
    es: ({ name, level }) => `${name} no tiene un verificador para ${level}`,
  }),
  'needs-empty-start': entry({
    en: () => 'this guarantee can only be checked for histories that start empty',
    es: () => 'esta garantía solo se puede comprobar en historiales que empiezan vacíos',
  }),
  'more-ambiguous': entry<Texts<'count'>>({
    en: ({ count }) => `; ${count} other ${count === 1 ? 'read is' : 'reads are'} ambiguous too`,
    es: ({ count }) => `; otras lecturas ambiguas: ${count}`,
  }),
  'failed-comparisons': entry<Texts<'count'>>({
    en: ({ count }) =>
      `this check cannot handle the ${count} cas operation${count === 1 ? '' : 's'} whose comparison failed: a failed comparison does not reveal the current value`,
    es: ({ count }) =>
      `esta comprobación no admite las operaciones cas cuya comparación falló (hay ${count}): una comparación fallida no revela el valor actual`,
  }),
  'initial-value': entry({
    en: () => 'the initial value',
    es: () => 'el valor inicial',
  }),
  'ambiguous-read': entry<Texts<'history' | 'seen' | 'writer' | 'other' | 'more'>>({
    en: ({ history, seen, writer, other, more }) =>
      `reads cannot be matched to writes: ${history} saw ${seen}, which may come from ${writer} or from ${other}${more}`,
    es: ({ history, seen, writer, other, more }) =>
      `no se pueden emparejar las lecturas con las escrituras: ${history} vio ${seen}, cuyo origen puede ser ${writer} o ${other}${more}`,
  }),
  'not-accesses': entry({
    en: () =>
      'this check supports only read, write and cas on single values, and the history has other operations',
    es: () =>
      'esta comprobación solo admite read, write y cas sobre valores simples, y el historial tiene otras operaciones',
  }),
  'out-of-budget': entry({
    en: () => 'the check ran out of budget',
    es: () => 'se agotó el presupuesto de cálculo de la comprobación',
  }),
  'out-of-memory': entry({
    en: () =>
      'the search reached its memory limit, so more time will not help (try unique values, or fewer concurrent clients per key)',
    es: () =>
      'la búsqueda alcanzó su límite de memoria, así que más tiempo no ayudará (prueba con valores únicos, o con menos clientes concurrentes por clave)',
  }),
  'proxy-unsettled': entry({
    en: () => 'the value read changed so close to the end of the run that it may not have settled',
    es: () => 'el valor leído cambió tan cerca del final de la ejecución que puede no haberse estabilizado',
  }),
  'nothing-to-compare': entry({
    en: () => 'nothing to compare: no key was read at two nodes after its last update and the last fault',
    es: () =>
      'nada que comparar: no se leyó ninguna clave en dos nodos después de su última actualización y del último fallo',
  }),
  'finals-disagree': entry({
    en: () => 'the final reads disagree, but updates with unknown outcomes could explain that',
    es: () =>
      'las lecturas finales difieren, pero podría deberse a actualizaciones con resultado desconocido',
  }),
  'finals-returned': entry<Texts<'location' | 'one' | 'other'>>({
    en: ({ location, one, other }) => `${location}: the final reads returned ${one} and ${other}`,
    es: ({ location, one, other }) => `${location}: las lecturas finales devolvieron ${one} y ${other}`,
  }),
  'open-updates': entry<Texts<'what' | 'openUpdates'>>({
    en: ({ what, openUpdates }) =>
      `${what}, but ${openUpdates} updates with unknown outcomes could explain the difference`,
    es: ({ what, openUpdates }) =>
      `${what}, pero la diferencia podría deberse a ${openUpdates} actualizaciones con resultado desconocido`,
  }),
  'not-read-again': entry<Texts<'what'>>({
    en: ({ what }) =>
      `${what}, but the replicas may still be converging: not every node was read again after a value last changed`,
    es: ({ what }) =>
      `${what}, pero las réplicas aún podrían estar convergiendo: no se volvió a leer en todos los nodos tras el último cambio`,
  }),
  'too-few-rounds': entry<Texts<'what'>>({
    en: ({ what }) =>
      `${what}, but the replicas may still be converging: the final reads were not repeated often enough to tell`,
    es: ({ what }) =>
      `${what}, pero las lecturas finales no se repitieron lo suficiente para descartar que las réplicas sigan convergiendo`,
  }),
  'list-including': entry<Texts<'count' | 'element'>>({
    en: ({ count, element }) => `${count} element${count === 1 ? '' : 's'} including ${element}`,
    es: ({ count, element }) => `una lista de longitud ${count} con ${element}`,
  }),
  'list-without': entry<Texts<'count' | 'element'>>({
    en: ({ count, element }) => `${count} element${count === 1 ? '' : 's'} without ${element}`,
    es: ({ count, element }) => `una lista de longitud ${count} sin ${element}`,
  }),
  'not-a-list': entry<Texts<'operation' | 'value'>>({
    en: ({ operation, value }) => `${operation} returned ${value}, which is not a list`,
    es: ({ operation, value }) => `${operation} devolvió ${value}, que no es una lista`,
  }),
  'value-with': entry<Texts<'part' | 'path'>>({
    en: ({ part, path }) => `a value with ${part} at ${path}`,
    es: ({ part, path }) => `un valor con ${part} en ${path}`,
  }),
  'nothing-read': entry({
    en: () => 'nothing to check: nothing was read',
    es: () => 'nada que comprobar: no se leyó nada',
  }),
  'no-leader-named': entry({
    en: () => 'nothing to check: no response named a leader',
    es: () => 'nada que comprobar: ninguna respuesta nombró a un líder',
  }),
  'still-queued': entry<Texts<'count'>>({
    en: ({ count }) =>
      `${count} enqueued element${count === 1 ? '' : 's'} may still be in the queue: drain it at the end, until a dequeue finds it empty`,
    es: ({ count }) =>
      `aún puede haber elementos en la cola (${count}): vacíala al final, hasta que un dequeue la encuentre vacía`,
  }),
  'no-sales': entry<Texts<'name'>>({
    en: ({ name }) => `${name} histories have no sales`,
    es: ({ name }) => `los historiales de ${name} no tienen ventas`,
  }),
  'nothing-sold': entry({
    en: () => 'nothing to check: nothing was sold',
    es: () => 'nada que comprobar: no se vendió nada',
  }),
  'maybe-reordered': entry({
    en: () =>
      'an acknowledged write was overwritten by an older one, which may be reordering rather than data loss',
    es: () =>
      'una escritura confirmada fue sobrescrita por otra más antigua, lo que puede ser un reordenamiento y no una pérdida de datos',
  }),
  'maybe-elsewhere': entry({
    en: () => 'a final read missed an acknowledged write, but another node may still have that write',
    es: () => 'a una lectura final le faltó una escritura confirmada, pero otro nodo aún podría tenerla',
  }),
  'no-final-read': entry({
    en: () => 'nothing to check: no key was read after both its last update and the last fault',
    es: () =>
      'nada que comprobar: no se leyó ninguna clave después de su última actualización y del último fallo',
  }),
  'silent-at-end': entry<Texts<'nodes'>>({
    en: ({ nodes }) =>
      `${nodes} did not respond to the final reads, so data stored there could not be checked`,
    es: ({ nodes }) =>
      `no hubo respuesta de ${nodes} a las lecturas finales, así que no se pudieron comprobar sus datos`,
  }),
  'amount-not-integer': entry<Texts<'operation'>>({
    en: ({ operation }) => `the amount of ${operation} is not an integer`,
    es: ({ operation }) => `la cantidad de ${operation} no es un entero`,
  }),
  'not-a-number': entry<Texts<'operation' | 'response'>>({
    en: ({ operation, response }) => `${operation} returned ${response}, which is not a number`,
    es: ({ operation, response }) => `${operation} devolvió ${response}, que no es un número`,
  }),
  'amounts-too-large': entry({
    en: () => 'the amounts are too large to sum exactly',
    es: () => 'las cantidades son demasiado grandes para sumarlas con exactitud',
  }),
  'initial-not-integer': entry({
    en: () => 'the initial amount is not an integer',
    es: () => 'la cantidad inicial no es un entero',
  }),
  attempts: entry<Texts<'count'>>({
    en: ({ count }) => `${count} attempt${count === 1 ? '' : 's'}`,
    es: ({ count }) => `${count} intento${count === 1 ? '' : 's'}`,
  }),
  'the-object': entry({
    en: () => 'the object',
    es: () => 'el objeto',
  }),
  'unreadable-keys': entry<Texts<'keys'>>({
    en: ({ keys }) =>
      `acknowledged writes cannot be read back: all final reads of ${keys} failed, although other keys could be read`,
    es: ({ keys }) =>
      `no se pueden leer escrituras confirmadas: fallaron todas las lecturas finales de ${keys}, aunque otras claves sí se pudieron leer`,
  }),
  'unread-keys': entry<Texts<'keys'>>({
    en: ({ keys }) =>
      `all final reads of ${keys} failed, so it is unknown whether acknowledged writes survived`,
    es: ({ keys }) =>
      `fallaron todas las lecturas finales de ${keys}, así que no se sabe si las escrituras confirmadas se conservaron`,
  }),
  'undecided-keys': entry<Texts<'reason' | 'count' | 'keys'>>({
    en: ({ reason, count, keys }) =>
      `${reason}; no result for ${count} key${count === 1 ? '' : 's'}: ${keys}`,
    es: ({ reason, count, keys }) =>
      `${reason}; sin resultado para ${count} clave${count === 1 ? '' : 's'}: ${keys}`,
  }),
  returned: entry<Texts<'value'>>({
    en: ({ value }) => `returned ${value}`,
    es: ({ value }) => `devolvió ${value}`,
  }),
  inconclusive: entry<Texts<'operation' | 'end'>>({
    en: ({ operation, end }) => `the test is inconclusive: ${operation} ${end}`,
    es: ({ operation, end }) => `la prueba no es concluyente: ${operation} ${end}`,
  }),
  'was-acknowledged': entry({
    en: () => 'was acknowledged',
    es: () => 'se confirmó',
  }),
  'stray-expectation': entry<Texts<'index'>>({
    en: ({ index }) => `an expectation refers to op ${index}, which is not an invocation`,
    es: ({ index }) => `una expectativa se refiere a la op. ${index}, que no es una invocación`,
  }),
  although: entry<Texts<'operation' | 'end' | 'since'>>({
    en: ({ operation, end, since }) => `${operation} ${end}, although ${since}`,
    es: ({ operation, end, since }) => `${operation} ${end}, aunque ${since}`,
  }),
  'too-slow': entry<Texts<'operation' | 'took' | 'limit'>>({
    en: ({ operation, took, limit }) => `${operation} took ${took} s, limit ${limit} s`,
    es: ({ operation, took, limit }) => `${operation} tardó ${took} s, y el límite es ${limit} s`,
  }),
  'clock-comparable': entry<Texts<'clock' | 'other'>>({
    en: ({ clock, other }) => `returned the clock ${clock}, which is comparable to another write's ${other}`,
    es: ({ clock, other }) => `devolvió el reloj ${clock}, comparable con el ${other} de otra escritura`,
  }),
  'clock-not-later': entry<Texts<'clock' | 'other'>>({
    en: ({ clock, other }) => `returned the clock ${clock}, which is not later than another write's ${other}`,
    es: ({ clock, other }) => `devolvió el reloj ${clock}, que no es posterior al ${other} de otra escritura`,
  }),
  'get-at': entry<Texts<'path' | 'node'>>({
    en: ({ path, node }) => `GET ${path} at ${node}`,
    es: ({ path, node }) => `GET ${path} en ${node}`,
  }),
  'post-at': entry<Texts<'path' | 'node'>>({
    en: ({ path, node }) => `POST ${path} at ${node}`,
    es: ({ path, node }) => `POST ${path} en ${node}`,
  }),
  'got-status': entry<{ status: number }>({
    en: ({ status }) => `got status ${status}`,
    es: ({ status }) => `obtuvo el estado ${status}`,
  }),
  'got-no-response': entry({
    en: () => 'got no response',
    es: () => 'no obtuvo respuesta',
  }),
  'unknown-outcome': entry<Texts<'error'>>({
    en: ({ error }) => `had an unknown outcome (${error})`,
    es: ({ error }) => `tuvo un resultado desconocido (${error})`,
  }),
  'was-rejected': entry<Texts<'error'>>({
    en: ({ error }) => `was rejected (${error})`,
    es: ({ error }) => `se rechazó (${error})`,
  }),
  'no-balances': entry({
    en: () => 'nothing to check: no balances were read',
    es: () => 'nada que comprobar: no se leyó ningún saldo',
  }),
  'token-as-text': entry<Texts<'token'>>({
    en: ({ token }) =>
      `the fencing token "${token}" is text, which has no order to check; return it as a number`,
    es: ({ token }) =>
      `el token de fencing "${token}" es texto, sin un orden que comprobar; devuélvelo como número`,
  }),
  'leader-without-term': entry<Texts<'response'>>({
    en: ({ response }) => `the response ${response} has no term to check; return {"leader": ID, "term": N}`,
    es: ({ response }) =>
      `la respuesta ${response} no tiene un término que comprobar; devuelve {"leader": ID, "term": N}`,
  }),
  'term-in-quotes': entry<Texts<'term'>>({
    en: ({ term }) => `term ${term} was returned both with and without quotes; always return a number`,
    es: ({ term }) => `el término ${term} se devolvió con y sin comillas; devuelve siempre un número`,
  }),
  'not-an-offset': entry<Texts<'f' | 'value'>>({
    en: ({ f, value }) => `the offset of a '${f}' is ${value}, which is not an integer`,
    es: ({ f, value }) => `el offset de un '${f}' es ${value}, que no es un entero`,
  }),
  'no-tokens': entry({
    en: () => 'nothing to check: no acquire returned a fencing token',
    es: () => 'nada que comprobar: ningún acquire devolvió un token de fencing',
  }),
  'nothing-polled': entry({
    en: () => 'nothing to check: no poll returned a message',
    es: () => 'nada que comprobar: ningún sondeo devolvió un mensaje',
  }),
  'no-locks': entry({
    en: () => 'nothing to check: no lock was acquired',
    es: () => 'nada que comprobar: no se adquirió ningún lock',
  }),
  'no-elements': entry({
    en: () => 'nothing to check: no read returned an added element',
    es: () => 'nada que comprobar: ninguna lectura devolvió un elemento añadido',
  }),
  'nothing-enqueued': entry({
    en: () => 'nothing to check: nothing was enqueued',
    es: () => 'nada que comprobar: no se encoló nada',
  }),
  'missing-ids': entry<{ count: number }>({
    en: ({ count }) => `${count} of the successful requests returned no id`,
    es: ({ count }) => `${count} de las solicitudes con éxito no devolvieron un id`,
  }),
  'no-ids': entry({
    en: () => 'nothing to check: no id was generated',
    es: () => 'nada que comprobar: no se generó ningún id',
  }),
  'no-two-keys': entry({
    en: () => 'no transaction read two keys',
    es: () => 'ninguna transacción leyó dos claves',
  }),
  'read-not-list': entry({
    en: () => 'a read returned something other than a list',
    es: () => 'una lectura devolvió algo que no es una lista',
  }),
  'list-lacks-operation': entry<Texts<'f'>>({
    en: ({ f }) => `a list has no operation '${f}'`,
    es: ({ f }) => `una lista no tiene la operación '${f}'`,
  }),
  'appended-twice': entry({
    en: () => 'this check needs unique elements, but one was appended twice',
    es: () => 'esta comprobación necesita elementos únicos, pero uno se añadió dos veces',
  }),
  'clocks-too-large': entry<Texts<'sessionCount'>>({
    en: ({ sessionCount }) => `the vector clocks of ${sessionCount} sessions exceed the memory limit`,
    es: ({ sessionCount }) =>
      `los relojes vectoriales de ${sessionCount} sesiones superan el límite de memoria`,
  }),
  'search-unfinished': entry({
    en: () =>
      'the check ran out of budget: the reads show no anomaly, but the search for a valid order of the writes did not finish',
    es: () =>
      'se agotó el presupuesto de cálculo: las lecturas no muestran ninguna anomalía, pero no terminó la búsqueda de un orden válido de las escrituras',
  }),
  'no-transactions': entry<Texts<'name'>>({
    en: ({ name }) => `${name} histories have no transactions`,
    es: ({ name }) => `los historiales de ${name} no tienen transacciones`,
  }),
  'disputed-read-atomic': entry({
    en: () =>
      'a transaction saw only some of another transaction’s appends, but none of those it saw was the last element of its list; only some definitions of read atomic count this as a violation',
    es: () =>
      'una transacción vio solo algunos de los elementos que añadió otra, pero ninguno de ellos era el último de su lista; solo algunas definiciones de read atomic lo consideran una violación',
  }),
};
