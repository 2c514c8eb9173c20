// The globals that a page's scripts share. All but the last are declared by app.js, which stands outside the checks.

/** The address at which the token is renewed. A page on which nobody is signed in has none. */
declare const renewalAddress: string | undefined;
/** Whether the last renewal was refused, as opposed to not answered. */
declare const isSignedOut: boolean;
/** Whether this is the page that the worker shows when it has neither a network nor a copy. */
declare const isAway: boolean;
/** The moment at which this page was kept, if it is an offline copy. */
declare const copied: Date | "" | undefined;

/** Renews the token unless that was done within `notWithin` milliseconds, and returns whether it is fresh. */
declare function renew(notWithin?: number): Promise<boolean>;
/** Reads from localStorage, and never throws. */
declare function remembered(key: string): string | null;
/** Writes to localStorage, and returns null if that failed. */
declare function remembered(key: string, value: string | number): null | undefined;
/** Asks the browser not to clear its storage, in which something unsent waits. */
declare function keepStorage(): void;
/** Says a sentence to those who hear the page. */
declare function say(text: string | null | undefined): void;
/** Formats a moment in the school's zone, with its day unless that is today. */
declare function moment(time: Date): string;
/** Records that a connection is lost or back. The page says that it is offline while any is lost. */
declare function lost(what: unknown, isLost: boolean): void;
/** Shows a link to the roll call, or hides it if the text is empty. */
declare function leadToRollCall(text: string): void;
/** Makes the content of `place` equal to that of `wanted`, and touches nothing that is equal. */
declare function patch(place: Element, wanted: Node): void;
/** Asks for the content of a `data-fragment` again. */
declare function fill(place: Element): void;
/** Returns whether leaving the page would lose something typed. */
declare function wouldLose(): boolean;

/** What roll-call-keeping.js gives to the page of the roll call. */
// deno-lint-ignore no-var -- Only `var` declares a property of `window`.
declare var rollCall: import("../../../Shared/Web/Assets/roll-call-keeping.js").RollCall;
