import { formatsEn } from '../../../shared/problems/formats.ts';
import type { Format } from '../../../shared/model/format.ts';
import { explainInWindow, type Problem } from '../../../shared/problems/problem.ts';
import type { Language } from '../../../shared/model/language.ts';
import { jsonIn } from '../../../shared/model/text/json.ts';
import { expectedOf } from '../../components/expected.ts';
import { fieldWords } from '../../locales/fields.ts';
import type { FieldProblems } from '../nodes/field-problems.ts';
import { whyNot, type WhyNot } from './why-not.ts';

/** The largest number of list entries in an error. */
const most = 3;

/** The error below a field; undefined if it is only missing. */
export function fieldError(wrong: FieldProblems, at: string, language: Language): string | undefined {
  const told = (wrong.get(at) ?? []).filter(({ code }) => code !== 'spec.missing');
  // for an address in the field's network there are many possible values, but a list has one wrong entry
  const each = told.filter(({ code }, i) => code === 'spec.value' || told.findIndex((other) => other.code === code) === i);
  const said = [...new Set(each.map((problem) => say(problem, at, language)))];
  return said.length === 0 ? undefined : said.slice(0, most).join(language === 'zh' ? '；' : '; ');
}

/** Whether a field still has to be filled in. */
export const isMissing = (wrong: FieldProblems, at: string): boolean =>
  wrong.get(at)?.some(({ code }) => code === 'spec.missing') ?? false;

type Words = (typeof fieldWords)['en'];

function say(problem: Problem, at: string, language: Language): string {
  const words = fieldWords[language];
  const { code, params } = problem;
  const text = (name: string) => String(params[name]);
  switch (code) {
    case 'spec.value':
      return valueSaid(problem, expectedOf(problem, language), words);
    case 'spec.choice':
    case 'spec.network-size':
      return expectedOf(problem, language);
    case 'spec.endpoint-is-node':
      return words.isNode;
    case 'spec.networks-overlap':
      return words.overlap(text('pods'), text('services'));
    case 'spec.address-in-network':
      return at === text('network') ? words.liesInside(text('address')) : words.liesIn(text('cidr'));
    case 'spec.address-reserved':
      return words.reserved;
    case 'spec.api-port-in-node-ports':
      return words.amongNodePorts(Number(params['port']), text('range'));
    case 'spec.port-taken':
      return (at === 'network.nodePorts' ? words.covers : words.portTaken)(Number(params['port']), text('component'));
    case 'spec.directory-unfit': {
      const why = text('why');
      return why === 'volatile' || why === 'system' || why === 'shared' ? words.unfit[why] : expectedOf(problem, language);
    }
    case 'spec.logs-version':
      return words.since('1.30');
    case 'spec.algorithm-version':
      return words.since(text('since'));
    default: {
      const { what, found } = explainInWindow(problem, language);
      return `${what}${language === 'zh' ? '：' : ': '}${found}`.replaceAll('`', '');
    }
  }
}

/** What is wrong with a value, or else the expected format; for a list, also which entries are wrong. */
function valueSaid({ params: { path, found, format } }: Problem, expected: string, words: Words): string {
  const typed = unquoted(String(found));
  if (typed === undefined) return expected;
  const why = isFormat(format) ? whyNot(format, typed) : undefined;
  const said = why === undefined ? expected : whySaid(why, format === 'path', words);
  return String(path).endsWith(']') ? words.entry(typed, said) : said;
}

const isFormat = (format: unknown): format is Format => typeof format === 'string' && Object.hasOwn(formatsEn, format);

/** Problems contain the value in quotation marks, and shortened. */
function unquoted(found: string): string | undefined {
  const read = jsonIn(found);
  return typeof read === 'string' ? read : undefined;
}

function whySaid(why: WhyNot, isPath: boolean, words: Words): string {
  switch (why.is) {
    case 'too-much':
      return words.tooMuch(why.part);
    case 'no-prefix':
      return words.noPrefix;
    case 'host-bits':
      return words.hostBits(why.meant);
    case 'reversed':
      return words.reversed(why.meant);
    case 'whole-disk':
      return words.wholeDisk;
    case 'characters':
      return isPath ? words.pathCharacters : words.characters;
    case 'ipv6':
    case 'numbers':
    case 'capitals':
    case 'relative':
    case 'dots':
      return words[why.is];
  }
}
