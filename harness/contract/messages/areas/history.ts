/** Sentences that histories record as text. Their English is part of a run's hash, and stored.ts reads it back. */
import { entry, type Texts } from '../message.ts';

export const historyMessages = {
  timeout: entry({
    en: () => 'timeout',
    es: () => 'tiempo de espera agotado',
  }),
  'connection-refused': entry({
    en: () => 'connection refused',
    es: () => 'conexión rechazada',
  }),
  'cannot-connect': entry<Texts<'why'>>({
    en: ({ why }) => `cannot connect: ${why}`,
    es: ({ why }) => `no se puede conectar: ${why}`,
  }),
  'connection-broken': entry<Texts<'why'>>({
    en: ({ why }) => `connection broken: ${why}`,
    es: ({ why }) => `conexión interrumpida: ${why}`,
  }),
  'client-error': entry<Texts<'error'>>({
    en: ({ error }) => `client error: ${error}`,
    es: ({ error }) => `error del cliente: ${error}`,
  }),
  'unusable-response': entry<Texts<'why'>>({
    en: ({ why }) => `unusable response: ${why}`,
    es: ({ why }) => `respuesta inutilizable: ${why}`,
  }),
  'connection-closed': entry({
    en: () => 'the connection closed before a complete response',
    es: () => 'la conexión se cerró antes de completar la respuesta',
  }),
  'not-http': entry({
    en: () => 'not an HTTP response',
    es: () => 'no es una respuesta HTTP',
  }),
  'http2-response': entry({
    en: () => 'an HTTP/2 response',
    es: () => 'una respuesta HTTP/2',
  }),
  'not-http2': entry({
    en: () => 'the response was not HTTP/2, which gRPC requires',
    es: () => 'la respuesta no usa HTTP/2, que gRPC necesita',
  }),
  'exited-saying': entry<Texts<'code' | 'error'>>({
    en: ({ code, error }) => `exited with code ${code}: ${error}`,
    es: ({ code, error }) => `terminó con el código ${code}: ${error}`,
  }),
  'crashed-with': entry<Texts<'error'>>({
    en: ({ error }) => `crashed with ${error}`,
    es: ({ error }) => `falló con ${error}`,
  }),
  'node-crashed': entry<Texts<'node'>>({
    en: ({ node }) => `${node} crashed`,
    es: ({ node }) => `${node} cayó`,
  }),
  'no-body': entry<Texts<'status'>>({
    en: ({ status }) => `${status} without a body`,
    es: ({ status }) => `${status} sin cuerpo`,
  }),
  'no-json-object': entry<Texts<'status'>>({
    en: ({ status }) => `${status} without a JSON object`,
    es: ({ status }) => `${status} sin un objeto JSON`,
  }),
  'no-result': entry<Texts<'status' | 'detail'>>({
    en: ({ status, detail }) => `${status} without the result${detail}`,
    es: ({ status, detail }) => `${status} sin el resultado${detail}`,
  }),
  'with-error': entry<Texts<'status' | 'error'>>({
    en: ({ status, error }) => `${status} with error: ${error}`,
    es: ({ status, error }) => `${status} con el error: ${error}`,
  }),
  'with-status': entry<Texts<'status' | 'text'>>({
    en: ({ status, text }) => `${status} with status ${text}`,
    es: ({ status, text }) => `${status} con el estado ${text}`,
  }),
  'with-body': entry<Texts<'status' | 'body'>>({
    en: ({ status, body }) => `${status} with ${body}`,
    es: ({ status, body }) => `${status} con ${body}`,
  }),
  'rejected-with-body': entry<Texts<'status' | 'body'>>({
    en: ({ status, body }) => `${status} rejected with ${body}`,
    es: ({ status, body }) => `${status} rechazada con ${body}`,
  }),
  'still-starting': entry<Texts<'node'>>({
    en: ({ node }) => `node ${node} was still starting when the run was interrupted`,
    es: ({ node }) => `el nodo ${node} aún estaba arrancando cuando se interrumpió la ejecución`,
  }),
  'not-ready': entry<Texts<'node' | 'ms'>>({
    en: ({ node, ms }) => `node ${node} was not ready within ${ms} ms`,
    es: ({ node, ms }) => `el nodo ${node} no estuvo listo en ${ms} ms`,
  }),
  'over-disk': entry<Texts<'limit'>>({
    en: ({ limit }) => `writing more than ${limit} MiB to disk`,
    es: ({ limit }) => `escribir más de ${limit} MiB en el disco`,
  }),
  'over-processes': entry<Texts<'limit'>>({
    en: ({ limit }) => `having more than ${limit} processes`,
    es: ({ limit }) => `tener más de ${limit} procesos`,
  }),
  'over-cpu': entry<Texts<'limit'>>({
    en: ({ limit }) => `using more than ${limit} s of CPU time`,
    es: ({ limit }) => `usar más de ${limit} s de CPU`,
  }),
  'over-memory': entry<Texts<'limit'>>({
    en: ({ limit }) => `using more than ${limit} MiB of memory`,
    es: ({ limit }) => `usar más de ${limit} MiB de memoria`,
  }),
  'over-file-size': entry<Texts<'limit'>>({
    en: ({ limit }) => `writing a file of more than ${limit} MiB`,
    es: ({ limit }) => `escribir un archivo de más de ${limit} MiB`,
  }),
  'not-performed': entry<Texts<'ms'>>({
    en: ({ ms }) => `not performed within ${ms} ms`,
    es: ({ ms }) => `no se realizó en ${ms} ms`,
  }),
  'read-again': entry<Texts<'seen' | 'newest'>>({
    en: ({ seen, newest }) => `returned ${seen} before ${newest} had appeared, so the test read again`,
    es: ({ seen, newest }) =>
      `devolvió ${seen} antes de que apareciera ${newest}, así que la prueba volvió a leer`,
  }),
  'killed-before-ready': entry<Texts<'node'>>({
    en: ({ node }) => `${node} was killed before it was ready`,
    es: ({ node }) => `${node} cayó antes de estar listo`,
  }),
  'no-clock-faults': entry({
    en: () => 'this program does not support clock faults',
    es: () => 'este programa no admite fallos de reloj',
  }),
  'python-memory': entry<Texts<'limit' | 'where'>>({
    en: ({ limit, where }) =>
      `used memory without bound (the limit is ${limit} GiB)${where}. Look for a loop or a retry that keeps adding to a collection`,
    es: ({ limit, where }) =>
      `usó memoria sin límite (el máximo es ${limit} GiB)${where}. Busca un bucle o un reintento que no deje de añadir elementos a una colección`,
  }),
  'python-loop': entry<Texts<'limit' | 'where'>>({
    en: ({ limit, where }) =>
      `computed for over ${limit} s without waiting for anything${where}. Look for a loop that never ends`,
    es: ({ limit, where }) =>
      `calculó durante más de ${limit} s sin esperar nada${where}. Busca un bucle que nunca termina`,
  }),
  'ended-by': entry<Texts<'signal' | 'where'>>({
    en: ({ signal, where }) => `was ended by ${signal}${where}`,
    es: ({ signal, where }) => `terminó por la señal ${signal}${where}`,
  }),
  'cannot-execute': entry<Texts<'program' | 'error'>>({
    en: ({ program, error }) =>
      `could not execute ${program} (${error}). Check that it exists, as does its interpreter, and that it is executable`,
    es: ({ program, error }) =>
      `no pudo ejecutar ${program} (${error}). Comprueba que existe, al igual que su intérprete, y que es ejecutable`,
  }),
  'at-line': entry<Texts<'path' | 'line'>>({
    en: ({ path, line }) => ` (at ${path}:${line})`,
    es: ({ path, line }) => ` (en ${path}:${line})`,
  }),
  'unjudged-ack': entry({
    en: () => 'acknowledged, but the test does not rely on that',
    es: () => 'confirmada, pero la prueba no depende de ello',
  }),
  'no-targets': entry({
    en: () => 'its targets did not exist',
    es: () => 'sus objetivos no existían',
  }),
  'killed-for': entry<Texts<'why'>>({
    en: ({ why }) => `was killed for ${why}`,
    es: ({ why }) => `se detuvo por ${why}`,
  }),
  exited: entry<Texts<'code'>>({
    en: ({ code }) => `exited with code ${code}`,
    es: ({ code }) => `terminó con el código ${code}`,
  }),
  'rejected-with': entry<Texts<'error'>>({
    en: ({ error }) => `rejected: ${error}`,
    es: ({ error }) => `rechazada: ${error}`,
  }),
  'killed-by': entry<Texts<'signal'>>({
    en: ({ signal }) => `was killed by ${signal}`,
    es: ({ signal }) => `terminó por la señal ${signal}`,
  }),
  'disk-unchanged': entry({
    en: () => 'the disk was left unchanged, because Ordeal cannot tell which data this program has synced',
    es: () => 'el disco no se alteró, porque Ordeal no puede saber qué datos ha sincronizado este programa',
  }),
  'no-minority': entry<Texts<'count'>>({
    en: ({ count }) => `a ${count}-node cluster is too small to have a minority`,
    es: ({ count }) => `un clúster de tamaño ${count} es demasiado pequeño para tener una minoría`,
  }),
  'link-to-itself': entry({
    en: () => 'both ends of the link are the same node',
    es: () => 'los dos extremos del enlace son el mismo nodo',
  }),
  'no-such-shape': entry<Texts<'count' | 'shape'>>({
    en: ({ count, shape }) => `a cluster of ${count} cannot be partitioned into the shape ${shape}`,
    es: ({ count, shape }) => `un clúster de tamaño ${count} no se puede particionar con la forma ${shape}`,
  }),
  'whole-cluster': entry({
    en: () => 'the target is the whole cluster, so there is nothing to cut it off from',
    es: () => 'el objetivo es todo el clúster, así que no hay de qué aislarlo',
  }),
  'target-starting': entry<Texts<'node'>>({
    en: ({ node }) => `${node} was still starting`,
    es: ({ node }) => `${node} aún estaba arrancando`,
  }),
  'too-few-members': entry({
    en: () => 'too few members would be left',
    es: () => 'quedarían muy pocos miembros',
  }),
  'majority-at-risk': entry({
    en: () => 'erasing another disk could lose the majority',
    es: () => 'borrar otro disco podría hacer perder la mayoría',
  }),
  'no-membership': entry({
    en: () => 'this cluster does not support membership changes',
    es: () => 'este clúster no admite cambios de miembros',
  }),
  'no-name-left': entry({
    en: () => 'no more nodes can be added: all node names have been used once',
    es: () => 'no se pueden añadir más nodos: ya se usaron todos los nombres',
  }),
  'all-members-busy': entry({
    en: () => 'every member is involved in another membership fault',
    es: () => 'todos los miembros participan en otro cambio de miembros',
  }),
  'no-end-to-lose': entry({
    en: () => 'with fewer than three nodes, a lost end of a file cannot be told from a power loss',
    es: () =>
      'con menos de tres nodos, perder el final de un archivo no se distingue de un corte de corriente',
  }),
  'member-busy': entry<Texts<'node'>>({
    en: ({ node }) => `${node} is involved in another membership fault`,
    es: ({ node }) => `${node} participa en otro cambio de miembros`,
  }),
  'not-a-member': entry<Texts<'node'>>({
    en: ({ node }) => `${node} is not a member`,
    es: ({ node }) => `${node} no es miembro`,
  }),
  'member-still-away': entry({
    en: () => 'the previous membership change is not complete',
    es: () => 'el cambio de miembros anterior no ha terminado',
  }),
  'member-without-hooks': entry({
    en: () => 'its target has no join and leave hooks',
    es: () => 'su objetivo no tiene funciones join y leave',
  }),
  'no-leader-known': entry({
    en: () => 'no leader is known',
    es: () => 'no se conoce ningún líder',
  }),
  'connection-was-closed': entry({
    en: () => 'the connection was closed',
    es: () => 'la conexión se cerró',
  }),
  'unexpected-bytes': entry({
    en: () => 'unexpected bytes',
    es: () => 'bytes inesperados',
  }),
  'connection-ended': entry({
    en: () => 'the connection ended',
    es: () => 'la conexión terminó',
  }),
  'ended-before-ready': entry<Texts<'node'>>({
    en: ({ node }) => `${node} ended before it was ready`,
    es: ({ node }) => `${node} terminó antes de estar listo`,
  }),
  'response-too-large': entry<Texts<'bytes'>>({
    en: ({ bytes }) => `more than ${bytes} bytes`,
    es: ({ bytes }) => `más de ${bytes} bytes`,
  }),
  'headers-too-long': entry({
    en: () => 'response headers too long',
    es: () => 'cabeceras de respuesta demasiado largas',
  }),
  'bad-length-headers': entry({
    en: () => 'invalid or conflicting length headers',
    es: () => 'cabeceras de longitud incorrectas o contradictorias',
  }),
  'chunk-without-size': entry({
    en: () => 'a chunk without a size',
    es: () => 'un fragmento sin tamaño',
  }),
  'chunk-too-long': entry({
    en: () => 'a chunk longer than its size',
    es: () => 'un fragmento más largo que su tamaño',
  }),
  'stream-without-status': entry<Texts<'code'>>({
    en: ({ code }) => `the stream was closed without a status (code ${code})`,
    es: ({ code }) => `el stream se cerró sin un estado (código ${code})`,
  }),
  'not-grpc-response': entry<Texts<'status'>>({
    en: ({ status }) => `HTTP ${status} is not a gRPC response`,
    es: ({ status }) => `HTTP ${status} no es una respuesta de gRPC`,
  }),
  'ok-without-message': entry({
    en: () => 'the server returned OK without a message',
    es: () => 'el servidor devolvió OK sin un mensaje',
  }),
  'other-response-type': entry<Texts<'expected' | 'found'>>({
    en: ({ expected, found }) => `expected a response of type "${expected}", got ${found}`,
    es: ({ expected, found }) => `se esperaba una respuesta de tipo "${expected}", pero llegó ${found}`,
  }),
  'response-lacks-field': entry<Texts<'first' | 'name'>>({
    en: ({ first, name }) => `${first} has no "${name}" field`,
    es: ({ first, name }) => `${first} no tiene el campo "${name}"`,
  }),
  'response-bad-field': entry<Texts<'first' | 'name' | 'found'>>({
    en: ({ first, name, found }) => `${first} has an invalid "${name}": ${found}`,
    es: ({ first, name, found }) => `${first} tiene un "${name}" incorrecto: ${found}`,
  }),
  'step-too-slow': entry<Texts<'first' | 'ms'>>({
    en: ({ first, ms }) => `${first} took more than ${ms} ms`,
    es: ({ first, ms }) => `${first} tardó más de ${ms} ms`,
  }),
  'reported-not-ready': entry({
    en: () => "the client's status function reported that the node is not ready",
    es: () => 'la función status del cliente indicó que el nodo no está listo',
  }),
  'no-such-method': entry<Texts<'path' | 'methods'>>({
    en: ({ path, methods }) => `there is no method ${path}; available methods: ${methods}`,
    es: ({ path, methods }) => `no existe el método ${path}; métodos disponibles: ${methods}`,
  }),
};
