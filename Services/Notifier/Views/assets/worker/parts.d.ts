// The names that worker.js and its parts share. Deno checks every file as a module, and would not see them otherwise.
// deno-lint-ignore-file no-var -- Only `var` declares a property of `self`.

declare var frameFiles: string[];
declare var ignore: () => undefined;
declare var anyVariant: CacheQueryOptions;

declare const addresses: import("./addresses.js").Addresses;
declare const copies: import("./copies.js").Copies;
declare const notes: import("./notes.js").Notes;
declare const pages: import("./pages.js").Pages;
declare const pocket: import("./pocket.js").Pocket;
declare const shell: import("./shell.js").Shell;
