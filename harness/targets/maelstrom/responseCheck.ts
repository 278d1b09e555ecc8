/**
 * Collects the responses that do not fit Maelstrom's schemas. Maelstrom discards such a response and counts its operation
 * as crashed. That alone fails a run only if the response was to a setup request, or if no useful one of its type is left.
 */
import type { Json, JsonObject } from '../../base/json.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { withFractions, type ClientRequest, type Reply } from '../../runtime/switchboard/message.ts';
import { exampleLength, Problems } from '../../runtime/switchboard/problems.ts';
import { exactText } from '../../text/exactJson.ts';
import { flawsOf, isSetUp, type ResponseSchema } from './schemas.ts';

export class ResponseCheck {
  private readonly problems = new Problems();
  /** By the text of a flaw: the types of request that lost a result to it. */
  private readonly lostTypes = new Map<string, Set<string>>();
  /** The types of request that got a well-formed success, and not just an empty one. */
  private readonly servedTypes = new Set<string>();

  inspect({ dest: node, body }: ClientRequest, reply: Reply, schema: ResponseSchema): void {
    const { type, result } = schema;
    const { body: response, line } = reply;
    const flaws = flawsOf(
      line === undefined ? response : (withFractions(line)['body'] as JsonObject),
      schema,
    );
    const isUseful = result === undefined ? !isSetUp(type) : !isEmpty(response[result] ?? null);
    if (flaws.length === 0 && response['type'] !== 'error' && isUseful) this.servedTypes.add(type);
    const example = (): Phrase =>
      message('maelstrom.exchange', {
        node,
        request: quoted(body),
        response: line?.slice(0, exampleLength) ?? quoted(response),
      });
    // Go encodes a map that was never made as null. Nothing is lost with such a response.
    const isLost = result === undefined || response[result] !== null;
    for (const flaw of flaws) {
      const isKept = this.problems.add(flaw, example, node);
      if (isKept && isLost) this.lostTypes.set(flaw.text, new Set(this.lostTypes.get(flaw.text)).add(type));
    }
  }

  /** One for each flaw. */
  get warnings(): readonly Phrase[] {
    return Object.values(this.problems.all).map(({ what, count, first, rejectedFrom: node = '' }) => {
      const lost = [...(this.lostTypes.get(what.text) ?? [])];
      const isBearable = lost.every((type) => this.servedTypes.has(type));
      return message(isBearable ? 'maelstrom.discards' : 'maelstrom.rejects', { node, what, count, first });
    });
  }
}

function quoted(body: JsonObject): string {
  return exactText(body).slice(0, exampleLength);
}

/** Whether it is null, or has only lists and objects with nothing else in them. */
function isEmpty(value: Json): boolean {
  return value === null || (typeof value === 'object' && Object.values<Json>(value).every(isEmpty));
}
