/** A Raft leader serves a read after it has been replaced. */
import { withOption } from './fixes.ts';
import { n1, n2, n3, type ScriptedLesson } from './stage.ts';

const electionTimeoutMs = 150;

export const staleRead: ScriptedLesson = {
  name: 'stale-read',
  title: { en: "A deposed leader's stale read", es: 'La lectura obsoleta de un líder depuesto' },
  question: {
    en: 'Can a node that is cut off be both available and strongly consistent?',
    es: '¿Puede un nodo aislado seguir disponible sin renunciar a la consistencia fuerte?',
  },
  setup: {
    model: 'raft',
    nodes: 3,
    set: ['reads=leader', 'checkQuorum=off', `electionTimeoutMs=${electionTimeoutMs}`],
    guarantee: 'linearizable',
    seed: 1,
  },
  fix: withOption('reads=read-index'),
  script(stage, isFixed) {
    stage.say(
      'n1 is elected and, like every new leader, adds an empty entry to its log. A client writes `x = 1`, and n1 replicates it.',
      'n1 es elegido y, como todo nuevo líder, añade una entrada vacía a su log. Un cliente escribe `x = 1` y n1 lo replica.',
    );
    stage.elect(n1, 1);
    stage.write(n1, 1);
    // Followers apply a write only when the next heartbeat tells them that it is committed.
    stage.until('all commit x = 1', () => [n2, n3].every((node) => stage.raft(node).commit === 2));
    for (const node of [n2, n3]) stage.shows(node, '1');

    stage.say(
      'A partition cuts n1 off. The others miss its heartbeats and elect n2 for term 2. n1 hears nothing of this, and still believes that it leads.',
      'Una partición aísla a n1. Los demás dejan de recibir sus latidos y eligen a n2 para el término 2. n1 no se entera y sigue creyéndose líder.',
    );
    stage.cut([n1], [n2, n3]);
    stage.wait(electionTimeoutMs - 15);
    stage.elect(n2, 2);
    stage.expect('n1 believes that it leads', stage.leads(n1));

    stage.say(
      'A client writes `x = 2` at n2. n2 and n3 are a majority, so the write succeeds.',
      'Un cliente escribe `x = 2` en n2. Como n2 y n3 son mayoría, la escritura se confirma.',
    );
    stage.write(n2, 2);
    stage.until('n3 commits x = 2', () => stage.raft(n3).commit === 4);
    stage.shows(n3, '2');

    if (!isFixed) {
      stage.say(
        'Another client reads at n1. n1 answers from its own copy and returns 1, which has already been overwritten.',
        'Otro cliente lee en n1, que responde con su propia copia. Devuelve 1, un valor que ya se había sobrescrito.',
      );
      stage.read(n1, 1);
      return stage.violate('linearizable');
    }

    stage.say(
      'Another client reads at n1. This time n1 first asks a majority to confirm that it still leads. Nobody answers, so the client waits.',
      'Otro cliente lee en n1. Esta vez, n1 pide antes a una mayoría que confirme que sigue siendo líder. Nadie contesta, así que el cliente espera.',
    );
    const response = stage.request('read', n1);
    stage.wait(100);
    stage.expect('the read waits', response() === undefined);

    stage.say(
      'The partition heals. n1 learns of term 2 and steps down, without ever returning its old value. A read at n2 returns 2.',
      'La red se recupera. n1 descubre el término 2 y deja de ser líder sin haber devuelto su valor antiguo. Una lectura en n2 devuelve 2.',
    );
    stage.heal();
    stage.until('n1 steps down', () => !stage.leads(n1));
    stage.read(n2, 2);
    stage.finish();
  },
  conclusions: {
    broken: {
      en: 'n1 stayed available, and gave up consistency to do so: on its own, a node cannot tell whether it has been replaced. To fix it, set `reads=read-index`, so that a leader checks with a majority before it answers.',
      es: 'n1 siguió disponible a costa de la consistencia: por sí solo, un nodo no puede saber si lo han sustituido. Para corregirlo, usa `reads=read-index`: así el líder consulta a una mayoría antes de responder.',
    },
    fixed: {
      en: 'Reads are now linearizable. The price: each waits for a round trip to a majority, and the minority side of a partition serves nobody. This is the choice in the CAP theorem: a node that is cut off either risks a stale answer or gives none.',
      es: 'Ahora las lecturas son linealizables. El precio: cada una espera la respuesta de una mayoría, y el lado minoritario de una partición no atiende a nadie. Es el dilema del teorema CAP: un nodo aislado o se arriesga a dar un dato obsoleto o no responde.',
    },
  },
};
