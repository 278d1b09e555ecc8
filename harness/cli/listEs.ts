/** Spanish for what `list` says about the entries of the registries, by their names. Models are in playground/modelsEs.ts. */

export type Registry = 'claims' | 'workloads' | 'faults' | 'specs' | 'databases';

/** The key of a database's option is both names, as in `redis wait`. */
export const meaningsEs: Readonly<Record<Registry, Readonly<Record<string, string>>>> = {
  // Why each model keeps its claim under its default options.
  claims: {
    raft: 'toda escritura pasa por el log, y el líder confirma su liderazgo con una mayoría antes de atender una lectura',
    'leader-follower': 'un líder fijo atiende todas las lecturas y escrituras desde un log duradero',
    quorum:
      'todo quórum de lectura se solapa con todo quórum de escritura, y una lectura solo responde cuando un quórum de escritura tiene su valor',
    eventual:
      'las réplicas intercambian todas las versiones, y fusionarlas da el mismo resultado en cualquier orden; a una escritura solo la sustituye otra causalmente posterior, o una concurrente que gana en todos los nodos',
    crdt: 'las fusiones son conmutativas, asociativas e idempotentes, y toda operación solo hace crecer el estado',
    causal:
      'una escritura se aplica tras todas sus dependencias, una sesión no cambia de nodo, y los conflictos se resuelven con un orden total que extiende la causalidad',
  },
  workloads: {
    register: 'lecturas, escrituras y compare-and-set sobre varias claves',
    deletion: 'se escriben, leen y borran claves; las borradas no deben reaparecer',
    append: 'se añaden elementos únicos a listas, y se leen las listas enteras',
    'list-append': 'las transacciones añaden elementos únicos a varias listas, y leen varias listas',
    'rw-register': 'las transacciones leen y escriben varios registros, y suelen leer antes de escribir',
    set: 'se añaden elementos únicos a conjuntos, se quitan algunos, y se leen los conjuntos enteros',
    counter: 'se incrementan, decrementan y leen contadores',
    queue: 'se encolan y desencolan elementos únicos, y al final se vacían las colas',
    kafka: 'se añaden mensajes a logs, se consultan por su posición, y se confirman las posiciones',
    bank: 'se transfiere dinero entre cuentas, y se leen todos los saldos a la vez',
    lock: 'se adquieren locks, con testigos de exclusión, y se liberan',
    inventory: 'varias regiones venden a la vez las mismas existencias hasta agotarlas',
    session: 'los clientes leen y escriben unos pocos registros mientras cambian de nodo',
    leader: 'se pregunta a cada nodo por el líder y el término actuales',
    echo: 'los nodos deben devolver los valores que reciben',
    'unique-ids': 'cada nodo genera identificadores, que deben ser únicos en todo el clúster',
  },
  faults: {
    partition:
      'corta los enlaces entre grupos de nodos; los mensajes se retienen o se pierden, o se reinician las conexiones',
    kill: 'mata un nodo con SIGKILL, y luego lo reinicia con los mismos datos',
    pause: 'pausa un nodo con SIGSTOP, y luego lo reanuda',
    stop: 'detiene un nodo con SIGTERM, y luego lo reinicia con los mismos datos',
    'restart-all': 'mata o detiene todos los nodos a la vez, y los reinicia con los mismos datos',
    membership: 'añade, quita o sustituye un miembro, si el sistema lo admite',
    'rejoin-empty': 'mata un nodo y borra su disco; luego lo sustituye un nodo vacío',
    'disk-error':
      'las sincronizaciones, escrituras o lecturas fallan con EIO; lo que cubría una sincronización fallida se pierde en el siguiente reinicio',
    'disk-full': 'una escritura se queda corta, y las siguientes fallan con ENOSPC',
    corrupt:
      'con un nodo caído, un archivo que había sincronizado sufre un bit invertido o un bloque a cero, o pierde su final',
    slow: 'añade una latencia variable a los enlaces, y a veces limita su ancho de banda',
    flaky: 'reinicia conexiones al azar; en los modelos de referencia, también duplica solicitudes',
    clock: 'los relojes del sistema se desvían, o saltan adelante o atrás; los monotónicos no cambian',
    disk: 'mata un nodo y, antes de reiniciarlo, trunca, deja a medias o corrompe sus escrituras sin sincronizar',
  },
  specs: {
    register: 'un registro de lectura y escritura',
    'cas-register': 'un registro con compare-and-set',
    'versioned-register': 'un registro que da a cada escritura una versión mayor',
    append: 'listas a las que solo se añade; una lectura devuelve la lista entera',
    kv: 'un almacén de clave y valor de cadenas, con concatenación',
    set: 'un conjunto de valores',
    'write-order': 'una tabla en la que solo se inserta; una lectura devuelve todos los valores',
    counter: 'un contador que se puede incrementar y decrementar',
    queue: 'una cola FIFO',
    'unordered-queue': 'una cola que entrega cada elemento una vez, en cualquier orden',
    'at-least-once-queue': 'una cola que entrega cada elemento al menos una vez, en cualquier orden',
    stack: 'una pila LIFO',
    lock: 'un lock con un solo dueño a la vez como máximo',
    'owner-lock': 'un lock cuyas respuestas nombran a su dueño',
    'reentrant-lock': 'un owner-lock que su dueño puede volver a adquirir',
    'fenced-lock': 'una concesión con testigos de exclusión crecientes',
    'bounded-counter': 'un contador que nunca baja de cero',
    'summing-counter': 'un contador cuya suma devuelve el nuevo valor',
    bank: 'cuentas con transferencias; los saldos no pueden ser negativos',
    'overdraft-bank': 'cuentas con transferencias; los saldos pueden ser negativos',
    inventory: 'existencias que comparten varias regiones; vender de más es un error',
    log: 'un log de mensajes con posiciones, como una partición de Kafka',
    'unique-ids': 'un generador de identificadores únicos',
    echo: 'un servicio que devuelve lo que recibe',
    leader: 'elección de líder: como máximo uno por término',
    etcd: 'las claves, revisiones y concesiones de etcd',
    'list-append': 'transacciones sobre listas a las que solo se añade',
    'rw-register': 'transacciones sobre registros de lectura y escritura',
    'long-fork': 'transacciones que escriben una clave nueva o leen un grupo de claves',
  },
  databases: {
    redis: 'Redis: un primario con réplicas y relevo mediante Sentinel',
    'redis reads': 'qué nodos atienden lecturas; las de las réplicas pueden ser obsoletas',
    'redis wait': 'cuántas réplicas deben confirmar cada escritura (WAIT)',
    'redis minReplicas':
      'cuántas réplicas deben estar conectadas para que el primario acepte escrituras (min-replicas-to-write)',
    etcd: 'etcd: un almacén de clave y valor sobre Raft, con transacciones y locks basados en concesiones',
    'etcd reads': 'modo de lectura; las de tipo serializable usan el estado local y pueden ser obsoletas',
    'etcd ttl': 'duración de la concesión de un lock, en segundos',
    postgresql: 'PostgreSQL: un servidor, o un primario con otros de reserva y relevo automático',
    'postgresql isolation': 'nivel de aislamiento de todas las transacciones',
    'postgresql standby': 'añade un servidor de reserva; si es síncrono, las confirmaciones lo esperan',
    'postgresql standbys': 'número de servidores de reserva',
    'postgresql any':
      'a cuántos servidores de reserva espera cada confirmación (ANY en synchronous_standby_names)',
    'postgresql synchronousCommit': 'a qué espera una confirmación (synchronous_commit)',
    'postgresql reads': 'qué nodos atienden las lecturas de una clave; los de reserva pueden ir atrasados',
    mariadb: 'MariaDB: un servidor con InnoDB',
    'mariadb isolation': 'nivel de aislamiento de todas las transacciones',
    'mariadb snapshotIsolation':
      'aborta las transacciones repeatable-read cuyas escrituras entran en conflicto (innodb_snapshot_isolation)',
  },
};
