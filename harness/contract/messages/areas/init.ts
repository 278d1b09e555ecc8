/** What `init` asks, and what its trial of a program finds. */
import { entry, type Texts } from '../message.ts';

export const initMessages = {
  'init.not-a-folder': entry<Texts<'folder'>>({
    en: ({ folder }) => `${folder} is not a folder`,
    es: ({ folder }) => `${folder} no es una carpeta`,
  }),
  'init.exists-with-adapter': entry<Texts<'file'>>({
    en: ({ file }) =>
      `${file} exists already. With --force alone, init tries it through its adapter or protocol, and adds what it learns. With --force and new commands, it replaces it`,
    es: ({ file }) =>
      `${file} ya existe. Con solo --force, init lo prueba a través de su adaptador o protocolo y añade lo que aprende. Con --force y comandos nuevos, lo reemplaza`,
  }),
  'init.exists': entry<Texts<'file'>>({
    en: ({ file }) => `${file} exists already. Use --force to replace it`,
    es: ({ file }) => `${file} ya existe. Usa --force para sustituirlo`,
  }),
  'init.interrupted': entry({
    en: () => 'interrupted; nothing was written',
    es: () => 'interrumpido; no se escribió nada',
  }),
  'init.stopping': entry({
    en: () => 'stopping',
    es: () => 'deteniendo',
  }),
  'init.trying': entry<Texts<'file'>>({
    en: ({ file }) => `writing ${file}, and trying a write, a read, and up to 30 s without each node`,
    es: ({ file }) => `creando ${file}, y probando una escritura, una lectura y hasta 30 s sin cada nodo`,
  }),
  'init.untested': entry<Texts<'file' | 'command'>>({
    en: ({ file, command }) =>
      `${file} is untested. Remove the cause and run init again, or edit it and run: ${command}`,
    es: ({ file, command }) =>
      `${file} queda sin probar. Corrige la causa y repite init, o edítalo y ejecuta: ${command}`,
  }),
  'init.responded': entry<Texts<'name'>>({
    en: ({ name }) => `${name} started, and responded to a write and a read`,
    es: ({ name }) => `${name} arrancó, y respondió a una escritura y a una lectura`,
  }),
  'init.next': entry<Texts<'command'>>({
    en: ({ command }) => `next  ${command}`,
    es: ({ command }) => `siguiente paso  ${command}`,
  }),
  'init.needs-commands': entry<Texts<'advice'>>({
    en: ({ advice }) => `there is no compose file, so init needs --start or --run.\n${advice}`,
    es: ({ advice }) => `no hay un archivo de Compose, así que init necesita --start o --run.\n${advice}`,
  }),
  'init.give-commands': entry<Texts<'command'>>({
    en: ({ command }) => `Give it the commands with which you start the nodes:\n${command}`,
    es: ({ command }) => `Indica los comandos con los que arrancas los nodos:\n${command}`,
  }),
  'init.check-commands': entry<Texts<'file' | 'command'>>({
    en: ({ file, command }) => `${file} suggests these commands. Check them, then run:\n${command}`,
    es: ({ file, command }) => `${file} sugiere estos comandos. Revísalos y ejecuta:\n${command}`,
  }),
  'init.ask-suggested': entry<Texts<'file' | 'steps'>>({
    en: ({ file, steps }) => `${file} suggests:\n${steps}\nRun these commands? (y/N)`,
    es: ({ file, steps }) => `${file} sugiere:\n${steps}\n¿Ejecutar estos comandos? (s/N)`,
  }),
  'init.ask-start': entry({
    en: () => 'Which commands start the nodes? One per line, then an empty line',
    es: () => '¿Qué comandos arrancan los nodos? Uno por línea, y al final una línea vacía',
  }),
  'init.ask-run': entry<Texts<'example'>>({
    en: ({ example }) => `Which command starts any one node? For example: ${example}`,
    es: ({ example }) => `¿Qué comando arranca un nodo cualquiera? Por ejemplo: ${example}`,
  }),
  'init.ask-build': entry({
    en: () => 'Which command builds the program? (Enter for none)',
    es: () => '¿Qué comando compila el programa? (Intro si no hace falta)',
  }),
  'init.ask-client': entry({
    en: () => 'Which commands write a key, then read it? (Enter to let init search)',
    es: () => '¿Qué comandos escriben una clave y luego la leen? (Intro para que init los busque)',
  }),
  'init.ask-promise': entry({
    en: () => 'What does the program promise? (Enter to let init choose)',
    es: () => '¿Qué promete el programa? (Intro para que init elija)',
  }),
  'init.ask-again': entry<Texts<'max'>>({
    en: ({ max }) => `Type a name, or a number from 1 to ${max}`,
    es: ({ max }) => `Escribe un nombre, o un número del 1 al ${max}`,
  }),
  'init.not-tried': entry<Texts<'why'>>({
    en: ({ why }) =>
      `the program was not tried, because only namespaces keep it from other hosts, and ${why}`,
    es: ({ why }) =>
      `no se probó el programa, porque solo los espacios de nombres lo aíslan de otros hosts, y ${why}`,
  }),
  'init.unconfined': entry<Texts<'why'>>({
    en: ({ why }) => `the trial could reach other hosts, because ${why}`,
    es: ({ why }) => `la prueba tenía acceso a otros hosts, porque ${why}`,
  }),
  'init.logs': entry<Texts<'folder'>>({
    en: ({ folder }) => `the logs of the trial are in ${folder}`,
    es: ({ folder }) => `los registros de la prueba están en ${folder}`,
  }),
  'init.run-steps': entry({
    en: () =>
      'init does not execute the RUN steps of a Dockerfile. Install what the program needs, or pass --build:',
    es: () =>
      'init no ejecuta los pasos RUN de un Dockerfile. Instala lo que necesite el programa, o usa --build:',
  }),
  'init.built-in': entry<Texts<'route' | 'api'>>({
    en: ({ route, api }) => `the program responds to ${route}, as in the built-in API ${api}`,
    es: ({ route, api }) => `el programa responde a ${route}, como en la API incluida ${api}`,
  }),
  'init.unfinished-api': entry<Texts<'route' | 'api'>>({
    en: ({ route, api }) =>
      `the program has ${route} of the built-in API ${api}, but nothing that was sent to it could be read back. If clients should use that route, make it work and run init again with --force`,
    es: ({ route, api }) =>
      `el programa tiene la ruta ${route} de la API incluida ${api}, pero no se pudo leer nada de lo que se le envió. Si los clientes deben usarla, haz que funcione y repite init con --force`,
  }),
  'init.kv-proto': entry({
    en: () => 'the program speaks gRPC, and was tried with the service of kv.proto',
    es: () => 'el programa habla gRPC, y se probó con el servicio de kv.proto',
  }),
  'init.own-proto': entry<Texts<'proto'>>({
    en: ({ proto }) => `the program speaks gRPC, as in ${proto}`,
    es: ({ proto }) => `el programa habla gRPC, según ${proto}`,
  }),
  'init.no-method': entry({
    en: () => 'the program speaks gRPC, but none of its methods was seen to write a key and a value:',
    es: () =>
      'el programa habla gRPC, pero no se vio que ninguno de sus métodos escribiera una clave y un valor:',
  }),
  'init.write-failed': entry({
    en: () =>
      'the write failed at every node, so no written value could be read back. Among the writes tried:',
    es: () =>
      'la escritura falló en todos los nodos, así que no se pudo leer ningún valor. Algunas de las escrituras probadas:',
  }),
  'init.read-failed': entry({
    en: () =>
      'the read failed: a write was accepted, but no written value could be read back. The write, and the reads tried:',
    es: () =>
      'la lectura falló: se aceptó una escritura, pero no se pudo leer el valor. La escritura y las lecturas probadas:',
  }),
  'init.overwrite-failed': entry({
    en: () =>
      'a value was read back, but a second write to its key failed. Runs need one request that both creates and replaces a key: pass that with --client',
    es: () =>
      'se leyó un valor, pero falló una segunda escritura en su clave. Hace falta una misma solicitud que cree y reemplace una clave: indícala con --client',
  }),
  'init.printed': entry<Texts<'node' | 'line'>>({
    en: ({ node, line }) => `${node} printed: ${line}`,
    es: ({ node, line }) => `${node} imprimió: ${line}`,
  }),
  'init.other-ports': entry<Texts<'ports'>>({
    en: ({ ports }) => `the other ports did not work either: ${ports}`,
    es: ({ ports }) => `los demás puertos tampoco funcionaron: ${ports}`,
  }),
  'init.show-client': entry({
    en: () => 'if a write and a read work by hand, run init again and pass each with --client',
    es: () => 'si una escritura y una lectura funcionan a mano, repite init e indica cada una con --client',
  }),
  'init.fact': entry<Texts<'flag' | 'reply'>>({
    en: ({ flag, reply }) => `${flag}, for the reply ${reply}`,
    es: ({ flag, reply }) => `${flag}, para la respuesta ${reply}`,
  }),
  'init.unsure-fact': entry<Texts<'flag' | 'reply'>>({
    en: ({ flag, reply }) => `unsure: ${flag}, for the reply ${reply}`,
    es: ({ flag, reply }) => `dudoso: ${flag}, para la respuesta ${reply}`,
  }),
  'init.guessed-missing': entry<Texts<'flag' | 'reply'>>({
    en: ({ flag, reply }) => `a guess, which convicts only if you pass it: ${flag}, for the reply ${reply}`,
    es: ({ flag, reply }) =>
      `una suposición, que solo prueba una violación si la indicas: ${flag}, para la respuesta ${reply}`,
  }),
  'init.unsure': entry({
    en: () => 'written values were read back, but only you can say what the replies mean',
    es: () => 'se leyeron los valores escritos, pero solo tú puedes decir qué significan las respuestas',
  }),
  'init.state-facts': entry<Texts<'command'>>({
    en: ({ command }) => `Correct any pattern that would also match an error, then run: ${command}`,
    es: ({ command }) => `Corrige los patrones que también coincidirían con un error y ejecuta: ${command}`,
  }),
  'init.ask-fact': entry<Texts<'name' | 'pattern'>>({
    en: ({ name, pattern }) => `Which pattern is --${name}? It must match no error. (Enter for ${pattern})`,
    es: ({ name, pattern }) =>
      `¿Qué patrón es --${name}? No debe coincidir con ningún error. (Intro para ${pattern})`,
  }),
  'init.check-facts': entry<Texts<'doctor' | 'command'>>({
    en: ({ doctor, command }) =>
      `To see each reply, run: ${doctor}\nThen pass --written, --value or --missing to: ${command}`,
    es: ({ doctor, command }) =>
      `Para ver cada respuesta, ejecuta: ${doctor}\nLuego añade --written, --value o --missing a: ${command}`,
  }),
  'init.state-missing': entry<Texts<'exchange'>>({
    en: ({ exchange }) =>
      `a read of a missing key counts as failed, so a lost write may go unnoticed: ${exchange}. If this reply can only mean that the key is missing, pass it with --missing`,
    es: ({ exchange }) =>
      `leer una clave inexistente cuenta como un fallo, así que una escritura perdida puede pasar inadvertida: ${exchange}. Si esta respuesta solo puede significar que la clave no existe, indícala con --missing`,
  }),
  'init.facts-need-client': entry({
    en: () => '--written, --value and --missing need --client, or a manifest with "protocol"',
    es: () => '--written, --value y --missing necesitan --client, o un manifiesto con "protocol"',
  }),
  'init.see-adapters': entry<Texts<'file' | 'command'>>({
    en: ({ file, command }) =>
      `Correct the program or the commands, and run init again. Or write an adapter (harness/docs/adapters.md), name it as "client" in ${file}, and run: ${command}`,
    es: ({ file, command }) =>
      `Corrige el programa o los comandos y repite init. O escribe un adaptador (harness/docs/adapters.es.md), nómbralo como "client" en ${file} y ejecuta: ${command}`,
  }),
  'init.runs-client': entry<Texts<'rate'>>({
    en: ({ rate }) =>
      `the bytes of your client cannot be repeated, so runs start it for every operation, ${rate} times a second`,
    es: ({ rate }) =>
      `los bytes de tu cliente no se pueden repetir, así que se ejecuta en cada operación, ${rate} veces por segundo`,
  }),
  'init.paced': entry<Texts<'seconds'>>({
    en: ({ seconds }) =>
      `"startPauseSeconds" is ${seconds}: the nodes start one at a time, as they do by hand`,
    es: ({ seconds }) =>
      `"startPauseSeconds" es ${seconds}: los nodos arrancan de uno en uno, como cuando se hace a mano`,
  }),
  'init.check-adapter': entry<Texts<'file' | 'command'>>({
    en: ({ file, command }) =>
      `The command doctor DIR shows each reply. Correct the program or ${file}, then run: ${command}`,
    es: ({ file, command }) =>
      `El comando doctor DIR muestra cada respuesta. Corrige el programa o ${file} y ejecuta: ${command}`,
  }),
  'init.check-start': entry<Texts<'file' | 'command'>>({
    en: ({ file, command }) =>
      `Check the commands in ${file}. Correct them or the program, then run: ${command}`,
    es: ({ file, command }) =>
      `Revisa los comandos de ${file}. Corrígelos, o corrige el programa, y ejecuta: ${command}`,
  }),
  'init.adapter-missing': entry<Texts<'exchange'>>({
    en: ({ exchange }) =>
      `a read of a missing key counts as failed, so a lost write may go unnoticed: ${exchange}. If this reply can only mean that the key is missing, return null for it in the adapter`,
    es: ({ exchange }) =>
      `leer una clave inexistente cuenta como un fallo, así que una escritura perdida puede pasar inadvertida: ${exchange}. Si esta respuesta solo puede significar que la clave no existe, haz que el adaptador devuelva null`,
  }),
  'init.write': entry<Texts<'request'>>({
    en: ({ request }) => `write: ${request}`,
    es: ({ request }) => `escritura: ${request}`,
  }),
  'init.read': entry<Texts<'request'>>({
    en: ({ request }) => `read: ${request}`,
    es: ({ request }) => `lectura: ${request}`,
  }),
  'init.accepted': entry<Texts<'route' | 'status'>>({
    en: ({ route, status }) => `${route}; status ${status} counts as done`,
    es: ({ route, status }) => `${route}; el código ${status} cuenta como éxito`,
  }),
  'init.fixed-metadata': entry<Texts<'name'>>({
    en: ({ name }) =>
      `init sends "${name}" as a constant. If a read needs the one that the write returned, send it back in the adapter, or with "contexts" in "api"`,
    es: ({ name }) =>
      `init envía "${name}" como una constante. Si una lectura necesita el que devolvió la escritura, devuélvelo en el adaptador, o con "contexts" en "api"`,
  }),
  'init.null-metadata': entry<Texts<'name'>>({
    en: ({ name }) =>
      `clients always send "${name}": null. To test causal consistency, send it back with "contexts"`,
    es: ({ name }) =>
      `los clientes siempre envían "${name}": null. Para probar la consistencia causal, haz que lo devuelvan con "contexts"`,
  }),
  'init.refusals': entry({
    en: () =>
      'api.operations.cas.refusals lists the responses to a cas that did not match. Remove any that your program also sends for another reason.',
    es: () =>
      'api.operations.cas.refusals enumera las respuestas a un cas que no coincidió. Quita las que tu programa envíe también por otro motivo.',
  }),
  'init.unserved': entry<Texts<'kind' | 'exchange'>>({
    en: ({ kind, exchange }) => `"${kind}" is null, so runs leave it out: ${exchange}`,
    es: ({ kind, exchange }) => `"${kind}" es null, así que las ejecuciones lo omiten: ${exchange}`,
  }),
  'init.not-durable': entry({
    en: () => '"durable" is false: the value was gone after all nodes were killed',
    es: () => '"durable" es false: el valor se perdió al matar todos los nodos',
  }),
  'init.durability-untold': entry<Texts<'why'>>({
    en: ({ why }) =>
      `could not tell whether the data survives a crash: ${why}\n  Runs kill nodes, and cannot pass unless they come back. A port that is still in use needs SO_REUSEADDR. If the data is in memory, set "durable": false, and runs look for other bugs`,
    es: ({ why }) =>
      `no se pudo saber si los datos sobreviven a una caída: ${why}\n  Las ejecuciones matan nodos, y no pueden salir bien si no vuelven. Un puerto que sigue ocupado necesita SO_REUSEADDR. Si los datos están en memoria, pon "durable": false, y se buscarán otros errores`,
  }),
  'init.never-served': entry({
    en: () => 'the nodes did not serve after they had been killed and restarted',
    es: () => 'los nodos no atendieron solicitudes después de matarlos y reiniciarlos',
  }),
  'init.no-sample': entry({
    en: () => 'no update showed before the restart',
    es: () => 'no se vio ningún cambio antes del reinicio',
  }),
  'init.forgets-setup': entry({
    en: () =>
      '"durable" is false, so runs kill no node: after a restart, writes no longer spread, and setup runs only once. To test crashes, let the nodes join through their own flags or files',
    es: () =>
      '"durable" es false, así que no se mata ningún nodo: tras un reinicio las escrituras dejaron de propagarse, y setup se ejecuta solo una vez. Para probar caídas, haz que los nodos se unan con sus propias opciones o archivos',
  }),
  'init.slow': entry<Texts<'timeoutMs' | 'ms'>>({
    en: ({ timeoutMs, ms }) => `"timeoutMs" is ${timeoutMs}: a request took ${ms} ms`,
    es: ({ timeoutMs, ms }) => `"timeoutMs" es ${timeoutMs}: una solicitud tardó ${ms} ms`,
  }),
  'init.takes-over': entry({
    en: () => '"failover" is highest-log: another node accepted writes while the leader was cut off',
    es: () => '"failover" es highest-log: otro nodo aceptó escrituras mientras el líder estaba aislado',
  }),
  'init.fixed-leader': entry<{ seconds: number }>({
    en: ({ seconds }) => `"failover" is none: no other node accepted a write in ${seconds} s without n1`,
    es: ({ seconds }) => `"failover" es none: ningún otro nodo aceptó una escritura en ${seconds} s sin n1`,
  }),
  'init.takeover-untold': entry<Texts<'node'>>({
    en: ({ node }) =>
      `could not tell whether another node replaces ${node}: without it, the others responded to nothing`,
    es: ({ node }) =>
      `no se pudo saber si otro nodo sustituye a ${node}: sin él, los demás no respondieron a nada`,
  }),
  'init.opens-port': entry<Texts<'node' | 'heir'>>({
    en: ({ node, heir }) =>
      `${heir} took over by opening the port of ${node}. Runs cannot follow it there, so they do not test this failover. They can if it serves clients on its own port`,
    es: ({ node, heir }) =>
      `${heir} tomó el relevo abriendo el puerto de ${node}. Las ejecuciones no pueden seguirlo ahí, así que no prueban este cambio de líder. Sí pueden si atiende a los clientes en su propio puerto`,
  }),
  'init.serves-without-each': entry({
    en: () => 'each node was cut off in turn, and the others soon accepted a write',
    es: () => 'se aisló cada nodo por turnos, y los demás aceptaron pronto una escritura',
  }),
  'init.node-needed': entry<{ node: string; seconds: number }>({
    en: ({ node, seconds }) => `no write was accepted in ${seconds} s without ${node}`,
    es: ({ node, seconds }) => `no se aceptó ninguna escritura en ${seconds} s sin ${node}`,
  }),
  'init.slow-takeover': entry<{ seconds: number }>({
    en: ({ seconds }) =>
      `"failoverSeconds" is ${seconds}: without one node, the others needed that long to accept a write. Runs last longer, so that faults outlast it`,
    es: ({ seconds }) =>
      `"failoverSeconds" es ${seconds}: sin uno de los nodos, los demás tardaron eso en aceptar una escritura. Las ejecuciones se alargan para que los fallos duren más`,
  }),
  'init.missed': entry<Texts<'nodes'>>({
    en: ({ nodes }) =>
      `a write reached ${nodes} only when it was repeated, so a run may find that replicas diverge`,
    es: ({ nodes }) =>
      `una escritura solo llegó a ${nodes} al repetirla, así que una ejecución puede encontrar réplicas que divergen`,
  }),
  'init.check-peers': entry<Texts<'apart'>>({
    en: ({ apart }) => `${apart}. Check how the command passes the peers`,
    es: ({ apart }) => `${apart}. Revisa cómo indica el comando los demás nodos`,
  }),
  'init.needs-join': entry<Texts<'apart'>>({
    en: ({ apart }) => `${apart}. The nodes may need a request that joins them: pass it as a further --start`,
    es: ({ apart }) =>
      `${apart}. Puede que los nodos necesiten una solicitud que los una: indícala con otro --start`,
  }),
  'init.unclear-missing': entry<Texts<'exchange'>>({
    en: ({ exchange }) =>
      `a read of a missing key counts as failed, so a lost write may go unnoticed: ${exchange}. Respond with 404 or a null value, or describe this response in the read's "answers": {"nothing": …}`,
    es: ({ exchange }) =>
      `leer una clave inexistente cuenta como un fallo, así que una escritura perdida puede pasar inadvertida: ${exchange}. Responde con 404 o con un valor nulo, o describe esta respuesta en la lectura con "answers": {"nothing": …}`,
  }),
  'init.learnt-missing': entry<Texts<'exchange'>>({
    en: ({ exchange }) =>
      `this response means that the key is missing: ${exchange}. If a read that fails can get it too, remove "nothing" from the read's "answers"`,
    es: ({ exchange }) =>
      `esta respuesta significa que la clave no existe: ${exchange}. Si una lectura fallida también puede recibirla, quita "nothing" de "answers" en la lectura`,
  }),
  'init.never-reached': entry<Texts<'nodes'>>({
    en: ({ nodes }) => `a written value never reached ${nodes}`,
    es: ({ nodes }) => `un valor escrito nunca llegó a ${nodes}`,
  }),
  'init.no-traffic': entry({
    en: () => 'no node ever connected to another',
    es: () => 'ningún nodo llegó a conectarse con otro',
  }),
  'init.through-proxy': entry({
    en: () => 'through the proxy',
    es: () => 'a través del proxy',
  }),
  'init.at-first': entry({
    en: () => 'at n1, the only node that served clients',
    es: () => 'en n1, el único nodo que atendió a los clientes',
  }),
  'init.at-every-node': entry({
    en: () => 'at every node',
    es: () => 'en todos los nodos',
  }),
  'init.fresh-claim': entry<Texts<'model' | 'readers'>>({
    en: ({ model, readers }) =>
      `"model" is ${model}. Reads are made ${readers}, and none may be stale: a node that lags must forward or reject them. Runs check:`,
    es: ({ model, readers }) =>
      `"model" es ${model}. Las lecturas se hacen ${readers}, y ninguna puede ser obsoleta: un nodo rezagado debe reenviarlas o rechazarlas. Se comprueba:`,
  }),
  'init.stale-claim': entry<Texts<'model' | 'readers'>>({
    en: ({ model, readers }) =>
      `"model" is ${model}. Reads are made ${readers}, and may be stale. Runs check:`,
    es: ({ model, readers }) =>
      `"model" es ${model}. Las lecturas se hacen ${readers}, y pueden ser obsoletas. Se comprueba:`,
  }),
  'init.claim-less': entry({
    en: () => 'to claim less, pass --model',
    es: () => 'para prometer menos, usa --model',
  }),
  'init.claim-more': entry<Texts<'readers'>>({
    en: ({ readers }) =>
      `if your program promises more for reads ${readers}, run init again with --force and:`,
    es: ({ readers }) =>
      `si tu programa promete más para las lecturas ${readers}, repite init con --force y:`,
  }),
  'init.claim-weakened': entry<Texts<'model' | 'readers'>>({
    en: ({ model, readers }) =>
      `"options" in submission.json claim less than ${model} usually does. If your program promises it all for reads ${readers}, run init again with --force and:`,
    es: ({ model, readers }) =>
      `"options" en submission.json promete menos de lo habitual en ${model}. Si tu programa lo promete todo para las lecturas ${readers}, repite init con --force y:`,
  }),
  'init.not-simulated': entry<Texts<'what'>>({
    en: ({ what }) => `test it with jepsen or grade: sim does not support ${what}`,
    es: ({ what }) => `pruébalo con jepsen o grade: sim no admite ${what}`,
  }),
  'init.own-client': entry({
    en: () => "an adapter that runs the program's own client",
    es: () => 'un adaptador que ejecuta el cliente del propio programa',
  }),
  'init.gunicorn': entry({
    en: () => 'gunicorn, which forks',
    es: () => 'gunicorn, que crea procesos hijos',
  }),
};
