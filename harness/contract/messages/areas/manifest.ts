/** Errors in submission.json, and in the adapter and the .proto files that it names. */
import { entry, type Texts } from '../message.ts';

export const manifestMessages = {
  'maelstrom-not-graded': entry<Texts<'file' | 'folder'>>({
    en: ({ file, folder }) =>
      `${file}: Maelstrom programs cannot be graded, and bench needs --sim for them. To test this program, run: npm run jepsen -- --submission ${folder}`,
    es: ({ file, folder }) =>
      `${file}: los programas de Maelstrom no se pueden calificar, y bench necesita --sim para medirlos. Para probar este programa, ejecuta: npm run jepsen -- --submission ${folder}`,
  }),
  'rules-not-object': entry({
    en: () => 'expected an object, such as {"durable": true}',
    es: () => 'se esperaba un objeto, como {"durable": true}',
  }),
  'without-quotes': entry<Texts<'problem' | 'value'>>({
    en: ({ problem, value }) => `${problem}: ${value}, without quotes`,
    es: ({ problem, value }) => `${problem}: ${value}, sin comillas`,
  }),
  'reserved-variable': entry<Texts<'name'>>({
    en: ({ name }) => `env.${name} cannot be set: Ordeal uses it to find its processes`,
    es: ({ name }) => `no se puede definir env.${name}: Ordeal la usa para encontrar sus procesos`,
  }),
  'unknown-in-field': entry<{ field: string; name: string; names: string }>({
    en: ({ field, name, names }) => `${field}: '${name}' is unknown. Choose from ${names}`,
    es: ({ field, name, names }) => `${field}: '${name}' no existe. Elige entre ${names}`,
  }),
  'nearest-model': entry<Texts<'nearest'>>({
    en: ({ nearest }) => ` did you mean "${nearest}"?`,
    es: ({ nearest }) => ` ¿querías decir "${nearest}"?`,
  }),
  'unknown-model': entry<Texts<'name' | 'hint' | 'names'>>({
    en: ({ name, hint, names }) => `model "${name}" is unknown;${hint} available models: ${names}`,
    es: ({ name, hint, names }) => `el modelo "${name}" no existe;${hint} modelos disponibles: ${names}`,
  }),
  example: entry({
    en: () => 'example:',
    es: () => 'ejemplo:',
  }),
  'not-a-submission': entry<Texts<'root' | 'manifest'>>({
    en: ({ root, manifest }) => `${root} is not a folder; --submission expects a folder with a ${manifest}`,
    es: ({ root, manifest }) =>
      `${root} no es una carpeta; --submission espera una carpeta con un ${manifest}`,
  }),
  'several-manifests': entry<Texts<'root' | 'manifest' | 'first'>>({
    en: ({ root, manifest, first }) =>
      `${root} has no ${manifest}, but several of its subfolders do. Choose one, such as --submission ${first}`,
    es: ({ root, manifest, first }) =>
      `${root} no tiene ${manifest}, pero varias de sus subcarpetas sí. Elige una, por ejemplo con --submission ${first}`,
  }),
  'not-a-folder': entry<Texts<'folder'>>({
    en: ({ folder }) => `${folder} is not a folder; --submission expects the program's folder`,
    es: ({ folder }) => `${folder} no es una carpeta; --submission espera la carpeta del programa`,
  }),
  'not-a-manifest': entry<Texts<'file' | 'manifest'>>({
    en: ({ file, manifest }) => `${file} is not a file; --manifest expects a file like ${manifest}`,
    es: ({ file, manifest }) => `${file} no es un archivo; --manifest espera un archivo como ${manifest}`,
  }),
  'file-too-large': entry<Texts<'file' | 'size' | 'bytesMax'>>({
    en: ({ file, size, bytesMax }) => `${file} is too large: ${size} bytes, and the limit is ${bytesMax}`,
    es: ({ file, size, bytesMax }) =>
      `${file} es demasiado grande: ${size} bytes, y el límite es ${bytesMax}`,
  }),
  'unreadable-file': entry<Texts<'file' | 'error'>>({
    en: ({ file, error }) => `${file} cannot be read: ${error}`,
    es: ({ file, error }) => `no se puede leer ${file}: ${error}`,
  }),
  'more-files': entry<Texts<'count'>>({
    en: ({ count }) => ` … and ${count} more`,
    es: ({ count }) => ` … y ${count} más`,
  }),
  'rename-manifest': entry<Texts<'nearest' | 'manifest'>>({
    en: ({ nearest, manifest }) => `if you meant ${nearest}, rename it to ${manifest}`,
    es: ({ nearest, manifest }) => `si te refieres a ${nearest}, cámbiale el nombre a ${manifest}`,
  }),
  'no-manifest': entry<Texts<'root' | 'manifest' | 'found' | 'advice'>>({
    en: ({ root, manifest, found, advice }) => `${root} has no ${manifest}; found: ${found}${advice}`,
    es: ({ root, manifest, found, advice }) => `${root} no tiene ${manifest}; contiene: ${found}${advice}`,
  }),
  'run-init': entry({
    en: () => "to write one, run ordeal init in the program's folder",
    es: () => 'para crearlo, ejecuta ordeal init en la carpeta del programa',
  }),
  'adapter-export': entry({
    en: () => 'the default export must be an object, such as { operations: { read, write } }',
    es: () => 'la exportación por defecto debe ser un objeto, como { operations: { read, write } }',
  }),
  'adapter-operations': entry({
    en: () => 'operations must be an object of functions',
    es: () => 'operations debe ser un objeto de funciones',
  }),
  'not-a-function': entry<Texts<'prefix' | 'name'>>({
    en: ({ prefix, name }) => `${prefix}${name} must be a function`,
    es: ({ prefix, name }) => `${prefix}${name} debe ser una función`,
  }),
  'expected-one-of': entry<Texts<'known'>>({
    en: ({ known }) => `expected one of ${known}`,
    es: ({ known }) => `se esperaba uno de ${known}`,
  }),
  'unknown-hook': entry<Texts<'prefix' | 'name' | 'hint'>>({
    en: ({ prefix, name, hint }) => `${prefix}${name} is unknown; ${hint}`,
    es: ({ prefix, name, hint }) => `${prefix}${name} no existe; ${hint}`,
  }),
  'unknown-api': entry<Texts<'profile' | 'hint'>>({
    en: ({ profile, hint }) => `api ${profile} is unknown; ${hint}`,
    es: ({ profile, hint }) => `api ${profile} no existe; ${hint}`,
  }),
  'unknown-operation': entry<Texts<'where' | 'hint'>>({
    en: ({ where, hint }) => `${where} is not a known operation; ${hint}`,
    es: ({ where, hint }) => `${where} no es una operación conocida; ${hint}`,
  }),
  'operation-needs': entry<Texts<'where' | 'part' | 'owner'>>({
    en: ({ where, part, owner }) =>
      `${where} needs a "${part}", because ${owner} has no default for this operation`,
    es: ({ where, part, owner }) =>
      `${where} necesita "${part}", porque ${owner} no define un valor por defecto para esta operación`,
  }),
  'unknown-api-placeholder': entry<Texts<'where' | 'name' | 'hint'>>({
    en: ({ where, name, hint }) => `${where} has an unknown placeholder {${name}}; ${hint}`,
    es: ({ where, name, hint }) => `${where} tiene un marcador desconocido {${name}}; ${hint}`,
  }),
  'unused-placeholder': entry<Texts<'where' | 'name'>>({
    en: ({ where, name }) =>
      `${where} must use {${name}} in its path or body; otherwise the program never receives it`,
    es: ({ where, name }) =>
      `${where} debe usar {${name}} en su ruta o en su cuerpo; si no, el programa nunca lo recibe`,
  }),
  'needs-result': entry<Texts<'where'>>({
    en: ({ where }) =>
      `${where} needs "result": the response field that holds the result, such as "value", or "" for the whole body`,
    es: ({ where }) =>
      `${where} necesita "result": el campo de la respuesta que contiene el resultado, como "value", o "" para todo el cuerpo`,
  }),
  'only-http': entry<Texts<'name'>>({
    en: ({ name }) =>
      `api.${name} applies only to HTTP. With gRPC, api can only remove operations (set them to null). To use your own service, set "proto"`,
    es: ({ name }) =>
      `api.${name} solo se aplica a HTTP. Con gRPC, api solo puede quitar operaciones (ponlas a null). Para usar tu propio servicio, indica "proto"`,
  }),
  'unknown-placeholder': entry<Texts<'name' | 'hint'>>({
    en: ({ name, hint }) => `has an unknown placeholder {${name}}; ${hint}`,
    es: ({ name, hint }) => `tiene un marcador desconocido {${name}}; ${hint}`,
  }),
  'node-count': entry<Texts<'nodes'>>({
    en: ({ nodes }) => `${nodes} nodes`,
    es: ({ nodes }) => `${nodes} nodos`,
  }),
  'node-and-proxy-count': entry<Texts<'nodes' | 'proxies'>>({
    en: ({ nodes, proxies }) => `${nodes} nodes and ${proxies} proxies`,
    es: ({ nodes, proxies }) => `${nodes} nodos y ${proxies} proxies`,
  }),
  'list-length': entry<Texts<'name' | 'count' | 'clusterSize'>>({
    en: ({ name, count, clusterSize }) =>
      `${name} has length ${count}, but needs one entry for each of ${clusterSize}`,
    es: ({ name, count, clusterSize }) =>
      `${name} tiene longitud ${count}, pero necesita una entrada por cada uno de los ${clusterSize}`,
  }),
  'hosts-need-ports': entry({
    en: () => 'hosts needs "ports", with one port for each host',
    es: () => 'hosts necesita "ports", con un puerto por cada host',
  }),
  'peer-port-with-hosts': entry({
    en: () => 'peerPort gives each node a host of its own; remove "hosts"',
    es: () => 'peerPort da a cada nodo su propio host; quita "hosts"',
  }),
  'peer-port-in-ports': entry<Texts<'port'>>({
    en: ({ port }) => `peerPort must be a second port, but "ports" has ${port} too`,
    es: ({ port }) => `peerPort debe ser un segundo puerto, pero "ports" también tiene ${port}`,
  }),
  'invalid-host': entry<Texts<'host'>>({
    en: ({ host }) => `hosts: ${host} is an invalid or reserved IPv4 address`,
    es: ({ host }) => `hosts: ${host} es una dirección IPv4 no válida o reservada`,
  }),
  'clients-need-proxy': entry({
    en: () => 'clients is "proxy", but no proxy is defined',
    es: () => 'clients es "proxy", pero no se ha definido ningún proxy',
  }),
  'order-needs-proxy': entry({
    en: () => 'startOrder includes "proxy", but no proxy is defined',
    es: () => 'startOrder incluye "proxy", pero no se ha definido ningún proxy',
  }),
  'proto-with-http': entry({
    en: () => 'proto implies gRPC; remove "transport": "http"',
    es: () => 'proto implica gRPC; quita "transport": "http"',
  }),
  'proto-with-profile': entry<Texts<'example'>>({
    en: ({ example }) =>
      `api cannot name a built-in HTTP API when proto is set; map operations to methods instead: ${example}`,
    es: ({ example }) =>
      `api no puede nombrar una API HTTP integrada si hay proto; asigna un método a cada operación: ${example}`,
  }),
  'proto-unmapped': entry<Texts<'proto' | 'methods' | 'example'>>({
    en: ({ proto, methods, example }) =>
      `api must map operations to the methods of ${proto} (${methods}), for example: ${example}`,
    es: ({ proto, methods, example }) =>
      `api debe asignar a cada operación un método de ${proto} (${methods}), por ejemplo: ${example}`,
  }),
  'proto-with-leader': entry({
    en: () => 'api.leader applies only to HTTP; remove it',
    es: () => 'api.leader solo se aplica a HTTP; quítalo',
  }),
  'no-service': entry<Texts<'proto'>>({
    en: ({ proto }) => `proto: ${proto} has no service with methods`,
    es: ({ proto }) => `proto: ${proto} no tiene ningún servicio con métodos`,
  }),
  'streaming-method': entry<Texts<'path'>>({
    en: ({ path }) => `.path: ${path} is a streaming method; only unary methods are supported`,
    es: ({ path }) => `.path: ${path} es un método de streaming; solo se admiten métodos unarios`,
  }),
  'proto-with-statuses': entry({
    en: () => '.statuses applies only to HTTP; use "answers" to classify gRPC responses',
    es: () => '.statuses solo se aplica a HTTP; usa "answers" para clasificar las respuestas gRPC',
  }),
  'nearest-name': entry<Texts<'nearest'>>({
    en: ({ nearest }) => ` (did you mean ${nearest}?)`,
    es: ({ nearest }) => ` (¿querías decir ${nearest}?)`,
  }),
  'no-method': entry<Texts<'path' | 'hint' | 'paths'>>({
    en: ({ path, hint, paths }) => `there is no method ${path}${hint}; available methods: ${paths}`,
    es: ({ path, hint, paths }) => `no existe el método ${path}${hint}; métodos disponibles: ${paths}`,
  }),
  'whole-message': entry<Texts<'name'>>({
    en: ({ name }) => `must name one field of ${name}, not the whole message`,
    es: ({ name }) => `debe nombrar un campo de ${name}, no el mensaje entero`,
  }),
  'result-type': entry<Texts<'result' | 'type'>>({
    en: ({ result, type }) => `${result} has type ${type}, which cannot hold a written value`,
    es: ({ result, type }) => `${result} es de tipo ${type}, que no puede contener un valor escrito`,
  }),
  'no-inner-field': entry<Texts<'name' | 'type' | 'inner'>>({
    en: ({ name, type, inner }) => `${name} has type ${type}, which has no field ${inner}`,
    es: ({ name, type, inner }) => `${name} es de tipo ${type}, que no tiene el campo ${inner}`,
  }),
  'too-many-imports': entry<Texts<'name' | 'filesMax'>>({
    en: ({ name, filesMax }) => `${name} imports more than ${filesMax} files`,
    es: ({ name, filesMax }) => `${name} importa más de ${filesMax} archivos`,
  }),
  'no-import': entry<Texts<'name' | 'line' | 'importPath'>>({
    en: ({ name, line, importPath }) => `${name}, line ${line}: cannot find the import ${importPath}`,
    es: ({ name, line, importPath }) =>
      `${name}, línea ${line}: no se encuentra el archivo importado ${importPath}`,
  }),
  'proto-ends': entry<Texts<'name'>>({
    en: ({ name }) => `${name} ends unexpectedly: a } or ; may be missing`,
    es: ({ name }) => `${name} termina de forma inesperada: puede faltar un } o un ;`,
  }),
  'proto-syntax': entry<Texts<'name' | 'line' | 'what'>>({
    en: ({ name, line, what }) => `${name}, line ${line}: ${what}`,
    es: ({ name, line, what }) => `${name}, línea ${line}: ${what}`,
  }),
  'no-type': entry<Texts<'name' | 'line' | 'missing' | 'hint'>>({
    en: ({ name, line, missing, hint }) => `${name}, line ${line}: there is no type ${missing}${hint}`,
    es: ({ name, line, missing, hint }) => `${name}, línea ${line}: no existe el tipo ${missing}${hint}`,
  }),
  'no-field': entry<Texts<'type' | 'name' | 'hint' | 'fields'>>({
    en: ({ type, name, hint, fields }) => `${type} has no field ${name}${hint}; it has ${fields}`,
    es: ({ type, name, hint, fields }) => `${type} no tiene el campo ${name}${hint}; sus campos: ${fields}`,
  }),
  'the-body': entry({
    en: () => 'the body',
    es: () => 'el cuerpo',
  }),
  'needs-message': entry<Texts<'where' | 'type'>>({
    en: ({ where, type }) => `${where} must be an object, because its protobuf type is ${type}`,
    es: ({ where, type }) => `${where} debe ser un objeto, porque su tipo de protobuf es ${type}`,
  }),
  'needs-map': entry<Texts<'where'>>({
    en: ({ where }) => `${where} is a map, so it needs an object`,
    es: ({ where }) => `${where} es un map, así que necesita un objeto`,
  }),
  'needs-list': entry<Texts<'where'>>({
    en: ({ where }) => `${where} is a repeated field, so it needs a list`,
    es: ({ where }) => `${where} es un campo repeated, así que necesita una lista`,
  }),
  'cannot-hold': entry<Texts<'where' | 'expected' | 'value'>>({
    en: ({ where, expected, value }) => `${where} is ${expected}, which cannot hold ${value}`,
    es: ({ where, expected, value }) => `${where} es ${expected}, que no puede contener ${value}`,
  }),
};
