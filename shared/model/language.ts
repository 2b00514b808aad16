/** The languages of the UI and of all user-facing text. */
export type Language = 'en' | 'zh';

/** A text with its translations. */
export type LocalizedText = Readonly<Record<Language, string>>;
