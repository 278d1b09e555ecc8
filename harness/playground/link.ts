/** A session as the fragment of a link: its JSON, deflated, in base64url. A fragment is never sent to a server. */
import { fieldsOf } from '../base/json.ts';
import { UsageError } from '../contract/exit.ts';
import { message } from '../contract/messages/index.ts';
import { parseSession } from '../campaign/session/parse.ts';
import type { Session } from '../campaign/session/session.ts';

const version = 1;
/** Both leave room for the largest session. */
const linkLengthMax = 100_000;
const jsonLengthMax = 400_000;

export async function encodeSession(session: Session): Promise<string> {
  const json = new Blob([JSON.stringify({ version, ...session })]).stream();
  const bytes = new Uint8Array(
    await new Response(json.pipeThrough(new CompressionStream('deflate'))).arrayBuffer(),
  );
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  return base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** The text is untrusted. Rejects with UsageError. */
export async function decodeSession(text: string): Promise<Session> {
  if (text.length > linkLengthMax) throw new UsageError(message('link-too-long', { max: linkLengthMax }));
  let json: unknown;
  try {
    const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
    json = JSON.parse(await inflated(new Blob([Uint8Array.from(binary, (char) => char.charCodeAt(0))])));
  } catch (error) {
    throw error instanceof UsageError ? error : new UsageError(message('link-damaged'));
  }
  if (fieldsOf(json)['version'] !== version) throw new UsageError(message('link-of-other-version'));
  return parseSession(json);
}

/** Browsers inflate a whole chunk at once, to as much as a thousand times its size. */
const chunkBytes = 1024;

async function inflated(deflated: Blob): Promise<string> {
  let offset = 0;
  const chunks = new ReadableStream<Uint8Array<ArrayBuffer>>({
    async pull(controller) {
      if (offset >= deflated.size) return controller.close();
      controller.enqueue(new Uint8Array(await deflated.slice(offset, (offset += chunkBytes)).arrayBuffer()));
    },
  });
  const reader = chunks
    .pipeThrough(new DecompressionStream('deflate'))
    .pipeThrough(new TextDecoderStream())
    .getReader();
  let text = '';
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    text += part.value;
    if (text.length <= jsonLengthMax) continue;
    await reader.cancel();
    throw new UsageError(message('link-unpacks-too-long', { max: jsonLengthMax }));
  }
  return text;
}
