/** A grow-only counter is incremented on both sides of a partition. */
import { withoutBug } from './fixes.ts';
import { n1, n2, type ScriptedLesson } from './stage.ts';

export const gCounter: ScriptedLesson = {
  name: 'g-counter',
  title: { en: 'A G-counter through a partition', es: 'Un G-counter durante una partición' },
  question: {
    en: 'Which data can replicas update on their own, and merge without conflicts?',
    es: '¿Qué datos pueden las réplicas actualizar por su cuenta y fusionar sin conflictos?',
  },
  setup: {
    model: 'crdt',
    nodes: 2,
    set: ['type=g-counter', 'syncInterval=100'],
    workload: 'counter',
    bug: 'merge-adds',
    seed: 4,
  },
  fix: withoutBug,
  script(stage, isFixed) {
    stage.say(
      'A G-counter has one component per node, and a read adds them up. The link fails, and n1 counts two increments in its own component: `2+0`.',
      'Un G-counter tiene un componente por nodo, y al leerlo se suman. El enlace se corta y n1 anota dos incrementos en el suyo: `2+0`.',
    );
    stage.cut([n1], [n2]);
    stage.write(n1, 1);
    stage.write(n1, 1);

    stage.say(
      'n2 counts one increment: `0+1`. Reads return 2 at n1 and 1 at n2. Both nodes are available, but neither knows the total.',
      'n2 anota un incremento: `0+1`. Las lecturas devuelven 2 en n1 y 1 en n2. Los dos nodos están disponibles, pero ninguno conoce el total.',
    );
    stage.write(n2, 1);
    stage.read(n1, 2);
    stage.read(n2, 1);

    stage.say(
      'The link heals, and the state of n1 reaches n2. The merge gives `2+1`, and a read returns the right total, 3. n1 still returns 2.',
      'El enlace se recupera y el estado de n1 llega a n2. La fusión da `2+1` y una lectura devuelve el total correcto, 3. n1 aún devuelve 2.',
    );
    stage.heal();
    stage.deliver('/sync', n1, n2);
    stage.read(n2, 3);
    stage.read(n1, 2);

    if (!isFixed) {
      stage.say(
        'n2 sends `2+1` back. n1 merges by adding, so it counts its own increments again and gets `4+1`. That makes 5, from only three increments.',
        'n2 envía `2+1` de vuelta. n1 fusiona sumando, así que cuenta otra vez sus propios incrementos y obtiene `4+1`. El total es 5, cuando solo hubo tres incrementos.',
      );
      return stage.violate('merges-invent-nothing');
    }

    stage.say(
      'n2 sends `2+1` back. n1 takes the maximum of each component, so nothing is counted twice. It now returns 3 too.',
      'n2 envía `2+1` de vuelta. n1 toma el máximo de cada componente, así que no cuenta nada dos veces. Ahora también devuelve 3.',
    );
    stage.deliver('/sync', n2, n1);
    stage.read(n1, 3);
    stage.finish();
  },
  conclusions: {
    broken: {
      en: 'Replicas hear of the same update many times, so merging it again must change nothing. A maximum has that property, idempotence, and a sum does not. To fix it, remove the planted bug `merge-adds`.',
      es: 'Las réplicas reciben la misma actualización muchas veces, así que volver a fusionarla no debe cambiar nada. El máximo tiene esa propiedad, la idempotencia, y la suma no. Para corregirlo, quita el error introducido `merge-adds`.',
    },
    fixed: {
      en: 'Merges give the same result in any order and however often they repeat, so no node waits for another. CRDTs therefore suit data whose updates can always be combined: likes, view counts, tags or shared documents. The price: reads lag, the state grows with the number of nodes, and a global limit, such as the seats on a flight, still needs coordination.',
      es: 'El resultado de las fusiones no depende de su orden ni de cuántas veces se repitan, así que ningún nodo espera a otro. Por eso los CRDT encajan con datos cuyos cambios siempre se pueden combinar: «me gusta», visitas, etiquetas o documentos compartidos. El precio: las lecturas van con retraso, el estado crece con el número de nodos y un límite global, como los asientos de un vuelo, sigue exigiendo coordinación.',
    },
  },
};
