import Curl
import Foundation
import HTTPTypes
import Kernel
import Support
import Testing

@testable import Ledger

/// The acquirer's emulator in a process of its own, ended with the value.
final class Emulator: Sendable {
    static let shop = "100500"
    static let secret = "test_secret"
    private let program: ServingProgram

    init(notify: String = "") async throws {
        let root = Repository.root
        program = try await ServingProgram(
            try TestServers.python,
            [
                root.appendingPathComponent("deploy/demo/acquirer.py").path, "--shop", Self.shop, "--secret",
                Self.secret, "--notify", notify, "--until-input-ends",
            ])
    }

    var address: String { program.address }

    /// Ledger's settings for the emulator's first shop, which is a test shop.
    var settings: [String: String] {
        [
            "acquirer.shop": Self.shop, "acquirer.secret": Self.secret, "acquirer.address": address + "/v3",
            "acquirer.isTrial": "true",
        ]
    }

    func client(capturesAtOnce: Bool = true, secret: String = Emulator.secret) -> YooKassa {
        YooKassa(
            address: address + "/v3", shop: Self.shop, secret: secret, capturesAtOnce: capturesAtOnce,
            timeout: .seconds(5))
    }

    /// The payer presses a button of the bank's page; gives where he is sent then.
    @discardableResult
    func payer(_ page: String, says answer: String) async throws -> String? {
        let form = Data("answer=\(answer)".utf8)
        let fields: HTTPFields = [.contentType: "application/x-www-form-urlencoded"]
        return try await Self.client.send(.post, page, fields, body: form).fields[.location]
    }

    func trouble(_ json: String) async throws {
        _ = try await Self.client.send(.post, address + "/emulator/trouble", body: Data(json.utf8))
    }

    /// Posts to a control of the emulator, such as `shops` or `refund`, and returns the texts of its answer.
    @discardableResult
    func control(_ name: String, _ json: String) async throws -> [String: String] {
        let answer = try await Self.client.send(.post, address + "/emulator/\(name)", body: Data(json.utf8))
        try #require(answer.status == .ok, "\(String(decoding: answer.body, as: UTF8.self))")
        let object: [String: Any]? = try JSONSerialization.jsonObject(with: answer.body) as? [String: Any]
        return (object ?? [:]).compactMapValues { $0 as? String }
    }

    private static let client = HTTPClient(within: .seconds(5), upTo: 1 << 20)
}
