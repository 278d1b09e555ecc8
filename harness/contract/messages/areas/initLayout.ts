/** How `init` learns a cluster's processes from a compose file or a demonstration. */
import { entry, type Texts } from '../message.ts';

export const initLayoutMessages = {
  'compose.read': entry<Texts<'file'>>({
    en: ({ file }) => `read ${file}`,
    es: ({ file }) => `se leyó ${file}`,
  }),
  'compose.needs-run': entry<Texts<'file'>>({
    en: ({ file }) => `--nodes, --ports and --hosts need --run; without it, ${file} describes the nodes`,
    es: ({ file }) =>
      `--nodes, --ports y --hosts necesitan --run; sin esa opción, ${file} describe los nodos`,
  }),
  'compose.refused': entry({
    en: () => 'Nothing was written. To start the nodes with commands of your own, pass --run or --start',
    es: () => 'No se escribió nada. Para arrancar los nodos con tus propios comandos, usa --run o --start',
  }),
  'compose.from-shell': entry<Texts<'names'>>({
    en: ({ names }) => `taken from your environment: ${names}`,
    es: ({ names }) => `se tomó de tu entorno: ${names}`,
  }),
  'compose.outside': entry<Texts<'path' | 'folder'>>({
    en: ({ path, folder }) => `${path} is outside ${folder}; run init on a folder that contains it`,
    es: ({ path, folder }) => `${path} está fuera de ${folder}; ejecuta init en una carpeta que lo contenga`,
  }),
  'compose.missing': entry<Texts<'path'>>({
    en: ({ path }) => `${path} does not exist`,
    es: ({ path }) => `${path} no existe`,
  }),
  'compose.large-file': entry<Texts<'path'>>({
    en: ({ path }) => `${path} is larger than 256 KiB`,
    es: ({ path }) => `${path} ocupa más de 256 KiB`,
  }),
  'compose.nodes': entry<Texts<'names'>>({
    en: ({ names }) => `nodes: ${names}`,
    es: ({ names }) => `nodos: ${names}`,
  }),
  'compose.only-image': entry<Texts<'name' | 'image'>>({
    en: ({ name, image }) => `${name} is only an image (${image})`,
    es: ({ name, image }) => `${name} es solo una imagen (${image})`,
  }),
  'compose.not-a-node': entry<Texts<'name'>>({
    en: ({ name }) => `${name} does not seem to be a node`,
    es: ({ name }) => `${name} no parece ser un nodo`,
  }),
  'compose.no-node': entry({
    en: () => 'no service is a node that is built from this folder',
    es: () => 'ningún servicio es un nodo que se construya desde esta carpeta',
  }),
  'compose.needs-image': entry<Texts<'what' | 'name'>>({
    en: ({ what, name }) =>
      `${what}, and ${name} needs it. To test a program together with a database, use defineTest (harness/docs/own-tests.md)`,
    es: ({ what, name }) =>
      `${what}, y ${name} la necesita. Para probar un programa junto con una base de datos, usa defineTest (harness/docs/own-tests.md)`,
  }),
  'compose.replicas': entry<Texts<'name'>>({
    en: ({ name }) => `${name} has replicas, which share one host name`,
    es: ({ name }) => `${name} tiene réplicas, que comparten un mismo nombre de host`,
  }),
  'compose.no-port': entry<Texts<'name'>>({
    en: ({ name }) => `the port of ${name} is unknown. Add "expose" to the service`,
    es: ({ name }) => `se desconoce el puerto de ${name}. Añade "expose" al servicio`,
  }),
  'compose.left-out': entry<Texts<'what'>>({
    en: ({ what }) => `left out: ${what}`,
    es: ({ what }) => `se omite: ${what}`,
  }),
  'compose.own-volume': entry<Texts<'volume'>>({
    en: ({ volume }) => `the nodes do not share the volume ${volume}: each has its own folder`,
    es: ({ volume }) => `los nodos no comparten el volumen ${volume}: cada uno tiene su carpeta`,
  }),
  'compose.many-steps': entry<Texts<'max'>>({
    en: ({ max }) => `a Dockerfile has more than ${max} steps and copied paths`,
    es: ({ max }) => `un Dockerfile tiene más de ${max} pasos y rutas copiadas`,
  }),
  'compose.no-stages': entry({
    en: () => 'the Dockerfile has no stage at all',
    es: () => 'el Dockerfile no tiene ninguna etapa',
  }),
  'compose.no-stage': entry<Texts<'stage'>>({
    en: ({ stage }) => `the Dockerfile has no stage ${stage}`,
    es: ({ stage }) => `el Dockerfile no tiene la etapa ${stage}`,
  }),
  'compose.wildcards': entry<Texts<'path'>>({
    en: ({ path }) => `${path} has too many wildcards`,
    es: ({ path }) => `${path} tiene demasiados comodines`,
  }),
  'compose.fixed-path': entry<Texts<'name' | 'path'>>({
    en: ({ name, path }) =>
      `the files of ${name} use the path ${path}, which all nodes would share outside their containers. Make it relative, or read it from a variable`,
    es: ({ name, path }) =>
      `los archivos de ${name} usan la ruta ${path}, que todos los nodos compartirían fuera de sus contenedores. Hazla relativa, o léela de una variable`,
  }),
  'compose.no-command': entry<Texts<'name'>>({
    en: ({ name }) => `the service ${name} has no command`,
    es: ({ name }) => `el servicio ${name} no tiene comando`,
  }),
  'compose.many-services': entry<Texts<'max'>>({
    en: ({ max }) => `there are more than ${max} services`,
    es: ({ max }) => `hay más de ${max} servicios`,
  }),
  'compose.endless': entry<Texts<'file'>>({
    en: ({ file }) => `${file} is too large, or contains itself`,
    es: ({ file }) => `${file} es demasiado grande, o se contiene a sí mismo`,
  }),
  'compose.not-yaml': entry<Texts<'file' | 'error'>>({
    en: ({ file, error }) => `${file} is not valid YAML: ${error}`,
    es: ({ file, error }) => `${file} no es YAML válido: ${error}`,
  }),
  'compose.extends-itself': entry<Texts<'name'>>({
    en: ({ name }) => `the service ${name} extends itself`,
    es: ({ name }) => `el servicio ${name} se extiende a sí mismo`,
  }),
  'compose.extends-elsewhere': entry<Texts<'name'>>({
    en: ({ name }) => `the service ${name} extends a file in another folder, which init cannot follow`,
    es: ({ name }) => `el servicio ${name} extiende un archivo de otra carpeta, que init no puede seguir`,
  }),
  'compose.cannot-expand': entry<Texts<'text'>>({
    en: ({ text }) => `cannot expand ${text}`,
    es: ({ text }) => `no se puede expandir ${text}`,
  }),
  'compose.long-value': entry<Texts<'max'>>({
    en: ({ max }) => `a value is longer than ${max} characters`,
    es: ({ max }) => `un valor tiene más de ${max} caracteres`,
  }),
  'compose.unset': entry<Texts<'name' | 'why'>>({
    en: ({ name, why }) => `the variable ${name} must be set: ${why}`,
    es: ({ name, why }) => `hay que definir la variable ${name}: ${why}`,
  }),
  'compose.unfollowed': entry<Texts<'where' | 'names'>>({
    en: ({ where, names }) => `${where}: not followed: ${names}`,
    es: ({ where, names }) => `${where}: no se tiene en cuenta: ${names}`,
  }),
  'compose.environment': entry({
    en: () => 'your environment',
    es: () => 'tu entorno',
  }),
  'compose.unread': entry<Texts<'files'>>({
    en: ({ files }) => `not read: ${files}`,
    es: ({ files }) => `sin leer: ${files}`,
  }),
  'demo.running': entry({
    en: () => 'running your commands on a copy of the folder, in a private network',
    es: () => 'ejecutando tus comandos en una copia de la carpeta, con una red privada',
  }),
  'demo.no-namespaces': entry<Texts<'why'>>({
    en: ({ why }) =>
      `--start and --client run commands only in namespaces, and ${why}. Describe one node with --run instead`,
    es: ({ why }) =>
      `--start y --client solo ejecutan comandos en espacios de nombres, y ${why}. En su lugar, describe un nodo con --run`,
  }),
  'demo.server': entry<Texts<'role' | 'port' | 'command'>>({
    en: ({ role, port, command }) => `${role} on port ${port}: ${command}`,
    es: ({ role, port, command }) => `${role} en el puerto ${port}: ${command}`,
  }),
  'demo.left-out': entry({
    en: () => 'left out: a server',
    es: () => 'se omite un servidor',
  }),
  'demo.absent-port': entry<Texts<'port'>>({
    en: ({ port }) => `the commands name port ${port}, where nothing listened. Is a node missing?`,
    es: ({ port }) => `los comandos nombran el puerto ${port}, en el que nadie escuchaba. ¿Falta un nodo?`,
  }),
  'demo.own-commands': entry<Texts<'problem'>>({
    en: ({ problem }) =>
      `${problem}. Each node needs a process and a command of its own: pass one --start for each`,
    es: ({ problem }) =>
      `${problem}. Cada nodo necesita su propio proceso y su propio comando: usa un --start para cada uno`,
  }),
  'demo.same-command': entry<Texts<'command'>>({
    en: ({ command }) => `several servers run as ${command}`,
    es: ({ command }) => `varios servidores se ejecutan como ${command}`,
  }),
  'demo.many-ports': entry<Texts<'ports'>>({
    en: ({ ports }) => `one process listens on the ports ${ports}`,
    es: ({ ports }) => `un solo proceso escucha en los puertos ${ports}`,
  }),
  'demo.launcher': entry<Texts<'command' | 'ports'>>({
    en: ({ command, ports }) => `${command} is a server, but also starts those on ${ports}`,
    es: ({ command, ports }) => `${command} es un servidor, pero también arranca los de los puertos ${ports}`,
  }),
  'demo.setup': entry<Texts<'request'>>({
    en: ({ request }) => `repeated once all nodes listen: ${request}`,
    es: ({ request }) => `se repite cuando todos los nodos escuchan: ${request}`,
  }),
  'demo.setup-left-out': entry<Texts<'request'>>({
    en: ({ request }) =>
      `left out, since it was rejected, uses gRPC or did not go to the port for clients: ${request}`,
    es: ({ request }) =>
      `se omite, porque fue rechazada, usa gRPC o no iba al puerto de los clientes: ${request}`,
  }),
  'demo.portless': entry<Texts<'command'>>({
    en: ({ command }) => `left out, since it listens on no TCP port: ${command}`,
    es: ({ command }) => `se omite, porque no escucha en ningún puerto TCP: ${command}`,
  }),
  'demo.pipe-answers': entry<Texts<'command'>>({
    en: ({ command }) =>
      `if a node asks questions when it starts, give it the answers, one per line: --start "printf '50053\\n' | ${command}"`,
    es: ({ command }) =>
      `si un nodo hace preguntas al arrancar, dale las respuestas, una por línea: --start "printf '50053\\n' | ${command}"`,
  }),
  'demo.fixed-file': entry<Texts<'file'>>({
    en: ({ file }) =>
      `a node writes to ${file}. If that is data, one run will see another's: move it into the folder`,
    es: ({ file }) =>
      `un nodo escribe en ${file}. Si son datos, una ejecución verá los de otra: muévelo a la carpeta del programa`,
  }),
  'demo.other-protocol': entry({
    en: () =>
      'the client speaks neither HTTP nor gRPC, and neither its requests nor its commands worked with other keys and values. It sent:',
    es: () =>
      'el cliente no habla HTTP ni gRPC, y ni sus solicitudes ni sus comandos funcionaron con otras claves y valores. Envió:',
  }),
  'demo.failed': entry<Texts<'why'>>({
    en: ({ why }) => `${why}, so nothing was written:`,
    es: ({ why }) => `${why}, así que no se creó ningún archivo:`,
  }),
  'demo.no-server': entry({
    en: () => 'the client reached no server',
    es: () => 'el cliente no llegó a ningún servidor',
  }),
  'demo.server-threw': entry({
    en: () => 'a request of the client got no reply, and a server printed an exception',
    es: () => 'una solicitud del cliente no tuvo respuesta, y un servidor imprimió una excepción',
  }),
  'demo.no-pair': entry({
    en: () => 'the client did not write a key and then read it',
    es: () => 'el cliente no escribió una clave para luego leerla',
  }),
  'demo.no-listener': entry({
    en: () => 'no process listens on a TCP port',
    es: () => 'ningún proceso escucha en un puerto TCP',
  }),
  'demo.few-listeners': entry<Texts<'count' | 'nodes'>>({
    en: ({ count, nodes }) => `only ${count} of ${nodes} nodes listen`,
    es: ({ count, nodes }) => `solo escuchan ${count} de ${nodes} nodos`,
  }),
  'demo.command-failed': entry({
    en: () => 'a start command failed',
    es: () => 'falló un comando de arranque',
  }),
  'demo.confined': entry({
    en: () => 'Start commands have no network, display or Docker. Install packages first, or pass --build',
    es: () =>
      'Los comandos de arranque no tienen red, pantalla ni Docker. Instala antes los paquetes, o usa --build',
  }),
  'demo.exit-code': entry<Texts<'code'>>({
    en: ({ code }) => `exit code ${code}`,
    es: ({ code }) => `código de salida ${code}`,
  }),
  'demo.renamed': entry<Texts<'name'>>({
    en: ({ name }) =>
      `a server renamed itself to ${name}, which hides its command. Describe one node with --run instead`,
    es: ({ name }) =>
      `un servidor cambió su nombre a ${name}, lo que oculta su comando. En su lugar, describe un nodo con --run`,
  }),
  'demo.made-file': entry<Texts<'file'>>({
    en: ({ file }) =>
      `the start commands made ${file}, which a node needs. Pass a command that makes it in the program's folder as --build`,
    es: ({ file }) =>
      `los comandos de arranque crearon ${file}, que un nodo necesita. Indica con --build un comando que lo cree en la carpeta del programa`,
  }),
  'demo.generated': entry<Texts<'names'>>({
    en: ({ names }) => `left out, since they cannot be the same in every request: ${names}`,
    es: ({ names }) => `se omiten, porque no pueden ser iguales en todas las solicitudes: ${names}`,
  }),
  'demo.sent-twice': entry<Texts<'word' | 'placeholder'>>({
    en: ({ word, placeholder }) =>
      `the client sent ${word} twice in one request, so the place of ${placeholder} is unclear. Demonstrate a key and a value that stand out, such as pear and 4711`,
    es: ({ word, placeholder }) =>
      `el cliente envió ${word} dos veces en una solicitud, así que no está claro dónde va ${placeholder}. Usa una clave y un valor inconfundibles, como pera y 4711`,
  }),
};
