/** Findings that do not affect a verdict. */
import { entry, type Texts } from '../message.ts';

export const warningMessages = {
  'late-write': entry({
    en: () => 'an acknowledged write could not be read at once, so the test waited for it',
    es: () => 'una escritura confirmada no se pudo leer de inmediato, así que la prueba la esperó',
  }),
  'fillers-left-out': entry({
    en: () => 'some updates of this test were left out, because the program failed one or was too slow',
    es: () =>
      'se omitieron algunas actualizaciones de esta prueba, porque el programa falló en una o fue demasiado lento',
  }),
  'sweep-stopped': entry<Texts<'swept' | 'total'>>({
    en: ({ swept, total }) =>
      `the test stopped early: it tried only ${swept} of ${total} injection points in the operation`,
    es: ({ swept, total }) =>
      `la prueba terminó antes de tiempo: solo probó ${swept} de los ${total} puntos de inyección de la operación`,
  }),
  'final-reads-timed-out': entry({
    en: () => 'the final reads timed out',
    es: () => 'se agotó el tiempo de las lecturas finales',
  }),
  'claim-not-checked': entry<Texts<'guarantees'>>({
    en: ({ guarantees }) =>
      `the claim (${guarantees}) was not checked: it applies only to clients that stay on one node, and these clients moved`,
    es: ({ guarantees }) =>
      `no se comprobó lo declarado (${guarantees}): solo vale para clientes que permanecen en un nodo, y estos clientes cambiaron de nodo`,
  }),
  'claim-excused': entry<Texts<'excused'>>({
    en: ({ excused }) =>
      `violating ${excused} does not break the system's claim: it applies only to clients that stay on one node, and these clients moved`,
    es: ({ excused }) =>
      `incumplir ${excused} no contradice lo que declara el sistema: solo vale para clientes que permanecen en un nodo, y estos clientes cambiaron de nodo`,
  }),
  once: entry({
    en: () => 'once',
    es: () => 'una vez',
  }),
  'fault-ineffective': entry<Texts<'fault' | 'times'>>({
    en: ({ fault, times }) => `the fault ${fault} had no effect, although it was injected ${times}`,
    es: ({ fault, times }) => `el fallo ${fault} no tuvo efecto, aunque se inyectó ${times}`,
  }),
  'fault-never-injected': entry<Texts<'fault' | 'detail'>>({
    en: ({ fault, detail }) => `the fault ${fault} was never injected${detail}`,
    es: ({ fault, detail }) => `el fallo ${fault} nunca se inyectó${detail}`,
  }),
  'leader-never-hit': entry({
    en: () => 'no fault ever hit the leader',
    es: () => 'ningún fallo alcanzó al líder',
  }),
  'members-not-restored': entry({
    en: () => 'the original membership could not be restored',
    es: () => 'no se pudieron restaurar los miembros originales',
  }),
  'silent-after-heal': entry<Texts<'nodes'>>({
    en: ({ nodes }) => `no response after the faults were healed: ${nodes}`,
    es: ({ nodes }) => `sin respuesta después de reparar los fallos: ${nodes}`,
  }),
  'each-node-tried': entry({
    en: () => 'the leader was unknown, so the test tried each node in its place',
    es: () => 'no se conocía al líder, así que la prueba probó cada nodo en su lugar',
  }),
  'leader-unknown': entry({
    en: () => 'the leader was unknown, so the faults may have missed it',
    es: () => 'no se conocía al líder, así que los fallos pueden no haberlo alcanzado',
  }),
  'single-node': entry({
    en: () =>
      'no replicas were compared, because the cluster has one node. Convergence means only that its responses stopped changing',
    es: () =>
      'no se compararon réplicas, porque el clúster tiene un solo nodo. La convergencia solo significa que sus respuestas dejaron de cambiar',
  }),
  'replicas-hidden': entry({
    en: () =>
      'convergence was not tested: the replicas could not be read directly, and were not compared through the proxy. That takes a run that leaves the faults and their timing to Ordeal, and a proxy that serves without each node',
    es: () =>
      'no se probó la convergencia: las réplicas no se pudieron leer directamente ni se compararon a través del proxy. Para eso hace falta una ejecución que deje a Ordeal elegir los fallos y su duración, y un proxy que responda sin cada nodo',
  }),
  'convergence-hidden': entry({
    en: () => 'no two replicas were compared, because the proxy hides them',
    es: () => 'no se compararon dos réplicas, porque el proxy las oculta',
  }),
  'some-replicas-hidden': entry<Texts<'hidden'>>({
    en: ({ hidden }) => `some replicas were not compared, because they could not be read directly: ${hidden}`,
    es: ({ hidden }) =>
      `algunas réplicas no se compararon, porque no se pudieron leer directamente: ${hidden}`,
  }),
  'node-exited': entry<Texts<'node' | 'why'>>({
    en: ({ node, why }) => `node ${node} exited on its own: ${why}`,
    es: ({ node, why }) => `el nodo ${node} se detuvo por sí solo: ${why}`,
  }),
  'restart-failed': entry<Texts<'problem'>>({
    en: ({ problem }) => `a restart failed: ${problem}`,
    es: ({ problem }) => `falló un reinicio: ${problem}`,
  }),
  'fault-failed': entry<Texts<'problem'>>({
    en: ({ problem }) => `a fault could not be injected: ${problem}`,
    es: ({ problem }) => `no se pudo inyectar un fallo: ${problem}`,
  }),
  times: entry<Texts<'count'>>({
    en: ({ count }) => `${count} times`,
    es: ({ count }) => `${count} veces`,
  }),
  'uncaught-exception': entry<Texts<'error' | 'place'>>({
    en: ({ error, place }) =>
      `an uncaught ${error}${place === '' ? '' : ` at ${place}`} ended a thread or a callback of a node`,
    es: ({ error, place }) =>
      `un ${error} sin capturar${place === '' ? '' : ` en ${place}`} terminó un hilo o un callback de un nodo`,
  }),
  'node-printed': entry<Texts<'node' | 'output'>>({
    en: ({ node, output }) => `${node} printed: ${output}`,
    es: ({ node, output }) => `${node} escribió: ${output}`,
  }),
  'ended-with': entry<Texts<'failed' | 'count' | 'why'>>({
    en: ({ failed, count, why }) => `${failed} of ${count} ended with: ${why}`,
    es: ({ failed, count, why }) => `${failed} de ${count} acabaron con: ${why}`,
  }),
  'raise-timeout': entry({
    en: () => '. If the operation needs more time, raise timeoutMs',
    es: () => '. Si la operación necesita más tiempo, aumenta timeoutMs',
  }),
  'never-succeeded': entry<Texts<'operation' | 'why' | 'advice'>>({
    en: ({ operation, why, advice }) => `no ${operation} ever succeeded; ${why}${advice}`,
    es: ({ operation, why, advice }) => `ninguna operación ${operation} tuvo éxito; ${why}${advice}`,
  }),
  'only-200': entry<Texts<'status'>>({
    en: ({ status }) =>
      `HTTP ${status}; only 200 counts as success, unless "statuses" in submission.json says otherwise`,
    es: ({ status }) =>
      `HTTP ${status}; solo 200 cuenta como éxito, salvo que "statuses" en submission.json indique otra cosa`,
  }),
  'discarded-responses': entry<Texts<'count' | 'responses' | 'index' | 'error'>>({
    en: ({ count, responses, index, error }) =>
      `${count} of ${responses} (for a program, see doctor DIR). The first is op ${index}: ${error}`,
    es: ({ count, responses, index, error }) =>
      `${count} de ${responses} (con un programa, usa doctor DIR). La primera es la op. ${index}: ${error}`,
  }),
  'some-discarded': entry<Texts<'responses'>>({
    en: ({ responses }) => `some of ${responses}. The jepsen command quotes such responses`,
    es: ({ responses }) => `algunas de ${responses}. El comando jepsen cita esas respuestas`,
  }),
  'unknown-replies': entry<Texts<'count' | 'f' | 'replies' | 'where'>>({
    en: ({ count, f, replies, where }) =>
      `the adapter did not know ${count} of the replies to ${f}, so they went unchecked: ${replies}${where}`,
    es: ({ count, f, replies, where }) =>
      `el adaptador no reconoció ${count} de las respuestas a ${f}, así que no se comprobaron: ${replies}${where}`,
  }),
  'patterns-at': entry<Texts<'file' | 'line'>>({
    en: ({ file, line }) => `. Add their patterns at ${file}:${line}; those of errors belong in "refused"`,
    es: ({ file, line }) => `. Añade sus patrones en ${file}:${line}; los de errores van en "refused"`,
  }),
  'errors-of-kind': entry<Texts<'f' | 'count' | 'attempts' | 'index' | 'error'>>({
    en: ({ f, count, attempts, index, error }) =>
      `${f} ended in an error ${count} times in ${attempts} while no fault was active. The first is op ${index}: ${error}`,
    es: ({ f, count, attempts, index, error }) =>
      `${f} terminó con un error ${count} veces de ${attempts} sin que hubiera ningún fallo activo. La primera es la op. ${index}: ${error}`,
  }),
  'errors-on-key': entry<Texts<'key' | 'f' | 'count' | 'attempts' | 'index' | 'error'>>({
    en: ({ key, f, count, attempts, index, error }) =>
      `operations on key ${key} (${f}) ended in an error ${count} times in ${attempts} while no fault was active. The first is op ${index}: ${error}`,
    es: ({ key, f, count, attempts, index, error }) =>
      `las operaciones sobre la clave ${key} (${f}) terminaron con un error ${count} veces de ${attempts} sin que hubiera ningún fallo activo. La primera es la op. ${index}: ${error}`,
  }),
  'unchecked-responses': entry<Texts<'f'>>({
    en: ({ f }) => `the responses to ${f} had a success status but no usable result, and went unchecked`,
    es: ({ f }) =>
      `las respuestas a ${f} tenían un estado de éxito, pero ningún resultado utilizable, y no se comprobaron`,
  }),
  'links-unaffected': entry<Texts<'faults'>>({
    en: ({ faults }) => `the network faults (${faults}) never affected a message between nodes`,
    es: ({ faults }) => `los fallos de red (${faults}) nunca afectaron a un mensaje entre nodos`,
  }),
  'only-given-addresses': entry<Texts<'faults'>>({
    en: ({ faults }) =>
      `the network faults (${faults}) reached only the addresses that Ordeal gave the nodes, and it could not tell whether they use others too. On Linux, --network netns reaches all of them`,
    es: ({ faults }) =>
      `los fallos de red (${faults}) solo afectaron a las direcciones que Ordeal dio a los nodos, y no pudo saber si usan también otras. En Linux, --network netns las abarca todas`,
  }),
  'ended-at-bypass': entry({
    en: () => 'the run ended early, because connections reached the nodes around the links',
    es: () =>
      'la ejecución terminó antes de tiempo, porque llegaron conexiones a los nodos sin pasar por los enlaces',
  }),
  'moved-to-namespaces': entry({
    en: () =>
      'connections reached the nodes around the links, so the run was started again with --network netns',
    es: () =>
      'llegaron conexiones a los nodos sin pasar por los enlaces, así que la ejecución se reinició con --network netns',
  }),
  'moved-back-to-links': entry({
    en: () => 'the program did not work with --network netns, so the run was started again without it',
    es: () => 'el programa no funcionó con --network netns, así que la ejecución se reinició sin esa opción',
  }),
  'or-netns': entry({
    en: () => ', or use --network netns',
    es: () => ', o usa --network netns',
  }),
  'peers-not-given': entry<Texts<'name' | 'detail'>>({
    en: ({ name, detail }) =>
      `no network faults were injected, because ${name} is not given the addresses of its peers. Pass {peerPorts}, {peerUrls} or {peers} in "run"${detail}`,
    es: ({ name, detail }) =>
      `no se inyectaron fallos de red, porque ${name} no recibe las direcciones de los otros nodos. Pasa {peerPorts}, {peerUrls} o {peers} en "run"${detail}`,
  }),
  'shared-folder': entry({
    en: () => 'the nodes share one folder, so network faults did not affect what they exchange through files',
    es: () =>
      'los nodos comparten una carpeta, así que los fallos de red no afectaron a lo que intercambian mediante archivos',
  }),
  'not-durable': entry<Texts<'name' | 'faults'>>({
    en: ({ name, faults }) =>
      `${name} declares that it loses its data in a crash (durable: false), but the faults of this run include ${faults}`,
    es: ({ name, faults }) =>
      `${name} declara que pierde sus datos al caer (durable: false), pero los fallos de esta ejecución incluyen ${faults}`,
  }),
  'syncs-untested': entry({
    en: () =>
      'syncs were not tested. To test them by power losses, set "survivesPowerLoss": true in submission.json',
    es: () =>
      'no se probó la sincronización con el disco. Para probarla con cortes de corriente, pon "survivesPowerLoss": true en submission.json',
  }),
  'power-loss-left-out': entry<Texts<'why'>>({
    en: ({ why }) => `the program claims to survive power loss, but this run had none: ${why}`,
    es: ({ why }) =>
      `el programa declara que sobrevive a un corte de corriente, pero esta ejecución no tuvo ninguno: ${why}`,
  }),
  'syncs-left-out': entry({
    en: () => 'syncs were not tested, because the faults did not include disk',
    es: () => 'no se probó la sincronización con el disco, porque los fallos no incluían disk',
  }),
  'cluster-never-formed': entry({
    en: () => 'The cluster never formed, or does not replicate',
    es: () => 'El clúster nunca se formó, o no replica',
  }),
  'absent-nodes': entry<Texts<'nodes'>>({
    en: ({ nodes }) =>
      `Before any fault, ${nodes} took no part in the writes that were acknowledged elsewhere.`,
    es: ({ nodes }) =>
      `Antes de cualquier fallo, las escrituras confirmadas en otros nodos se hicieron sin ${nodes}.`,
  }),
  'absent-nodes-fix': entry({
    en: () =>
      "look in the nodes' logs for a refused request to join. If it came too early, retry it, or give your start commands to ordeal init --start, which finds the pause that they need. If all have joined, check that they receive and apply the writes",
    es: () =>
      'busca en los registros de los nodos una solicitud de unión rechazada. Si llegó demasiado pronto, reinténtala o pasa tus comandos de arranque a ordeal init --start, que encuentra la pausa necesaria. Si todos se unieron, comprueba que reciben y aplican las escrituras',
  }),
  'memory-by-design': entry({
    en: () =>
      'If the data is meant to be in memory, set "durable": false in submission.json: runs then kill no node, and look for other bugs',
    es: () =>
      'Si los datos deben estar solo en memoria, pon "durable": false en submission.json: así no se mata ningún nodo, y se buscan otros errores',
  }),
  'also-stalled': entry<Texts<'explanation'>>({
    en: ({ explanation }) => `the system also stalled: ${explanation}`,
    es: ({ explanation }) => `además, el sistema se estancó: ${explanation}`,
  }),
  'run-interrupted': entry({
    en: () => 'interrupted: the run ended early, and only the history so far was checked',
    es: () =>
      'interrumpida: la ejecución terminó antes de tiempo, y solo se comprobó el historial hasta ese momento',
  }),
  'faults-ended-at-violation': entry<{ seconds: number }>({
    en: ({ seconds }) =>
      `the run ended soon after its first violation; with --time-limit ${seconds}, it goes on`,
    es: ({ seconds }) =>
      `la ejecución terminó poco después de su primera violación; con --time-limit ${seconds}, continúa`,
  }),
  'violation-withdrawn': entry({
    en: () =>
      'the run ended early at a violation that the final check did not confirm. Repeat it with --time-limit',
    es: () =>
      'la ejecución terminó antes por una violación que la comprobación final no confirmó. Repítela con --time-limit',
  }),
  'ended-at-violation': entry({
    en: () => 'the run already had a violation, so it stopped waiting for the cluster to recover',
    es: () => 'la ejecución ya tenía una violación, así que dejó de esperar a que el clúster se recuperara',
  }),
  'state-also-violates': entry<Texts<'kind' | 'explanation'>>({
    en: ({ kind, explanation }) => `the nodes' state also violates ${kind}: ${explanation}`,
    es: ({ kind, explanation }) => `el estado de los nodos también incumple ${kind}: ${explanation}`,
  }),
  'failure-under-skew': entry<Texts<'explanation'>>({
    en: ({ explanation }) =>
      `${explanation}\nThis run skews clocks, so that is a violation only if the program survives skew. To state that, set "survivesClockSkew": true in submission.json`,
    es: ({ explanation }) =>
      `${explanation}\nEsta ejecución desfasa los relojes, así que solo es una violación si el programa tolera el desfase. Para declararlo, pon "survivesClockSkew": true en submission.json`,
  }),
  'unclaimed-fault': entry<Texts<'model' | 'fault'>>({
    en: ({ model, fault }) => `with these options, ${model} does not claim to survive ${fault} faults`,
    es: ({ model, fault }) => `con estas opciones, ${model} no declara tolerar fallos ${fault}`,
  }),
};
