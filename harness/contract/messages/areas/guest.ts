/** What a simulated program does that the simulator lacks, and a Maelstrom program's bad messages. Both arrive as text, which stored.ts reads back. */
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
  'stream-as-data': entry<Texts<'name'>>({
    en: ({ name }) => `fs.${name} of a stream or an iterable`,
    es: ({ name }) => `fs.${name} de un stream o un iterable`,
  }),
  'read-outside': entry<Texts<'path'>>({
    en: ({ path }) => `reading ${path}, which is outside the program's folder`,
    es: ({ path }) => `leer ${path}, que está fuera de la carpeta del programa`,
  }),
  chmod: entry({
    en: () => 'fs.chmod of a directory, or one that takes access from the owner',
    es: () => 'fs.chmod de un directorio, o que quite permisos al dueño',
  }),
  chown: entry({
    en: () => 'fs.chown to another user',
    es: () => 'fs.chown a otro usuario',
  }),
  'recursive-readdir': entry({
    en: () => 'fs.readdir with recursive',
    es: () => 'fs.readdir con recursive',
  }),
  'rename-directory': entry({
    en: () => 'renaming a directory',
    es: () => 'renombrar un directorio',
  }),
  'blocking-stdin': entry({
    en: () => 'a blocking read of stdin',
    es: () => 'una lectura bloqueante de stdin',
  }),
  'file-property': entry<Texts<'name'>>({
    en: ({ name }) => `the ${name} of a file`,
    es: ({ name }) => `el campo ${name} de un archivo`,
  }),
  'computed-require': entry<Texts<'name'>>({
    en: ({ name }) => `require('${name}') with a computed name or through createRequire`,
    es: ({ name }) => `require('${name}') con un nombre calculado o mediante createRequire`,
  }),
  'bind-descriptor': entry({
    en: () => 'binding to a descriptor',
    es: () => 'hacer bind a un descriptor',
  }),
  'udp-broadcast': entry({
    en: () => 'UDP broadcast and multicast',
    es: () => 'broadcast ni multicast de UDP',
  }),
  'ipv6-lookup': entry({
    en: () => 'IPv6 look-ups',
    es: () => 'consultas de IPv6',
  }),
  'fetch-dispatcher': entry({
    en: () => 'fetch with a dispatcher',
    es: () => 'fetch con un dispatcher',
  }),
  'fetch-body': entry<Texts<'tag'>>({
    en: ({ tag }) => `a fetch body that is a ${tag}`,
    es: ({ tag }) => `un cuerpo de fetch que sea un ${tag}`,
  }),
  'fetch-compressed': entry({
    en: () => 'fetch of a compressed response',
    es: () => 'fetch de una respuesta comprimida',
  }),
  'http2-tls': entry({
    en: () => 'HTTP/2 over TLS',
    es: () => 'HTTP/2 sobre TLS',
  }),
  'listen-handle': entry({
    en: () => 'listening on a handle',
    es: () => 'escuchar en un handle',
  }),
  'unix-sockets': entry({
    en: () => 'Unix domain sockets',
    es: () => 'sockets de dominio Unix',
  }),
  'local-port': entry({
    en: () => 'net.connect with localPort',
    es: () => 'net.connect con localPort',
  }),
  'socket-option': entry<Texts<'name'>>({
    en: ({ name }) => `net.Socket with the option ${name}`,
    es: ({ name }) => `net.Socket con la opción ${name}`,
  }),
  'ephemeral-port': entry({
    en: () => 'a fixed port in the ephemeral range',
    es: () => 'un puerto fijo en el rango efímero',
  }),
};
