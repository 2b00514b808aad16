import { createElement, type ReactNode } from 'react';
import type { DrawnCluster } from '../../shared/reports/topology/cluster.ts';
import { drawTopology } from '../../shared/reports/topology/drawing.ts';
import type { Svg } from '../../shared/reports/topology/svg.ts';
import { useLanguage } from '../locales/language.tsx';

/** The cluster's topology diagram with node states; the same as in the report. */
export const Topology = ({ cluster }: { readonly cluster: DrawnCluster }) => renderSvg(drawTopology(cluster, useLanguage()));

/** Converts a report's SVG tree to React elements. */
export const renderSvg = ({ tag, attributes, children }: Svg, key?: number): ReactNode =>
  createElement(
    tag,
    { key, ...Object.fromEntries(Object.entries(attributes).map(([name, value]) => [toPropName(name), value])) },
    ...children.map((child, index) => (typeof child === 'string' ? child : renderSvg(child, index))),
  );

/** Converts an SVG attribute name to its React prop name. */
const toPropName = (name: string): string =>
  name === 'class' ? 'className' : name.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
