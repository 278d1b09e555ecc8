/** Figure 8 of Ongaro and Ousterhout 2014. Terms start at 1, so each is one lower than in the paper. */
import type { NodeId } from '../../base/ids.ts';
import { withoutBug } from './fixes.ts';
import { n1, n2, n3, n4, n5, type ScriptedLesson, type Stage } from './stage.ts';

const electionTimeoutMs = 150;
const roundTripMs = 40;

function lengthAt(stage: Stage, node: NodeId): number {
  return stage.raft(node).log?.length ?? 0;
}

/** A node that was down learns the current term from the refusals of its first pre-vote. */
function restartInTerm(stage: Stage, node: NodeId, term: number): void {
  stage.make('restart', node);
  stage.wait(3);
  stage.make('time-out', node);
  stage.until(`${node} learns of term ${term}`, () => stage.raft(node).term === term);
}

/** Parts (a) and (b) of the figure. */
function divergeLogs(stage: Stage, isFixed: boolean): void {
  if (isFixed)
    stage.say(
      'n1 wins term 1 and replicates `x = 1` to all five logs. This time, every leader starts its term with an empty entry.',
      'n1 gana el término 1 y replica `x = 1` en los cinco logs. Esta vez, cada líder abre su término con una entrada vacía.',
    );
  else
    stage.say(
      'n1 wins term 1 and replicates `x = 1` to all five logs. Each box is an entry, marked with the term in which it was created.',
      'n1 gana el término 1 y replica `x = 1` en los cinco logs. Cada casilla es una entrada y muestra el término en que se creó.',
    );
  stage.elect(n1, 1);
  stage.write(n1, 1);
  const shared = lengthAt(stage, n1);
  stage.until('all have the entry', () => [n2, n3, n4, n5].every((node) => lengthAt(stage, node) === shared));

  stage.say(
    'The network splits, and the next write, `x = 2`, gets from n1 only to n2. Two copies are too few to commit it. Then n1 crashes.',
    'La red se divide y la siguiente escritura, `x = 2`, solo llega de n1 a n2. Dos copias no bastan para confirmarla. Después, n1 se cae.',
  );
  stage.cut([n1, n2], [n3, n4, n5]);
  stage.request('write', n1);
  stage.until('n2 has the entry', () => lengthAt(stage, n2) > shared);
  stage.make('kill', n1);
  stage.wait(roundTripMs);

  stage.say(
    'n5 wins term 2 with the votes of n3 and n4, and is then cut off. It appends `x = 3` and crashes. Its log now conflicts with those of n1 and n2.',
    'n5 gana el término 2 con los votos de n3 y n4, y queda aislado. Añade `x = 3` y se cae. Ahora su log contradice los de n1 y n2.',
  );
  stage.wait(electionTimeoutMs - 2 * roundTripMs);
  stage.elect(n5, 2);
  stage.cut([n5], [n3, n4]);
  stage.request('write', n5);
  stage.wait(10);
  stage.make('kill', n5);
  // The client of x = 2 keeps retrying. n1's next term must fall between two retries, or it would get an entry of that term.
  stage.wait(65);
  stage.expect(
    'only n5 has an entry of term 2',
    stage.raft(n5).log?.[shared] === 2 && [n3, n4].every((node) => lengthAt(stage, node) === shared),
  );
}

export const figure8: ScriptedLesson = {
  name: 'figure-8',
  title: { en: 'Figure 8 of the Raft paper', es: 'La figura 8 del artículo de Raft' },
  question: {
    en: 'Is a log entry safe once a majority has stored it?',
    es: '¿Está a salvo una entrada del log en cuanto la guarda una mayoría?',
  },
  setup: {
    model: 'raft',
    nodes: 5,
    set: [`electionTimeoutMs=${electionTimeoutMs}`],
    bug: 'old-term-committed-by-count',
    guarantee: 'linearizable',
    seed: 3,
  },
  fix: withoutBug,
  script(stage, isFixed) {
    divergeLogs(stage, isFixed);

    stage.say(
      'n1 restarts, and can reach n2 and n3. With their votes, it wins term 3.',
      'n1 se reinicia y puede comunicarse con n2 y n3. Con sus votos gana el término 3.',
    );
    stage.heal();
    stage.cut([n1, n2, n3], [n4, n5]);
    restartInTerm(stage, n1, 2);
    stage.elect(n1, 3);

    if (isFixed)
      stage.say(
        'n1 copies `x = 2` to n3, along with an empty entry of term 3. It commits both only when that new entry is on a majority. A read returns 2.',
        'n1 copia `x = 2` a n3 junto con una entrada vacía del término 3. Solo confirma ambas cuando esa entrada nueva está en una mayoría. Una lectura devuelve 2.',
      );
    else
      stage.say(
        'n1 copies `x = 2`, its old entry of term 1, to n3. It counts three copies out of five, and commits the entry.',
        'n1 copia a n3 `x = 2`, su antigua entrada del término 1. Cuenta tres copias de cinco y la da por confirmada.',
      );
    stage.until('n1 commits its log', () => stage.raft(n1).commit === lengthAt(stage, n1));
    stage.expect('n3 has that log', stage.raft(n3).log?.join() === (isFixed ? '1,1,1,3' : '1,1'));
    if (isFixed) stage.read(n1, 2);

    if (isFixed)
      stage.say(
        'n1 crashes, the network heals, and n5 restarts and seeks votes. Its log ends in term 2, while those of n2 and n3 end in term 3. They refuse, so n5 cannot win.',
        'n1 se cae, la red se recupera y n5 se reinicia y pide votos. Su log acaba en el término 2, y los de n2 y n3, en el 3. Ambos lo rechazan, así que n5 no puede ganar.',
      );
    else
      stage.say(
        'n1 crashes, the network heals, and n5 restarts. Its log ends in term 2, later than any other, so it wins term 4. The new leader lacks the committed `x = 2`, and would overwrite it.',
        'n1 se cae, la red se recupera y n5 se reinicia. Su log acaba en el término 2, posterior al de los demás, así que gana el término 4. El nuevo líder no tiene la entrada confirmada `x = 2` y la sobrescribiría.',
      );
    stage.make('kill', n1);
    stage.heal();
    restartInTerm(stage, n5, 3);
    // Nodes grant no vote within an election timeout of hearing from a leader.
    stage.wait(electionTimeoutMs - roundTripMs);
    stage.make('time-out', n5);
    if (!isFixed) {
      stage.violate('leader-completeness');
      return stage.expect(
        'n5 has no rival',
        [n2, n3, n4].every((node) => stage.raft(node).role === 'follower'),
      );
    }
    stage.wait(roundTripMs + 10);
    stage.expect('n5 loses the pre-vote', stage.raft(n5).term === 3 && !stage.leads(n5));
    stage.finish();
  },
  conclusions: {
    broken: {
      en: 'A majority of copies does not protect an entry of an earlier term, because elections compare the last term of each log first. A leader may count copies only for entries of its own term. To fix it, remove the planted bug `old-term-committed-by-count`.',
      es: 'Estar en una mayoría no protege a una entrada de un término anterior, porque las elecciones comparan primero el último término de cada log. Un líder solo debe contar las copias de entradas de su propio término. Para corregirlo, quita el error introducido `old-term-committed-by-count`.',
    },
    fixed: {
      en: "Once an entry of the leader's own term is on a majority, no node without it can win, so all earlier entries are safe too. The price: every new leader must replicate an entry before it can commit old ones or serve reads.",
      es: 'Cuando una entrada del término del líder llega a una mayoría, ningún nodo puede ganar sin ella, y eso protege también a las anteriores. El precio: cada nuevo líder debe replicar una entrada antes de confirmar las antiguas o atender lecturas.',
    },
  },
};
