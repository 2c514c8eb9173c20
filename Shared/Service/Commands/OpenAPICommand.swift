import ArgumentParser
import Foundation
import Postgres
import Web

/// Prints what the service offers to programs.
struct OpenAPICommand<S: SchoolService>: AsyncParsableCommand {
    static var configuration: CommandConfiguration {
        CommandConfiguration(
            commandName: "openapi", abstract: "Print the routes that are promised to programs, as OpenAPI 3.1.",
            discussion: "The running service shows the same at /\(S.name)/openapi.json.")
    }

    @OptionGroup var options: ServiceOptions
    @Flag(help: "Describe the internal pages and forms too. They may change in any release.") var all: Bool = false

    func run() async throws {
        let opened = try await Opened(S.self, options)
        let parts = try opened.unconnectedParts()
        let document: OpenAPIDocument = OpenAPIDocument(S.routes(parts), publicAddress: parts.publicAddress, isFull: all)
        print(String(decoding: document.json, as: UTF8.self))
        await opened.database.close()
    }
}
