import { MantineProvider } from '@mantine/core';
import { type ReactNode, useEffect, useMemo } from 'react';
import { LanguageContext } from '../locales/language.tsx';
import { usePreferences } from '../store/preferences.tsx';
import { themeWith } from '../theme/theme.ts';
import { commonMessages } from '../locales/shared.ts';

/** Provides the user's language and theme to its children. */
export function Themed({ children }: { readonly children: ReactNode }) {
  const { language, theme: colorScheme } = usePreferences();
  useEffect(() => {
    document.documentElement.lang = language === 'zh' ? 'zh-CN' : 'en';
  }, [language]);
  const localized = useMemo(() => themeWith(commonMessages[language].close), [language]);
  return (
    <MantineProvider
      theme={localized}
      forceColorScheme={colorScheme}
      withCssVariables={false}
      withGlobalClasses={false}
      withStaticClasses={false}
    >
      <LanguageContext value={language}>{children}</LanguageContext>
    </MantineProvider>
  );
}
