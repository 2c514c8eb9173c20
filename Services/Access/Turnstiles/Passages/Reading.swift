import Foundation
import Kernel

/// One touch of a card as a device reported it, before we know whose card it is.
struct Reading: Sendable, Equatable {
    /// The device, taken from the routing key that the broker guards; never from the body.
    let device: String
    /// What makes a repeat recognisable: boot and sequence number, the device's own key, or card and time for devices that count nothing.
    let key: String
    /// The device's own time, which may be wrong; nil when it has none or it cannot be read.
    let deviceTime: Date?
    let card: CardNumber?
    /// The card as it was sent, kept for the guard when it cannot be read as a number.
    let cardText: String
    /// What the hardware says about the direction, if it says anything.
    let direction: Direction?
    /// Someone the sender names himself (a stored log with user numbers); nil for cards.
    var person: UUID?
    /// The number by which the device knows a card or a person, when it sends no card; then also in `cardText`.
    var user: String?
    var result = Result.passed
    /// The online question that it followed.
    var question: String?
    var slips: Set<Slip> = []
    /// False when it has neither a number, a key nor a time: every later reading of its card then counts as a repeat.
    var hasRepeatKey = true
    /// Its index among the readings that its message has sent.
    var position: Int = 0

    /// What the gate did.
    enum Result: String, Sendable {
        case passed, refused
        /// It opened and nobody went.
        case abandoned
        /// Somebody may have gone through.
        case doubtful

        /// What a device may send.
        static let sent: [Result] = [.passed, .refused, .abandoned]
    }

    /// A field that was not understood and counts as absent.
    enum Slip: Sendable { case unknownNotation, unreadableTime, unknownResult, unknownDirection }
}

/// A message of one device: one reading, or a batch that it stored while the network was down.
struct ReadingMessage: Sendable, Equatable {
    let readings: [Reading]
    /// The device's clock when it sent a batch: with it the whole batch can be set right.
    let sentAt: Date?
    /// Whether the readings waited in the device, so that they are old without its clock being wrong.
    let isStored: Bool
    /// The sent readings that `readings` lacks.
    let unreadable: [Unreadable]

    /// A reading of a batch that cannot be read.
    struct Unreadable: Sendable, Equatable {
        let position: Int
        /// The field that is missing or of another type, if it is one.
        let field: String?

        func moved(by count: Int) -> Unreadable { Unreadable(position: position + count, field: field) }
    }

    /// Why nothing can be understood of a message. The body is kept all the same.
    enum Refused: Error, Equatable {
        case notJSON
        /// It is JSON, but no object, or a field has another type.
        case wrongFields
        case noReading
        case noCard
        /// No reading of a batch can be read.
        case noneReadable([Unreadable])
        /// A text in it is longer than any name, card or time, or has the character 0.
        case noText
        /// The body says it comes from another device than the one that signed in.
        case tampered(claims: String)
    }

    /// Of one text in a message.
    private static let mostBytes = 200

    /// A field that is a text or a whole number. Anything else counts as absent: a device may have had a field of this name for itself.
    struct Word: Decodable, Sendable {
        let text: String?

        init(from decoder: any Decoder) throws {
            let value = try decoder.singleValueContainer()
            let found = (try? value.decode(String.self)) ?? (try? value.decode(Int64.self)).map(String.init)
            text = found?.isEmpty == false ? found : nil
        }
    }

    /// One reading as it is sent.
    struct Sent: Decodable, Sendable {
        let seq: Int64?
        let at: Word?
        let card: String?
        let form: String?
        let direction: Lenient<String>?
        let result: Word?
        let key: Word?
        let user: Word?
        let question: Word?
        let doubtful: Lenient<Bool>?

        var texts: [String?] { [at?.text, card, key?.text, user?.text, question?.text] }
    }

    /// An element of a batch, which may be anything.
    struct Element: Decodable, Sendable {
        /// Nil if it is no object, or has a field of another type.
        var sent: Sent?
        var wrongField: String?

        init(_ sent: Sent) { self.sent = sent }

        init(from decoder: any Decoder) {
            do { sent = try Sent(from: decoder) } catch DecodingError.typeMismatch(_, let context) {
                wrongField = context.codingPath.last.flatMap { $0.intValue == nil ? $0.stringValue : nil }
            } catch {}
        }
    }

    struct Wire: Decodable {
        private enum CodingKeys: CodingKey { case device, boot, sentAt, readings }

        let device: String?
        let boot: Int64?
        let sentAt: String?
        let readings: [Element]
        let isBatch: Bool

        init(from decoder: any Decoder) throws {
            let fields = try decoder.container(keyedBy: CodingKeys.self)
            device = try fields.decodeIfPresent(String.self, forKey: .device)
            boot = try fields.decodeIfPresent(Int64.self, forKey: .boot)
            sentAt = try fields.decodeIfPresent(String.self, forKey: .sentAt)
            let batch = try fields.decodeIfPresent([Element].self, forKey: .readings)
            readings = try batch ?? [Element(Sent(from: decoder))]
            isBatch = batch != nil
        }
    }

    /// Reads a message. It is refused for a fault of its readings only if none of them can be read.
    ///
    /// - Parameters:
    ///   - body: JSON: `{"boot":3,"seq":17,"at":"2026-11-20T08:09:12+03:00","card":"188,24910","direction":"in"}`, or
    ///     `{"boot":3,"sentAt":"…","readings":[{"seq":17,"at":…,"card":…}, …]}`.
    ///   - device: the name in the routing key.
    ///   - zone: of its school, for times without an offset.
    ///   - cards: reads a card as the device writes it, given the notation that the reading names.
    init(
        _ body: some DataProtocol, from device: String, zone: SchoolZone = .moscow,
        cards: (String, CardNumber.Notation?) -> CardNumber? = { try? CardNumber($0, as: $1) }
    ) throws(Refused) {
        let wire: Wire
        do {
            wire = try JSONDecoder().decode(Wire.self, from: Data(body))
        } catch DecodingError.typeMismatch, DecodingError.valueNotFound {
            throw .wrongFields
        } catch {
            throw .notJSON
        }
        guard Self.areTexts([wire.device, wire.sentAt]) else { throw .noText }
        if let claimed = wire.device, claimed != device { throw .tampered(claims: claimed) }
        var readings: [Reading] = []
        var unreadable: [Unreadable] = []
        for (position, element) in wire.readings.enumerated() {
            do throws(Refused) {
                guard let one = element.sent else { throw .wrongFields }
                var reading: Reading = try Self.reading(one, from: device, boot: wire.boot, zone: zone, cards: cards)
                reading.position = position
                readings.append(reading)
            } catch {
                guard wire.isBatch else { throw error }
                unreadable.append(Unreadable(position: position, field: error == .noCard ? "card" : element.wrongField))
            }
        }
        guard !readings.isEmpty else { throw unreadable.isEmpty ? .noReading : .noneReadable(unreadable) }
        self.readings = readings
        self.unreadable = unreadable
        sentAt = wire.sentAt.flatMap { DeviceClock.time($0, in: zone) }
        isStored = wire.isBatch
    }

    /// Names readings of a batch for the device's page: `readings[3].seq, readings[7]: `.
    static func places(_ all: [Unreadable]) -> String {
        let named: [String] = all.prefix(10).map { "readings[\($0.position)]" + ($0.field.map { ".\($0)" } ?? "") }
        return named.joined(separator: ", ") + (all.count > 10 ? ", …: " : ": ")
    }

    private static func areTexts(_ texts: [String?]) -> Bool {
        texts.compactMap(\.self).allSatisfy { $0.utf8.count <= mostBytes && !$0.hasZero }
    }

    private static func reading(
        _ one: Sent, from device: String, boot: Int64?, zone: SchoolZone, cards: (String, CardNumber.Notation?) -> CardNumber?
    ) throws(Refused) -> Reading {
        guard areTexts(one.texts) else { throw .noText }
        let card = one.card?.isEmpty == false ? one.card : nil
        guard let text = card ?? one.user?.text else { throw .noCard }
        let notation = one.form.flatMap { CardNumber.Notation(rawValue: $0.lowercased()) }
        let result: Reading.Result? = Reading.Result.sent.first { $0.rawValue == one.result?.text?.lowercased() }
        var reading = Reading(
            device: device, key: key(of: one, text, boot: boot, result ?? .passed),
            deviceTime: one.at?.text.flatMap { DeviceClock.time($0, in: zone) }, card: card.flatMap { cards($0, notation) }, cardText: text,
            direction: one.direction?.value.flatMap(Direction.init(sent:)), person: nil, user: card == nil ? text : nil,
            result: result == .refused && one.doubtful?.value == true ? .doubtful : result ?? .passed, question: one.question?.text)
        if one.form != nil, notation == nil { reading.slips.insert(.unknownNotation) }
        if one.at != nil, reading.deviceTime == nil { reading.slips.insert(.unreadableTime) }
        if one.result != nil, result == nil { reading.slips.insert(.unknownResult) }
        if reading.direction == nil, let sent = one.direction, !["", "unknown"].contains(sent.value?.lowercased()) {
            reading.slips.insert(.unknownDirection)
        }
        reading.hasRepeatKey = (boot != nil && one.seq != nil) || one.key?.text != nil || one.at?.text != nil
        return reading
    }

    private static func key(of one: Sent, _ card: String, boot: Int64?, _ result: Reading.Result) -> String {
        if let boot, let sequence = one.seq { return "\(boot)/\(sequence)" }
        if let key = one.key?.text { return key }
        // A card may be refused and let through within one second.
        return "\(card)@\(one.at?.text ?? "")" + (result == .passed ? "" : " \(result.rawValue)")
    }
}
