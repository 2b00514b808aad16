import { problem } from '../problems/problem.ts';
import { findValidityPreset } from '../cluster/certificates/validity.ts';
import type { ValidityFault } from './problems/security.ts';
import { type Check, warning } from './check.ts';

/**
 * When a CA expires the cluster stops working, since nothing replaces it. Leaf certificates are renewed from 30 days before they
 * expire.
 */
const maxDays = 3650;
const minCaDays = 365;
const minLeafDays = 30;

/**
 * Warns of unusual certificate lifetimes, so that a typo is noticed before anything is signed. The wizard's presets are explained
 * there and cause no warning.
 */
export const certificates: Check = {
  id: 'certificates',
  name: { en: 'Certificates', zh: '证书' },
  run: ({ spec: { certificates: settings } }) => {
    if (findValidityPreset(settings.validity) !== undefined) return [];
    const { authorities, leaves } = settings.validity;
    const warn = (key: 'authorities' | 'leaves', days: number, fault: ValidityFault) =>
      warning(problem('pki.validity', { path: `certificates.validity.${key}`, days, fault }));
    return [
      ...(authorities > maxDays ? [warn('authorities', authorities, 'authority-long')] : []),
      ...(authorities < minCaDays ? [warn('authorities', authorities, 'authority-short')] : []),
      // `outlives`: a leaf certificate would be valid for longer than its CA
      ...(leaves > authorities
        ? [warn('leaves', leaves, 'outlives')]
        : leaves > maxDays
          ? [warn('leaves', leaves, 'leaf-long')]
          : []),
      ...(leaves < minLeafDays ? [warn('leaves', leaves, 'leaf-short')] : []),
    ];
  },
};
