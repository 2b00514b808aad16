import type { AppState, AppVersion } from '../../cluster/apps/state.ts';
import type { KubernetesObject } from '../../model/text/kubernetes-yaml.ts';
import type { HelmRelease } from '../../plan/resources/command.ts';
import type { TaskResource } from '../../plan/resources/task.ts';

/** The work of an application's run that depends on what the cluster has by then. */
export type AppTask =
  /** Applies what must exist before Helm runs, and creates the namespaces that are missing. */
  | { readonly do: 'prepare'; readonly objects: readonly KubernetesObject[]; readonly namespaces: readonly string[] }
  | { readonly do: 'write-secrets' }
  /** Puts a component's chart and values into the master's memory, or removes them. */
  | { readonly do: 'send-chart' | 'remove-chart'; readonly component: string }
  /** Tells Helm to keep the claims, volumes, namespaces and CRDs of these releases. */
  | { readonly do: 'protect-data'; readonly releases: readonly HelmRelease[] }
  | { readonly do: 'stop-helm'; readonly releases: readonly HelmRelease[] }
  | { readonly do: 'tag-images'; readonly version: AppVersion }
  /** Restarts the pods with another image or an older Secret, and waits until all are Ready. */
  | {
      readonly do: 'settle';
      readonly version: AppVersion;
      readonly replaced: readonly string[];
      readonly secrets: readonly string[];
    }
  | { readonly do: 'test' }
  | { readonly do: 'uninstall'; readonly release: HelmRelease; readonly keepsHistory: boolean }
  | { readonly do: 'save-state'; readonly state: AppState }
  | { readonly do: 'delete-state' };

/** Gives a plan the resource for a task, and remembers the task for the run. */
export type DeclareTask = (task: AppTask) => TaskResource;
