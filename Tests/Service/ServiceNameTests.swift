import Logging
import Service
import ServiceLifecycle
import Support
import Testing

@Suite("Names in a group of services") struct ServiceNameTests {
    private struct Sender: ServiceLifecycle.Service {
        let password = "secret"

        func run() async throws {}
    }

    @Test("the log gets a service's type and nothing that it holds") func names() {
        let group = ServiceGroupConfiguration(naming: [Sender()], logger: Logger(label: "test"))
        expectEqual(group.services.map(\.serviceName), ["Sender"])
    }
}
