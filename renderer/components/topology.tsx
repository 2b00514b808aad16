import { createElement, type ReactNode } from 'react';
import type { DrawnCluster } from '../../shared/reports/topology/cluster.ts';
import { drawingOf } from '../../shared/reports/topology/drawing.ts';
import type { Svg } from '../../shared/reports/topology/svg.ts';
import { useLanguage } from '../locales/language.tsx';

/** The drawing of a cluster with its state: the same that is in the report. */
export const Topology = ({ cluster }: { readonly cluster: DrawnCluster }) => elementOf(drawingOf(cluster, useLanguage()));

/** A drawing of the reports as elements of the page. */
export const elementOf = ({ tag, attributes, children }: Svg, key?: number): ReactNode =>
  createElement(
    tag,
    { key, ...Object.fromEntries(Object.entries(attributes).map(([name, value]) => [propertyOf(name), value])) },
    ...children.map((child, index) => (typeof child === 'string' ? child : elementOf(child, index))),
  );

/** React's name of an attribute. */
const propertyOf = (name: string): string =>
  name === 'class' ? 'className' : name.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
