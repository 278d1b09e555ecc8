/** Spanish for what the reference models say about themselves, by the name of each model, option and planted bug. */

interface ModelTexts {
  readonly summary: string;
  readonly options: Readonly<Record<string, string>>;
  readonly bugs: Readonly<Record<string, string>>;
}

const transport =
  'el protocolo de los clientes: JSON sobre HTTP, o gRPC según nodes/host/kv.proto (sin efecto en el simulador)';

/** What the models with a replicated log share. */
const ofLog = {
  options: {
    transport,
    machine:
      'la máquina de estados replicada: un almacén de clave y valor, o SQLite (POST /sql), que solo admite las cargas register, bank, session y leader',
    proxy: 'pone dos proxies delante de los nodos; los clientes solo hablan con ellos',
    snapshotEntries:
      'entradas del log entre instantáneas; tras una, el log conserva la mitad para los seguidores rezagados',
    sessionLimit:
      'máximo de clientes en la tabla de deduplicación; se descarta el que lleva más tiempo sin usarse',
  },
  bugs: {
    'statements-split':
      'cada sentencia de una solicitud va en su propia transacción (machine=sql); falla snapshot-isolation en cuanto una transferencia queda a medias (carga bank)',
    'retries-unsafe':
      'un proxy omite el Request-Id al reintentar una escritura de resultado desconocido (proxy=on); falla linearizable cuando se pierde una respuesta y la escritura se aplica dos veces (carga append)',
    'definite-error-after-send':
      'un proxy da por fallida una escritura que agotó su plazo, aunque puede tener efecto (proxy=on); falla linearizable cuando un líder queda aislado o cae con la escritura en su log',
    'stale-leader-cached':
      'un proxy sigue usando el líder anterior tras una nueva elección (proxy=on); falla latest-leader cuando cambia el líder',
    'stale-leader-read':
      'un líder atiende lecturas sin confirmar que sigue siendo el líder; falla linearizable cuando un líder queda aislado o en pausa',
    'follower-read-without-index':
      'un seguidor atiende una lectura sin pedir al líder un índice de lectura (proxy=on); falla linearizable en cuanto un seguidor se retrasa',
  },
};

export const modelsEs: Readonly<Record<string, ModelTexts>> = {
  raft: {
    summary: 'Raft según la tesis de Ongaro, que replica un almacén de clave y valor',
    options: {
      ...ofLog.options,
      reads:
        'read-index: confirma el liderazgo con una ronda de latidos; lease: confía en una concesión temporal; leader: lee el estado local del líder; follower: lee el estado local de cualquier nodo',
      checkQuorum: 'un líder renuncia tras dos plazos de elección sin contacto con una mayoría',
      proxyReads:
        'quién atiende las lecturas de un proxy: un seguidor, el líder, o cualquier nodo tras consultar a un quórum. Un seguidor pide antes al líder su índice confirmado, salvo con reads=follower',
      commitQuorum: 'nodos que confirman una entrada o una lectura, incluido el líder; 0 para una mayoría',
      electionQuorum: 'votos que eligen a un líder; 0 para el mínimo que es seguro con commitQuorum',
      voters: 'el número de nodos para el que están pensados estos dos quórums; 0 lo toma de --nodes',
      firstLeader: 'el primer líder: los demás nodos le dan diez plazos de elección para ganar',
      proxyAttemptMs: 'cuánto espera un proxy a un nodo antes de reintentar; desiste tras unos tres intentos',
      heartbeatMs: 'milisegundos entre latidos',
      electionTimeoutMs: 'plazo de elección mínimo; cada plazo es aleatorio, hasta el doble de este valor',
      snapshotChunkBytes: 'tamaño de los fragmentos en que se envía una instantánea',
    },
    bugs: {
      ...ofLog.bugs,
      'vote-not-persisted':
        'el voto solo se guarda en memoria; fallan one-vote-per-term y election-safety cuando los votantes caen y se reinician durante una elección',
      'term-not-persisted':
        'el término y el voto solo se guardan en memoria; fallan one-vote-per-term y election-safety cuando los nodos caen y se reinician',
      'log-not-persisted':
        'las entradas se aceptan, pero nunca se escriben en el disco; fallan durable-log, leader-completeness y linearizable cuando cae una mayoría',
      'old-term-committed-by-count':
        'un líder confirma entradas de términos anteriores contando réplicas (Ongaro, figura 3.7), y omite su no-op inicial; fallan leader-completeness y state-machine-safety cuando varios líderes seguidos caen o quedan aislados',
      'majority-off-by-one':
        'el quórum es la mitad de los miembros, redondeada hacia abajo; fallan state-machine-safety y election-safety durante las particiones',
      'votes-twice':
        'un nodo concede su voto sin comprobar si ya votó en este término; fallan one-vote-per-term y election-safety cuando hay dos candidatos a la vez',
      'no-election-restriction':
        'un nodo concede su voto sin comprobar que el log del candidato está al día; fallan leader-completeness y linearizable cuando se elige a un nodo rezagado',
      'election-restriction-by-length':
        'las elecciones comparan los logs por su longitud e ignoran los términos; falla leader-completeness cuando un líder depuesto tiene muchas entradas sin confirmar',
      'stale-votes-counted':
        'un candidato cuenta votos de términos anteriores; falla election-safety cuando los votos llegan tarde',
      'accepts-stale-append':
        'un seguidor acepta entradas de un líder depuesto; falla state-machine-safety cuando se reconecta un líder aislado',
      'no-previous-term-check':
        'AppendEntries compara el índice de la entrada anterior, pero no su término; fallan log-matching y state-machine-safety cuando se reconecta un líder aislado',
      'truncates-always':
        'un seguidor trunca su log tras cada AppendEntries, aunque sea obsoleto; fallan state-machine-safety y linearizable cuando los mensajes se retrasan o se duplican',
      'commit-past-last-new-entry':
        'un seguidor confirma hasta el índice del líder, incluso donde sus logs pueden diferir; falla state-machine-safety cuando un líder depuesto recibe el nuevo índice confirmado',
      'match-from-last':
        'el líder da por recibido todo su log, y no solo las entradas que envió; fallan leader-completeness y linearizable cuando un líder cae bajo carga',
      'ack-before-commit':
        'el líder confirma una escritura al cliente en cuanto la añade a su log; falla linearizable cuando un líder queda aislado',
      'definite-error-after-append':
        'un líder que renuncia da por fallidas las escrituras pendientes, aunque aún pueden confirmarse; falla linearizable cuando un líder queda aislado o cede el liderazgo',
      'no-request-dedup':
        'una solicitud reintentada se aplica de nuevo; falla linearizable cuando se pierden respuestas (carga append)',
      'sessions-not-in-snapshot':
        'las instantáneas omiten la tabla de deduplicación; falla linearizable cuando se reintenta una solicitud tras un reinicio o el envío de una instantánea (carga append)',
      'installs-older-snapshot':
        'un seguidor instala una instantánea más antigua que su propio estado; falla monotonic-commit cuando los fragmentos llegan tarde o dos veces',
      'read-confirmed-by-old-acks':
        'una lectura se valida con una ronda de latidos anterior a su llegada; falla linearizable cuando un líder queda aislado y le llegan respuestas antiguas',
      'read-before-own-term-commit':
        'un líder nuevo atiende lecturas antes de confirmar una entrada de su propio término; falla linearizable cuando cambia el líder',
      'quorum-read-of-commit-index':
        'una lectura por quórum reúne los índices confirmados en vez de los últimos del log (proxyReads=quorum); falla linearizable cuando los seguidores conocen una confirmación después que el cliente',
      'lease-from-receive-time':
        'la concesión empieza al llegar la respuesta, no al enviarse el latido (reads=lease); falla linearizable cuando las respuestas tardan y el líder queda aislado',
      'lease-too-long':
        'la concesión dura tanto como el plazo de elección más largo (reads=lease); falla linearizable cuando un líder queda aislado',
      'restart-votes-at-once':
        'un nodo reiniciado vota de inmediato, aunque la concesión del líder puede seguir vigente (reads=lease); falla linearizable cuando los seguidores se reinician y el líder queda aislado',
      'lease-survives-transfer':
        'un líder conserva su concesión mientras cede el liderazgo (reads=lease); falla linearizable cuando se cede el liderazgo',
      'members-changed-before-own-commit':
        'un líder cambia los miembros antes de confirmar una entrada de su propio término (un defecto que Ongaro corrigió en 2015); fallan election-safety y state-machine-safety cuando el líder cambia durante un cambio de miembros',
      'two-changes-at-once':
        'un cambio de miembros empieza antes de confirmarse el anterior; fallan leader-completeness y election-safety cuando coinciden particiones y cambios de miembros (sim --profile members)',
      'commit-not-journaled':
        'el índice confirmado se pierde al reiniciar (reads=follower); falla monotonic-reads cuando los seguidores se reinician',
      'failed-sync-ignored':
        'un nodo da por buena una sincronización fallida de su diario; falla durable-log, o el nodo no puede arrancar, tras un error del disco y un reinicio',
      'corrupt-entry-ends-log':
        'un nodo toma una entrada corrupta por el final de su log, y descarta el resto; fallan monotonic-commit y durable-log cuando se corrompe un diario',
    },
  },
  'leader-follower': {
    summary: 'un líder replica su log a los seguidores, con confirmaciones, relevo y lecturas configurables',
    options: {
      ...ofLog.options,
      ack: 'cuántos seguidores deben recibir una escritura antes de confirmarla (con ack=majority, el líder también cuenta)',
      failover:
        'si cae el líder: esperar a que vuelva (none), o ascender al nodo más actualizado de una mayoría (highest-log)',
      reads: 'qué nodos atienden lecturas: el líder, o cualquiera con su estado local',
      proxyReads:
        'quién atiende las lecturas de un proxy: un seguidor, el líder, o cualquier nodo tras consultar a un quórum. Un seguidor pide antes al líder su índice confirmado, salvo con reads=any',
      proxyAttemptMs: 'cuánto espera un proxy a un nodo antes de reintentar; desiste tras unos tres intentos',
      heartbeatInterval: 'milisegundos entre latidos',
      heartbeatTimeout: 'milisegundos de silencio tras los que un nodo se da por caído',
    },
    bugs: {
      ...ofLog.bugs,
      'no-fencing':
        'un líder nuevo reutiliza la época del anterior, y ambos siguen liderando; fallan one-leader-per-epoch, leader-terms y linearizable cuando un líder queda aislado (failover=highest-log)',
      'promise-not-persisted':
        'un nodo no guarda su promesa de seguir una época nueva; falla epochs-never-decrease cuando los nodos se reinician durante un relevo (failover=highest-log)',
      'ack-before-replication':
        'el líder confirma una escritura en cuanto la añade a su log, sin atender a la opción ack; falla linearizable cuando un líder cae o queda aislado (failover=highest-log)',
      'counts-same-follower-twice':
        'el líder cuenta dos veces la respuesta de un seguidor; fallan safe-entries-survive y linearizable cuando un líder solo alcanza a uno de cuatro seguidores (failover=highest-log)',
      'ack-received-not-persisted':
        'un seguidor acepta entradas sin escribirlas en el disco; fallan durable-log y safe-entries-stay cuando caen seguidores (además, un seguidor puede no recuperarse desde su disco)',
      'rejoin-keeps-suffix':
        'un antiguo líder conserva sus entradas sin confirmar al volver como seguidor; fallan log-matching y safe-entries-agree cuando se reconecta un líder aislado (failover=highest-log)',
      'promotes-any-follower':
        'el primer nodo que inicia un relevo pasa a ser líder, sin comparar los logs; fallan safe-entries-survive y linearizable cuando asume un seguidor rezagado (failover=highest-log)',
      'gap-skipped':
        'un seguidor añade entradas aunque le faltan otras anteriores; falla log-matching cuando se pierden mensajes o un seguidor estuvo caído',
      'snapshot-without-sessions':
        'las instantáneas omiten la tabla de deduplicación; falla linearizable cuando se reintenta una solicitud tras un reinicio o el envío de una instantánea (carga append)',
      'shows-unconfirmed':
        'las lecturas ven entradas sin confirmar, que un relevo puede perder; fallan monotonic-reads y writes-follow-reads cuando un líder queda aislado (failover=highest-log, reads=any)',
    },
  },
  quorum: {
    summary:
      'registros replicados por quórum: por defecto ABD con varios escritores, con opciones al estilo de Dynamo',
    options: {
      transport,
      n: 'réplicas por clave, elegidas por hash consistente; 0 para todos los nodos',
      r: 'quórum de lectura; 0 para una mayoría de n',
      w: 'quórum de escritura; 0 para una mayoría de n',
      level:
        'nivel de consistencia por defecto: una réplica (ONE), r o w (QUORUM), o las n (ALL); una o la mayoría en la región local (LOCAL_), o la mayoría en cada región (EACH_)',
      readLevel: 'nivel de consistencia solo para el quórum de lectura',
      writeLevel: 'nivel de consistencia solo para el quórum de escritura',
      regions: 'las regiones de n1, n2, etc., repetidas si hace falta; por defecto, las de --latency',
      sloppy: 'quórums laxos: otros nodos sustituyen a las réplicas inalcanzables',
      handoff:
        'guarda como encargos (hints) las escrituras que se perdió una réplica, y se las entrega después',
      readRepair:
        'cuándo repara una lectura las réplicas rezagadas: antes de responder (sync), después (async), o nunca',
      timestamps:
        'la marca de tiempo de una escritura. logical: un contador mayor que los de un quórum de lectura; wall: el reloj del coordinador',
      antiEntropyInterval: 'tiempo entre comparaciones de árboles de Merkle con otro nodo; 0 las desactiva',
      handoffInterval: 'tiempo entre intentos de entregar los encargos',
      resendAfterMs:
        'cuánto espera un coordinador a una réplica antes de reenviarle una petición o una escritura pendiente; con 0, las peticiones esperan 100 ms y las escrituras pendientes no esperan',
      requestTimeoutMs: 'cuánto espera un coordinador a un quórum',
    },
    bugs: {
      'ack-before-write':
        'una réplica confirma escrituras sin guardarlas en el disco; fallan replica-forward y linearizable cuando caen réplicas',
      'hint-lost-on-crash':
        'los encargos solo se guardan en memoria; falla hints-durable cuando un coordinador cae mientras otro nodo está caído',
      'hint-overwrites-newer':
        'un encargo sobrescribe el valor de la réplica sin mirar las marcas de tiempo; fallan replica-forward y linearizable cuando un nodo pasa un tiempo caído o aislado',
      'hints-count-as-writes':
        'un encargo para una réplica inalcanzable cuenta para el quórum de escritura; fallan promise-kept y linearizable cuando un coordinador queda aislado',
      'no-write-back':
        'una lectura responde antes de terminar su reescritura; fallan promise-kept y linearizable con enlaces lentos (una lectura ve una escritura, y la siguiente no)',
      'no-timestamp-query':
        'un coordinador elige la marca de tiempo con su estado local, sin consultar a un quórum; falla linearizable cuando un coordinador que estuvo aislado o caído confirma una escritura que ninguna lectura posterior ve',
      'quorum-of-live-nodes':
        'una mayoría de las réplicas alcanzables cuenta como quórum; fallan promise-kept y linearizable durante las particiones',
      'definite-error-after-write':
        'una escritura sin quórum se da por fallida, aunque algunas réplicas pueden tenerla; fallan linearizable y only-written durante las particiones (una lectura devuelve la escritura fallida)',
      'counts-same-replica-twice':
        'dos respuestas de una réplica cuentan como dos réplicas; fallan promise-kept y linearizable cuando los mensajes se pierden, se retrasan o se duplican',
      'last-range-skipped':
        'la antientropía omite el último rango de claves en que difieren dos réplicas; falla convergence tras una partición (handoff=off, readRepair=off, r=1, w=1)',
    },
  },
  eventual: {
    summary:
      'un almacén de clave y valor con consistencia eventual, vectores de versiones y antientropía; todos los nodos atienden lecturas y escrituras',
    options: {
      transport,
      resolve:
        'escrituras concurrentes: gana la última (lww), o se conservan todas (siblings) hasta que un cliente las sobrescribe',
      sync: 'enviar todo el estado (full), o comparar hashes y enviar solo las diferencias (digest)',
      syncInterval: 'tiempo entre rondas de antientropía',
    },
    bugs: {
      'first-key-tie-break':
        'un nodo desempata comparando su identificador con el primero del reloj vectorial de la otra versión; fallan convergence y one-value-per-version cuando tres nodos escriben una clave a la vez',
      'merge-keeps-local-clock':
        'una fusión toma el valor remoto, pero conserva el reloj local; fallan nothing-forgotten y no-lost-writes cuando una clave se escribe en varios nodos',
      'receive-ticks-clock':
        'un nodo incrementa su reloj al recibir una versión, así que esa copia puede parecer más nueva que una escritura posterior; fallan counters-grow y no-lost-writes cuando ambas se fusionan',
      'counter-not-durable':
        'un nodo solo guarda en memoria sus propias entradas del reloj vectorial; fallan nothing-forgotten y counters-grow cuando caen nodos (sus nuevas escrituras parecen antiguas y se pierden)',
      'tombstone-dropped':
        'un borrado elimina la clave sin dejar una marca; fallan nothing-forgotten y no-lost-writes cuando otros nodos resucitan las claves borradas',
      'missing-entry-as-equal':
        'la comparación de relojes ignora las entradas que solo tiene uno de ellos; falla convergence cuando dos nodos escriben una clave a la vez',
      'put-ignores-context':
        'el reloj de una escritura omite el contexto que envió el cliente; falla clock-covers-context y, con resolve=siblings, también only-concurrent, porque quedan valores sobrescritos',
      'unreachable-peer-given-up':
        'un nodo deja de sincronizarse con otro tras un intento fallido; falla convergence durante las particiones',
    },
  },
  crdt: {
    summary:
      'contadores, conjuntos y registros CRDT: cada nodo actualiza su réplica, y las réplicas se fusionan sin conflictos',
    options: {
      transport,
      type: 'el tipo de datos; si no se indica, lo elige la carga de trabajo',
      syncInterval: 'tiempo entre rondas de antientropía',
      sync: 'enviar todo el estado, o solo los deltas que el otro nodo no ha confirmado',
      durable: 'guarda el estado en el disco; si no, un nodo caído se reinicia vacío',
    },
    bugs: {
      'merge-adds':
        'la fusión de contadores suma sus entradas en vez de tomar el máximo; fallan merges-invent-nothing y replica-counter-bounds en cuanto un estado se fusiona dos veces',
      'decrements-in-same-map':
        'un decremento reduce la cuenta de la réplica, aunque las fusiones conservan la mayor; fallan states-inflate y no-lost-writes cuando una fusión deshace un decremento (type=pn-counter)',
      'counter-not-durable':
        'una réplica guarda lo que recibe, pero no sus propias actualizaciones; fallan states-inflate y no-lost-writes cuando caen nodos',
      'remove-unseen':
        'al quitar un elemento no se anota qué adiciones se anulan; fallan states-inflate y set-full cuando otros nodos lo resucitan (type=or-set)',
      'dot-reused-after-restart':
        'tras reiniciarse, una réplica reutiliza los identificadores (dots) de elementos quitados; fallan states-inflate, stamps-are-unique y set-full cuando caen nodos (type=or-set)',
      'lww-by-arrival':
        'un valor recibido sustituye al local sin mirar las marcas de tiempo; fallan states-inflate y convergence (type=lww-register)',
      'mv-keeps-dominated':
        'una fusión conserva valores que un lado ya había sobrescrito; fallan states-inflate y only-concurrent (type=mv-register)',
      'escrow-without-transfer-record':
        'una réplica cede parte de su cupo a otra sin descontarla del suyo; fallan never-below-zero, merges-invent-nothing y never-oversold (type=bounded-counter)',
      'delta-dropped-on-loss':
        'un delta se descarta al enviarlo, sin esperar la confirmación; fallan kept-is-there y convergence cuando se pierden mensajes (sync=delta)',
    },
  },
  causal: {
    summary:
      'un almacén causal+ de clave y valor: todos los nodos atienden lecturas y escrituras, y las aplican en orden causal',
    options: {
      transport,
      sessions:
        'sticky: una sesión no cambia de nodo; roaming: lleva un testigo de sesión y puede usar cualquiera',
      syncInterval:
        'tiempo entre rondas de antientropía, en las que los nodos piden las escrituras que les faltan',
      waitTimeout: 'cuánto espera una solicitud a que su nodo alcance a la sesión antes de ser rechazada',
      keptWrites:
        'escrituras por nodo que se conservan para los rezagados; uno más atrasado recibe todo el estado. El diario no se compacta mientras tenga menos escrituras',
    },
    bugs: {
      'dependencies-ignored':
        'un nodo aplica en orden las escrituras de cada uno de los demás, pero no espera a sus dependencias; fallan causally-closed y ccv cuando se desordenan mensajes de distintos nodos',
      'own-writes-only-as-dependencies':
        'las dependencias de una escritura omiten las que su nodo recibió de otros; fallan writes-know-their-past y ccv cuando se desordenan mensajes de distintos nodos',
      'context-ignored':
        'un nodo responde antes de aplicar lo que la sesión ya vio; falla ccv cuando una sesión pasa a un nodo rezagado (sessions=roaming)',
      'lamport-not-advanced-on-receive':
        'el reloj de Lamport solo avanza con las escrituras locales; fallan writes-know-their-past y ccv cuando una escritura recibe una marca menor que la de un valor que su cliente ya leyó',
      'applied-vector-not-journaled':
        'la compactación conserva las versiones, pero pierde el vector de escrituras aplicadas; fallan vector-forward y numbered-once cuando un nodo reiniciado reutiliza números de secuencia',
      'gap-skipped':
        'un nodo aplica una escritura aunque le faltan otras anteriores, y nunca llena el hueco; fallan causally-closed, ccv y convergence cuando se pierden mensajes',
      'last-arrival-wins':
        'entre escrituras concurrentes, gana la última en llegar; fallan same-vector-same-state y convergence cuando dos nodos escriben una clave a la vez',
      'state-overwrites':
        'una transferencia de estado sobrescribe versiones locales más nuevas; fallan versions-forward y ccv cuando un nodo aislado ha aceptado escrituras',
    },
  },
};
