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
    static let invalidKey: APIProblem = APIProblem(
        status: .unauthorized, detail: "The key is unknown, revoked or past its last day.",
        headers: [.wwwAuthenticate: #"Bearer error="invalid_token""#])
    static let notFound: APIProblem = APIProblem(status: .notFound, detail: "There is no such resource, or the key is not admitted to it.")
    static let readOnly: APIProblem = APIProblem(status: .methodNotAllowed, detail: "The API only reads.", headers: [.allow: "GET, HEAD"])
    static let unavailable: APIProblem = APIProblem(
        status: .serviceUnavailable, detail: "The service cannot answer just now.", headers: [.retryAfter: "5"])
    static let failed: APIProblem = APIProblem(status: .internalServerError, detail: "The request has failed on our side.")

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
