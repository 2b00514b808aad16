import { createTheme, defaultVariantColorsResolver, type MantineColorsTuple, type MantineThemeOverride } from '@mantine/core';

/** The accent colour, for everything that can be clicked. Its variables are in tokens.css. */
const sea: MantineColorsTuple = [
  '#eef6f9',
  '#d8eaf0',
  '#b0d5e1',
  '#83bdd0',
  '#57a3bb',
  '#3288a4',
  '#1a708d',
  '#0f5d78',
  '#0c4b62',
  '#0a3a4d',
];

/**
 * Compact component sizes. All colours come from style sheets: nothing here may create a `style` element, which the content
 * security policy would refuse.
 * @param closeLabel the accessible name of each dialog's close button
 */
export const themeWith = (closeLabel: string): MantineThemeOverride =>
  createTheme({
    colors: { sea },
    primaryColor: 'sea',
    primaryShade: { light: 7, dark: 6 },
    defaultRadius: 'sm',
    focusRing: 'auto',
    respectReducedMotion: true,
    // Filled components are light in the dark theme, with dark text.
    variantColorResolver: (input) => ({
      ...defaultVariantColorsResolver(input),
      ...(input.variant === 'filled' ? { color: 'var(--on-accent)' } : {}),
    }),
    components: {
      Button: { defaultProps: { size: 'sm' } },
      // text inputs hold names, paths and addresses, so no spell checking
      TextInput: { defaultProps: { size: 'sm', spellCheck: false, autoComplete: 'off' } },
      PasswordInput: { defaultProps: { size: 'sm' } },
      Select: { defaultProps: { size: 'sm', allowDeselect: false, checkIconPosition: 'right' } },
      // unmount closed dropdowns, which would otherwise be laid out and positioned with the page
      Combobox: { defaultProps: { keepMounted: false } },
      SegmentedControl: { defaultProps: { size: 'sm' }, classNames: { root: 'segments' } },
      InputWrapper: { classNames: { description: 'field-note', error: 'field-note' } },
      Checkbox: { defaultProps: { iconColor: 'var(--on-accent)' } },
      // Locking the page's scrolling would create a style element.
      Modal: {
        // a click beside a dialog must not throw away what was typed in it
        defaultProps: {
          lockScroll: false,
          centered: true,
          closeOnClickOutside: false,
          transitionProps: { duration: 120 },
          closeButtonProps: { 'aria-label': closeLabel },
        },
        classNames: { title: 'dialog-title', content: 'dialog-frame' },
      },
    },
  });
