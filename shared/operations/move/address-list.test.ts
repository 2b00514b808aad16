import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { limits } from '../../model/limits.ts';
import { parseAddressList } from './address-list.ts';

const nodes = [
  { name: 'm1', hostname: 'm1' },
  { name: 'w1', hostname: 'node-a.example' },
];
const parse = (text: string) => parseAddressList(text, nodes);
const withoutLines = (text: string) => parse(text).entries.map((entry) => ({ ...entry, line: undefined }));
const faults = (text: string) => parse(text).problems.map(({ params }) => `${String(params['line'])} ${String(params['fault'])}`);

describe('a list of new addresses', () => {
  test.each([
    ['m1 10.78.0.11', { kind: 'named', name: 'm1', to: '10.78.0.11' }],
    ['10.78.0.11\tM1', { kind: 'named', name: 'm1', to: '10.78.0.11' }],
    ['node-a.example: 10.78.0.21/24 # rack 2, was 10.77.0.21', { kind: 'named', name: 'w1', to: '10.78.0.21' }],
    ['\ufeffｍ１，１０．７８．０．１１\r\n', { kind: 'named', name: 'm1', to: '10.78.0.11' }],
    ['m1：10。78。0。11', { kind: 'named', name: 'm1', to: '10.78.0.11' }],
    ['| 1 | m1 | master | 10.77.0.11 | 10.78.0.11 |', { kind: 'named', name: 'm1', from: '10.77.0.11', to: '10.78.0.11' }],
    ['虚拟 IP 10.78.0.10', { kind: 'named', name: 'VIP', to: '10.78.0.10' }],
    ['"10.77.0.11";"10.78.0.11"', { kind: 'pair', from: '10.77.0.11', to: '10.78.0.11' }],
    ['10.77.0.11->10.78.0.11', { kind: 'pair', from: '10.77.0.11', to: '10.78.0.11' }],
    ['10.77.0.0/24=10.78.0.0/24', { kind: 'prefix', from: '10.77.0.0/24', to: '10.78.0.0/24' }],
    ['Host,VIP,New address\n\n- 10.78.0.11', { kind: 'plain', to: '10.78.0.11' }],
  ])('reads %j', (text, entry) => {
    expect([withoutLines(text), faults(text)]).toEqual([[entry], []]);
  });

  test.each([
    ['m1 10.78.0.256', '1 not-an-address'],
    ['m1 10.78.0.011', '1 not-an-address'],
    ['m1 10.78.0', '1 not-an-address'],
    ['m1 10.78.0.1l', '1 not-an-address'],
    ['m1 10.78.0.11:22', '1 not-an-address'],
    ['m1 fd00::11', '1 no-address'],
    ['name address\nm1', '2 no-address'],
    ['m1 10.78.0.11 w1 10.78.0.21', '1 several-nodes'],
    ['m1 10.77.0.11 10.78.0.11 255.255.255.0', '1 many-addresses'],
    ['m7 10.78.0.17', '1 unknown-node'],
    ['10.78.0.0/24', '1 one-prefix'],
    ['nothing here', '0 empty'],
    ['x'.repeat(limits.listCharacters + 1), '0 too-long'],
  ])('refuses case %#', (text, fault) => {
    expect(faults(text)).toEqual([fault]);
  });

  test('repeats no password of a pasted table', () => {
    expect(JSON.stringify(parse('m7 10.78.0.17 root hunter2\nm1 10.78.0.11 root my.1.2secret'))).not.toMatch(/hunter2|secret/);
  });

  test('means the same with any separators, line ends and headers', () => {
    const row = fc.record({
      name: fc.constantFrom('m1', 'w1'),
      to: fc.ipV4(),
      separator: fc.constantFrom(' ', '\t', ',', ' , ', ';', '，', '：', ': ', '\u3000', '\u00a0', ' | ', '=', ' → ', '","'),
    });
    const style = fc.record({
      start: fc.constantFrom('', '\ufeff', 'name,address\n', '# 10.77.0.0/24 is gone\n', '新机房 IP 分配表\n\n'),
      end: fc.constantFrom('\n', '\r\n', '\r', ' \n\n', ',,\n'),
    });
    const property = fc.property(fc.array(row, { minLength: 1 }), style, (rows, { start, end }) => {
      const text = start + rows.map(({ name, to, separator }) => name + separator + to + end).join('');
      expect(withoutLines(text)).toEqual(rows.map(({ name, to }) => ({ kind: 'named', name, to })));
      expect(faults(text)).toEqual([]);
    });
    fc.assert(property, { seed: 1, numRuns: 500 });
  });

  test('gives an entry or a problem for any text, and invents no address', () => {
    const piece = fc.oneof(fc.ipV4(), fc.string({ maxLength: 3 }), fc.constantFrom('m1', ' ', '.', '\n', '/24', '#', ':', '0'));
    const property = fc.property(fc.array(piece), (pieces) => {
      const text = pieces.join('');
      const { entries, problems } = parse(text);
      expect(entries.length + problems.length > 0).toBe(text.trim() !== '');
      for (const { to } of entries) expect(text).toContain(to);
    });
    fc.assert(property, { seed: 1, numRuns: 2000 });
  });
});
