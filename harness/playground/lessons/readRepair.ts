/** Two reads during one slow write see the new value, and then the old one. */
import { withOption } from './fixes.ts';
import { n1, n2, n3, type ScriptedLesson } from './stage.ts';

export const readRepair: ScriptedLesson = {
  name: 'read-repair',
  title: {
    en: 'Why r + w > n is not linearizable',
    es: 'Por qué r + w > n no garantiza la linealizabilidad',
  },
  question: {
    en: 'If quorums overlap, can a read still go back in time?',
    es: 'Si los quórums se cruzan, ¿puede una lectura volver al pasado?',
  },
  setup: {
    model: 'quorum',
    nodes: 3,
    set: ['r=2', 'w=2', 'readRepair=off', 'handoff=off'],
    guarantee: 'linearizable',
    seed: 1,
  },
  fix: withOption('readRepair=sync'),
  script(stage, isFixed) {
    stage.say(
      'With three replicas, `r = 2` and `w = 2`, any two quorums overlap. A client writes `x = 1`.',
      'Con tres réplicas, `r = 2` y `w = 2`, los quórums siempre se cruzan. Un cliente escribe `x = 1`.',
    );
    stage.write(n1, 1);

    stage.say(
      'A client starts to write `x = 2` at n1. The link to n3 fails, and the copy for n2 is delayed. Only n1 has the new value, so the write is still pending.',
      'Un cliente empieza a escribir `x = 2` en n1. El enlace con n3 se corta y la copia para n2 se retrasa. Solo n1 tiene el valor nuevo, así que la escritura sigue pendiente.',
    );
    stage.cut([n1], [n3]);
    const acknowledgement = stage.request('write', n1);
    stage.hold('write', n1, n2);

    if (isFixed)
      stage.say(
        'A client reads at n1. Its quorum is n1 and n2, which disagree. This time n1 copies the newer value to n2 before it returns 2.',
        'Un cliente lee en n1. Su quórum lo forman n1 y n2, que discrepan. Esta vez, n1 copia el valor nuevo a n2 antes de devolver 2.',
      );
    else
      stage.say(
        'A client reads at n1. Its quorum is n1 and n2, which disagree. n1 returns the newer value, 2, and n2 still has 1.',
        'Un cliente lee en n1. Su quórum lo forman n1 y n2, que discrepan. n1 devuelve el valor nuevo, 2, y n2 sigue teniendo 1.',
      );
    stage.read(n1, 2);
    stage.shows(n2, isFixed ? '2 v2' : '1 v1');

    if (isFixed)
      stage.say(
        'Afterwards, a client reads at n3. Its quorum is n2 and n3, so it gets 2 as well.',
        'Después, un cliente lee en n3. Su quórum lo forman n2 y n3, así que también obtiene 2.',
      );
    else
      stage.say(
        'Afterwards, a client reads at n3. Its quorum is n2 and n3, which both have 1. Clients have now seen x go from 2 back to 1.',
        'Después, un cliente lee en n3. Su quórum lo forman n2 y n3, y ambos tienen 1. Los clientes han visto a x retroceder de 2 a 1.',
      );
    stage.read(n3, isFixed ? 2 : 1);
    stage.expect('only a repair completes the write', (acknowledgement() !== undefined) === isFixed);
    if (isFixed) stage.finish();
    else stage.violate('linearizable');
  },
  conclusions: {
    broken: {
      en: 'Overlapping quorums protect only writes that have finished. One read may see a pending write, and the next may miss it. To fix it, set `readRepair=sync`, so that a read returns a value only once w replicas have it.',
      es: 'Que los quórums se crucen solo protege a las escrituras terminadas. Una lectura puede ver una escritura pendiente y la siguiente no verla. Para corregirlo, usa `readRepair=sync`: así una lectura solo devuelve un valor cuando lo tienen w réplicas.',
    },
    fixed: {
      en: 'A read now completes the write that it sees, so no later read can miss it. This is the ABD algorithm. The price: when replicas disagree, a read has to write too, which can take a second round trip.',
      es: 'Ahora cada lectura completa la escritura que ve, y ninguna lectura posterior puede pasarla por alto. Es el algoritmo ABD. El precio: si las réplicas discrepan, la lectura también tiene que escribir, lo que puede costar una segunda ronda de mensajes.',
    },
  },
};
