/** Maelstrom's rules for a program, and how a run differs from one of Maelstrom's. */
import { entry, type Texts } from '../message.ts';

export const maelstromMessages = {
  'maelstrom.rejects': entry<Texts<'node' | 'what' | 'count' | 'first'>>({
    en: ({ what, count, first }) =>
      `Maelstrom rejects ${count} ${count === 1 ? 'message' : 'messages'}: ${what}. First example: ${first}`,
    es: ({ what, count, first }) =>
      `Maelstrom rechaza ${count} ${count === 1 ? 'mensaje' : 'mensajes'}: ${what}. Primer ejemplo: ${first}`,
  }),
  'maelstrom.discards': entry<Texts<'node' | 'what' | 'count' | 'first'>>({
    en: ({ what, count, first }) =>
      `Maelstrom rejects ${count} ${count === 1 ? 'response' : 'responses'}, and counts each as a failed operation: ${what}. First example: ${first}`,
    es: ({ what, count, first }) =>
      `Maelstrom rechaza ${count} ${count === 1 ? 'respuesta' : 'respuestas'}, y cuenta cada una como una operación fallida: ${what}. Primer ejemplo: ${first}`,
  }),
  'maelstrom.exchange': entry<Texts<'node' | 'request' | 'response'>>({
    en: ({ node, request, response }) => `${node} was sent ${request} and answered ${response}`,
    es: ({ node, request, response }) => `${node} recibió ${request} y respondió ${response}`,
  }),
  'maelstrom.other-type': entry<Texts<'request'>>({
    en: ({ request }) => `the response to ${request} must have the type "${request}_ok"`,
    es: ({ request }) => `la respuesta a ${request} debe tener el tipo "${request}_ok"`,
  }),
  'maelstrom.extra-field': entry<Texts<'type' | 'field'>>({
    en: ({ type, field }) => `${type} must not have the field ${field}`,
    es: ({ type, field }) => `${type} no debe tener el campo ${field}`,
  }),
  'maelstrom.missing-field': entry<Texts<'type' | 'field'>>({
    en: ({ type, field }) => `${type} must have the field "${field}"`,
    es: ({ type, field }) => `${type} debe tener el campo "${field}"`,
  }),
  'maelstrom.wrong-field': entry<Texts<'field' | 'shape'>>({
    en: ({ field, shape }) => `"${field}" must be ${shape}`,
    es: ({ field, shape }) => `"${field}" debe ser ${shape}`,
  }),
  'maelstrom.integer': entry({ en: () => 'an integer', es: () => 'un entero' }),
  'maelstrom.list': entry({ en: () => 'a list', es: () => 'una lista' }),
  'maelstrom.offsets': entry({
    en: () => 'an object with an integer for each log',
    es: () => 'un objeto con un entero por cada log',
  }),
  'maelstrom.pages': entry({
    en: () => 'an object with a list of [offset, message] for each log',
    es: () => 'un objeto con una lista de [offset, mensaje] por cada log',
  }),
  'maelstrom.steps': entry<Texts<'write'>>({
    en: ({ write }) => `a list of ["r", key, value] and ["${write}", key, value]`,
    es: ({ write }) => `una lista de ["r", clave, valor] y ["${write}", clave, valor]`,
  }),
  'maelstrom.wrong-poll': entry<Texts<'node' | 'log' | 'from' | 'returned' | 'known'>>({
    en: ({ node, log, from, returned, known }) =>
      `in a poll of several logs, ${node} returned ${returned} for log ${log} from offset ${from}, but sends and other polls show ${known} there`,
    es: ({ node, log, from, returned, known }) =>
      `en un poll de varios logs, ${node} devolvió ${returned} para el log ${log} desde el offset ${from}, pero los envíos y otros polls muestran ahí ${known}`,
  }),
  'maelstrom.failed-echo': entry<Texts<'count' | 'all' | 'node' | 'value' | 'error'>>({
    en: ({ count, all, node, value, error }) =>
      `Maelstrom requires every echo to come back, and ${count} of ${all} did not. First, ${node} was sent ${value}, which ended in: ${error}`,
    es: ({ count, all, node, value, error }) =>
      `Maelstrom exige que vuelvan todos los ecos, y ${count} de ${all} no volvieron. En el primero, ${node} recibió ${value}, que terminó en: ${error}`,
  }),
  'maelstrom.final-read': entry<Texts<'seconds' | 'problem'>>({
    en: ({ seconds, problem }) =>
      `Maelstrom waits ${seconds} s after the last request and fault, and then reads each node once. After that wait, ${problem}`,
    es: ({ seconds, problem }) =>
      `Maelstrom espera ${seconds} s tras la última solicitud y el último fallo, y después lee cada nodo una vez. Tras esa espera, ${problem}`,
  }),
  'maelstrom.wrong-sum': entry<Texts<'node' | 'value' | 'sum'>>({
    en: ({ node, value, sum }) =>
      `${node} answered its first read with ${value}, but the acknowledged additions sum to ${sum}. If the value comes from seq-kv, write to it before you read`,
    es: ({ node, value, sum }) =>
      `${node} respondió a su primera lectura con ${value}, pero las sumas confirmadas dan ${sum}. Si el valor viene de seq-kv, escribe en él antes de leer`,
  }),
  'maelstrom.missing-values': entry<Texts<'node' | 'values'>>({
    en: ({ node, values }) => `${node} answered its first read without ${values}, although acknowledged`,
    es: ({ node, values }) => `${node} respondió a su primera lectura sin ${values}, pese a la confirmación`,
  }),
  'maelstrom.unread-wait': entry({
    en: () => 'a challenge reads nothing while the replicas converge',
    es: () => 'un reto no lee nada mientras las réplicas convergen',
  }),
  'maelstrom.unshown-commits': entry<Texts<'count' | 'all'>>({
    en: ({ count, all }) =>
      `commits seem to have no effect: ${count} of ${all} listings had less than the offset whose commit the same node had last acknowledged. ` +
      'That is allowed, but consumers get those messages again; check that commit_offsets replaces an earlier offset',
    es: ({ count, all }) =>
      `las confirmaciones de offsets no parecen surtir efecto: ${count} de ${all} listados dieron menos que el último offset que el mismo nodo había confirmado. ` +
      'Está permitido, pero los consumidores reciben esos mensajes otra vez; comprueba que commit_offsets reemplaza el offset anterior',
  }),
  'maelstrom.untried': entry<Texts<'why'>>({
    en: ({ why }) => `Maelstrom may pass this program: ${why}`,
    es: ({ why }) => `Maelstrom podría aprobar este programa: ${why}`,
  }),
  'maelstrom.untried-offsets': entry({
    en: () => 'it does not check committed offsets',
    es: () => 'no comprueba los offsets confirmados',
  }),
  'maelstrom.untried-errors': entry({
    en: () => 'it does not check whether an error 20 or 22 is true',
    es: () => 'no comprueba si un error 20 o 22 es cierto',
  }),
  'maelstrom.untried-edge-case': entry({
    en: () => 'it never sends the same value twice',
    es: () => 'nunca envía el mismo valor dos veces',
  }),
  'maelstrom.untried-reads': entry({
    en: () => 'it checks only that the final reads have every acknowledged update, which they did',
    es: () =>
      'solo comprueba que las lecturas finales tengan todas las actualizaciones confirmadas, y las tenían',
  }),
  'maelstrom.untried-nodes': entry<Texts<'complete' | 'all'>>({
    en: ({ complete, all }) =>
      `it notices a missing value only at the node that it happens to read last, and ${complete} of ${all} nodes had every value`,
    es: ({ complete, all }) =>
      `solo nota que falta un valor en el nodo que le toca leer al final, y ${complete} de ${all} nodos tenían todos los valores`,
  }),
  'maelstrom.harder': entry<Texts<'why'>>({
    en: ({ why }) => `this run tried more than Maelstrom does: ${why}`,
    es: ({ why }) => `esta ejecución probó más que Maelstrom: ${why}`,
  }),
  'maelstrom.untried-faults': entry<Texts<'faults'>>({
    en: ({ faults }) => `it had faults that no challenge has (${faults})`,
    es: ({ faults }) => `tuvo fallos que ningún reto tiene (${faults})`,
  }),
  'maelstrom.untried-clients': entry<Texts<'most' | 'perNode'>>({
    en: ({ most, perNode }) =>
      `a node had up to ${most} requests at a time, and the challenge gives it only ${perNode}. To see whether that matters, add --concurrency ${perNode}n`,
    es: ({ most, perNode }) =>
      `un nodo tuvo hasta ${most} solicitudes a la vez, y el reto solo le da ${perNode}. Para ver si eso influye, añade --concurrency ${perNode}n`,
  }),
};
