/** Each cause and what to check, in Spanish. */
import type { Sentences } from './sentences.ts';

export const causesEs: Sentences['causes'] = {
  'type-changed': {
    cause: 'un valor se escribió con un tipo y se leyó con otro',
    fix: 'comprueba que los valores JSON se guardan y se devuelven sin cambios; el número 1 no es la cadena "1"',
  },
  'reads-find-nothing': {
    cause: 'ninguna lectura devolvió un valor',
    fix: 'escribe y lee una clave a mano, y compara la ruta, la clave y el campo de la respuesta con los que usa la prueba',
  },
  'no-messages': {
    cause: 'ningún mensaje pasó por los enlaces entre los nodos',
    fix: 'envía cada escritura a los demás nodos, a las direcciones que recibió el nodo; si ya lo hace, busca errores de conexión en su log',
  },
  'no-replication': {
    cause: 'este nodo nunca devolvió una escritura de otro, y esta no aparece en ningún mensaje que recibió',
    fix: {
      any: 'comprueba que cada escritura se envía a todos los nodos, y que la aceptan',
      raft: 'comprueba que el nodo se unió al clúster, y que el líder envía AppendEntries a cada seguidor',
      'leader-follower':
        'comprueba que el líder envía cada escritura a todos los seguidores, y que la aplican',
      crdt: 'comprueba que cada nodo envía su estado a los demás periódicamente, y que fusiona el que recibe',
    },
  },
  'small-quorums': {
    cause:
      'r + w ≤ n, así que una lectura puede no consultar ninguna de las réplicas que guardaron la escritura',
    fix: 'elige r y w de modo que r + w > n, y no uses el nivel ONE, que fija ambos en 1',
  },
  'catching-up': {
    cause:
      'el nodo aún se estaba poniendo al día: las últimas solicitudes que recibió retrocedían por el log de entrada en entrada',
    fix: 'comprueba que el líder reintenta de inmediato tras un rechazo, y que retrocede hasta el índice que indica el seguidor',
  },
  'sloppy-quorums': {
    cause:
      'otros nodos pueden sustituir a las réplicas inalcanzables, así que dos quórums pueden no solaparse aunque r + w > n',
    fix: 'usa sloppy=off, para que solo las réplicas de una clave cuenten en sus quórums',
  },
  'keeps-siblings': {
    cause: 'el almacén conserva varias escrituras (siblings) y deja la elección al cliente',
    fix: 'comprueba una garantía que admita siblings, como convergence, o haz que todos los nodos acuerden un orden de escrituras',
  },
  'local-stock': {
    cause: 'un nodo vendió unidades que otro ya había vendido',
    fix: 'comprueba que cada nodo vende solo su parte de las existencias (un contador acotado), o que un solo nodo decide todas las ventas',
  },
  'minority-write': {
    cause: {
      any: 'una escritura se confirmó antes de llegar a suficientes nodos',
      raft: 'una escritura se confirmó antes de llegar a la mayoría de los nodos',
      'leader-follower': 'una escritura se confirmó antes de llegar a suficientes seguidores',
      quorum: 'una escritura se confirmó antes de llegar a un quórum de escritura',
    },
    fix: {
      any: 'comprueba que una escritura espera a la mayoría de los nodos que guardan su clave, y que cada nodo conoce a todos los demás',
      raft: 'comprueba que el líder responde solo tras el commit de esa misma entrada, que cuenta bien la mayoría y que conoce a todos los miembros',
      'leader-follower':
        'comprueba que el líder espera el mínimo de confirmaciones de seguidores distintos, y que devuelve un error si no llegan',
      quorum:
        'comprueba que una escritura espera a tantas réplicas distintas como necesita, y que solo cuenta las que la guardaron',
    },
  },
  'failed-write-applied': {
    cause: 'una escritura se reportó como fallida, y aun así tuvo efecto',
    fix: 'si la escritura ya se guardó o se envió a otro nodo, reporta el error como resultado desconocido, por ejemplo un timeout',
  },
  'failed-cas-applied': {
    cause: 'un cas se reportó como fallido, y aun así tuvo efecto',
    fix: 'comprueba que un cas reintentado no se ejecuta dos veces, que un error tras reenviarlo se reporta como resultado desconocido, y que todas las réplicas aplican los mismos cambios',
  },
  'waits-for-all': {
    cause: 'durante un fallo, la solicitud terminó en error tras una espera o con un estado de 502 a 504',
    fix: 'comprueba que el nodo continúa en cuanto responden los suficientes, y que cada solicitud entre nodos tiene un timeout',
  },
  'deposed-leader': {
    cause: 'un líder ya reemplazado atendió una lectura',
    fix: {
      any: 'comprueba que una mayoría confirma al líder en cada lectura, o que su lease vence a tiempo',
      raft: 'comprueba que una mayoría confirma al líder en cada lectura (ReadIndex), o que su lease vence a tiempo',
    },
  },
  'local-read': {
    cause: {
      any: 'un nodo atendió una lectura cuando no alcanzaba a suficientes nodos',
      raft: 'un nodo atendió una lectura cuando no alcanzaba a una mayoría',
      quorum: 'un nodo atendió una lectura cuando no alcanzaba a suficientes réplicas',
    },
    fix: {
      any: 'comprueba que un nodo rechaza la lectura si una mayoría no confirma que su valor está al día',
      raft: 'comprueba que las lecturas van al líder, y que una mayoría lo confirma en cada una (ReadIndex)',
      'leader-follower': 'comprueba que las lecturas van al líder actual, y que fallan si no está disponible',
      quorum:
        'comprueba que una lectura espera a R réplicas, que no cuenta un error como respuesta y que falla si responden menos',
    },
  },
  'truncated-file': {
    cause:
      'un nodo truncó un archivo con datos sincronizados, y se quedó sin energía antes de que el contenido nuevo llegara al disco',
    fix: 'no trunques la única copia: guarda en un archivo nuevo, y renómbralo sobre el anterior cuando ya esté en el disco',
  },
  'torn-file': {
    cause: 'un corte de energía dejó solo parte de una escritura en un archivo',
    fix: 'si las respuestas ya esperan al disco: sustituye el archivo renombrando uno nuevo, o añade registros con suma de comprobación y elimina al arrancar el final dañado',
  },
  'unnamed-file': {
    cause:
      'un corte de energía deshizo la creación o el cambio de nombre de un archivo, cuya carpeta no se había sincronizado',
    fix: 'abre la carpeta y llama a fsync sobre ella, antes de cualquier respuesta que dependa del nombre nuevo',
  },
  'unsynced-write': {
    cause:
      'una escritura faltaba después de que un nodo que la tenía se quedara sin energía con datos sin sincronizar',
    fix: 'comprueba que el nodo llama a fsync después de escribir en el archivo, y que responde solo cuando ha terminado',
  },
  'volatile-state': {
    cause: 'un cambio faltaba tras la caída o el reinicio de un nodo que lo tenía',
    fix: {
      any: 'comprueba que cada cambio está en disco antes de confirmarlo, y que se carga antes de atender solicitudes',
      raft: 'comprueba que el log, el término y el voto están en disco antes de cada respuesta, y que un nodo se pone al día antes de atender lecturas',
      crdt: 'comprueba que los cambios propios del nodo están en disco antes de confirmarlos, y que se cargan al arrancar',
    },
  },
  'replaced-entry': {
    cause:
      'un líder confirmó una escritura cuando otro nodo ya lo había sustituido, y ninguna lectura la devolvió',
    fix: {
      any: 'comprueba que un líder que deja de serlo no confirma sus escrituras pendientes, salvo que sepa que el nuevo líder las conservó',
      raft: 'comprueba que solo se responde con éxito a un cliente en espera si la entrada aplicada en su índice es la suya, con el mismo término',
    },
  },
  'lost-in-failover': {
    cause: 'el nodo que pasó a ser líder no tenía aplicada una escritura confirmada',
    fix: {
      any: 'comprueba que los seguidores tienen una escritura en disco antes de confirmarla, y que solo se promueve a uno que las tenga todas',
      raft: 'comprueba que solo se vota por candidatos con el log al día, que una mayoría guarda y conserva cada entrada confirmada, y que un líder nuevo hace commit de una entrada y aplica su log antes de atender lecturas',
    },
  },
  'no-retransmission': {
    cause: 'una escritura no llegó a un nodo durante un fallo, y no se le reenvió antes de la lectura',
    fix: {
      any: 'comprueba que los nodos reintentan hasta que todos confirman, o que intercambian todo su estado periódicamente (anti-entropía)',
      'leader-follower':
        'comprueba que el líder registra la posición de cada seguidor en el log, y que reenvía desde ahí',
      quorum:
        'comprueba que la escritura se reenvía: cuando una lectura encuentra la réplica atrasada (read repair) o sin que nadie lo pida (hinted handoff, anti-entropía)',
      crdt: 'comprueba que el estado completo se envía periódicamente; fusionar dos veces el mismo estado no hace daño',
    },
  },
  'no-read-repair': {
    cause:
      'una lectura devolvió el valor más reciente, pero ningún mensaje lo llevó a la réplica que no lo tiene',
    fix: 'comprueba que una lectura escribe la versión más reciente en cada réplica que devolvió una anterior, o ninguna',
  },
  'lost-update': {
    cause: 'un incremento confirmado desapareció sin que hubiera fallos',
    fix: {
      any: 'comprueba que un incremento no puede sobrescribir a otro: hazlos atómicos, por ejemplo con un lock o compare-and-set',
      crdt: 'comprueba que hay un contador por nodo, actualizado de forma atómica, y que al fusionar se toma el máximo de cada uno',
    },
  },
  'applied-twice': {
    cause: 'el resultado contiene más de lo que suman las actualizaciones de los clientes',
    fix: {
      any: 'comprueba que cada actualización se aplica una sola vez, aunque se repita una solicitud o un mensaje',
      crdt: 'comprueba que los contadores por nodo se fusionan con el máximo, no con la suma, y que un mensaje que llega dos veces no cambia nada',
    },
  },
  'lagging-read': {
    cause: {
      any: 'la lectura la atendió una réplica que aún no había aplicado la escritura',
      quorum: 'la escritura no había llegado al nodo que atendió la lectura, y ninguna respuesta se la llevó',
    },
    fix: {
      any: 'comprueba que cada lectura consulta a un nodo que tiene con certeza todas las escrituras confirmadas',
      raft: 'comprueba que una lectura obtiene el commit index del líder actual (ReadIndex), y que espera a que el log se aplique hasta ahí',
      'leader-follower':
        'comprueba que las lecturas van al líder actual, o que las escrituras se confirman solo cuando las han aplicado todos los seguidores',
      quorum: 'comprueba que se espera a W réplicas distintas al escribir y a R al leer, con R + W > N',
    },
  },
  'missing-dependency': {
    cause: 'un nodo atendió una lectura antes de aplicar una escritura de la que depende el cliente',
    fix: {
      any: 'haz que los clientes envíen la última versión que vieron, y comprueba que la lectura espera a que el nodo la tenga',
      causal:
        'comprueba que los relojes vectoriales cubren todas las dependencias, y que escrituras y lecturas las esperan',
    },
  },
  'wall-clock': {
    cause:
      'ganó una escritura anterior que llevaba la hora del sistema, con el reloj desfasado en uno de los nodos que escribieron',
    fix: 'comprueba que las escrituras se ordenan con un reloj lógico, como uno de Lamport o uno vectorial',
  },
  'no-tombstone': {
    cause: 'un valor borrado reapareció cuando una lectura ya no lo había encontrado',
    fix: 'comprueba que un borrado se guarda como una marca (tombstone) con una versión más reciente, y que se replica como una escritura',
  },
  'older-wins': {
    cause: 'una escritura anterior ganó a otra más reciente que un nodo ya había devuelto o enviado',
    fix: {
      any: 'comprueba que una escritura recibe una versión mayor que todas las que vio su nodo, que una copia conserva su versión, y que al fusionar queda siempre la mayor',
      quorum:
        'comprueba que una escritura recibe una versión mayor que todas las de un quórum, que cada réplica guarda la versión mayor, y que una lectura devuelve la más alta',
    },
  },
  'no-total-order': {
    cause: 'dos lecturas tenían a su alcance las mismas dos escrituras, y cada una devolvió una distinta',
    fix: 'comprueba que cada escritura tiene su propia versión y la conserva, y que todos los nodos ordenan igual dos versiones, también si empatan',
  },
  'check-then-act': {
    cause: 'se concedió lo mismo a varias solicitudes concurrentes',
    fix: 'comprueba que el estado se consulta y se actualiza en un solo paso atómico, y que todos los nodos deciden sobre la misma copia',
  },
  'no-write-back': {
    cause: 'una lectura devolvió una escritura aún sin confirmar, y una lectura posterior no la vio',
    fix: 'comprueba que una lectura toma el valor más reciente de un quórum, y que lo escribe en un quórum antes de responder',
  },
};
