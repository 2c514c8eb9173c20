import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// Sets how many bits a device's reader sees, and in which order, from a card of its school that was held to it.
struct LearnReader {
    enum Refused: Error, Equatable {
        case nothingHeld
        case nothingTyped
        /// The number matches no card of the school in any width or byte order.
        case unknownCard
        /// The number matches a card of the school in both byte orders.
        case ambiguous
    }

    /// How long ago the card may have been held.
    private static let longestWait: TimeInterval = 600

    let device: UUID
    /// The card number that the operator copied from the display of a terminal that sends none.
    let shown: String?
    let now: Date

    /// - Returns: whether there is such a device in service.
    /// - Throws: ``Refused``.
    func run(in tx: borrowing Transaction, outbox: Outbox) throws -> Bool {
        try tx.execute("select from device where id = \(device) for no key update")
        guard let known = try Device.device(device, in: tx), !known.isEnded else { return false }
        var settings = known.settings
        guard let text = settings.make == .zkTeco ? shown : try lastCard(at: known, in: tx) else {
            throw settings.make == .zkTeco ? Refused.nothingTyped : .nothingHeld
        }
        let cards = try Admission.cards(of: known.schoolID, in: tx).map(\.number)
        settings.cards = try Self.format(reading: text, asOneOf: cards, at: settings)
        return try ChangeDevice(device: device, name: known.ownName, place: known.place, direction: known.direction, settings: settings)
            .run(in: tx, outbox: outbox)
    }

    /// Returns the width and byte order in which `text` reads as one of the school's cards.
    ///
    /// Leading zeros fit several widths. Of those the present one stays, so a second card does not undo what the first
    /// has shown. The notation stays too, for the device expects its list in it.
    static func format(reading text: String, asOneOf cards: [CardNumber], at settings: DeviceSettings) throws(Refused) -> CardFormat {
        let present = settings.cards
        // These makes have one notation, whatever the setting says.
        let sent = [.ironLogic, .zkTeco, .perco].contains(settings.make) ? settings.make.usualCards.notation : present.notation
        guard let whole = CardFormat(notation: sent).read(text) else { throw .unknownCard }
        let widths = CardFormat.widths.filter { bits in
            guard let seen = CardFormat(notation: sent, bits: bits).read(text) else { return false }
            return seen.mask & whole.mask == whole.mask && 64 - seen.mask.leadingZeroBitCount == bits
        }
        let fitting = widths.flatMap { bits in [false, true].map { CardFormat(notation: present.notation, bits: bits, isReversed: $0) } }
            .filter { format in format.read(text, as: sent).map { cards.contains(where: $0.matches) } ?? false }
        guard let narrowest = fitting.first else { throw .unknownCard }
        guard fitting.allSatisfy({ $0.isReversed == narrowest.isReversed }) else { throw .ambiguous }
        if fitting.contains(present) { return present }
        guard !narrowest.isReversed, !present.isReversed, let seen = narrowest.read(text, as: sent),
            (narrowest.bits ?? 0) < (present.bits ?? 40)
        else { return narrowest }
        // Only a card that came cut short shows that the reader sees no more. To IronLogic, four known bytes may be a part of five.
        let longer = cards.filter { $0.value & ~seen.mask != 0 }
        let isSafe = longer.contains(where: seen.matches) || (longer.isEmpty && settings.make != .ironLogic)
        return isSafe ? narrowest : present
    }

    /// Returns the number of the card last held to the device, as sent in a recent reading or refused question.
    private func lastCard(at known: Device, in tx: borrowing Transaction) throws -> String? {
        let since = now - Self.longestWait
        let day = try Directory.zone(of: known.schoolID, in: tx).day(of: since)
        return try tx.first(
            """
            select card from (
                select card, occurred_at, received_at from reading where device_id = \(device) and received_at > \(since)
                union all
                select card, occurred_at, occurred_at from refusal
                where school_id = \(known.schoolID) and day >= \(day) and device_id = \(device) and was_asked
            ) held where occurred_at > \(since) order by received_at desc, occurred_at desc limit 1
            """, as: String.self)
    }
}
