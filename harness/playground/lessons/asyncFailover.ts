/** A leader acknowledges a write that no follower has, and crashes. */
import { withOption } from './fixes.ts';
import { n1, n2, n3, type ScriptedLesson } from './stage.ts';

export const asyncFailover: ScriptedLesson = {
  name: 'async-failover',
  title: {
    en: 'Writes lost in an asynchronous failover',
    es: 'Escrituras perdidas en un failover asíncrono',
  },
  question: {
    en: 'What is an acknowledgement worth if the leader then crashes?',
    es: '¿De qué vale una confirmación si después se cae el líder?',
  },
  setup: {
    model: 'leader-follower',
    nodes: 3,
    set: ['ack=none', 'failover=highest-log', 'heartbeatTimeout=150'],
    guarantee: 'no-lost-writes',
    seed: 7,
  },
  fix: withOption('ack=majority'),
  script(stage, isFixed) {
    if (isFixed)
      stage.say(
        'n1 leads, and a client writes `x = 1`. This time n1 acknowledges the write only once a follower has it too.',
        'n1 es el líder y un cliente escribe `x = 1`. Esta vez, n1 no confirma la escritura hasta que la tiene también un seguidor.',
      );
    else
      stage.say(
        'n1 leads, and a client writes `x = 1`. n1 acknowledges the write at once, and the followers receive it later.',
        'n1 es el líder y un cliente escribe `x = 1`. n1 confirma la escritura de inmediato, y los seguidores la reciben después.',
      );
    stage.until('n1 leads', () => stage.leads(n1));
    stage.wait(50);
    stage.write(n1, 1);
    stage.wait(30);

    if (isFixed)
      stage.say(
        'n1 is cut off, and a client writes `x = 2` there. No follower receives it, so the client gets no acknowledgement.',
        'n1 queda aislado y un cliente escribe en él `x = 2`. No llega a ningún seguidor, así que el cliente no recibe confirmación.',
      );
    else
      stage.say(
        'n1 is cut off, and a client writes `x = 2` there. No follower receives it, but the client is told that it succeeded.',
        'n1 queda aislado y un cliente escribe en él `x = 2`. No llega a ningún seguidor, pero el cliente recibe la confirmación.',
      );
    stage.cut([n1], [n2, n3]);
    const response = stage.request('write', n1);
    stage.wait(60);
    stage.expect('only ack=none acknowledges', response()?.type === (isFixed ? undefined : 'ok'));

    stage.say(
      'n1 crashes with the only copy of `x = 2`. The followers notice its silence and compare their logs, and n2 takes over.',
      'n1 se cae con la única copia de `x = 2`. Los seguidores notan su silencio y comparan sus logs, y n2 toma el relevo.',
    );
    stage.make('kill', n1);
    stage.until('n2 leads epoch 2', () => stage.leads(n2) && stage.raft(n2).term === 2);

    if (isFixed)
      stage.say(
        'A read at n2 returns 1. That is correct, because nobody was told that `x = 2` had succeeded.',
        'Una lectura en n2 devuelve 1. Es correcto, porque a nadie se le confirmó `x = 2`.',
      );
    else
      stage.say(
        'A read at n2 returns 1, although `x = 2` was acknowledged.',
        'Una lectura en n2 devuelve 1, aunque `x = 2` se había confirmado.',
      );
    stage.read(n2, 1);
    if (isFixed) return stage.finish();

    stage.say(
      'The network heals, and n1 restarts and adopts the log of n2. The final reads return 1: the acknowledged write `x = 2` is lost.',
      'La red se recupera, y n1 se reinicia y adopta el log de n2. Las lecturas finales devuelven 1: la escritura confirmada `x = 2` se ha perdido.',
    );
    stage.runToEnd();
    stage.violate('no-lost-writes');
    for (const node of [n1, n2, n3]) stage.shows(node, '1');
  },
  conclusions: {
    broken: {
      en: 'Asynchronous replication is fast because the leader waits for nobody, but a failover loses whatever it had not yet copied. That may do for metrics or a cache, but not for payments. To fix it, set `ack=majority`.',
      es: 'La replicación asíncrona es rápida porque el líder no espera a nadie, pero al cambiar de líder se pierde lo que aún no se había copiado. Puede valer para métricas o una caché, pero no para pagos. Para corregirlo, usa `ack=majority`.',
    },
    fixed: {
      en: 'Every acknowledged write is on a majority, so the next leader has it. The price: each write waits for a round trip, and a leader that is cut off completes none. A client without an answer cannot tell whether its write took effect.',
      es: 'Toda escritura confirmada está en una mayoría, así que el siguiente líder la tiene. El precio: cada escritura espera una ronda de mensajes, y un líder aislado no completa ninguna. Un cliente que se queda sin respuesta no sabe si su escritura se aplicó.',
    },
  },
};
