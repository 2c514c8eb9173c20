import Foundation
import HTTPTypes
import Hummingbird

/// An error of the API, which is sent as `problem+json` (RFC 9457) and always in English.
struct APIProblem: Error {
    private struct Body: Encodable {
        let type: String = "about:blank"
        let title: String
        let status: Int
        let detail: String
        let errors: [String: String]?
    }

    let status: HTTPResponse.Status
    let detail: String
    /// What is wrong with which parameter.
    var errors: [String: String]? = nil
    var headers: HTTPFields = HTTPFields()

    static let noKey: APIProblem = APIProblem(
        status: .unauthorized, detail: "Send an API key in the header Authorization: Bearer KEY.", headers: [.wwwAuthenticate: "Bearer"])
    static let notFound: APIProblem = APIProblem(status: .notFound, detail: "There is no such resource, or the key is not admitted to it.")
    static let readOnly: APIProblem = APIProblem(status: .methodNotAllowed, detail: "The API only reads.", headers: [.allow: "GET, HEAD"])
    static let unavailable: APIProblem = APIProblem(
        status: .serviceUnavailable, detail: "The service cannot answer just now.", headers: [.retryAfter: "5"])
    static let failed: APIProblem = APIProblem(status: .internalServerError, detail: "The request has failed on our side.")

    static func invalidKey(_ detail: String) -> APIProblem {
        APIProblem(status: .unauthorized, detail: detail, headers: [.wwwAuthenticate: #"Bearer error="invalid_token""#])
    }

    /// Returns the answer to a request that no list serves; nil if its path lies outside the API.
    static func unrouted(_ request: Request) -> APIProblem? {
        guard request.uri.path.split(separator: "/").dropFirst().first == "api" else { return nil }
        return request.method == .get || request.method == .head ? notFound : readOnly
    }

    static func tooManyRequests(_ detail: String, retryAfter seconds: Int) -> APIProblem {
        APIProblem(status: .tooManyRequests, detail: detail, headers: [.retryAfter: "\(seconds)"])
    }

    static func badParameters(_ errors: FieldErrors) -> APIProblem {
        let sentences: [String] = errors.messages.sorted { $0.key < $1.key }.map { "\($0.key): \($0.value)" }
        return APIProblem(status: .badRequest, detail: sentences.joined(separator: " "), errors: errors.messages)
    }

    var response: Response {
        let body: Body = Body(title: status.reasonPhrase, status: status.code, detail: detail, errors: errors)
        var headers: HTTPFields = headers
        headers[.contentType] = "application/problem+json"
        WebHost.guardHeaders(&headers)
        let bytes: Data = (try? WebHost.encoder.encode(body)) ?? Data()
        return Response(status: status, headers: headers, body: ResponseBody(byteBuffer: ByteBuffer(bytes: bytes)))
    }
}
