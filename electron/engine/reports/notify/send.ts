import type { Readable } from 'node:stream';
import { z } from 'zod';
import type { Language } from '../../../../shared/model/language.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { jsonIn } from '../../../../shared/model/text/json.ts';
import { post } from '../../bundle/fetch/request.ts';
import { ProxyError } from '../../bundle/fetch/tunnel.ts';
import { codeOf } from '../../util/durable-file.ts';
import { bodyFor, notificationText, type Notification, serviceAt } from './message.ts';

/** How long a service may take to answer, in ms. */
const patience = 10_000;
/** The most of an answer that is read, in characters. */
const mostAnswer = 4096;

/** WeCom and DingTalk answer errors with status 200 and an `errcode`, Feishu with a `code`. */
const verdict = z.object({
  errcode: z.number().optional(),
  code: z.number().optional(),
  errmsg: z.string().optional(),
  msg: z.string().optional(),
});

/**
 * Sends news to a webhook, through the environment's proxy. The address is a secret, so problems name only its host, and redirects are refused.
 * @param language that of the text; by default the one that the service is used in
 * @throws {ProblemError} `notify.not-sent`, `notify.no-address`
 */
export async function sendNotification(
  webhook: string,
  news: Notification,
  language: Language | undefined,
  signal: AbortSignal,
): Promise<void> {
  const url = URL.canParse(webhook) ? new URL(webhook) : undefined;
  if (url === undefined || !/^https?:$/.test(url.protocol)) throw new ProblemError(problem('notify.no-address', {}));
  const refused = (reason: string) =>
    new ProblemError(problem('notify.not-sent', { host: url.host, reason: reason.slice(0, 200) }));
  const service = serviceAt(url);
  const text = notificationText(news, language ?? (service === 'json' ? 'en' : 'zh'));
  const limit = AbortSignal.any([signal, AbortSignal.timeout(patience)]);
  let answer: string;
  try {
    const { status, body } = await post(url, JSON.stringify(bodyFor(service, text, news)), limit);
    answer = await textOf(body);
    if (status < 200 || status > 299) throw refused(`HTTP ${status}`);
  } catch (error) {
    if (error instanceof ProblemError || signal.aborted) throw error;
    throw refused(limit.aborted ? 'ETIMEDOUT' : reasonOf(error));
  }
  const said = verdict.safeParse(jsonIn(answer));
  if (service === 'json' || !said.success) return;
  const { errcode = 0, code = errcode, errmsg, msg = errmsg } = said.data;
  if (code !== 0) throw refused(`${code} ${msg ?? ''}`.trim());
}

async function textOf(body: Readable): Promise<string> {
  let text = '';
  for await (const chunk of body.setEncoding('utf8')) {
    text += String(chunk);
    if (text.length > mostAnswer) break;
  }
  return text.slice(0, mostAnswer);
}

/** The system's code of a failed request; never its message, which can contain the address. */
const reasonOf = (error: unknown): string => (error instanceof ProxyError ? error.message : (codeOf(error) ?? 'ECONNRESET'));
