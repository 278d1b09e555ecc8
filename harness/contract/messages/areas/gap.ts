/** The evidence that a run or a campaign lacks for a pass. */
import { entry, type Texts } from '../message.ts';

export const gapMessages = {
  'no-seed-ended': entry({
    en: () => 'the campaign was stopped before any seed had ended',
    es: () => 'la campaña se detuvo antes de que terminara alguna semilla',
  }),
  'only-calm-seeds': entry({
    en: () => 'only seeds without a fault had enough to check',
    es: () => 'solo las semillas sin fallos dieron datos suficientes',
  }),
  'every-seed-vacuous': entry({
    en: () => 'in every seed, some kind of operation never succeeded',
    es: () => 'en todas las semillas hubo un tipo de operación que nunca tuvo éxito',
  }),
  'few-seeds-checked': entry<Texts<'checked' | 'runs'>>({
    en: ({ checked, runs }) => `a pass needs half of the runs checked, and ${checked} of ${runs} could be`,
    es: ({ checked, runs }) =>
      `para aprobar hay que comprobar la mitad de las ejecuciones, y fue posible en ${checked} de ${runs}`,
  }),
  'hardly-served': entry<Texts<'kinds' | 'successes' | 'attempts' | 'cause'>>({
    en: ({ kinds, successes, attempts, cause }) =>
      `too little to check: ${successes} of ${attempts} attempts to ${kinds} succeeded within the time limit${cause}`,
    es: ({ kinds, successes, attempts, cause }) =>
      `datos insuficientes: ${successes} de ${attempts} intentos de ${kinds} tuvieron éxito dentro del límite de tiempo${cause}`,
  }),
  'node-died': entry<Texts<'node' | 'error'>>({
    en: ({ node, error }) => `${node} stopped by itself, so look at the end of its log: ${error}`,
    es: ({ node, error }) =>
      `${node} se detuvo por sí solo, así que revisa el final de su registro: ${error}`,
  }),
  'no-seed-injected': entry<Texts<'faults'>>({
    en: ({ faults }) =>
      `no seed injected ${faults}: the runs ended too early, or the targets did not exist. Try more --seeds or --nodes, or a longer --time-limit. If the system has no leader, aim no fault at one`,
    es: ({ faults }) =>
      `ninguna semilla inyectó ${faults}: las ejecuciones terminaron demasiado pronto, o sus objetivos no existían. Prueba con más --seeds o --nodes, o con un --time-limit mayor. Si el sistema no tiene líder, no dirijas ningún fallo al líder`,
  }),
  'no-fault-claimed': entry<Texts<'faults'>>({
    en: ({ faults }) =>
      `no fault was injected: the system does not claim to survive ${faults}, or has too few nodes. Choose other faults with --faults`,
    es: ({ faults }) =>
      `no se inyectó ningún fallo: el sistema no declara tolerar ${faults}, o tiene muy pocos nodos. Elige otros fallos con --faults`,
  }),
  'unsynced-survived': entry({
    en: () => 'unsynced writes survived there, and were read afterwards',
    es: () => 'allí sobrevivieron escrituras sin sincronizar, y después se leyeron',
  }),
  'nothing-synced': entry({
    en: () => 'the program wrote there, and synced nothing that Ordeal could follow',
    es: () => 'el programa escribió allí, y no sincronizó nada que Ordeal pudiera seguir',
  }),
  'writes-unseen': entry({
    en: () => 'the program maps that, or writes it directly without a sync, so it may hold unsynced data',
    es: () =>
      'el programa lo proyecta en memoria, o lo escribe directamente sin sincronizar, así que puede contener datos sin sincronizar',
  }),
  // Only in stored runs.
  'files-spared': entry<Texts<'files'>>({
    en: ({ files }) =>
      `power loss could not reach ${files}; a pass assumes that the program keeps no data there`,
    es: ({ files }) =>
      `el corte de energía no alcanzó a ${files}; un resultado válido supone que el programa no guarda datos allí`,
  }),
  'keep-data-inside': entry({
    en: () =>
      "Keep the data in the node's data folder, outside .cache, and write it without mmap or O_DIRECT",
    es: () =>
      'Guarda los datos en la carpeta de datos del nodo, fuera de .cache, y escríbelos sin mmap ni O_DIRECT',
  }),
  'data-unreached': entry<Texts<'files' | 'evidence' | 'advice'>>({
    en: ({ files, evidence, advice }) => `power loss could not reach ${files}: ${evidence}. ${advice}`,
    es: ({ files, evidence, advice }) => `el corte de energía no alcanzó a ${files}: ${evidence}. ${advice}`,
  }),
  'other-files': entry({
    en: () => 'other files',
    es: () => 'otros archivos',
  }),
  'with-cause': entry<Texts<'error'>>({
    en: ({ error }) => `; error: ${error}`,
    es: ({ error }) => `; error: ${error}`,
  }),
  'with-cause-at': entry<Texts<'nodes' | 'error'>>({
    en: ({ nodes, error }) => `; error at ${nodes}: ${error}`,
    es: ({ nodes, error }) => `; error en ${nodes}: ${error}`,
  }),
  'no-fault-due': entry<Texts<'faults'>>({
    en: ({ faults }) =>
      `no fault was injected: the run ended before any ${faults} fault was due. Try a longer --time-limit`,
    es: ({ faults }) =>
      `no se inyectó ningún fallo: la ejecución terminó antes del primero (${faults}). Prueba un --time-limit más largo`,
  }),
  'no-fault-injectable': entry<Texts<'error'>>({
    en: ({ error }) => `none of the scheduled faults could be injected (${error}). Try other --faults`,
    es: ({ error }) =>
      `no se pudo inyectar ninguno de los fallos previstos (${error}). Prueba otros con --faults`,
  }),
  'no-final': entry<Texts<'name'>>({
    en: ({ name }) => `no final ${name} succeeded`,
    es: ({ name }) => `ninguna operación ${name} final tuvo éxito`,
  }),
  'some-keys': entry({
    en: () => 'some keys',
    es: () => 'algunas claves',
  }),
  'finals-failed': entry<Texts<'name' | 'keys'>>({
    en: ({ name, keys }) => `every final ${name} of ${keys} failed`,
    es: ({ name, keys }) => `fallaron todas las operaciones ${name} finales sobre ${keys}`,
  }),
  'writes-may-be-lost': entry<Texts<'what' | 'cause'>>({
    en: ({ what, cause }) => `${what}, so acknowledged writes may be lost${cause}`,
    es: ({ what, cause }) => `${what}, así que pueden haberse perdido escrituras confirmadas${cause}`,
  }),
  'no-restart': entry<Texts<'nodes' | 'error'>>({
    en: ({ nodes, error }) => `${nodes} could not restart: ${error}`,
    es: ({ nodes, error }) => `no se pudo reiniciar ${nodes}: ${error}`,
  }),
  'exits-on-files': entry<Texts<'node' | 'error'>>({
    en: ({ node, error }) => `${node} exits whenever it restarts on its own files: ${error}`,
    es: ({ node, error }) => `${node} termina cada vez que se reinicia con sus propios archivos: ${error}`,
  }),
  'starts-without-files': entry<Texts<'folders'>>({
    en: ({ folders }) =>
      `The program starts without them. The files and the logs are in ${folders} of the run folder.`,
    es: ({ folders }) =>
      `El programa arranca sin ellos. Los archivos y los registros están en ${folders}, en la carpeta de la ejecución.`,
  }),
  'never-responded': entry<Texts<'nodes' | 'detail'>>({
    en: ({ nodes, detail }) => `${nodes} never responded${detail}`,
    es: ({ nodes, detail }) => `nunca hubo respuesta de ${nodes}${detail}`,
  }),
  'hardly-asked': entry<Texts<'node'>>({
    en: ({ node }) => `${node} never responded, but it got only a few requests`,
    es: ({ node }) => `${node} nunca respondió, pero recibió pocas solicitudes`,
  }),
  'exception-is-no-response': entry<Texts<'node'>>({
    en: ({ node }) =>
      `operations at ${node} threw, which proves no response; if the node rejected them, throw NotApplied`,
    es: ({ node }) =>
      `las operaciones en ${node} lanzaron excepciones, lo que no demuestra una respuesta; si el nodo las rechazó, lanza NotApplied`,
  }),
  'all-fell-silent': entry({
    en: () => 'every node stopped responding while no fault was active, and none recovered',
    es: () =>
      'todos los nodos dejaron de responder sin que hubiera ningún fallo activo, y ninguno se recuperó',
  }),
  'fell-silent': entry<Texts<'node'>>({
    en: ({ node }) => `${node} stopped responding, and did not recover`,
    es: ({ node }) => `${node} dejó de responder y no se recuperó`,
  }),
  'leader-missed': entry({
    en: () => 'no attempt is known to have hit the leader, since the other nodes went on at once',
    es: () => 'no consta que algún intento alcanzara al líder, pues los demás nodos siguieron de inmediato',
  }),
  'preparation-stalled': entry({
    en: () => 'an operation that prepares it did not succeed in time',
    es: () => 'una operación que la prepara no tuvo éxito a tiempo',
  }),
  'test-unfinished': entry({
    en: () => 'the run ended before the test did',
    es: () => 'la ejecución terminó antes que la prueba',
  }),
  'faults-too-short': entry<{ seconds: number }>({
    en: ({ seconds }) =>
      `failover was not tested: no other node was seen to take over before the faults ended. Run with --profile failover, which removes the leader for up to ${seconds} s`,
    es: ({ seconds }) =>
      `no se probó el relevo del líder: no se vio que otro nodo lo sustituyera antes de que terminaran los fallos. Ejecuta con --profile failover, que aparta al líder hasta ${seconds} s`,
  }),
  'takeover-unclaimed': entry({
    en: () =>
      'another node took over from the leader, which the manifest does not claim. To have that tested in full, add "options": {"failover": "highest-log"}',
    es: () =>
      'otro nodo sustituyó al líder, cosa que el manifiesto no declara. Para probarlo a fondo, añade "options": {"failover": "highest-log"}',
  }),
  'takeover-slow': entry<{ seconds: number }>({
    en: ({ seconds }) =>
      `without one node, the others needed up to ${seconds} s to accept a write, and most faults end sooner. To make them last, add "pace": {"failoverSeconds": ${seconds}} to the manifest`,
    es: ({ seconds }) =>
      `sin uno de los nodos, los demás tardaron hasta ${seconds} s en aceptar una escritura, y casi todos los fallos terminan antes. Para alargarlos, añade "pace": {"failoverSeconds": ${seconds}} al manifiesto`,
  }),
  'failover-seed-added': entry<{ seed: number }>({
    en: ({ seed }) => `seed ${seed} was added, because no fault of the others lasted until a failover`,
    es: ({ seed }) =>
      `se añadió la semilla ${seed}, porque ningún fallo de las demás duró hasta un relevo del líder`,
  }),
  'leader-not-cut-off': entry({
    en: () =>
      'failover was not tested: the partition of the leader cut nothing. Run with --faults kill or --faults pause',
    es: () =>
      'no se probó el relevo del líder: la partición del líder no cortó nada. Ejecuta con --faults kill o --faults pause',
  }),
  'leader-not-removed': entry({
    en: () =>
      'failover was not tested: the leader never changed, and no fault could be held on it. Try a longer --time-limit, or --faults kill',
    es: () =>
      'no se probó el relevo del líder: nunca cambió, y ningún fallo pudo mantenerlo apartado. Prueba un --time-limit más largo, o --faults kill',
  }),
  'write-order-open': entry({
    en: () =>
      "an acknowledged write lost to one that had ended before it started, which only a leaderless system may allow. Set writeOrder to 'log' if writes pass through one leader or log, and otherwise to 'merged': in the test, the system's claim, the options of check or --mapping. A manifest states it by its model",
    es: () =>
      "una escritura confirmada perdió frente a otra que había terminado antes de que empezara, lo que solo puede admitir un sistema sin líder. Pon writeOrder a 'log' si las escrituras pasan por un único líder o log, y si no, a 'merged': en la prueba, el claim del sistema, las opciones de check o --mapping. Un manifiesto lo declara con su modelo",
  }),
  'assumed-clocks': entry({
    en: () => 'the program survives skewed clocks',
    es: () => 'el programa tolera relojes desfasados',
  }),
  'assumed-log': entry({
    en: () => 'all writes pass through the leader that the nodes name',
    es: () => 'todas las escrituras pasan por el líder que nombran los nodos',
  }),
  'state-write-order': entry({
    en: () => "To state it, put this in the test, or in the system's claim:\n  writeOrder: 'log'",
    es: () => "Para declararlo, pon esto en la prueba, o en el claim del sistema:\n  writeOrder: 'log'",
  }),
  'no-failover': entry({
    en: () =>
      'the test needs a new leader, but in two attempts the majority served nothing without the old one',
    es: () =>
      'la prueba necesita un nuevo líder, pero en dos intentos la mayoría no atendió ninguna solicitud sin el anterior',
  }),
  'no-situation': entry<Texts<'error'>>({
    en: ({ error }) => `the test's situation did not arise, so it is no evidence: ${error}`,
    es: ({ error }) => `la situación de la prueba no llegó a darse, así que no demuestra nada: ${error}`,
  }),
  'empty-history': entry({
    en: () => 'nothing to check: the history has no operations',
    es: () => 'nada que comprobar: el historial no tiene operaciones',
  }),
  'operation-counts': entry<Texts<'f' | 'fail' | 'info'>>({
    en: ({ f, fail, info }) => `${f} (${fail} failed, ${info} unknown)`,
    es: ({ f, fail, info }) => `${f} (fallidas: ${fail}, desconocidas: ${info})`,
  }),
  'no-success': entry<Texts<'tried' | 'cause'>>({
    en: ({ tried, cause }) => `too little to check: no ${tried} ever succeeded${cause}`,
    es: ({ tried, cause }) =>
      `datos insuficientes: ninguna operación de estos tipos tuvo éxito: ${tried}${cause}`,
  }),
  'unchanged-views': entry<Texts<'names' | 'value'>>({
    en: ({ names, value }) =>
      `too little to check: every ${names} returned ${value}, whatever the updates were. Return the replica's data for the given key, as JSON`,
    es: ({ names, value }) =>
      `datos insuficientes: cada ${names} devolvió ${value}, sin importar las actualizaciones. Devuelve los datos de la réplica para la clave dada, como JSON`,
  }),
  'no-update-read': entry<{ count: number }>({
    en: ({ count }) =>
      `too little to check: ${count} updates were acknowledged, but every read after them found nothing`,
    es: ({ count }) =>
      `datos insuficientes: se confirmaron ${count} actualizaciones, pero ninguna lectura posterior encontró nada`,
  }),
  'only-nil-reads': entry({
    en: () =>
      'too little to check: every read returned nil, and such reads were ignored. If nil means that there was no value, pass --nil-read value',
    es: () =>
      'datos insuficientes: todas las lecturas devolvieron nil, y esas lecturas se ignoraron. Si nil significa que no había valor, usa --nil-read value',
  }),
  'no-further-update-read': entry<Texts<'count' | 'cause'>>({
    en: ({ count, cause }) =>
      `too little to check: no key was read with a second value, although ${count} more updates were tried${cause}`,
    es: ({ count, cause }) =>
      `datos insuficientes: ninguna clave se leyó con un segundo valor, aunque se intentaron ${count} actualizaciones más${cause}`,
  }),
  'never-reacquired': entry<Texts<'count' | 'cause'>>({
    en: ({ count, cause }) =>
      `too little to check: no lock was acquired again after its release, in ${count} attempts${cause}`,
    es: ({ count, cause }) =>
      `datos insuficientes: ningún cerrojo volvió a adquirirse tras liberarse, en ${count} intentos${cause}`,
  }),
  'always-rejected': entry<Texts<'f'>>({
    en: ({ f }) => `no ${f} succeeded, so only its rejection was tested`,
    es: ({ f }) => `ninguna operación ${f} tuvo éxito, así que solo se probó su rechazo`,
  }),
  'writes-stopped': entry<Texts<'cause'>>({
    en: ({ cause }) =>
      `writes stopped succeeding, and none succeeded when they were retried at the end${cause}`,
    es: ({ cause }) =>
      `las escrituras dejaron de tener éxito, y ninguna lo tuvo al reintentarlas al final${cause}`,
  }),
  'no-usable-read': entry<Texts<'node' | 'cause'>>({
    en: ({ node, cause }) =>
      `${node} answered reads with a success status, but never with a usable result${cause}`,
    es: ({ node, cause }) =>
      `${node} respondió a las lecturas con un estado de éxito, pero nunca con un resultado utilizable${cause}`,
  }),
  'replies-may-hide': entry<Texts<'count' | 'replies' | 'where'>>({
    en: ({ count, replies, where }) =>
      `${count} of the replies could not be read, but resemble served ones and may hide a violation, such as ${replies}. The command doctor DIR shows how replies are read. To have these checked, change ${where}`,
    es: ({ count, replies, where }) =>
      `${count} de las respuestas no se pudieron leer, pero se parecen a las de éxito y pueden ocultar una violación, como ${replies}. El comando doctor DIR muestra cómo se interpretan. Para que se comprueben, cambia ${where}`,
  }),
  'pattern-at': entry<Texts<'kind' | 'file' | 'line'>>({
    en: ({ kind, file, line }) => `the pattern "${kind}" at ${file}:${line}`,
    es: ({ kind, file, line }) => `el patrón "${kind}" en ${file}:${line}`,
  }),
  'pattern-of-adapter': entry<Texts<'kind'>>({
    en: ({ kind }) => `the pattern "${kind}" in the adapter`,
    es: ({ kind }) => `el patrón "${kind}" del adaptador`,
  }),
  'field-of-manifest': entry<Texts<'field'>>({
    en: ({ field }) => `"${field}" in submission.json`,
    es: ({ field }) => `"${field}" en submission.json`,
  }),
  'replicas-unread': entry<Texts<'nodes' | 'cause'>>({
    en: ({ nodes, cause }) =>
      `not all replicas were compared: for some keys, no final read succeeded at ${nodes}${cause}`,
    es: ({ nodes, cause }) =>
      `no se compararon todas las réplicas: para algunas claves, ninguna lectura final tuvo éxito en ${nodes}${cause}`,
  }),
  'links-bypassed': entry<Texts<'faults'>>({
    en: ({ faults }) =>
      `the network faults (${faults}) tested nothing: clients used the same data at several nodes, but no link carried a message. Connect the nodes through the addresses that Ordeal gives them, or choose other faults`,
    es: ({ faults }) =>
      `los fallos de red (${faults}) no probaron nada: los clientes usaron los mismos datos en varios nodos, pero ningún enlace llevó un mensaje. Conecta los nodos mediante las direcciones que Ordeal les da, o elige otros fallos`,
  }),
  'links-lack-datagrams': entry<Texts<'faults'>>({
    en: ({ faults }) =>
      `the network faults (${faults}) do not count: several nodes listen for UDP, which they do not reach. Run with --network netns`,
    es: ({ faults }) =>
      `los fallos de red (${faults}) no cuentan: varios nodos escuchan por UDP, al que no afectan. Ejecuta con --network netns`,
  }),
  'links-unproven': entry<Texts<'faults'>>({
    en: ({ faults }) =>
      `the network faults (${faults}) do not count: they met no message, and Ordeal could not tell whether the nodes use other addresses than those that it gave them. On Linux, --network netns reaches all of them`,
    es: ({ faults }) =>
      `los fallos de red (${faults}) no cuentan: no afectaron a ningún mensaje, y Ordeal no pudo saber si los nodos usan direcciones distintas de las que les dio. En Linux, --network netns las abarca todas`,
  }),
  'links-avoided': entry<Texts<'faults' | 'from' | 'to'>>({
    en: ({ faults, from, to }) =>
      `the network faults (${faults}) do not count: ${from} connected to ${to} at an address that they do not reach. Use only the peer addresses that Ordeal gives each node, or run with --network netns`,
    es: ({ faults, from, to }) =>
      `los fallos de red (${faults}) no cuentan: ${from} se conectó con ${to} en una dirección a la que no afectan. Usa solo las direcciones de otros nodos que Ordeal da a cada uno, o ejecuta con --network netns`,
  }),
  'sum-crossed': entry<Texts<'key' | 'value' | 'from' | 'to'>>({
    en: ({ value, from, to }) =>
      `the partitions tested nothing: while ${from} was cut off from ${to}, ${to} returned the sum ${value}, which includes increments that only the side of ${from} was given. The nodes probably share a file, a Unix socket or a database. Let them exchange data only through the addresses that Ordeal gives them, or choose other faults`,
    es: ({ value, from, to }) =>
      `las particiones no probaron nada: mientras ${from} estaba aislado de ${to}, ${to} devolvió la suma ${value}, que incluye incrementos que solo recibió el lado de ${from}. Probablemente los nodos comparten un archivo, un socket Unix o una base de datos. Haz que intercambien datos solo mediante las direcciones que Ordeal les da, o elige otros fallos`,
  }),
  'stock-crossed': entry<Texts<'key' | 'value' | 'from' | 'to'>>({
    en: ({ key, value, from, to }) =>
      `the partitions tested nothing: while ${from} was cut off from ${to}, ${to} returned a stock of ${value} for ${key}, which includes sales that only the side of ${from} was given. The nodes probably share a file, a Unix socket or a database. Let them exchange data only through the addresses that Ordeal gives them, or choose other faults`,
    es: ({ key, value, from, to }) =>
      `las particiones no probaron nada: mientras ${from} estaba aislado de ${to}, ${to} devolvió unas existencias de ${value} para ${key}, que incluyen ventas que solo recibió el lado de ${from}. Probablemente los nodos comparten un archivo, un socket Unix o una base de datos. Haz que intercambien datos solo mediante las direcciones que Ordeal les da, o elige otros fallos`,
  }),
  'both-sides-updated': entry<Texts<'key' | 'value' | 'from' | 'to'>>({
    en: ({ key, from, to }) =>
      `while ${from} was cut off from ${to}, both acknowledged an update of ${key}. Either that was safe only by luck, or the partitions tested nothing, because the nodes share a file, a Unix socket or a database. Run more seeds, and let the nodes exchange data only through the addresses that Ordeal gives them`,
    es: ({ key, from, to }) =>
      `mientras ${from} estaba aislado de ${to}, ambos confirmaron una actualización de ${key}. O bien salió bien por suerte, o bien las particiones no probaron nada, porque los nodos comparten un archivo, un socket Unix o una base de datos. Ejecuta más semillas, y haz que los nodos intercambien datos solo mediante las direcciones que Ordeal les da`,
  }),
  'unless-client-routes': entry<Texts<'finding'>>({
    en: ({ finding }) =>
      `${finding}. If your client asks other nodes than the one that it is given, set routesRequests: true beside its operations`,
    es: ({ finding }) =>
      `${finding}. Si tu cliente consulta otros nodos además del que recibe, pon routesRequests: true junto a sus operaciones`,
  }),
  'value-crossed': entry<Texts<'key' | 'value' | 'from' | 'to'>>({
    en: ({ key, value, from, to }) =>
      `the partitions tested nothing: while ${from} was cut off from ${to}, ${value} was written to ${key} at ${from}, and ${to} returned it. The nodes probably share a file, a Unix socket or a database, or use other addresses than those that Ordeal gives them. Let them exchange data only through those addresses, or choose other faults`,
    es: ({ key, value, from, to }) =>
      `las particiones no probaron nada: mientras ${from} estaba aislado de ${to}, se escribió ${value} en ${key} en ${from}, y ${to} lo devolvió. Probablemente los nodos comparten un archivo, un socket Unix o una base de datos, o usan direcciones distintas de las que Ordeal les da. Haz que intercambien datos solo mediante esas direcciones, o elige otros fallos`,
  }),
  'no-packet-dropped': entry({
    en: () =>
      'no partition dropped a packet. Check that hosts.addresses lists the addresses from which the nodes reach each other',
    es: () =>
      'ninguna partición descartó un paquete. Comprueba que hosts.addresses incluya las direcciones desde las que los nodos se comunican entre sí',
  }),
  'faults-not-counted': entry<Texts<'faults'>>({
    en: ({ faults }) =>
      `the default faults on links (${faults}) do not count, because no link between nodes is in use`,
    es: ({ faults }) =>
      `los fallos de enlace predeterminados (${faults}) no cuentan, porque no se usa ningún enlace entre nodos`,
  }),
  'faults-left-out': entry<Texts<'faults'>>({
    en: ({ faults }) =>
      `the default faults on links (${faults}) were left out, because no link between nodes is in use`,
    es: ({ faults }) =>
      `se omitieron los fallos de enlace predeterminados (${faults}), porque no se usa ningún enlace entre nodos`,
  }),
  'fault-not-applied': entry<Texts<'faults'>>({
    en: ({ faults }) => `some faults (${faults}) were started, but never took effect on the cluster`,
    es: ({ faults }) => `algunos fallos (${faults}) se iniciaron, pero nunca surtieron efecto en el clúster`,
  }),
  'fault-always-failed': entry<Texts<'fault' | 'error'>>({
    en: ({ fault, error }) => `every attempt to inject ${fault} failed: ${error}`,
    es: ({ fault, error }) => `fallaron todos los intentos de inyectar ${fault}: ${error}`,
  }),
  'nothing-to-act-on': entry({
    en: () => 'it had no effect on this cluster',
    es: () => 'no tuvo efecto en este clúster',
  }),
  'not-observed': entry<Texts<'witness'>>({
    en: ({ witness }) => `a pass needs evidence that was not recorded: ${witness}`,
    es: ({ witness }) => `un resultado válido necesita evidencia que no se registró: ${witness}`,
  }),
  'few-successes': entry<Texts<'count'>>({
    en: ({ count }) => `too few operations succeeded (${count})`,
    es: ({ count }) => `muy pocas operaciones tuvieron éxito (${count})`,
  }),
  'no-written-value': entry({
    en: () => 'no read returned a written value',
    es: () => 'ninguna lectura devolvió un valor escrito',
  }),
  'no-fault-effective': entry({
    en: () => 'none of the injected faults took effect',
    es: () => 'ninguno de los fallos inyectados tuvo efecto',
  }),
  'advice.longer-timeouts': entry<{ ms: number; flags: string }>({
    en: ({ ms, flags }) => `A round trip between nodes takes about ${ms} ms, so try ${flags}`,
    es: ({ ms, flags }) => `La ida y vuelta entre nodos tarda unos ${ms} ms, así que prueba ${flags}`,
  }),
  'advice.lower-latency': entry<{ ms: number; timeoutMs: number }>({
    en: ({ ms, timeoutMs }) =>
      `A round trip between nodes takes about ${ms} ms, and clients wait ${timeoutMs} ms, so try a lower --latency`,
    es: ({ ms, timeoutMs }) =>
      `La ida y vuelta entre nodos tarda unos ${ms} ms y los clientes esperan ${timeoutMs} ms, así que prueba un valor menor de --latency`,
  }),
  'advice.check-timeouts': entry<{ ms: number }>({
    en: ({ ms }) =>
      `A round trip between nodes takes about ${ms} ms. Check that the system's timeouts allow for several, or try a lower --latency`,
    es: ({ ms }) =>
      `La ida y vuelta entre nodos tarda unos ${ms} ms. Comprueba que los tiempos de espera del sistema permiten varias, o prueba un valor menor de --latency`,
  }),
  'advice.longer-run': entry<{ seconds: number }>({
    en: ({ seconds }) => `The run was short for these settings, so try --time-limit ${seconds}`,
    es: ({ seconds }) =>
      `La ejecución fue corta para esta configuración, así que prueba --time-limit ${seconds}`,
  }),
  'advice.more-nodes': entry<Texts<'nodes'>>({
    en: ({ nodes }) =>
      `These options need more nodes than ${nodes}, so raise --nodes, or ask for fewer confirmations with --set`,
    es: ({ nodes }) =>
      `Estas opciones necesitan más nodos que ${nodes}, así que aumenta --nodes o pide menos confirmaciones con --set`,
  }),
  'advice.calmer-run': entry({
    en: () => 'Try a longer --time-limit or --fault-interval, or fewer --faults',
    es: () => 'Prueba un --time-limit o un --fault-interval más largo, o menos fallos en --faults',
  }),
  'no-transaction': entry<Texts<'role' | 'cause'>>({
    en: ({ role, cause }) => `too little to check: no transaction that ${role}s ever succeeded${cause}`,
    es: ({ role, cause }) =>
      `datos insuficientes: ninguna transacción que ${role === 'read' ? 'lee' : 'escribe'} tuvo éxito${cause}`,
  }),
  'no-write': entry<Texts<'cause'>>({
    en: ({ cause }) => `no write succeeded after the faults were healed${cause}`,
    es: ({ cause }) => `ninguna escritura tuvo éxito después de reparar los fallos${cause}`,
  }),
};
