import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { z } from 'zod';
import { specIn } from '../../electron/engine/workspace/spec-text.ts';
import { openWorkspace } from '../../electron/engine/workspace/workspace.ts';
import { yaml } from '../../shared/model/text/yaml.ts';
import { explain, type Problem } from '../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../shared/spec/cluster-spec.ts';
import { type Ended, lastWords } from '../lab/scenarios/barque.ts';
import { kubeletEdit } from './workloads.ts';
import type { Site } from './site.ts';
import type { Disruption } from './story.ts';

type Words = readonly string[];
const names = z.array(z.string());

/** The commands of Barque that a problem's remedies name. */
const commandsIn = (problems: readonly Problem[]): string[] =>
  problems.flatMap((one) =>
    [
      ...explain(one, 'en')
        .remedies.join('\n')
        .matchAll(/\bbarque ([a-z]+)/g),
    ].map(([, word = '']) => word),
  );

/** Gives a command until it has succeeded, and does nothing else than what Barque advises. */
export class Operator {
  bundle: string;
  /** How often each disruption has happened, and each advice was followed. */
  readonly tally = new Map<string, number>();
  #outage: Promise<void> | undefined;

  constructor(private readonly site: Site) {
    this.bundle = site.bundles.deployed;
  }

  note(what: string, more = ''): void {
    this.tally.set(what, (this.tally.get(what) ?? 0) + 1);
    this.site.say(`  ${what}${more === '' ? '' : `: ${more}`}`);
  }

  async spec(): Promise<ClusterSpec> {
    return specIn(await (await openWorkspace(this.site.workspace)).readSpec());
  }

  /** The options that give a command a changed spec. */
  async withSpec(change: (spec: ClusterSpec) => ClusterSpec): Promise<Words> {
    const path = `${this.site.workspace}.yaml`;
    await writeFile(path, yaml(change(await this.spec())));
    return ['-f', path];
  }

  /** Reads the forecast of a command that drains, and follows its advice about images. */
  async prepareDrain(words: Words): Promise<void> {
    const { site } = this;
    const { warnings } = await site.barque([...words, '--dry-run']).ended;
    for (const { code, params, host } of warnings.map(({ problem }) => problem)) {
      if (code !== 'leave.local-images') continue;
      const others = [...site.workers, site.spare].filter((worker) => worker !== host);
      this.note(`advice ${code}`);
      await Promise.all(others.map((worker) => site.importImages(worker, names.parse(params['images']))));
    }
  }

  /** The options that an upgrade needs on this site, by the advice of its dry runs. */
  async prepareUpgrade(words: Words): Promise<Words> {
    let given = words;
    for (let attempt = 0; attempt < 3; attempt++) {
      const ended = await this.site.barque([...given, '--dry-run']).ended;
      if (ended.status === 0) break;
      given = await this.#advised(ended, given, given);
    }
    await this.prepareDrain(given);
    return given;
  }

  /**
   * @param hosts those that a power cut may hit
   * @returns the hosts that lost power
   */
  async run(words: Words, disruption?: Disruption, hosts: readonly string[] = []): Promise<string[]> {
    const cut = disruption?.kind === 'power cut' ? hosts[disruption.pick % hosts.length] : undefined;
    let ended = await this.#first(words, disruption, cut);
    const lost = this.#outage && cut !== undefined ? [cut] : [];
    let given = words;
    for (let attempt = 0; ended.status !== 0; attempt++) {
      assert.ok(attempt < 6, `the advice does not lead out: ${lastWords(ended)}`);
      given = ended.status === null ? await this.#afterKill(words, disruption) : await this.#advised(ended, given, words);
      ended = await this.site.barque(given).ended;
    }
    await this.#outage;
    this.#outage = undefined;
    if (ended.warnings.some(({ problem }) => problem.code === 'upgrade.apply-afterwards')) {
      this.note('advice upgrade.apply-afterwards');
      await this.run(['apply', '-b', this.site.bundles.next]);
    }
    return lost;
  }

  async #first(words: Words, disruption: Disruption | undefined, cut: string | undefined): Promise<Ended> {
    const { site } = this;
    const cutPower = (host: string, seconds: number, moment: string): Promise<void> => {
      this.note('power cut', `${host}, ${moment}`);
      const off = site.powerOff(host);
      this.#outage = off.then(() => site.wait(seconds)).then(() => site.powerOn(host));
      // it is awaited later
      this.#outage.catch(() => undefined);
      return off;
    };
    const at = disruption && 'at' in disruption ? disruption.at : undefined;
    if (cut !== undefined && at === 0) await cutPower(cut, 20, 'before the command');
    let events = 0;
    const barque = site.barque(words, {
      onEvent: (event) => {
        if ((event.type !== 'resource-changing' && event.type !== 'step-started') || ++events !== at) return;
        const moment = `at ${event.step}${'what' in event ? `, ${event.what}` : ''}`;
        if (cut !== undefined) void cutPower(cut, 5, moment).catch(() => undefined);
        if (disruption?.kind !== 'kill') return;
        this.note('kill', moment);
        barque.kill();
      },
    });
    return barque.ended;
  }

  /** `resume` continues the latest run. After another command, or for one of several runs, the handbook says to give it again. */
  async #afterKill(words: Words, disruption: Disruption | undefined): Promise<Words> {
    const meanwhile = disruption?.kind === 'kill' ? disruption.meanwhile : 'nothing';
    if (meanwhile === 'nothing') {
      const isOneRun = words[1] !== 'replace' && !(words[0] === 'restore' && words.includes('-b'));
      return isOneRun && !['verify', 'repair'].includes(words[0] ?? '') ? ['resume'] : words;
    }
    const ended = await this.site.barque(meanwhile === 'apply' ? ['apply', '-b', this.bundle] : [meanwhile]).ended;
    this.note(`${meanwhile} meanwhile`, `exit status ${ended.status} ${ended.problems.map(({ code }) => code).join(' ')}`);
    // an apply is the second run of a replacement
    return words[1] === 'replace' && meanwhile === 'apply' && ended.status === 0 ? ['verify'] : words;
  }

  /** Follows the advice of a refusal or a failure. @returns the next command */
  async #advised(ended: Ended, given: Words, original: Words): Promise<Words> {
    const { site } = this;
    const { problems, notes, status } = ended;
    const codes = [...new Set(problems.map(({ code }) => code))];
    for (const code of codes) this.note(`${status === 1 ? 'failure' : 'refusal'} ${code}`);
    // a verification fails for what it finds
    if (status === 1 && (original[0] !== 'verify' || this.#outage)) {
      assert.ok(this.#outage, `a failure without a power cut: ${lastWords(ended)}`);
      await this.#outage;
      return notes.some((line) => line.includes('barque resume')) ? ['resume'] : original;
    }
    if (codes.includes('restore.not-named')) return [...given, '--confirm', (await this.spec()).name];
    const unmanaged = problems.find(({ code }) => code === 'upgrade.unmanaged-nodes');
    if (unmanaged) {
      await site.importImages(site.spare, names.parse(unmanaged.params['images']));
      return [...given, '--allow-unmanaged'];
    }
    if (codes.includes('drift.edit-overwritten')) {
      const file = given.includes('-f') ? [] : await this.withSpec(withKubeletEdit);
      return [...given, ...file, '--discard-edits'];
    }
    if (this.#outage ?? codes.includes('leave.still-ready')) {
      await this.#outage;
      await site.wait(10);
      return given;
    }
    const commands = commandsIn(problems);
    // a restore brings back the backup's settings
    if (codes.includes('run.not-finished') && commands.includes('apply')) return ['apply', '-b', this.bundle];
    const command = ['repair', 'start'].find((one) => commands.includes(one) && one !== original[0]);
    assert.ok(command !== undefined, `no advice to follow: ${lastWords(ended)}`);
    const followed = await site.barque([command]).ended;
    assert.equal(followed.status, 0, `barque ${command}, as advised: ${lastWords(followed)}`);
    return original;
  }
}

const withKubeletEdit = ({ merge, ...spec }: ClusterSpec): ClusterSpec => ({
  ...spec,
  merge: { ...merge, kubeadm: { ...merge.kubeadm, kubelet: { ...merge.kubeadm.kubelet, ...kubeletEdit } } },
});
