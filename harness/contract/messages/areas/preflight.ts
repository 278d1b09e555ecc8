/** The diagnosis of a program that starts, but does not respond as its manifest says. */
import { entry, type Texts } from '../message.ts';

export const preflightMessages = {
  'no-route': entry({
    en: () => 'the route does not exist',
    es: () => 'no existe esa ruta',
  }),
  'unlisted-status': entry<Texts<'status'>>({
    en: ({ status }) => `${status} does not count as success unless submission.json lists it`,
    es: ({ status }) => `${status} no cuenta como éxito, salvo que submission.json lo indique`,
  }),
  'body-rejected': entry({
    en: () => 'the program rejected the request body',
    es: () => 'el programa rechazó el cuerpo de la solicitud',
  }),
  'may-want-string': entry({
    en: () => 'the program rejected the request body; it may expect the value as a string',
    es: () => 'el programa rechazó el cuerpo de la solicitud; puede que espere el valor como cadena',
  }),
  'method-unimplemented': entry({
    en: () =>
      'the .proto file declares this method, but the process that clients connect to does not implement it',
    es: () =>
      'el archivo .proto declara este método, pero el proceso al que se conectan los clientes no lo implementa',
  }),
  'service-lacks-method': entry({
    en: () =>
      'the service has no such method; if the program has its own .proto file, set "proto" in submission.json',
    es: () =>
      'el servicio no tiene ese método; si el programa tiene su propio archivo .proto, indica "proto" en submission.json',
  }),
  'method-rejected': entry<Texts<'method'>>({
    en: ({ method }) => `this route does not accept ${method}`,
    es: ({ method }) => `esta ruta no acepta ${method}`,
  }),
  'speaks-no-http': entry({
    en: () => 'the program does not speak HTTP',
    es: () => 'el programa no usa HTTP',
  }),
  'speaks-grpc': entry({
    en: () => 'the program seems to speak gRPC',
    es: () => 'el programa parece usar gRPC',
  }),
  'speaks-no-grpc': entry({
    en: () => 'the program does not speak gRPC',
    es: () => 'el programa no usa gRPC',
  }),
  'body-lacks': entry<Texts<'names'>>({
    en: ({ names }) => `the handler failed because the request body is missing ${names}`,
    es: ({ names }) => `el manejador falló porque al cuerpo de la solicitud le falta ${names}`,
  }),
  'bare-value': entry({
    en: () => 'the response is the bare value',
    es: () => 'la respuesta es solo el valor',
  }),
  'needs-json-object': entry<Texts<'example'>>({
    en: ({ example }) => `the response must be a JSON object, such as ${example}`,
    es: ({ example }) => `la respuesta debe ser un objeto JSON, como ${example}`,
  }),
  'unlisted-body-status': entry<Texts<'status'>>({
    en: ({ status }) =>
      `the response body has "status": ${status}, which submission.json does not list as a success`,
    es: ({ status }) =>
      `el cuerpo de la respuesta tiene "status": ${status}, que submission.json no cuenta como éxito`,
  }),
  'result-elsewhere': entry({
    en: () => 'the result is not in the expected field of the response',
    es: () => 'el resultado no está en el campo esperado de la respuesta',
  }),
  redirects: entry<Texts<'target'>>({
    en: ({ target }) => `the program redirects to ${target}`,
    es: ({ target }) => `el programa redirige a ${target}`,
  }),
  'no-answer': entry<Texts<'why'>>({
    en: ({ why }) => `nothing: ${why}`,
    es: ({ why }) => `(nada): ${why}`,
  }),
  'or-unwritten': entry<Texts<'why'>>({
    en: ({ why }) => `${why}, or the key has not been written yet`,
    es: ({ why }) => `${why}, o la clave aún no se ha escrito`,
  }),
  'slow-start': entry({
    en: () => 'if the nodes were still electing a leader, raise "readySeconds" and --time-limit',
    es: () => 'si los nodos aún estaban eligiendo un líder, aumenta "readySeconds" y --time-limit',
  }),
  'wrong-api': entry<Texts<'name' | 'operations'>>({
    en: ({ name, operations }) => `${name} does not handle ${operations} as submission.json describes`,
    es: ({ name, operations }) => `${name} no atiende ${operations} como indica submission.json`,
  }),
  'node-returned': entry<Texts<'node' | 'answer'>>({
    en: ({ node, answer }) => `${node} returned ${answer}`,
    es: ({ node, answer }) => `${node} respondió ${answer}`,
  }),
  'reproduce-with-curl': entry<Texts<'curl'>>({
    en: ({ curl }) => `to reproduce, run this with a node listening on the port in the URL: ${curl}`,
    es: ({ curl }) => `para reproducirlo, arranca un nodo en el puerto de la URL y ejecuta: ${curl}`,
  }),
  'suggested-fix': entry({
    en: () => 'suggested fix for submission.json:',
    es: () => 'corrección sugerida para submission.json:',
  }),
  'source-mentions': entry<Texts<'paths'>>({
    en: ({ paths }) => `; the source code mentions ${paths}`,
    es: ({ paths }) => `; el código fuente menciona ${paths}`,
  }),
  'no-other-route': entry<Texts<'kind' | 'where'>>({
    en: ({ kind, where }) =>
      `no other route for ${kind} was found${where}. If the program has such a route, set it in submission.json:`,
    es: ({ kind, where }) =>
      `no se encontró otra ruta para ${kind}${where}. Si el programa la tiene, indícala en submission.json:`,
  }),
  'add-route': entry({
    en: () =>
      'otherwise add the route to the program, or write a client adapter and set "client" to its file',
    es: () =>
      'si no, añade la ruta al programa, o escribe un adaptador de cliente e indica su archivo en "client"',
  }),
  'writes-unread': entry<Texts<'name' | 'writes'>>({
    en: ({ name, writes }) => `${name} acknowledged ${writes} writes, but every read returned nothing`,
    es: ({ name, writes }) => `${name} confirmó ${writes} escrituras, pero ninguna lectura devolvió un valor`,
  }),
  'unmentioned-fields': entry<Texts<'fields'>>({
    en: ({ fields }) => `write requests contain ${fields}, which the source code never mentions`,
    es: ({ fields }) =>
      `las solicitudes de escritura contienen ${fields}, que no aparece en el código fuente`,
  }),
  'adapter-read': entry({
    en: () => "the adapter's read",
    es: () => 'la función read del adaptador',
  }),
  'read-route': entry<Texts<'method' | 'path'>>({
    en: ({ method, path }) =>
      `the read route (${method} ${path}), its "result" setting and the body of write requests`,
    es: ({ method, path }) =>
      `la ruta de lectura (${method} ${path}), su ajuste "result" y el cuerpo de las solicitudes de escritura`,
  }),
  'never-a-value': entry<Texts<'suspect'>>({
    en: ({ suspect }) =>
      `no read at any node ever returned a value. Check ${suspect} before looking for a replication bug`,
    es: ({ suspect }) =>
      `ninguna lectura devolvió un valor en ningún nodo. Revisa ${suspect} antes de buscar un error de replicación`,
  }),
  'values-in-text': entry<Texts<'name'>>({
    en: ({ name }) =>
      `${name} returns values inside a longer text, which Ordeal cannot compare with what it wrote`,
    es: ({ name }) =>
      `${name} devuelve los valores dentro de un texto más largo, que Ordeal no puede comparar con lo que escribió`,
  }),
  'read-returned': entry<Texts<'example'>>({
    en: ({ example }) => `a read returned ${example}`,
    es: ({ example }) => `una lectura devolvió ${example}`,
  }),
  'return-value-alone': entry({
    en: () =>
      'return the value alone, set "result" to a field that holds only the value, or extract it in a client adapter ("client")',
    es: () =>
      'devuelve solo el valor, indica en "result" un campo que contenga solo el valor, o extráelo en un adaptador de cliente ("client")',
  }),
  'key-in-query': entry<Texts<'path' | 'keyParameter'>>({
    en: ({ path, keyParameter }) =>
      `reads are sent to ${path}, but the source code takes the key from the query parameter '${keyParameter}'`,
    es: ({ path, keyParameter }) =>
      `las lecturas se envían a ${path}, pero el código fuente toma la clave del parámetro de consulta '${keyParameter}'`,
  }),
  'exits-on-request': entry<Texts<'name' | 'cause'>>({
    en: ({ name, cause }) => `${name} started, but exited when it received a request${cause}`,
    es: ({ name, cause }) => `${name} arrancó, pero terminó al recibir una solicitud${cause}`,
  }),
  mute: entry<Texts<'name' | 'cause'>>({
    en: ({ name, cause }) => `${name} accepts connections, but never responded${cause}`,
    es: ({ name, cause }) => `${name} acepta conexiones, pero nunca respondió${cause}`,
  }),
  'only-errors': entry<Texts<'name' | 'cause'>>({
    en: ({ name, cause }) => `${name} returned an error for every request${cause}`,
    es: ({ name, cause }) => `${name} respondió con un error a todas las solicitudes${cause}`,
  }),
  'adapter-failed': entry<Texts<'name' | 'cause'>>({
    en: ({ name, cause }) => `${name} completed no operation through its adapter${cause}`,
    es: ({ name, cause }) => `${name} no completó ninguna operación a través de su adaptador${cause}`,
  }),
  'find-uncaught': entry({
    en: () => 'look for an uncaught error in the output above',
    es: () => 'busca un error no capturado en la salida anterior',
  }),
  'finish-responses': entry({
    en: () =>
      'check that every handler finishes its response. If nodes need longer to start or to respond, set "readySeconds" or "timeoutMs" in submission.json',
    es: () =>
      'comprueba que cada manejador completa su respuesta. Si los nodos tardan más en arrancar o en responder, ajusta "readySeconds" o "timeoutMs" en submission.json',
  }),
  'try-curl': entry({
    en: () => 'send a request to a node with curl to see why it fails',
    es: () => 'envía una solicitud a un nodo con curl para ver por qué falla',
  }),
  'see-doctor': entry({
    en: () => 'the command doctor DIR shows each reply, and how it is read',
    es: () => 'el comando doctor DIR muestra cada respuesta y cómo se interpreta',
  }),
  'adapter-threw': entry({
    en: () => 'the errors above were thrown by the adapter',
    es: () => 'los errores anteriores los lanzó el adaptador',
  }),
  'first-node-printed': entry({
    en: () => 'last lines that n1 printed:',
    es: () => 'últimas líneas que escribió n1:',
  }),
  'check-peer-format': entry({
    en: () =>
      'Check the format of the peers: {peerUrls} is a JSON list, while {peerUrlList}, {peerAddresses} and {peerPorts} are comma-separated',
    es: () =>
      'Revisa el formato de la lista de nodos: {peerUrls} es una lista JSON, mientras que {peerUrlList}, {peerAddresses} y {peerPorts} se separan con comas',
  }),
  'check-dialled': entry({
    en: () => 'Check that "ports" and "hosts" list the addresses that the program dials',
    es: () => 'Comprueba que "ports" y "hosts" contienen las direcciones a las que se conecta el programa',
  }),
  'second-port': entry({
    en: () =>
      '. If nodes use a second port, use --network netns: without it, a peer address leads to one port only',
    es: () =>
      '. Si los nodos usan un segundo puerto, usa --network netns: sin esa opción, la dirección de un nodo lleva a un solo puerto',
  }),
  'never-connected': entry<Texts<'hint' | 'limit'>>({
    en: ({ hint, limit }) => `no node ever connected to another. ${hint}${limit}`,
    es: ({ hint, limit }) => `ningún nodo se conectó a otro. ${hint}${limit}`,
  }),
  'exit-cause': entry<Texts<'node' | 'why'>>({
    en: ({ node, why }) => ` (${node} ${why})`,
    es: ({ node, why }) => ` (${node} ${why})`,
  }),
  'two-operations': entry<Texts<'first' | 'second'>>({
    en: ({ first, second }) => `${first} and ${second}`,
    es: ({ first, second }) => `${first} y ${second}`,
  }),
};
