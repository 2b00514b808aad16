import { Textarea } from '@mantine/core';
import { useDeferredValue, useState } from 'react';
import { Screen } from '../../components/screen.tsx';
import { useMessages } from '../../locales/language.tsx';
import { troubleshootingMessages } from '../../locales/troubleshooting.ts';
import { SearchResults } from '../handbook/search-results.tsx';

const placeholder = 'dial tcp 10.0.0.10:6443: connect: no route to host';

/** The troubleshooting page: the search of the handbook, with room for a pasted log. It contacts no host. */
export function Troubleshooting() {
  const messages = useMessages(troubleshootingMessages);
  const [query, setQuery] = useState('');
  const deferredQuery = useDeferredValue(query);
  return (
    <Screen title={messages.title} lead={messages.lead}>
      <Textarea
        label={messages.ask}
        placeholder={placeholder}
        value={query}
        onChange={(event) => setQuery(event.currentTarget.value)}
        autosize
        minRows={2}
        maxRows={8}
        spellCheck={false}
        autoComplete="off"
      />
      <SearchResults query={deferredQuery} />
    </Screen>
  );
}
