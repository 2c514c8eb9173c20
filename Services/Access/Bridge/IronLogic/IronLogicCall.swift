import Foundation
import Kernel

/// What an IronLogic controller says in one POST of WEB-JSON.
struct IronLogicCall: Sendable, Equatable {
    struct Question: Sendable, Equatable {
        let id: Int64
        /// Nil if it cannot be read.
        let card: String?
        let direction: Direction?
    }

    struct Confirmation: Sendable, Equatable {
        let id: Int
        let isDone: Bool
    }

    struct Events: Sendable, Equatable {
        let id: Int64
        /// How many of them are dealt with, unreadable ones too.
        let count: Int
    }

    /// What the last fire event says.
    enum FireInput: Sendable, Equatable {
        case on, off
        /// It went on some time ago. The rest of the backlog may tell that it is over.
        case wasOn
    }

    /// Their replies leave room for commands. The controller repeats what gets none.
    static let mostReplies = 12
    /// Of one call; the controller sends the others again.
    static let mostEvents = 500

    private(set) var serial: String?
    /// The message to answer with `set_active`.
    private(set) var activation: Int64?
    /// It has started without being active, so it may have been reset.
    private(set) var hasStartedInactive = false
    private(set) var hasStarted = false
    /// What it says of its readers when it starts, in lower case. Older firmware says nothing.
    private(set) var readerProtocol: String?
    /// A ping says that no events are waiting.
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
            /// As the maker's document prints it.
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

    /// Whether it brings anything beside questions. Those are answered without touching the memory.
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

    /// Twelve digits in upper case.
    private static func card(_ sent: LooseScalar?) -> String? {
        guard let text = sent?.text, text.allSatisfy(\.isHexDigit), let number = UInt64(text, radix: 16) else { return nil }
        return IronLogicAnswer.card(number)
    }

    /// The codes of events. Of a pair the even one is the way in.
    private enum Code {
        static let restart: Int64 = 20
        static let fire: Int64 = 38

        /// Nil for an event that is no reading. One passage is told as «opened» and then as «passed», and only one of them may count.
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
