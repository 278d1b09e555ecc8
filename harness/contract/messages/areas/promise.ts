/** The search of a statement: how a promise was broken, and the steps that led there. */
import { entry, type Texts } from '../message.ts';

type Seconds = { seconds: number };
type RequestParts = Texts<'f' | 'value' | 'key' | 'node'> & {
  level: string | null;
  omits: string | null;
  isOfLog: boolean;
};

export const promiseMessages = {
  'promise.meaning': entry({
    en: () => "every request keeps the promises of the assignment's statement",
    es: () => 'cada solicitud cumple las promesas del enunciado',
  }),
  'promise.headline': entry({
    en: () => 'A run broke a promise of the statement',
    es: () => 'Una ejecución incumplió una promesa del enunciado',
  }),
  'promise.request': entry<RequestParts>({
    en: ({ f, value, key, node, level, omits, isOfLog }) => {
      const what =
        { write: `write of ${value} to "${key}"`, add: `increment by ${value}` }[f] ?? `read of "${key}"`;
      const option = omits === null ? level && ` (level ${level})` : ` (without "${omits}")`;
      return `${what} ${isOfLog ? 'in the log of' : 'at'} ${node}${option ?? ''}`;
    },
    es: ({ f, value, key, node, level, omits, isOfLog }) => {
      const what =
        { write: `escritura de ${value} en "${key}"`, add: `suma de ${value}` }[f] ?? `lectura de "${key}"`;
      const option = omits === null ? level && ` (nivel ${level})` : ` (sin "${omits}")`;
      return `${what} ${isOfLog ? 'en el log de' : 'en'} ${node}${option ?? ''}`;
    },
  }),
  'promise.broken': entry<Texts<'request' | 'what'>>({
    en: ({ request, what }) => `the ${request} ${what}`,
    es: ({ request, what }) => `la ${request} ${what}`,
  }),
  'promise.unanswered': entry<Seconds>({
    en: ({ seconds }) => `got no response within ${seconds} s`,
    es: ({ seconds }) => `no obtuvo respuesta en ${seconds} s`,
  }),
  'promise.unserved': entry<Texts<'end' | 'nodes'> & { needed: number }>({
    en: ({ end, needed, nodes }) =>
      `${end}, although it needs only ${needed} of the nodes, and could use ${nodes}`,
    es: ({ end, needed, nodes }) =>
      `${end}, aunque solo necesita ${needed} de los nodos y podía usar ${nodes}`,
  }),
  'promise.not-recovered': entry<Texts<'end' | 'nodes'> & Seconds>({
    en: ({ end, seconds, nodes }) =>
      `${end} after ${seconds} s of attempts, all with ${nodes} up and connected`,
    es: ({ end, seconds, nodes }) =>
      `${end} tras ${seconds} s de intentos, todos con ${nodes} en marcha y con conexión`,
  }),
  'promise.not-refused': entry<{ needed: number; reached: number }>({
    en: ({ needed, reached }) =>
      `succeeded, although it needs ${needed} nodes and only ${reached} could take part`,
    es: ({ needed, reached }) =>
      `tuvo éxito, aunque necesita ${needed} nodos y solo podía contar con ${reached}`,
  }),
  'promise.unwritten': entry<Texts<'value'>>({
    en: ({ value }) => `returned ${value}, which no client had written to that key`,
    es: ({ value }) => `devolvió ${value}, que ningún cliente había escrito en esa clave`,
  }),
  'promise.too-high': entry<Texts<'value'> & { sum: number }>({
    en: ({ value, sum }) => `returned ${value}, although all increments add up to ${sum}`,
    es: ({ value, sum }) => `devolvió ${value}, aunque todos los incrementos suman ${sum}`,
  }),
  'promise.too-low': entry<Texts<'value' | 'why'> & { sum: number }>({
    en: ({ value, sum, why }) =>
      `returned ${value}, although increments of ${sum} in all had been acknowledged${why}`,
    es: ({ value, sum, why }) =>
      `devolvió ${value}, aunque se habían confirmado incrementos por un total de ${sum}${why}`,
  }),
  'promise.outdated': entry<Texts<'value' | 'write' | 'why'>>({
    en: ({ value, write, why }) =>
      `returned ${value}, although the ${write} is newer and had been acknowledged${why}`,
    es: ({ value, write, why }) =>
      `devolvió ${value}, aunque la ${write} es más reciente y se había confirmado${why}`,
  }),
  'promise.at-same-node': entry({ en: () => ' by the same node', es: () => ' en el mismo nodo' }),
  'promise.quorums-meet': entry({
    en: () => '. Their quorums have a node in common',
    es: () => '. Sus quórums tienen un nodo en común',
  }),
  'promise.too-few-copies': entry<Texts<'nodes'>>({
    en: ({ nodes }) => `. Too few nodes have it, since it is missing at ${nodes}`,
    es: ({ nodes }) => `. La tienen muy pocos nodos, pues falta en ${nodes}`,
  }),
  'promise.had-time': entry<{ node: string | null } & Seconds>({
    en: ({ node, seconds }) =>
      `. Since then, ${node ?? 'every node'} had had a connection for ${seconds} s to catch up`,
    es: ({ node, seconds }) =>
      `. Desde entonces, ${node ?? 'cada nodo'} tuvo ${seconds} s de conexión para ponerse al día`,
  }),
  'promise.went-back': entry<Texts<'value' | 'earlier' | 'node'>>({
    en: ({ value, earlier, node }) =>
      `returned ${value}, although ${node} had already shown the newer ${earlier}`,
    es: ({ value, earlier, node }) =>
      `devolvió ${value}, aunque ${node} ya había mostrado ${earlier}, que es más reciente`,
  }),
  'promise.not-repaired': entry<Texts<'value' | 'newer' | 'read' | 'node'> & Seconds>({
    en: ({ value, newer, read, node, seconds }) =>
      `returned ${value}. Over ${seconds} s earlier, the ${read} had used the copy of ${node}, and returned the newer ${newer}`,
    es: ({ value, newer, read, node, seconds }) =>
      `devolvió ${value}. Más de ${seconds} s antes, la ${read} había usado la copia de ${node} y devuelto ${newer}, que es más reciente`,
  }),
  'promise.differs': entry<Texts<'value' | 'other' | 'read'> & Seconds>({
    en: ({ value, other, read, seconds }) =>
      `returned ${value}, and the ${read} returned ${other}, although all nodes had been connected for ${seconds} s since the last update`,
    es: ({ value, other, read, seconds }) =>
      `devolvió ${value}, y la ${read} devolvió ${other}, aunque todos los nodos estuvieron conectados ${seconds} s desde la última actualización`,
  }),
  'promise.not-logged': entry<Texts<'node' | 'write' | 'why'>>({
    en: ({ node, write, why }) =>
      `found that the log file of ${node} has no line for the ${write}, which had been acknowledged${why}`,
    es: ({ node, write, why }) =>
      `encontró que el archivo de log de ${node} no tiene ninguna línea para la ${write}, que se había confirmado${why}`,
  }),
  'promise.other-order': entry<Texts<'node' | 'leader' | 'write' | 'later' | 'why'>>({
    en: ({ node, leader, write, later, why }) =>
      `found that the log file of ${node} has the ${later} before the ${write}, and that of ${leader} has them the other way round. Both had been acknowledged${why}`,
    es: ({ node, leader, write, later, why }) =>
      `encontró que el archivo de log de ${node} tiene la ${later} antes que la ${write}, y el de ${leader} las tiene al revés. Ambas se habían confirmado${why}`,
  }),
  'promise.clock': entry<Texts<'fault' | 'write'>>({
    en: ({ fault, write }) => `${fault}. That is the ${write}, which its node or its client knew`,
    es: ({ fault, write }) => `${fault}. Se trata de la ${write}, que su nodo o su cliente conocía`,
  }),
  'promise.same-clock': entry<Texts<'write'>>({
    en: ({ write }) => `returned the same clock as the ${write}`,
    es: ({ write }) => `devolvió el mismo reloj que la ${write}`,
  }),
  'promise.request-level': entry<{ level: string | null }>({
    en: ({ level }) => (level === null ? 'default level' : `level ${level}`),
    es: ({ level }) => (level === null ? 'nivel por defecto' : `nivel ${level}`),
  }),
  'promise.step': entry<Texts<'request' | 'client' | 'end'> & { ms: number }>({
    en: ({ request, client, end, ms }) => `client ${client}: ${request} ${end} after ${ms} ms`,
    es: ({ request, client, end, ms }) => `cliente ${client}: ${request} ${end} tras ${ms} ms`,
  }),
  'promise.more-updates': entry<Texts<'nodes'> & { count: number; keys: number; acknowledged: number }>({
    en: ({ count, keys, nodes, acknowledged }) =>
      `${count} more updates of ${keys === 1 ? 'one key' : `${keys} keys`} at ${nodes}; acknowledged: ${acknowledged}`,
    es: ({ count, keys, nodes, acknowledged }) =>
      `${count} actualizaciones más de ${keys === 1 ? 'una clave' : `${keys} claves`} en ${nodes}; confirmadas: ${acknowledged}`,
  }),
  'promise.links': entry<Texts<'from' | 'to'>>({
    en: ({ from, to }) => `the messages from ${from} to ${to}`,
    es: ({ from, to }) => `los mensajes de ${from} a ${to}`,
  }),
  'promise.links-of': entry<Texts<'nodes'>>({
    en: ({ nodes }) => `the messages to and from ${nodes}`,
    es: ({ nodes }) => `los mensajes desde y hacia ${nodes}`,
  }),
  'promise.cut': entry<Texts<'links' | 'mode'>>({
    en: ({ links, mode }) =>
      `${{ hold: 'hold back', silent: 'silently lose', drop: 'drop' }[mode] ?? 'refuse'} ${links}`,
    es: ({ links, mode }) =>
      `${{ hold: 'retener', silent: 'perder sin aviso', drop: 'descartar' }[mode] ?? 'rechazar'} ${links}`,
  }),
  'promise.slow': entry<Texts<'links' | 'ms'>>({
    en: ({ links, ms }) => `delay ${links} by ${ms} ms`,
    es: ({ links, ms }) => `retrasar ${links} ${ms} ms`,
  }),
  'promise.links-restored': entry<Texts<'links'> & { isCut: boolean }>({
    en: ({ links, isCut }) => `stop ${isCut ? 'blocking' : 'delaying'} ${links}`,
    es: ({ links, isCut }) => `dejar de ${isCut ? 'bloquear' : 'retrasar'} ${links}`,
  }),
  'promise.kill': entry<Texts<'nodes'> & { isEnd: boolean }>({
    en: ({ nodes, isEnd }) => `${isEnd ? 'restart' : 'kill'} ${nodes}`,
    es: ({ nodes, isEnd }) => `${isEnd ? 'reiniciar' : 'matar'} ${nodes}`,
  }),
  'promise.pause': entry<Texts<'nodes'> & { isEnd: boolean }>({
    en: ({ nodes, isEnd }) => `${isEnd ? 'resume' : 'freeze'} ${nodes}`,
    es: ({ nodes, isEnd }) => `${isEnd ? 'reanudar' : 'congelar'} ${nodes}`,
  }),
  'promise.skew': entry<Texts<'nodes'> & Seconds>({
    en: ({ nodes, seconds }) => `move the clock of ${nodes} by ${seconds} s`,
    es: ({ nodes, seconds }) => `mover el reloj de ${nodes} ${seconds} s`,
  }),
  'promise.options': entry({ en: () => 'Options', es: () => 'Opciones' }),
  'promise.no-statement': entry({
    en: () =>
      'the search needs a rubric with conditions and promises. Run `ordeal sim . --test search` in a hand-out, beside its rubric.yaml',
    es: () =>
      'la búsqueda necesita una rúbrica con condiciones y promesas. Ejecuta `ordeal sim . --test search` junto al rubric.yaml de la práctica',
  }),
  'promise.no-conditions': entry<Texts<'path'>>({
    en: ({ path }) =>
      `${path} needs \`conditions\` in the rubric or in its program, from which runs are drawn`,
    es: ({ path }) =>
      `${path} necesita \`conditions\` en la rúbrica o en su programa, para generar las ejecuciones`,
  }),
  'promise.no-data': entry<Texts<'path'>>({
    en: ({ path }) => `${path} needs the type of data in the conditions, such as \`data: counter\``,
    es: ({ path }) => `${path} necesita el tipo de datos en las condiciones, como \`data: counter\``,
  }),
  'promise.too-many-nodes': entry<Texts<'path'> & { nodes: number }>({
    en: ({ path, nodes }) => `${path} asks for more than the rubric's ${nodes} \`nodes\``,
    es: ({ path, nodes }) => `${path} pide más de los ${nodes} \`nodes\` de la rúbrica`,
  }),
  'promise.never-applies': entry<Texts<'path' | 'field'>>({
    en: ({ path, field }) =>
      `${path} can never apply: its \`${field}\` does not fit its rule or the conditions`,
    es: ({ path, field }) =>
      `${path} nunca se aplicaría: su \`${field}\` no encaja con su regla o con las condiciones`,
  }),
  'promise.no-deadline': entry<Texts<'path' | 'rule'>>({
    en: ({ path, rule }) => `${path} needs \`seconds\`, since the rule '${rule}' has a deadline`,
    es: ({ path, rule }) => `${path} necesita \`seconds\`, pues la regla '${rule}' tiene un plazo`,
  }),
  'promise.too-costly': entry<{ limit: number }>({
    en: ({ limit }) => `the program made more than ${limit} simulated calls`,
    es: ({ limit }) => `el programa hizo más de ${limit} llamadas simuladas`,
  }),
  'promise.other-failure': entry({
    en: () => 'a run failed before its promises could be judged',
    es: () => 'una ejecución falló antes de poder juzgar sus promesas',
  }),
  'promise.no-evidence': entry({
    en: () => 'no run had the successful requests and the faults that a pass needs',
    es: () => 'ninguna ejecución tuvo las solicitudes atendidas y los fallos necesarios para aprobar',
  }),
  'promise.not-real': entry<Texts<'why'>>({
    en: ({ why }) => `a run on real processes showed too little: ${why}`,
    es: ({ why }) => `una ejecución con procesos reales mostró demasiado poco: ${why}`,
  }),
  'promise.only-with-crashes': entry({
    en: () =>
      'The item keeps points, because it failed only in runs that crash nodes. That costs no more than failing the tests of durability.',
    es: () =>
      'El criterio conserva puntos, porque solo falló en ejecuciones con caídas de nodos. Eso no cuesta más que fallar las pruebas de durabilidad.',
  }),
  'promise.paid-in-part': entry({
    en: () =>
      'The item keeps part of its points, because the same mistake may already have cost them in other items.',
    es: () =>
      'El criterio conserva parte de sus puntos, porque el mismo error puede haberlos restado ya en otros criterios.',
  }),
  'promise.broken-by-crash': entry<Texts<'explanation'>>({
    en: ({ explanation }) => `This item requires the nodes to keep responding, but ${explanation}`,
    es: ({ explanation }) => `Este criterio exige que los nodos sigan respondiendo, pero ${explanation}`,
  }),
  'promise.node-crashed': entry({
    en: () => 'a node crashed or hung in a generated run',
    es: () => 'un nodo se cayó o se colgó en una ejecución generada',
  }),
  'promise.doubtful-crash': entry({
    en: () =>
      'a node crashed or hung in a generated run. The simulator may be the cause, since another test passed only on real processes',
    es: () =>
      'un nodo se cayó o se colgó en una ejecución generada. La causa puede ser el simulador, pues otra prueba solo se superó con procesos reales',
  }),
  'promise.node-at-limit': entry({
    en: () =>
      "a node reached the simulator's limit on CPU time or memory in a generated run. It may hang there, or only need more",
    es: () =>
      'un nodo alcanzó el límite de tiempo de CPU o de memoria del simulador en una ejecución generada. Puede que se cuelgue, o que solo necesite más',
  }),
  'promise.cut-short': entry<Texts<'why'>>({
    en: ({ why }) => `the search was not completed: ${why}`,
    es: ({ why }) => `la búsqueda no se completó: ${why}`,
  }),
};
