import { Modal } from '@mantine/core';
import { renderSVG } from 'uqr';
import type { Problem } from '../../../shared/problems/problem.ts';
import { runPageMessages } from '../../locales/run.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { qrText } from './qr-text.ts';

/** A failure as a QR code, with the text that is in it. */
export function QrDialog({ problem, close }: { readonly problem: Problem; readonly close: () => void }) {
  const messages = useMessages(runPageMessages);
  const text = qrText(problem, useLanguage());
  const picture = renderSVG(text, { ecc: 'M', border: 4 });
  return (
    <Modal opened onClose={close} title={messages.qrTitle} size="lg">
      <div className="stack qr">
        <img alt={messages.qrTitle} src={`data:image/svg+xml,${encodeURIComponent(picture)}`} />
        <p className="quiet">{messages.qrLead}</p>
        <code>{text}</code>
      </div>
    </Modal>
  );
}
