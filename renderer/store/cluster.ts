import { createStore, type StoreApi } from 'zustand';
import type { ClusterRecord } from '../../shared/cluster/record.ts';
import type { ClusterSummary } from '../../shared/contract/clusters.ts';
import type { Question, Surveyed } from '../../shared/contract/hosts.ts';
import { draft as draftSchema, type Draft } from '../../shared/spec/draft/draft.ts';
import { withoutImpossibleRenewal } from '../../shared/spec/draft/new-draft.ts';
import type { BundleManifest } from '../../shared/model/bundle.ts';
import type { Problem } from '../../shared/problems/problem.ts';
import type { Engine } from '../api/engine.tsx';
import { problemsOf } from '../api/problems-of.ts';
import { rememberedHosts, settledHosts, surveyedHosts, type Hosts, unansweredHosts } from './hosts.ts';
import { Saver, type Saving } from './saver.ts';
import type { Output } from '../../shared/contract/engine-api.ts';
import type { OperationRequest } from '../../shared/operations/requests.ts';
import type { ScreenName } from '../router/route.ts';

/** The bundle of the draft: its manifest is available as soon as it was read, while the blobs are still being verified. */
export type OpenedBundle =
  | { readonly state: 'none' }
  | { readonly state: 'opening' }
  | { readonly state: 'failed'; readonly problems: readonly Problem[] }
  | {
      readonly state: 'open';
      readonly manifest: BundleManifest;
      readonly digest: string;
      /** Why its signature is not enough; empty if it is. */
      readonly distrusted: readonly Problem[];
      readonly verified: Verified;
    };
export type Verified =
  | { readonly state: 'going-on'; readonly done: number; readonly total: number }
  | { readonly state: 'sound' }
  | { readonly state: 'failed'; readonly problems: readonly Problem[] };

/** A host with a different key than the known one. */
export interface ChangedKey {
  readonly host: string;
  readonly address: string;
  readonly port: number;
  /** The fingerprint of its present key. */
  readonly found: string;
}

/** The dialog that starts an operation. */
export type Flow =
  | OperationRequest
  | { readonly operation: 'add-nodes' }
  | { readonly operation: 'discard' }
  | { readonly operation: 'repair' }
  | { readonly operation: 'replace'; readonly node: string }
  // the version of Kubernetes that ran at the time of the backup
  | { readonly operation: 'roll-back'; readonly backup: string; readonly version: string }
  // whether an unfinished renewal is resumed; its certificates cannot be chosen again
  | { readonly operation: 'renew'; readonly goesOn: boolean };

/** Everything that the window knows of the open cluster. */
export interface ClusterState {
  readonly summary: ClusterSummary;
  /** The nodes and settings as they were deployed; undefined before that. */
  readonly record: ClusterRecord | undefined;
  readonly draft: Draft;
  /** The names of the secrets in the vault; undefined until they are known. */
  readonly kept: ReadonlySet<string> | undefined;
  readonly saving: Saving;
  /** What the saved draft asks for, as the engine says; undefined until it is known. */
  readonly pending: Output<'clusters.pending'> | undefined;
  readonly flow: Flow | undefined;
  /** The screens that were shown since the cluster was opened. */
  readonly visited: ReadonlySet<ScreenName>;
  readonly bundle: OpenedBundle;
  readonly hosts: Hosts;
  /** Whether a survey is in progress. */
  readonly surveying: boolean;
  /** The problems of a survey that do not belong to a host. */
  readonly surveyProblems: readonly Problem[];
  /** Whether the connection to the engine was lost while the run was followed; this page will not get it back. */
  readonly lost: boolean;
  /** Whether the latest plan was refused, and nothing was changed or looked at again since. */
  readonly refused: boolean;
  /** Open questions to the operator, shown on every screen. */
  readonly questions: readonly Question[];

  /** Requests the names of the secrets in the vault again. */
  readonly askKept: () => Promise<void>;
  /** Saves the draft, and requests what it asks for. */
  readonly askPending: () => Promise<void>;
  /** Opens the dialog of an operation, or closes it. */
  readonly begin: (flow: Flow | undefined) => void;
  readonly visit: (screen: ScreenName) => void;
  /** Changes the draft, which is saved a moment later. */
  readonly edit: (change: (draft: Draft) => Draft) => void;
  /** Saves unsaved changes now. */
  readonly flush: () => Promise<void>;
  /** Selects the bundle at a path (none if it is empty), opens it, and has it verified. */
  readonly choosePackage: (path: string) => void;
  /** Checks the bundle's signature again, after the trusted keys were changed. */
  readonly askSignature: () => Promise<void>;
  /** Connects to hosts of a spec (those given, or all) and probes them; replaces a survey in progress. */
  readonly survey: (spec: string, hosts?: readonly string[]) => Promise<void>;
  /** Removes the facts of hosts that were edited. */
  readonly forgetHosts: (names: readonly string[]) => void;
  /** Removes the test results of the customer's registry after it was edited. */
  readonly forgetRegistry: () => void;
  /** Shows a question to the operator. */
  readonly ask: (question: Question) => void;
  /** Answers a question; `null` declines. */
  readonly answer: (question: Question, answers: readonly string[] | null) => Promise<void>;
  /** Replaces a host's known key after the operator has compared the new one, without asking again. */
  readonly acceptKey: (changed: ChangedKey) => Promise<void>;
  /** Whether a plan was refused just now. */
  readonly tellRefused: (refused: boolean) => void;
  /** Whether the latest run is paused. */
  readonly tellPaused: (paused: boolean) => void;
  /** To be called when the connection to the engine is lost. */
  readonly lose: () => void;
  /** Requests the state of the cluster again. */
  readonly refresh: () => Promise<void>;
  /** Uses what has changed without this window: the cluster's state, and the draft unless there are unsaved changes here. */
  readonly catchUp: () => Promise<void>;
}

export type ClusterStore = StoreApi<ClusterState>;

/** Opens a cluster's workspace. Everything ends with `signal`, except saving the latest changes. */
export async function openCluster(engine: Engine, dir: string, signal: AbortSignal): Promise<ClusterStore> {
  const summary = await engine['clusters.open']({ dir }, signal);
  const draft = await engine['clusters.draft']({ dir }, signal);
  const store = createClusterStore(engine, summary, draft, signal);
  store.setState({ record: await recordIn(engine, summary, signal) });
  if (draft.purpose === 'survey')
    await engine['hosts.seen']({ dir }, signal).then(
      (seen) => store.setState({ hosts: rememberedHosts(draft.nodes, seen) }),
      (thrown: unknown) => store.setState({ surveyProblems: problemsOf(thrown) }),
    );
  if (summary.stands) await store.getState().askPending();
  if (draft.bundle !== '') store.getState().choosePackage(draft.bundle);
  // the content of a locked vault is unknown
  void store
    .getState()
    .askKept()
    .catch(() => undefined);
  return store;
}

/** The requests that the store sends to the engine. */
type Asked = Pick<
  Engine,
  | 'clusters.open'
  | 'clusters.record'
  | 'clusters.pending'
  | 'clusters.draft'
  | 'clusters.saveDraft'
  | 'secrets.names'
  | 'bundles.open'
  | 'bundles.signatureProblems'
  | 'bundles.verify'
  | 'hosts.survey'
  | 'hosts.forgetKey'
  | 'questions.answer'
>;

/** The record of a cluster that stands. If it cannot be read, the plan says why. */
const recordIn = async (engine: Asked, { dir, stands }: ClusterSummary, signal: AbortSignal) =>
  stands ? (await engine['clusters.record']({ dir }, signal).catch(() => undefined))?.record : undefined;

const joinedIn = (record: ClusterRecord | undefined): string =>
  record?.nodes.flatMap(({ name, joined }) => (joined ? name : [])).join() ?? '';

/** How long the news of a survey are collected before they are shown, in ms: there are three from each host. */
const surveyMs = 100;

/** A draft as text that does not depend on the order of its keys. */
const textOf = (of: Draft): string => JSON.stringify(draftSchema.parse(of));
/** The parts of a draft that say which hosts are reached, and how. */
const waysOf = (of: Draft): string => {
  const { nodes, access, bastion } = draftSchema.parse(of);
  return JSON.stringify({ nodes, access, bastion });
};

/** The store of a cluster with a known summary and draft. */
export function createClusterStore(engine: Asked, summary: ClusterSummary, draft: Draft, signal: AbortSignal): ClusterStore {
  const { dir, practice } = summary;
  // Saving continues after the cluster is closed, so that no change is lost.
  const save = (to: Draft) =>
    engine['clusters.saveDraft']({ dir, draft: to }, new AbortController().signal).then(() => undefined);
  const compared = new Set<string>();
  /** Answers are sent one after the other: the keys of 500 hosts are more requests than may be open at once. */
  let answering: Promise<unknown> = Promise.resolve();
  let opening = new AbortController();
  let surveying = new AbortController();
  /** The hosts whose address or login was changed during the present survey: its answers about them are out of date. */
  let edited = new Set<string>();
  return createStore<ClusterState>((set, get) => {
    let asked = 0;
    const askPending = async (): Promise<void> => {
      const mine = ++asked;
      // if the workspace cannot be read, the plan says why
      const pending = await engine['clusters.pending']({ dir }, signal).catch(() => undefined);
      if (mine === asked && !signal.aborted) set({ pending });
    };
    const saver = new Saver<Draft>(save, (saving) => {
      set({ saving });
      if (saving.state === 'saved' && get().summary.stands) void askPending();
    });

    const amendBundle = (change: { verified: Verified } | { distrusted: readonly Problem[] }, until: AbortSignal) => {
      const { bundle } = get();
      if (!until.aborted && bundle.state === 'open') set({ bundle: { ...bundle, ...change } });
    };

    const openBundle = async (path: string, until: AbortSignal): Promise<void> => {
      const { manifest, digest } = await engine['bundles.open']({ path }, until);
      const distrusted = await engine['bundles.signatureProblems']({ path, practice }, until);
      if (until.aborted) return;
      set({ bundle: { state: 'open', manifest, digest, distrusted, verified: { state: 'going-on', done: 0, total: 0 } } });
      if (get().draft.kubernetes !== manifest.kubernetes)
        get().edit((held) => {
          const next = { ...held, kubernetes: manifest.kubernetes };
          // a wrong bundle must not change a setting of a running cluster
          return get().summary.stands ? next : withoutImpossibleRenewal(next);
        });
      const put = (verified: Verified) => amendBundle({ verified }, until);
      try {
        for await (const { done, total } of engine['bundles.verify']({ path }, until)) put({ state: 'going-on', done, total });
        put({ state: 'sound' });
      } catch (thrown) {
        put({ state: 'failed', problems: problemsOf(thrown) });
      }
    };

    return {
      summary,
      record: undefined,
      draft,
      kept: undefined,
      saving: { state: 'saved' },
      pending: undefined,
      flow: undefined,
      visited: new Set(),
      bundle: { state: 'none' },
      hosts: new Map(),
      surveying: false,
      surveyProblems: [],
      lost: false,
      refused: false,
      questions: [],

      askKept: async () => {
        const names = await engine['secrets.names']({ dir }, signal);
        if (!signal.aborted) set({ kept: new Set(names) });
      },

      askPending: () => saver.flush().then(askPending),
      begin: (flow) => set({ flow }),
      visit: (screen) => set(({ visited }) => (visited.has(screen) ? {} : { visited: new Set([...visited, screen]) })),

      edit: (change) => {
        set((held) => ({ draft: change(held.draft), refused: false }));
        saver.put(get().draft);
      },
      flush: () => saver.flush(),

      choosePackage: (path) => {
        opening.abort();
        opening = new AbortController();
        const until = AbortSignal.any([opening.signal, signal]);
        if (get().draft.bundle !== path) get().edit((held) => ({ ...held, bundle: path }));
        set({ bundle: path === '' ? { state: 'none' } : { state: 'opening' } });
        if (path === '') return;
        openBundle(path, until).catch((thrown: unknown) => {
          if (!until.aborted) set({ bundle: { state: 'failed', problems: problemsOf(thrown) } });
        });
      },

      askSignature: async () => {
        const until = AbortSignal.any([opening.signal, signal]);
        const distrusted = await engine['bundles.signatureProblems']({ path: get().draft.bundle, practice }, until);
        amendBundle({ distrusted }, until);
        set({ refused: false });
      },

      survey: async (spec, hosts) => {
        surveying.abort();
        surveying = new AbortController();
        edited = new Set();
        const until = AbortSignal.any([surveying.signal, signal]);
        const again = new Set(hosts);
        set((held) => ({
          surveying: true,
          refused: false,
          surveyProblems: [],
          questions: [],
          hosts: new Map([...settledHosts(held.hosts)].filter(([name]) => hosts !== undefined && !again.has(name))),
        }));
        const come: Surveyed[] = [];
        const show = () => {
          if (until.aborted) return;
          const items = come.splice(0);
          const valid = items.filter((item) => !edited.has(item.type === 'question' ? item.question.host : item.host));
          set((held) => ({ hosts: surveyedHosts(held.hosts, valid) }));
          for (const item of items) if (item.type === 'question') get().ask(item.question);
        };
        try {
          const input = { dir, spec, ...(hosts === undefined ? {} : { hosts: [...hosts] }) };
          for await (const item of engine['hosts.survey'](input, until)) {
            if (until.aborted) return;
            if (come.push(item) === 1) setTimeout(show, surveyMs);
          }
        } catch (thrown) {
          if (!until.aborted) set({ surveyProblems: problemsOf(thrown) });
        }
        show();
        if (!until.aborted) set((held) => ({ surveying: false, hosts: settledHosts(held.hosts) }));
      },

      forgetHosts: (names) => {
        for (const name of names) edited.add(name);
        set((held) => ({ hosts: new Map([...held.hosts].filter(([name]) => !names.includes(name))) }));
      },

      forgetRegistry: () => set((held) => ({ hosts: unansweredHosts(held.hosts) })),

      ask: (question) => {
        if (question.ask.kind === 'trust' && compared.has(`${question.host} ${question.ask.fingerprint}`))
          get()
            .answer(question, ['yes'])
            // one that is no longer open was decided without us
            .catch(() => undefined);
        else set((held) => ({ questions: [...held.questions.filter((other) => other.id !== question.id), question] }));
      },
      answer: async (question, answers) => {
        // whoever asked may have ended meanwhile, and then the engine has not kept the key
        if (question.ask.kind === 'trust' && answers !== null) compared.add(`${question.host} ${question.ask.fingerprint}`);
        set((held) => ({ questions: held.questions.filter((other) => other.id !== question.id) }));
        const send = () =>
          engine['questions.answer']({ id: question.id, answers: answers === null ? null : [...answers] }, signal);
        answering = answering.then(send, send);
        await answering;
      },

      acceptKey: async ({ host, address, port, found }) => {
        await engine['hosts.forgetKey']({ dir, address, port }, signal);
        compared.add(`${host} ${found}`);
      },

      tellPaused: (paused) =>
        set(({ summary: held }) => (held.run === undefined ? {} : { summary: { ...held, run: { ...held.run, paused } } })),

      tellRefused: (refused) => set({ refused }),

      lose: () => set({ lost: true }),

      refresh: async () => {
        const latest = await engine['clusters.open']({ dir }, signal);
        const record = await recordIn(engine, latest, signal);
        if (latest.stands) await askPending();
        if (signal.aborted) return;
        // joining may change a host's name and machine id, so earlier facts would contradict the record
        const areStale = joinedIn(record) !== joinedIn(get().record);
        set({ summary: latest, record, ...(areStale && { hosts: new Map() }) });
      },

      catchUp: async () => {
        await get().refresh();
        const held = get().draft;
        if (get().saving.state !== 'saved') return;
        const saved = await engine['clusters.draft']({ dir }, signal);
        if (signal.aborted || get().draft !== held || textOf(saved) === textOf(held)) return;
        set({ draft: saved });
        // the known facts belong to the earlier login
        if (waysOf(saved) !== waysOf(held)) set({ hosts: new Map() });
        if (saved.bundle !== held.bundle) get().choosePackage(saved.bundle);
      },
    };
  });
}
