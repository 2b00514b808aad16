import { Checkbox, Select, TextInput } from '@mantine/core';
import type { AccessDraft, BastionDraft, HopDraft } from '../../../shared/spec/draft/draft.ts';
import type { NeededSecret } from '../../../shared/spec/draft/secret-names.ts';
import { explainInWindow, type Problem } from '../../../shared/problems/problem.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { nodesWords } from '../../locales/nodes.ts';
import type { FieldProblems } from './field-problems.ts';
import { SecretInput } from './secret-input.tsx';

const auths = ['password', 'key', 'agent', 'keyboard-interactive'] as const;
const becomes = ['none', 'sudo', 'su'] as const;
type Auth = (typeof auths)[number];

/** The names of the secrets in the vault, and a function to call after adding one. */
export interface Kept {
  readonly names: ReadonlySet<string>;
  readonly again: () => void;
}

interface Shared {
  readonly secrets: readonly NeededSecret[];
  readonly kept: Kept;
  readonly wrong: FieldProblems;
  /** The prefix of these fields in `wrong`: `access`, `bastion`, `KEY/access`. */
  readonly at: string;
}

const usefulError = (problems: readonly Problem[] | undefined, language: 'en' | 'zh'): string | undefined => {
  const first = problems?.[0];
  return first && first.code !== 'spec.missing' ? explainInWindow(first, language).expected : undefined;
};

/** How to log in to hosts and become root. Changing the method removes the names of the earlier secrets. */
export function AccessFields({
  access,
  change,
  ...shared
}: Shared & { readonly access: AccessDraft; readonly change: (to: AccessDraft) => void }) {
  const words = useWords(nodesWords);
  const { become, becomeSamePassword: same } = access;
  const hasPassword = access.auth === 'password' || access.auth === 'keyboard-interactive';
  return (
    <div className="fields access">
      <Login login={access} change={(login) => change({ ...access, ...login })} userHint={words.userHint} {...shared} />
      <Select
        label={words.become}
        data-field={`${shared.at}.become`}
        value={become}
        data={becomes.map((value) => ({ value, label: words.becomes[value] }))}
        onChange={(value) => change({ ...access, become: becomes.find((b) => b === value) ?? become })}
      />
      {become !== 'none' && (hasPassword || become === 'sudo') && (
        <Checkbox
          className="beside"
          label={hasPassword ? words.samePassword(become) : words.noPassword}
          checked={same}
          onChange={(event) => change({ ...access, becomeSamePassword: event.currentTarget.checked })}
        />
      )}
      <Secrets {...shared} uses={['become']} />
    </div>
  );
}

/** A host without anything typed. */
export const emptyHop: HopDraft = { address: '', port: '', user: 'root', auth: 'password' };

/** The bastion, through which the other hosts are reached, and a jump host before it. */
export function BastionFields({
  bastion,
  change,
  ...shared
}: Omit<Shared, 'at'> & { readonly bastion: BastionDraft; readonly change: (to: BastionDraft) => void }) {
  const words = useWords(nodesWords);
  const language = useLanguage();
  return (
    <>
      <div className="fields access hop">
        <Hop
          label={words.bastionAddress}
          hop={bastion}
          change={(hop) => change({ ...bastion, ...hop })}
          {...shared}
          at="bastion"
        />
        <TextInput
          className="two"
          label={words.bastionLogin}
          description={words.bastionLoginHint}
          inputWrapperOrder={['label', 'input', 'description', 'error']}
          data-field="bastion.login"
          value={bastion.login ?? ''}
          placeholder="{bastion}@{user}@{host}"
          error={usefulError(shared.wrong.get('bastion.login'), language)}
          onChange={(event) => change({ ...bastion, login: event.currentTarget.value })}
        />
      </div>
      <Checkbox
        label={words.via}
        data-field="bastion.via"
        checked={bastion.via !== undefined}
        onChange={({ currentTarget: { checked } }) => change({ ...bastion, via: checked ? emptyHop : undefined })}
      />
      {bastion.via && (
        <div className="fields access hop">
          <Hop
            label={words.viaAddress}
            hop={bastion.via}
            change={(via) => change({ ...bastion, via })}
            {...shared}
            at="bastion.via"
          />
        </div>
      )}
    </>
  );
}

function Hop({
  label,
  hop,
  change,
  ...shared
}: Shared & { readonly label: string; readonly hop: HopDraft; readonly change: (to: HopDraft) => void }) {
  const words = useWords(nodesWords);
  const language = useLanguage();
  const field = (key: 'address' | 'port') => ({
    'data-field': `${shared.at}.${key}`,
    value: hop[key],
    error: usefulError(shared.wrong.get(`${shared.at}.${key}`), language),
  });
  const secrets = shared.secrets.filter(({ place }) => place.field === `${shared.at}.auth`);
  return (
    <>
      <TextInput
        label={label}
        {...field('address')}
        onChange={(event) => change({ ...hop, address: event.currentTarget.value })}
      />
      <TextInput
        label={words.port}
        placeholder="22"
        {...field('port')}
        onChange={(event) => change({ ...hop, port: event.currentTarget.value })}
      />
      <Login login={hop} change={(login) => change({ ...hop, ...login })} {...shared} secrets={secrets} />
    </>
  );
}

type LoginDraft = Pick<AccessDraft, 'user' | 'auth' | 'passphrase' | 'secrets'>;

function Login({
  login,
  change,
  userHint,
  ...shared
}: Shared & { readonly login: LoginDraft; readonly change: (to: LoginDraft) => void; readonly userHint?: string }) {
  const words = useWords(nodesWords);
  const language = useLanguage();
  const choose = (auth: Auth) => change({ user: login.user, auth, secrets: undefined });
  return (
    <>
      <TextInput
        label={words.user}
        data-field={`${shared.at}.user`}
        title={userHint}
        value={login.user}
        error={usefulError(shared.wrong.get(`${shared.at}.user`), language)}
        onChange={(event) => change({ ...login, user: event.currentTarget.value })}
      />
      <Select
        label={words.auth}
        data-field={`${shared.at}.auth`}
        value={login.auth}
        data={auths.map((value) => ({ value, label: words.auths[value] }))}
        onChange={(value) => choose(auths.find((a) => a === value) ?? login.auth)}
      />
      <Secrets {...shared} uses={['password', 'key', 'passphrase']} />
      {login.auth === 'key' && (
        <Checkbox
          className="beside"
          label={words.hasPassphrase}
          checked={login.passphrase ?? false}
          onChange={(event) => change({ ...login, passphrase: event.currentTarget.checked })}
        />
      )}
    </>
  );
}

const Secrets = ({ secrets, kept, uses }: Shared & { readonly uses: readonly NeededSecret['use'][] }) =>
  secrets
    .filter(({ use }) => uses.includes(use))
    .map((secret) => <SecretInput key={secret.name} secret={secret} kept={kept.names.has(secret.name)} onKept={kept.again} />);
