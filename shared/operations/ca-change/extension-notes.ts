import type { LocalizedText } from '../../model/language.ts';

const dayMs = 86_400_000;
/** An extension gains little if it adds less than this share of the new validity. */
const smallGain = 0.1;

/** When the CAs expire before and after an extension, and whether it is worth the restarts. Times are in ms since the epoch. */
export function describeExtension(before: number, after: number, now: number): LocalizedText[] {
  const [from, to] = [before, after].map((time) => new Date(time).toISOString().slice(0, 10));
  const days = Math.round((after - before) / dayMs);
  const dates = { en: `The CAs expire: ${from} → ${to}`, zh: `CA 到期时间：${from} → ${to}` };
  const littleGain = {
    en: `This adds ${days === 0 ? 'less than a day' : days === 1 ? 'only 1 day' : `only ${days} days`}, because the new validity is counted from today. An extension is needed only when the CAs expire soon.`,
    zh: `新的有效期从今天起算，因此${days === 0 ? '延长不到 1 天' : `只延长 ${days} 天`}。CA 临近到期时才需要延期。`,
  };
  return after - before < smallGain * (after - now) ? [dates, littleGain] : [dates];
}
