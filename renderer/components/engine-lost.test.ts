import { MantineProvider } from '@mantine/core';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { afterEach, expect, it, vi } from 'vitest';
import { DisconnectedNotice } from './engine-lost.tsx';

afterEach(() => vi.unstubAllGlobals());

const renderWithProtocol = (protocol: string): string => {
  vi.stubGlobal('window', { location: { protocol } });
  return renderToStaticMarkup(
    createElement(MantineProvider, { env: 'test' }, createElement(DisconnectedNotice, { lastEventAt: 0 })),
  );
};

it('after losing its backend, the browser UI offers no reload, since another process may have taken the port, and asks for the printed URL', () => {
  const html = renderWithProtocol('http:');
  expect(html).not.toMatch(/<button|<a /);
  expect(html).toContain('Open the URL that Barque prints');
});

it('after losing its backend, the desktop UI offers a reload, since no other process can serve its URL', () => {
  expect(renderWithProtocol('app:')).toContain('Reload the page');
});
