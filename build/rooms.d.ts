export declare const rooms: readonly string[];
export declare function roomOf(file: string): string | undefined;
export declare function misplaced(file: string, imported: string): string | undefined;
