/** A Maelstrom program's bad messages, and how a simulated program ended. Both arrive as text, which stored.ts reads back. */
import { entry, type Texts } from '../message.ts';

export const guestMessages = {
  'stdout-not-json': entry({
    en: () => 'output on stdout is not JSON; write logs to stderr',
    es: () => 'la salida de stdout no es JSON; escribe los logs en stderr',
  }),
  'message-not-object': entry({
    en: () => 'a message is not an object of the form {"src": …, "dest": …, "body": {…}}',
    es: () => 'un mensaje no es un objeto de la forma {"src": …, "dest": …, "body": {…}}',
  }),
  'message-without-dest': entry({
    en: () => 'a message has no "dest" string',
    es: () => 'un mensaje no tiene la cadena "dest"',
  }),
  'message-without-body': entry({
    en: () => 'a message has no "body" object',
    es: () => 'un mensaje no tiene el objeto "body"',
  }),
  'stdout-empty-line': entry({
    en: () => 'stdout has an empty line; end each message with one newline, not two',
    es: () => 'stdout tiene una línea vacía; termina cada mensaje con un solo salto de línea, no con dos',
  }),
  'message-without-src': entry({
    en: () => 'a message has no "src" that names a node or a client',
    es: () => 'un mensaje no tiene un "src" que nombre a un nodo o a un cliente',
  }),
  'message-with-extras': entry({
    en: () => 'a message may have only "src", "dest", "body" and an integer "id"',
    es: () => 'un mensaje solo puede tener "src", "dest", "body" y un "id" entero',
  }),
  'printed-line': entry<Texts<'node' | 'line'>>({
    en: ({ node, line }) => `${node} printed ${line}`,
    es: ({ node, line }) => `${node} escribió ${line}`,
  }),
  'unknown-dest': entry({
    en: () => 'a message has an unknown "dest"',
    es: () => 'un mensaje tiene un "dest" desconocido',
  }),
  'no-in-reply-to': entry({
    en: () => 'a response to a client has no "in_reply_to"',
    es: () => 'una respuesta a un cliente no tiene "in_reply_to"',
  }),
  'stray-reply': entry({
    en: () => 'the "in_reply_to" of a response matches no request from that client',
    es: () => 'el "in_reply_to" de una respuesta no corresponde a ninguna solicitud de ese cliente',
  }),
  'stdin-unread': entry({
    en: () => 'messages were dropped because a node does not read its stdin',
    es: () => 'se descartaron mensajes porque un nodo no lee su stdin',
  }),
  'message-storm': entry({
    en: () => 'message storm: check whether nodes forward values that they have already seen',
    es: () => 'tormenta de mensajes: comprueba si los nodos reenvían valores que ya han visto',
  }),
  'javascript-frame': entry<Texts<'path' | 'lineNumber' | 'column'>>({
    en: ({ path, lineNumber, column }) => `at ${path}:${lineNumber}, column ${column}`,
    es: ({ path, lineNumber, column }) => `en ${path}:${lineNumber}, columna ${column}`,
  }),
  'python-frame': entry<Texts<'path' | 'lineNumber' | 'name' | 'source'>>({
    en: ({ path, lineNumber, name, source }) => `at ${path}:${lineNumber} in ${name}: ${source}`,
    es: ({ path, lineNumber, name, source }) => `en ${path}:${lineNumber}, dentro de ${name}: ${source}`,
  }),
  frame: entry<Texts<'path' | 'lineNumber'>>({
    en: ({ path, lineNumber }) => `at ${path}:${lineNumber}`,
    es: ({ path, lineNumber }) => `en ${path}:${lineNumber}`,
  }),
  'ended-unexpectedly': entry({
    en: () => 'ended unexpectedly',
    es: () => 'terminó de forma inesperada',
  }),
  'not-responding': entry<Texts<'seconds'>>({
    en: ({ seconds }) => `not responding for ${seconds} s`,
    es: ({ seconds }) => `no responder durante ${seconds} s`,
  }),
};
