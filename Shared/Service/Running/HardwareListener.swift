import Foundation
import HTTPTypes
import Hummingbird
import Logging
import NIOCore
import ServiceLifecycle

/// A separate HTTP port for devices that use their maker's paths and authentication: no sessions, pages or route table.
public struct HardwareListener: ServiceLifecycle.Service {
    /// Answers a request; `peer` is the IP address at the other end of the connection.
    ///
    /// After a response with `Connection: close` the connection is closed, for clients of HTTP/1.0 read until then.
    public typealias Handler = @Sendable (Request, _ peer: String) async -> Response

    private static let idleTimeout = TimeAmount.seconds(90)

    private let application: Application<CallbackResponder<Context>>

    private struct Context: InitializableFromSource, Sendable {
        let channel: any Channel

        init(source: ApplicationRequestContextSource) { channel = source.channel }
    }

    /// - Parameters:
    ///   - host: the address to listen on.
    ///   - port: 0 takes any free one.
    ///   - logger: hears only what is worth a notice.
    ///   - listening: is told the port once connections are accepted.
    ///   - handler: answers every request.
    public init(
        host: String, port: Int, logger: Logger, listening: @escaping @Sendable (Int) -> Void = { _ in }, handler: @escaping Handler
    ) {
        let responder = CallbackResponder<Context> { request, context in
            var response = await handler(request, context.channel.remoteAddress?.ipAddress ?? "")
            guard response.headers[.connection] == "close" else { return response }
            let body = response.body
            response.body = ResponseBody(contentLength: body.contentLength) { writer in
                try await body.write(writer)
                context.channel.close(mode: .output, promise: nil)
            }
            return response
        }
        application = Application(
            responder: responder, server: .http1(configuration: .init(idleTimeout: Self.idleTimeout)),
            configuration: ApplicationConfiguration(address: .hostname(host, port: port)),
            onServerRunning: { listening($0.localAddress?.port ?? port) }, logger: quiet(logger))
    }

    public func run() async throws { try await application.run() }
}
