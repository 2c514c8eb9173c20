import Foundation
import Kernel

/// The parsed messages of one WEB-JSON POST from an IronLogic controller.
struct IronLogicCall: Sendable, Equatable {
    struct Question: Sendable, Equatable {
        let id: Int64
        /// The card's number; nil if it is unreadable.
        let card: String?
        let direction: Direction?
    }

    struct Confirmation: Sendable, Equatable {
        let id: Int
        let isDone: Bool
    }

    struct Events: Sendable, Equatable {
        let id: Int64
        /// How many events of the message were handled, unreadable ones included.
        let count: Int
    }

    /// The state of the fire input according to the call's last fire event.
    enum FireInput: Sendable, Equatable {
        case on, off
        /// The input went on some time ago; later events of the backlog may show that it is off again.
        case wasOn
    }

    /// The most replies in one answer, which leaves room for commands. The controller repeats unanswered messages.
    static let mostReplies = 12
    /// The most events taken from one call; the controller sends the rest again.
    static let mostEvents = 500

    private(set) var serial: String?
    /// The ID of the message to answer with `set_active`.
    private(set) var activation: Int64?
    /// Whether the controller started up inactive, and so may have been reset.
    private(set) var hasStartedInactive = false
    private(set) var hasStarted = false
    /// The reader protocol that the controller reports at start-up, in lower case; nil with older firmware.
    private(set) var readerProtocol: String?
    /// Whether the call has a ping, which means that no events are waiting.
    private(set) var hasPinged = false
    private(set) var mode: Int64?
    private(set) var questions: [Question] = []
    private(set) var confirmations: [Confirmation] = []
    private(set) var events: [Events] = []
    private(set) var translation = Translation()
    private(set) var fire: FireInput?

    /// The body: an envelope with messages, or one message without it. Fields that are not named here are ignored.
    struct Wire: Decodable, Sendable {
        let sn: LooseScalar?
        let messages: [Message]

        private enum CodingKeys: CodingKey { case sn, messages }

        init(from decoder: any Decoder) throws {
            let envelope = try decoder.container(keyedBy: CodingKeys.self)
            sn = try envelope.decodeIfPresent(LooseScalar.self, forKey: .sn)
            let listed = try envelope.decodeIfPresent([Lenient<Message>].self, forKey: .messages)
            messages = try listed?.compactMap(\.value) ?? [Message(from: decoder)]
        }
    }

    struct Message: Decodable, Sendable {
        let id, operation, active, mode, card, reader, success, spacedSuccess, readerProtocol: LooseScalar?
        let events: Lenient<[Lenient<Event>]>?

        private enum CodingKeys: String, CodingKey {
            case id, operation, active, mode, card, reader, success, events
            case readerProtocol = "reader_protocol"
            /// The key with a trailing space, as the maker's document prints it.
            case spacedSuccess = "success "
        }
    }

    struct Event: Decodable, Sendable {
        let event, card, time, flag: LooseScalar?
    }

    init(_ wire: Wire, from device: BridgedDevice, now: Date) {
        serial = wire.sn?.text
        for message in wire.messages {
            let id = message.id?.number ?? 0
            let hasRoom = questions.count + events.count < Self.mostReplies
            switch message.operation?.text {
            case "power_on":
                (activation, mode, hasStartedInactive) = (id, message.mode?.number, message.active?.number != 1)
                hasStarted = true
                readerProtocol = message.readerProtocol?.text?.lowercased()
            case "ping":
                (hasPinged, mode) = (true, message.mode?.number)
                if message.active?.number == 0 { activation = id }
            case "check_access" where hasRoom:
                let direction: Direction? = [1: .entered, 2: .left][message.reader?.number]
                questions.append(Question(id: id, card: Self.card(message.card), direction: device.settings.way(direction)))
            case "events" where hasRoom:
                let taken = (message.events?.value ?? []).prefix(Self.mostEvents - events.map(\.count).reduce(0, +))
                for event in taken { take(event.value, from: device, now: now) }
                events.append(Events(id: id, count: taken.count))
            case nil:
                guard let success = (message.success ?? message.spacedSuccess)?.number else { continue }
                confirmations.append(Confirmation(id: Int(id), isDone: success != 0))
            default: continue
            }
        }
    }

    /// Whether the call has anything besides questions, which are answered without the controller's memory.
    var needsMemory: Bool { questions.isEmpty || activation != nil || hasPinged || !confirmations.isEmpty || !events.isEmpty }

    private mutating func take(_ event: Event?, from device: BridgedDevice, now: Date) {
        guard let event, let code = event.event?.number else { return translation.unreadable += 1 }
        let time = event.time?.text.flatMap(WallClock.init)
        if code == Code.restart, fire == nil || fire == .wasOn { fire = .off }
        if code == Code.fire {
            guard let flags = event.flag?.number else { return translation.unreadable += 1 }
            // One byte has the state in its lowest bit; the other has the cause, which is odd for «on». So their order does not matter.
            fire = flags & 0x0101 == 0 ? .off : time?.isRecent(at: now, in: device.zone) == true ? .on : .wasOn
        }
        guard let result = Code.result(of: code, hasPassageSensor: device.settings.hasPassageSensor) else { return }
        // After a button, nobody's card has passed.
        guard let text = event.card?.text, text.contains(where: { $0 != "0" }) else { return }
        guard let card = Self.card(event.card), let time else { return translation.unreadable += 1 }
        let reading = BridgedReading(
            key: "\(time.text)/\(code)/\(card)", at: time.iso, card: card, form: CardNumber.Notation.hex12.rawValue,
            direction: device.settings.way(code % 2 == 0 ? .entered : .left), result: result)
        translation.add(reading, of: time.day)
    }

    /// Returns a sent card number as twelve upper-case hexadecimal digits; nil if it is unreadable.
    private static func card(_ sent: LooseScalar?) -> String? {
        guard let text = sent?.text, text.allSatisfy(\.isHexDigit), let number = UInt64(text, radix: 16) else { return nil }
        return IronLogicAnswer.card(number)
    }

    /// IronLogic's event codes. They come in pairs, of which the even one is an entry.
    private enum Code {
        static let restart: Int64 = 20
        static let fire: Int64 = 38

        /// Returns the reading's result for an event code; nil for an event that is no reading.
        ///
        /// One passage is reported as «opened» and then as «passed», and only one of the two may count.
        static func result(of code: Int64, hasPassageSensor: Bool) -> BridgedReading.Result? {
            switch code {
            // Unknown card, not allowed, door locked, airlock occupied, anti-passback.
            case 2, 3, 6, 7, 10, 11, 50, 51, 54, 55: .refused
            // Opened for a stored card, or over the network.
            case 4, 5, 8, 9: hasPassageSensor ? nil : .passed
            case 16, 17: hasPassageSensor ? .passed : nil
            case 40, 41: hasPassageSensor ? .abandoned : nil
            default: nil
            }
        }
    }
}
