import ArgumentParser
import Events

/// `access asyncapi`
struct AsyncAPICommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "asyncapi", abstract: "Print the messages of turnstiles and of all services, as AsyncAPI 3.")

    func run() async throws { print(try AsyncAPI.text(devices: DeviceTopics.all()), terminator: "") }
}
