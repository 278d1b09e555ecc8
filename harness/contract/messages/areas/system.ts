/** What databases promise, and notes on them and on Maelstrom programs. Quotations stay in their own language. */
import { entry, type Texts } from '../message.ts';

export const systemMessages = {
  'converge-seconds': entry<Texts<'seconds'>>({
    en: ({ seconds }) =>
      `nodes that differ and do not change for ${seconds} s count as diverged. If yours sync less often, set convergeSeconds`,
    es: ({ seconds }) =>
      `se considera que divergen los nodos que difieren y no cambian durante ${seconds} s. Si los tuyos se sincronizan con menos frecuencia, define convergeSeconds`,
  }),
  'convergence-needs-final': entry({
    en: () =>
      "this test cannot be checked for convergence: final must be one operation that reads a key, such as { f: 'read' }",
    es: () =>
      "no se puede comprobar la convergencia de esta prueba: final debe ser una sola operación que lea una clave, como { f: 'read' }",
  }),
  'only-in-package': entry<Texts<'path' | 'packaged'>>({
    en: ({ path, packaged }) => `${path} does not exist here, but comes with Ordeal: use ${packaged}`,
    es: ({ path, packaged }) => `${path} no existe aquí, pero viene con Ordeal: usa ${packaged}`,
  }),
  'only-for-teachers': entry<Texts<'path'>>({
    en: ({ path }) =>
      `${path} is not in the students' package of Ordeal, which has no solved programs. Use your own program, or the whole package`,
    es: ({ path }) =>
      `${path} no está en el paquete de Ordeal para estudiantes, que no trae programas resueltos. Usa tu propio programa, o el paquete completo`,
  }),
  'maelstrom-clocks': entry({
    en: () => 'the clocks of a Maelstrom program can be shifted only by sim',
    es: () => 'solo sim puede desplazar los relojes de un programa de Maelstrom',
  }),
  'default-workload': entry<Texts<'name'>>({
    en: ({ name }) => `no --workload was given, so ${name} was used`,
    es: ({ name }) => `no se indicó --workload, así que se usó ${name}`,
  }),
  'other-workload': entry<Texts<'name'>>({
    en: ({ name }) => `hint: does it implement the ${name} workload? Choose another one with --workload`,
    es: ({ name }) => `pista: ¿implementa la carga de trabajo ${name}? Elige otra con --workload`,
  }),
  'database-missing': entry<Texts<'name' | 'install'>>({
    en: ({ name, install }) => `cannot start ${name}: ${install}`,
    es: ({ name, install }) => `no se puede iniciar ${name}: ${install}`,
  }),
  'latency-needs-netns': entry<Texts<'unavailable'>>({
    en: ({ unavailable }) => `--latency needs --network netns${unavailable}`,
    es: ({ unavailable }) => `--latency necesita --network netns${unavailable}`,
  }),
  'unavailable-here': entry<Texts<'why'>>({
    en: ({ why }) => `, which is unavailable here: ${why}`,
    es: ({ why }) => `, que no está disponible aquí: ${why}`,
  }),
  'on-loopback': entry<Texts<'unavailable'>>({
    en: ({ unavailable }) =>
      `nodes ran on the loopback interface, so no partitions were injected, and peers may have seen 127.0.0.1 as the sender. Network faults need --network netns${unavailable}`,
    es: ({ unavailable }) =>
      `los nodos se ejecutaron en la interfaz loopback, así que no se inyectaron particiones, y pueden haber visto 127.0.0.1 como remitente. Los fallos de red necesitan --network netns${unavailable}`,
  }),
  'etcd-locks': entry({
    en: () =>
      'its documentation says that “the lock APIs cannot be used as mutual exclusion mechanism by themselves”',
    es: () =>
      'su documentación dice que “the lock APIs cannot be used as mutual exclusion mechanism by themselves”',
  }),
  'etcd-strict': entry({
    en: () =>
      'its documentation says that it “ensures durability and strict serializability for all KV api calls”',
    es: () =>
      'su documentación dice que “ensures durability and strict serializability for all KV api calls”',
  }),
  'etcd-serializable': entry({
    en: () =>
      'its documentation says that serializable reads “may access stale data with respect to quorum”, and that “a client reads the same events in the same order”',
    es: () =>
      'su documentación dice que las lecturas serializables “may access stale data with respect to quorum”, y que “a client reads the same events in the same order”',
  }),
  'redis-loses': entry({
    en: () => 'its documentation says that “there is always a window for losing acknowledged writes”',
    es: () => 'su documentación dice que “there is always a window for losing acknowledged writes”',
  }),
  'mariadb-read-committed': entry({
    en: () => 'a read “sets and reads its own fresh snapshot”',
    es: () => 'una lectura “sets and reads its own fresh snapshot”',
  }),
  'mariadb-repeatable-read': entry({
    en: () =>
      '“all consistent reads within the same transaction read the snapshot established by the first read”, but nothing is promised about writes',
    es: () =>
      '“all consistent reads within the same transaction read the snapshot established by the first read”, pero no se promete nada sobre las escrituras',
  }),
  'mariadb-snapshot': entry({
    en: () =>
      'innodb_snapshot_isolation is documented to “use snapshot isolation (write-write conflict detection)”',
    es: () =>
      'la documentación de innodb_snapshot_isolation dice: “use snapshot isolation (write-write conflict detection)”',
  }),
  'postgresql-read-committed': entry({
    en: () => 'a query “sees only data committed before the query began”',
    es: () => 'una consulta “sees only data committed before the query began”',
  }),
  'postgresql-serializable': entry({
    en: () =>
      'transactions are “guaranteed to produce the same effect as running them one at a time in some order”',
    es: () =>
      'las transacciones están “guaranteed to produce the same effect as running them one at a time in some order”',
  }),
  'bad-messages': entry<Texts<'what' | 'count' | 'first'>>({
    en: ({ what, count, first }) =>
      `${what} (${count} ${count === 1 ? 'message' : 'messages'}). First example: ${first}`,
    es: ({ what, count, first }) =>
      `${what} (${count} ${count === 1 ? 'mensaje' : 'mensajes'}). Primer ejemplo: ${first}`,
  }),
};
