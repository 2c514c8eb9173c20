import Foundation

/// The JSON with which SMS.RU answers `/sms/send` (sms.ru/api/send). The meanings of its codes come from public clients.
struct SMSRuResponse: Decodable {
    private struct Message: Decodable {
        let code: Int

        enum CodingKeys: String, CodingKey { case code = "status_code" }
    }

    private let code: Int
    private let messages: [String: Message]?

    private enum CodingKeys: String, CodingKey {
        case code = "status_code"
        case messages = "sms"
    }

    private static let accountFaults: [Int: String] = [
        200: "the api_id in sms.secret is wrong", 201: "the account's balance is empty", 204: "the sender's name is not approved",
        206: "the account's daily limit is reached", 221: "the account needs a sender's name", 301: "the credentials are wrong",
        302: "the account is not confirmed",
    ]

    /// Interprets the response to a message for one number. It is accepted only if both codes are 100 (TX-4).
    static func answer(in body: Data, for number: String) -> SMSAnswer {
        guard let response = try? JSONDecoder().decode(Self.self, from: body) else { return .lost("the answer is not SMS.RU's JSON") }
        guard response.code == 100 else { return answer(to: response.code) }
        return response.messages?[number].map { answer(to: $0.code) } ?? .lost("the answer says nothing of the number")
    }

    /// Sorts a code (TX-5). The provider's own wording is not kept, because it may name the number.
    private static func answer(to code: Int) -> SMSAnswer {
        if let fault = accountFaults[code] { return .accountFault("code \(code): \(fault)") }
        return switch code {
        case 100: .accepted
        case 220, 500: .busy("code \(code): the service is unavailable")
        case 231: .busy("code 231: too many equal messages went to this number within a minute")
        case 230: .overLimit("code 230: too many messages went to one number within a day")
        case 232: .overLimit("code 232: too many equal messages went to one number within a day")
        case 202, 207, 209: .refused("code \(code): this number cannot get the message")
        default: .unlisted("code \(code)")
        }
    }
}
