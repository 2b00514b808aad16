import { Checkbox, Select, TextInput } from '@mantine/core';
import type { AccessDraft, BastionDraft, HopDraft } from '../../../shared/spec/draft/draft.ts';
import type { NeededSecret } from '../../../shared/spec/draft/secret-names.ts';
import { explainForUi, type Problem } from '../../../shared/problems/problem.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { nodesMessages } from '../../locales/nodes.ts';
import type { FieldProblems } from './field-problems.ts';
import { SecretInput } from './secret-input.tsx';

const authMethods = ['password', 'key', 'agent', 'keyboard-interactive'] as const;
/** How to become root; 'none' if the user is root already. */
const becomeMethods = ['none', 'sudo', 'su'] as const;
type Auth = (typeof authMethods)[number];

/** The names of the secrets in the vault, and a function to call after adding one. */
export interface StoredSecrets {
  readonly names: ReadonlySet<string>;
  readonly refresh: () => void;
}

interface LoginFieldProps {
  readonly secrets: readonly NeededSecret[];
  readonly storedSecrets: StoredSecrets;
  readonly errors: FieldProblems;
  /** The prefix of these fields in `errors`: `access`, `bastion`, `KEY/access`. */
  readonly pathPrefix: string;
}

const firstErrorText = (problems: readonly Problem[] | undefined, language: 'en' | 'zh'): string | undefined => {
  const first = problems?.[0];
  return first && first.code !== 'spec.missing' ? explainForUi(first, language).expected : undefined;
};

/** How to log in to hosts and become root. Changing the method drops the references to the previous secrets. */
export function AccessFields({
  access,
  change,
  ...shared
}: LoginFieldProps & { readonly access: AccessDraft; readonly change: (to: AccessDraft) => void }) {
  const messages = useMessages(nodesMessages);
  const { become, becomeSamePassword: usesSamePassword } = access;
  const hasPassword = access.auth === 'password' || access.auth === 'keyboard-interactive';
  return (
    <div className="fields access">
      <Login login={access} change={(login) => change({ ...access, ...login })} userHint={messages.userHint} {...shared} />
      <Select
        label={messages.become}
        data-field={`${shared.pathPrefix}.become`}
        value={become}
        data={becomeMethods.map((value) => ({ value, label: messages.becomes[value] }))}
        onChange={(value) => change({ ...access, become: becomeMethods.find((b) => b === value) ?? become })}
      />
      {become !== 'none' && (hasPassword || become === 'sudo') && (
        <Checkbox
          className="beside"
          label={hasPassword ? messages.samePassword(become) : messages.noPassword}
          checked={usesSamePassword}
          onChange={(event) => change({ ...access, becomeSamePassword: event.currentTarget.checked })}
        />
      )}
      <Secrets {...shared} uses={['become']} />
    </div>
  );
}

/** An empty jump host. */
export const emptyHop: HopDraft = { address: '', port: '', user: 'root', auth: 'password' };

/** The bastion, through which the other hosts are reached, and a jump host before it. */
export function BastionFields({
  bastion,
  change,
  ...shared
}: Omit<LoginFieldProps, 'pathPrefix'> & { readonly bastion: BastionDraft; readonly change: (to: BastionDraft) => void }) {
  const messages = useMessages(nodesMessages);
  const language = useLanguage();
  return (
    <>
      <div className="fields access hop">
        <Hop
          label={messages.bastionAddress}
          hop={bastion}
          change={(hop) => change({ ...bastion, ...hop })}
          {...shared}
          pathPrefix="bastion"
        />
        <TextInput
          className="two"
          label={messages.bastionLogin}
          description={messages.bastionLoginHint}
          inputWrapperOrder={['label', 'input', 'description', 'error']}
          data-field="bastion.login"
          value={bastion.login ?? ''}
          placeholder="{bastion}@{user}@{host}"
          error={firstErrorText(shared.errors.get('bastion.login'), language)}
          onChange={(event) => change({ ...bastion, login: event.currentTarget.value })}
        />
      </div>
      <Checkbox
        label={messages.via}
        data-field="bastion.via"
        checked={bastion.via !== undefined}
        onChange={({ currentTarget: { checked } }) => change({ ...bastion, via: checked ? emptyHop : undefined })}
      />
      {bastion.via && (
        <div className="fields access hop">
          <Hop
            label={messages.viaAddress}
            hop={bastion.via}
            change={(via) => change({ ...bastion, via })}
            {...shared}
            pathPrefix="bastion.via"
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
}: LoginFieldProps & { readonly label: string; readonly hop: HopDraft; readonly change: (to: HopDraft) => void }) {
  const messages = useMessages(nodesMessages);
  const language = useLanguage();
  const field = (key: 'address' | 'port') => ({
    'data-field': `${shared.pathPrefix}.${key}`,
    value: hop[key],
    error: firstErrorText(shared.errors.get(`${shared.pathPrefix}.${key}`), language),
  });
  const secrets = shared.secrets.filter(({ location }) => location.field === `${shared.pathPrefix}.auth`);
  return (
    <>
      <TextInput
        label={label}
        {...field('address')}
        onChange={(event) => change({ ...hop, address: event.currentTarget.value })}
      />
      <TextInput
        label={messages.port}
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
}: LoginFieldProps & { readonly login: LoginDraft; readonly change: (to: LoginDraft) => void; readonly userHint?: string }) {
  const messages = useMessages(nodesMessages);
  const language = useLanguage();
  const choose = (auth: Auth) => change({ user: login.user, auth, secrets: undefined });
  return (
    <>
      <TextInput
        label={messages.user}
        data-field={`${shared.pathPrefix}.user`}
        title={userHint}
        value={login.user}
        error={firstErrorText(shared.errors.get(`${shared.pathPrefix}.user`), language)}
        onChange={(event) => change({ ...login, user: event.currentTarget.value })}
      />
      <Select
        label={messages.auth}
        data-field={`${shared.pathPrefix}.auth`}
        value={login.auth}
        data={authMethods.map((value) => ({ value, label: messages.auths[value] }))}
        onChange={(value) => choose(authMethods.find((a) => a === value) ?? login.auth)}
      />
      <Secrets {...shared} uses={['password', 'key', 'passphrase']} />
      {login.auth === 'key' && (
        <Checkbox
          className="beside"
          label={messages.hasPassphrase}
          checked={login.passphrase ?? false}
          onChange={(event) => change({ ...login, passphrase: event.currentTarget.checked })}
        />
      )}
    </>
  );
}

const Secrets = ({ secrets, storedSecrets, uses }: LoginFieldProps & { readonly uses: readonly NeededSecret['use'][] }) =>
  secrets
    .filter(({ use }) => uses.includes(use))
    .map((secret) => (
      <SecretInput
        key={secret.name}
        secret={secret}
        isStored={storedSecrets.names.has(secret.name)}
        onSaved={storedSecrets.refresh}
      />
    ));
