import type { Language } from '../model/language.ts';
import type { Sentence } from '../model/sentence.ts';

/** Who says it: a program, or what lies below all of them. The names are the same in every language. */
export type LogSource =
  | 'APT'
  | 'CNI'
  | 'containerd'
  | 'CoreDNS'
  | 'etcd'
  | 'Flannel'
  | 'HAProxy'
  | 'Helm'
  | 'Keepalived'
  | 'kubeadm'
  | 'kubelet'
  | 'Kubernetes'
  | 'Linux'
  | 'runc'
  | 'systemd'
  | 'TCP'
  | 'TLS';

/** A cause in words. Commands, files and settings stand between backticks, as in a problem's remedies. */
export interface CauseText {
  /** What is wrong, in one sentence without a full stop. */
  readonly what: string;
  readonly todo: readonly Sentence[];
}

/** A cause of failures that people report often, known by a line that says it. */
export interface KnownCause {
  readonly id: string;
  readonly of: LogSource;
  /**
   * The line that says it, and in its groups what the texts name. A group takes a bounded number of harmless characters, since it comes from
   * a host; nothing that is repeated holds a repetition, so that no line takes long.
   */
  readonly line: RegExp;
  readonly words: Readonly<Record<Language, (...named: readonly string[]) => CauseText>>;
  /** Commands that show more of it or put it right, to be looked over and run on the host as root; none that lose data. */
  readonly commands?: (...named: readonly string[]) => readonly string[];
}
