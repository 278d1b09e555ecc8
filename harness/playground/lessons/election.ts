/** Two Raft candidates compete for one vote. */
import { withoutBug } from './fixes.ts';
import { n1, n2, n3, type ScriptedLesson } from './stage.ts';

export const election: ScriptedLesson = {
  name: 'election',
  title: { en: 'An election', es: 'Una elección' },
  question: {
    en: 'What stops two nodes from winning the same election?',
    es: '¿Qué impide que dos nodos ganen la misma elección?',
  },
  setup: { model: 'raft', nodes: 3, set: [], bug: 'votes-twice', guarantee: 'linearizable', seed: 1 },
  fix: withoutBug,
  script(stage, isFixed) {
    stage.say(
      'Three Raft nodes start without a leader. To lead, a node needs two of the three votes. The link between n1 and n3 fails, so n2 will decide.',
      'Tres nodos de Raft arrancan sin líder. Para serlo hacen falta dos de los tres votos. El enlace entre n1 y n3 se corta, así que decidirá n2.',
    );
    stage.cut([n1], [n3]);
    stage.wait(20);

    stage.say(
      'n1 and n3 time out together. A trial round, the pre-vote, tells each that it could win. Both become candidates in term 1 and vote for themselves.',
      'Los temporizadores de n1 y n3 vencen a la vez. Un sondeo previo (pre-vote) indica a cada uno que podría ganar. Ambos se presentan en el término 1 y se votan a sí mismos.',
    );
    stage.make('time-out', n1);
    stage.make('time-out', n3);
    stage.until('both are in term 1', () => [n1, n3].every((node) => stage.raft(node).term === 1));

    stage.say(
      'The request from n3 is delayed. n2 votes for n1, which now has a majority and becomes the leader.',
      'La solicitud de n3 se retrasa. n2 vota por n1, que alcanza la mayoría y se convierte en líder.',
    );
    stage.hold('request-vote', n3, n2);
    stage.until('n1 leads', () => stage.leads(n1));

    if (!isFixed) {
      stage.say(
        'The delayed request arrives. n2 does not check whether it has already voted, and votes for n3 too. Ordeal stops here, before that vote makes n3 a second leader of term 1.',
        'Llega la solicitud retrasada. n2 no comprueba si ya ha votado y vota también por n3. Ordeal se detiene aquí, antes de que ese voto convierta a n3 en otro líder del término 1.',
      );
      stage.release();
      return stage.violate('one-vote-per-term');
    }

    stage.say(
      'The delayed request arrives. n2 has already voted in term 1, so it refuses. n3 remains a candidate.',
      'Llega la solicitud retrasada. n2 ya ha votado en el término 1, así que la rechaza. n3 sigue siendo candidato.',
    );
    stage.release();
    stage.deliver('vote', n2, n3);
    stage.expect('n3 is a candidate', stage.raft(n3).role === 'candidate');

    stage.say(
      'With n2 on its side, n1 can serve clients. One writes `x = 1` and reads it back.',
      'Con el apoyo de n2, n1 ya puede atender a los clientes. Uno escribe `x = 1` y después lo lee.',
    );
    stage.write(n1, 1);
    stage.read(n1, 1);
    stage.finish();
  },
  conclusions: {
    broken: {
      en: 'Any two majorities share a node, but that prevents two leaders only if the node votes once per term. To fix it, remove the planted bug `votes-twice`.',
      es: 'Dos mayorías siempre comparten algún nodo, pero eso solo evita que haya dos líderes si ese nodo vota una única vez por término. Para corregirlo, quita el error introducido `votes-twice`.',
    },
    fixed: {
      en: 'One vote per node means at most one leader per term. The price: every vote must be saved to disk, and a split vote elects nobody, so clients wait for another election. Random timeouts make that rare.',
      es: 'Con un voto por nodo hay como mucho un líder por término. El precio: cada voto debe guardarse en disco y, si los votos se dividen, no gana nadie y los clientes esperan a otra elección. Los temporizadores aleatorios hacen que ocurra pocas veces.',
    },
  },
};
