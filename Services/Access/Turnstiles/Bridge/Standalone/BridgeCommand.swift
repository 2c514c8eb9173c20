import ArgumentParser
import Foundation
import Logging
import Service
import ServiceLifecycle

/// `access bridge`: the bridge alone, on a machine in the school's network.
struct BridgeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "bridge", abstract: "Serve the controllers of one school from beside its gates, without a database.")

    @Option(name: .shortAndLong, help: "The bridge's own file (YAML), which names the broker and the devices.") var config: String
    @Flag(help: "Only read the file, and say what is wrong with it.") var check = false

    func run() async throws {
        let file = try await BridgeFile(path: config, environment: ProcessInfo.processInfo.environment)
        guard !check else { return print("\(config) can be used: \(file.devices.map(\.device.name).joined(separator: ", "))") }
        let process = try Standalone("bridge", configuration: file.configuration)
        let logger = process.logger
        let link = try StandaloneLink(file, logger: logger)
        let listener = Bridge(link: link, options: file.options, logger: logger).listener { port in
            logger.info("the bridge listens", metadata: ["port": "\(port)"])
        }
        var services: [any ServiceLifecycle.Service] = file.listens ? [link, listener] : [link]
        var checks: [ReadinessCheck] = [link.readiness]
        if let perco = file.perco {
            let devices: [BridgedDevice] = file.devices.map(\.device).filter { $0.settings.make == .perco }
            let poller = PercoPoller(perco, devices: devices, link: link, logger: logger, isConnected: { link.isConnected($0) })
            services.append(poller)
            checks.append(poller.readiness)
        }
        try await process.run(services, checks: checks)
    }
}
