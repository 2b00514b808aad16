import { MantineProvider } from '@mantine/core';
import { type ReactNode, useEffect } from 'react';
import { LanguageContext } from '../locales/language.tsx';
import { usePreferences } from '../store/preferences.tsx';
import { theme } from '../theme/theme.ts';

/** Provides the user's language and theme to its children. */
export function Themed({ children }: { readonly children: ReactNode }) {
  const { language, theme: colorScheme } = usePreferences();
  useEffect(() => {
    document.documentElement.lang = language === 'zh' ? 'zh-CN' : 'en';
  }, [language]);
  return (
    <MantineProvider
      theme={theme}
      forceColorScheme={colorScheme}
      withCssVariables={false}
      withGlobalClasses={false}
      withStaticClasses={false}
    >
      <LanguageContext value={language}>{children}</LanguageContext>
    </MantineProvider>
  );
}
