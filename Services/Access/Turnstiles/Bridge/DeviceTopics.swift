import Events
import Foundation
import Kernel

/// The topics of devices for the AsyncAPI document. Each schema comes from the type that reads the message.
enum DeviceTopics {
    static func all() throws -> [AsyncAPI.DeviceTopic] {
        [
            AsyncAPI.DeviceTopic(
                "reading", isFromDevice: true,
                description: "One reading, or a batch of them in `readings`. A reading needs `card` or `user`, and one of: `boot` with "
                    + "`seq`, `key`, or `at`. A message has at most \(MessageLimits.mostBytes) bytes and \(MessageLimits.mostReadings) "
                    + "readings.",
                payload: try described(AsyncAPI.schema(of: ReadingMessage.Wire.self)),
                examples: [
                    ["boot": 3, "seq": 17, "at": "2026-11-20T08:09:12+03:00", "card": "188,24910", "direction": "in"],
                    [
                        "boot": 3, "sentAt": "2026-11-20T09:30:00+03:00",
                        "readings": [["seq": 18, "at": "2026-11-20T08:10:02+03:00", "card": "0012345678", "result": "refused"]],
                    ],
                ]),
            AsyncAPI.DeviceTopic(
                "status", isFromDevice: true, description: "A sign of life, with the version of the card list and the fire alarm input.",
                payload: try AsyncAPI.schema(of: ReadStatus.self), examples: [["list": 1_795_156_992_450, "fire": false]]),
            AsyncAPI.DeviceTopic(
                "question", isFromDevice: true, description: "May this card pass now?", payload: try AsyncAPI.schema(of: GateQuestion.self),
                examples: [["id": "q-17", "card": "0012345678", "direction": "in"]]),
            AsyncAPI.DeviceTopic(
                "answer", isFromDevice: false, description: "The answer to a question.", payload: try AsyncAPI.schema(of: GateAnswer.self),
                examples: [["id": "q-17", "allow": false, "reason": "blocked", "text": "Карта заблокирована"]]),
            AsyncAPI.DeviceTopic(
                "list", isFromDevice: false, description: "One part of the list of valid cards, or of its changes since a version.",
                payload: try AsyncAPI.schema(of: GateList.self),
                examples: [
                    ["version": 1_795_156_999_120, "part": 1, "parts": 1, "add": [["card": "00BC614E", "user": 412]], "remove": []]
                ]),
            AsyncAPI.DeviceTopic(
                "mode", isFromDevice: false, description: "In fire mode everybody passes.", payload: try AsyncAPI.schema(of: GateMode.self),
                examples: [["mode": "fire"]]),
        ]
    }

    /// Adds to a reading's schema what its types do not say, since they take any value rather than lose a passage.
    fileprivate static func described(_ schema: JSONValue) -> JSONValue {
        guard case .object(var whole) = schema, case .object(var fields)? = whole["properties"] else { return schema }
        func choice(_ words: [String], _ text: String) -> JSONValue {
            ["type": "string", "enum": .array(words.map(JSONValue.text)), "description": .text(text)]
        }
        fields["at"] = [
            "type": "string", "format": "date-time",
            "description": "The device's time in ISO 8601; without an offset, in the school's zone. Any other value counts as no time.",
        ]
        fields["direction"] = choice(Direction.words.keys.sorted(), "`in` or `out`, or a synonym. Any other value counts as no direction.")
        fields["result"] = choice(
            Reading.Result.sent.map(\.rawValue), "What the gate did: `passed` by default, `abandoned` if it opened and nobody passed.")
        fields["form"] = choice(CardNumber.Notation.allCases.map(\.rawValue), "The notation of `card`, if not the device's usual one.")
        whole["properties"] = .object(fields)
        return .object(whole)
    }
}

extension ReadingMessage.Element: SelfDescribing {
    static func schema() throws -> JSONValue { try DeviceTopics.described(AsyncAPI.schema(of: ReadingMessage.Sent.self)) }
}

extension ReadingMessage.Word: SelfDescribing {
    static func schema() -> JSONValue { ["type": ["string", "integer"]] }
}

extension Lenient: SelfDescribing {
    static func schema() throws -> JSONValue { try AsyncAPI.schema(of: Value.self) }
}

extension RefusedCall.Reason: DescribedEnum {}
extension GateMode.Mode: DescribedEnum {}
