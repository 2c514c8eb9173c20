// TypeScript describes the globals of a dedicated worker. These are what a service worker has besides.

declare const clients: Clients;
declare const registration: ServiceWorkerRegistration & { sync?: { register(tag: string): Promise<void> } };
declare function skipWaiting(): Promise<void>;
declare function addEventListener<Name extends keyof ServiceWorkerGlobalScopeEventMap>(
  name: Name,
  listener: (event: ServiceWorkerGlobalScopeEventMap[Name]) => void,
): void;

interface ServiceWorkerGlobalScopeEventMap {
  sync: ExtendableEvent & { tag: string };
}
