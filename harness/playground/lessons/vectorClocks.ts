/** Two replicas accept concurrent writes. The mistake is a planted bug, because last-writer-wins breaks no claim of this model. */
import { withoutBug } from './fixes.ts';
import { n1, n2, type ScriptedLesson } from './stage.ts';

export const vectorClocks: ScriptedLesson = {
  name: 'vector-clocks',
  title: { en: 'Concurrent writes and vector clocks', es: 'Escrituras concurrentes y relojes vectoriales' },
  question: {
    en: 'What if both sides of a partition accept writes, and when is that worth it?',
    es: '¿Qué pasa si los dos lados de una partición aceptan escrituras, y cuándo compensa?',
  },
  setup: {
    model: 'eventual',
    nodes: 2,
    set: ['resolve=siblings', 'syncInterval=100'],
    bug: 'merge-keeps-local-clock',
    seed: 1,
  },
  fix: withoutBug,
  script(stage, isFixed) {
    stage.say(
      'A client writes `x = 1` at n1, which answers at once and tells n2 later. Another client reads it there. The value carries a vector clock, `[1,0]`, which counts the writes from each node that led to it.',
      'Un cliente escribe `x = 1` en n1, que responde enseguida y avisa a n2 más tarde. Otro cliente lo lee allí. El valor lleva un reloj vectorial, `[1,0]`, que cuenta las escrituras de cada nodo que han conducido a él.',
    );
    stage.write(n1, 1);
    stage.deliver('/sync', n1, n2);
    stage.read(n2, 1);
    stage.shows(n2, '[1,0]');

    stage.say(
      'The link fails, but n1 still accepts `x = 2`. Its clock, `[2,0]`, includes every write of the old one, so 2 replaces 1.',
      'El enlace se corta, pero n1 acepta `x = 2`. Su reloj, `[2,0]`, incluye todas las escrituras del anterior, así que el 2 sustituye al 1.',
    );
    stage.cut([n1], [n2]);
    stage.write(n1, 2);
    stage.read(n1, 2);
    stage.shows(n1, '[2,0]');

    stage.say(
      "n2 accepts `x = 3`, with the clock `[1,1]`. Each of the two clocks is ahead in one entry. Neither writer saw the other's value: the writes are concurrent.",
      'n2 acepta `x = 3`, con el reloj `[1,1]`. Cada reloj supera al otro en un componente. Ningún cliente vio el valor del otro: las escrituras son concurrentes.',
    );
    stage.write(n2, 3);
    stage.read(n2, 3);
    stage.shows(n2, '[1,1]');

    if (!isFixed) {
      stage.say(
        'The link heals, and the replicas sync. n2 takes the value 2, but leaves its own clock on it: `[1,1]`. It has lost the 3, although no later write replaced it.',
        'El enlace se recupera y las réplicas se sincronizan. n2 adopta el valor 2, pero le deja su propio reloj: `[1,1]`. Ha perdido el 3 sin que lo haya sustituido una escritura posterior.',
      );
      stage.heal();
      return stage.violate('nothing-forgotten');
    }

    stage.say(
      'The link heals, and the replicas sync. Neither clock includes the other, so n2 keeps both values as siblings. A read returns 2 and 3.',
      'El enlace se recupera y las réplicas se sincronizan. Ningún reloj incluye al otro, así que n2 conserva las dos versiones (siblings). Una lectura devuelve 2 y 3.',
    );
    stage.heal();
    stage.deliver('/sync', n1, n2);
    stage.read(n2, { values: [2, 3] });

    stage.say(
      'The client that saw both values settles the conflict by writing `x = 4`. Its clock includes both clocks, so 4 replaces the siblings everywhere.',
      'El cliente que vio los dos valores resuelve el conflicto escribiendo `x = 4`. Su reloj incluye a los otros dos, así que el 4 sustituye a ambas versiones en los dos nodos.',
    );
    stage.write(n2, 4);
    stage.deliver('/sync', n2, n1);
    stage.read(n1, 4);
    stage.finish();
  },
  conclusions: {
    broken: {
      en: 'Vector clocks tell a conflict from an overwrite only if every value keeps its own clock. To fix it, remove the planted bug `merge-keeps-local-clock`. Last-writer-wins (`resolve=lww`) would also hide one of these writes, but by design and alike on all nodes, so that is no violation.',
      es: 'Los relojes vectoriales solo distinguen un conflicto de una sobrescritura si cada valor conserva su reloj. Para corregirlo, quita el error introducido `merge-keeps-local-clock`. Con `resolve=lww` (gana la última escritura) también se ocultaría una de las dos, pero a propósito y la misma en todos los nodos, por lo que no es una violación.',
    },
    fixed: {
      en: 'Both nodes kept answering, and no write was lost. The price: reads can be stale, and the application must merge siblings. Eventual consistency is the better choice when a refusal costs more than an old answer, as with a shopping cart, a feed or offline notes. It does not suit a lock or a bank balance.',
      es: 'Los dos nodos siguieron respondiendo y no se perdió ninguna escritura. El precio: puede haber lecturas obsoletas, y la aplicación debe combinar las versiones. La consistencia eventual conviene cuando no responder es peor que dar un dato antiguo, como en un carrito de compras, un muro de noticias o unas notas sin conexión. No sirve para un bloqueo ni para un saldo bancario.',
    },
  },
};
