import Foundation
import Messaging
import Postgres

/// Keeps what a device has sent to a topic that nobody reads, so that its page can show the mistake. The queue `unrouted` keeps it too.
enum WhenTopicIsWrong {
    private static let known: Set<Substring> = ["reading", "status", "question"]

    static let hearing: Hearing = Hearing(
        queue: "access.wrong-topics", exchange: .unrouted, remembers: false,
        [.raw(routingKey: "#") { messages, tx, _ in try note(messages, in: tx) }])

    static func note(_ messages: [RawMessage], in tx: borrowing Transaction) throws {
        let wrong: [DeviceMessage] = messages.compactMap { message in
            let words: [Substring] = message.routingKey.split(separator: ".")
            guard words.count == 3, words[0] == "device", !known.contains(words[2]) else { return nil }
            return DeviceMessage(
                device: String(words[1]), kind: .other, receivedAt: message.receivedAt,
                body: Array("\(words.joined(separator: "/")): ".utf8) + message.body, fault: .wrongTopic)
        }
        try DeviceMessage.note(wrong, in: tx)
    }
}
