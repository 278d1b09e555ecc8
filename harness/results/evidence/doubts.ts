/**
 * The evidence that no violation was left open. A run may see a node stay behind for as long as it can wait, or logs that only a
 * snapshot would excuse. It records that among its warnings.
 */
import { isDoubt } from '../../contract/doubts.ts';
import { withCoded } from '../../contract/messages/index.ts';
import type { Gap } from '../../contract/results.ts';
import type { RunScene } from './scene.ts';

export function doubtGap({ run: { warnings = [], sampled } }: RunScene): Gap | undefined {
  const text = [...warnings, ...(sampled?.warnings ?? [])].find(isDoubt);
  return text && withCoded({ code: 'unsettled', text });
}
