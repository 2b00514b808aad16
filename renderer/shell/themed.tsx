import { MantineProvider } from '@mantine/core';
import { type ReactNode, useEffect } from 'react';
import { LanguageContext } from '../locales/language.tsx';
import { usePreferences } from '../store/preferences.tsx';
import { theme } from '../theme/theme.ts';

/** The operator's language and theme, for everything below. */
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
