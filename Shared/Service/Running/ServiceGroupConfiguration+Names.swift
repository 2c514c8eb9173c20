public import Logging
public import ServiceLifecycle
public import UnixSignals

extension ServiceGroupConfiguration {
    /// A group whose members are named by their types.
    ///
    /// The library would describe each with all that it holds, templates and passwords too, and write that to the log.
    public init(naming services: [any ServiceLifecycle.Service], signals: [UnixSignal] = [], logger: Logger) {
        let named: [Self.ServiceConfiguration] = services.map { .init(service: $0, serviceName: "\(type(of: $0))") }
        self.init(services: named, gracefulShutdownSignals: signals, logger: logger)
    }
}
