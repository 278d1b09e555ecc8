/** A read quorum misses a write quorum. */
import { withOption } from './fixes.ts';
import { n1, n3, type ScriptedLesson } from './stage.ts';

export const smallQuorums: ScriptedLesson = {
  name: 'small-quorums',
  title: { en: 'Quorums that miss each other: r + w ≤ n', es: 'Quórums que no se cruzan: r + w ≤ n' },
  question: {
    en: 'What do smaller quorums gain, and what do they risk?',
    es: '¿Qué se gana y qué se arriesga con quórums más pequeños?',
  },
  setup: {
    model: 'quorum',
    nodes: 3,
    set: ['r=1', 'w=2', 'readRepair=off', 'handoff=off'],
    guarantee: 'regular',
    seed: 1,
  },
  fix: withOption('r=2'),
  script(stage, isFixed) {
    stage.say(
      'There are `n = 3` replicas and no leader. A write goes to all of them, and succeeds once `w = 2` have stored it. A client writes `x = 1`.',
      'Hay `n = 3` réplicas y ningún líder. Cada escritura se envía a todas y se confirma cuando la guardan `w = 2`. Un cliente escribe `x = 1`.',
    );
    stage.write(n1, 1);

    if (isFixed)
      stage.say(
        'A read now needs `r = 2` replicas. n3 waits for one other node before it returns 1.',
        'Ahora una lectura necesita `r = 2` réplicas. n3 espera a otro nodo antes de devolver 1.',
      );
    else
      stage.say(
        'A read needs only `r = 1` replica. n3 returns 1 from its own copy, without waiting for anyone.',
        'A una lectura le basta con `r = 1` réplica. n3 devuelve el 1 de su propia copia, sin esperar a nadie.',
      );
    stage.read(n3, 1);

    stage.say(
      'The link between n1 and n3 fails. A client writes `x = 2` at n1, and the copies at n1 and n2 are enough. n3 still has 1.',
      'Se corta el enlace entre n1 y n3. Un cliente escribe `x = 2` en n1, y basta con las copias de n1 y n2. n3 sigue teniendo 1.',
    );
    stage.cut([n1], [n3]);
    stage.write(n1, 2);

    if (!isFixed) {
      stage.say(
        'A client reads at n3 again. Its quorum is the one replica that missed the write, so it gets the old value, 1.',
        'Un cliente vuelve a leer en n3. Su quórum es justo la réplica que no recibió la escritura, así que obtiene el valor antiguo, 1.',
      );
      stage.read(n3, 1);
      return stage.violate('regular');
    }

    stage.say(
      'A client reads at n3 again. Its quorum includes n2, which stored the write. The newer version wins, and the read returns 2.',
      'Un cliente vuelve a leer en n3. Su quórum incluye a n2, que sí guardó la escritura. Gana la versión más reciente y la lectura devuelve 2.',
    );
    stage.read(n3, 2);
    stage.finish();
  },
  conclusions: {
    broken: {
      en: 'With `r=1`, reads are fast and work even with two nodes down. But when r + w ≤ n, a read can miss every replica that has an acknowledged write. To fix it, set `r=2`.',
      es: 'Con `r=1`, las lecturas son rápidas y funcionan incluso con dos nodos caídos. Pero si r + w ≤ n, una lectura puede no consultar ninguna de las réplicas que tienen una escritura confirmada. Para corregirlo, usa `r=2`.',
    },
    fixed: {
      en: 'With r + w > n, every read quorum overlaps every write quorum. The price: a quorum of k waits for its slowest member, and tolerates only n − k failures. You can shift that cost: with `r=1` and `w=3`, reads are fast, but one failure stops all writes.',
      es: 'Con r + w > n, todo quórum de lectura se cruza con todo quórum de escritura. El precio: un quórum de k réplicas espera a la más lenta de ellas y solo tolera n − k caídas. Ese coste se puede trasladar: con `r=1` y `w=3` se lee rápido, pero una sola caída impide escribir.',
    },
  },
};
