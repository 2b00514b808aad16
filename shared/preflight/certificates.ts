import { problem } from '../problems/problem.ts';
import { termOf } from '../cluster/certificates/validity.ts';
import type { ValidityFault } from './problems/certificates.ts';
import { type Check, warning } from './check.ts';

/**
 * In days. When a CA expires the cluster stops working, since nothing replaces it; leaf certificates are renewed from 30 days
 * before they expire.
 */
const long = 3650;
const shortAuthority = 365;
const shortLeaf = 30;

/**
 * The validity that the spec sets for certificates. Unusual values are used, but a typing error should be noticed before anything
 * is signed. What the wizard offers was explained there, and is no typing error.
 */
export const certificates: Check = {
  id: 'certificates',
  name: { en: 'Certificates', zh: '证书' },
  run: ({ spec: { certificates: wanted } }) => {
    if (termOf(wanted.validity) !== undefined) return [];
    const { authorities, leaves } = wanted.validity;
    const found = (key: 'authorities' | 'leaves', days: number, fault: ValidityFault) =>
      warning(problem('pki.validity', { path: `certificates.validity.${key}`, days, fault }));
    return [
      ...(authorities > long ? [found('authorities', authorities, 'authority-long')] : []),
      ...(authorities < shortAuthority ? [found('authorities', authorities, 'authority-short')] : []),
      ...(leaves > authorities
        ? [found('leaves', leaves, 'outlives')]
        : leaves > long
          ? [found('leaves', leaves, 'leaf-long')]
          : []),
      ...(leaves < shortLeaf ? [found('leaves', leaves, 'leaf-short')] : []),
    ];
  },
};
