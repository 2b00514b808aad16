import { StringDecoder } from 'node:string_decoder';

/** An interactive terminal. */
export interface Terminal {
  readonly input: NodeJS.ReadableStream & { setRawMode(on: boolean): unknown };
  readonly output: { write(text: string): unknown };
  /** Called for Ctrl-C, which has no effect of its own on a raw terminal. */
  readonly interrupt: () => void;
}

/**
 * Prompts for a secret without echo. Enter submits, Backspace erases a character, Ctrl-U erases the line.
 * @throws the signal's reason
 */
export async function promptForSecret(
  question: string,
  { input, output, interrupt }: Terminal,
  signal: AbortSignal,
): Promise<string> {
  signal.throwIfAborted();
  input.setRawMode(true);
  output.write(`${question}: `);
  let onData: (chunk: Buffer | string) => void = () => undefined;
  let onAbort: () => void = () => undefined;
  try {
    return await new Promise<string>((resolve, reject) => {
      let typed = '';
      const decoder = new StringDecoder('utf8');
      onData = (chunk) => {
        typed += typeof chunk === 'string' ? chunk : decoder.write(chunk);
        if (typed.includes('\u0003')) interrupt();
        const end = typed.search(/[\r\n]/);
        if (end >= 0) resolve(applyLineEditing(typed.slice(0, end)));
      };
      onAbort = () => {
        reject(signal.reason instanceof Error ? signal.reason : new Error('aborted'));
      };
      signal.addEventListener('abort', onAbort, { once: true });
      input.on('data', onData);
      input.resume();
    });
  } finally {
    input.off('data', onData);
    signal.removeEventListener('abort', onAbort);
    input.pause();
    input.setRawMode(false);
    output.write('\n');
  }
}

/** The escape sequences of arrow keys and of pasted text. Built from a string, because ESC is invisible in editors. */
const escapeSequences = new RegExp(`${String.fromCharCode(27)}(\\[[0-9;]*[ -/]*[@-~]|O.)`, 'g');

/** The text that the typed keys produce. Escape sequences are removed at the end, because they may arrive in pieces. */
function applyLineEditing(keys: string): string {
  let text: string[] = [];
  for (const key of keys.replace(escapeSequences, '')) {
    if (key === '\u0015') text = [];
    else if (key === '\u007f' || key === '\b') text.pop();
    else if (key >= ' ' || key === '\t') text.push(key);
  }
  return text.join('');
}
