import Foundation
import Kernel
import Postgres
import Service
import Web

/// «Hold a known card here»: the part of a device's page that sets the width and byte order of its reader.
struct ReaderForm {
    struct Shown: Encodable, Sendable, Equatable {
        let action: String
        /// The reader's current width and byte order, in words.
        let state: String
        let instruction: String
        /// The field for the card's number; only for a terminal that sends no card numbers.
        let field: Field?
        /// Why nothing was set, where there is no field to say it.
        let refusal: String?
    }

    static let number = Input.line("shown", .tr("The number that the terminal shows"), maximumLength: 40).optional

    let desk: DeviceDesk

    static func shown(for device: Device, in form: FormRenderer) -> Shown {
        let visit = form.visit
        let cards = device.settings.cards
        let width = cards.bits.map { visit.tr("Bits that it sees: %@.", $0) } ?? visit.tr("How many bits it sees is not set.")
        let order = cards.isReversed ? visit.tr("The lowest byte comes first.") : visit.tr("The highest byte comes first.")
        let isTyped = device.settings.make == .zkTeco
        return Shown(
            action: Routes.address("/access/devices/{device}/reader", device.id), state: "\(width) \(order)",
            instruction: isTyped
                ? visit.tr("Begin a new user at the terminal, hold a card of this school to it, and copy its number. Do not save the user.")
                : visit.tr("Hold a card of this school to the reader, wait a few seconds, and press. Repeat with each kind of card."),
            field: isTyped ? form.field(number) : nil, refusal: isTyped ? nil : form.errors[number])
    }

    func answer(_ visit: Visit) async throws -> Answer {
        let sent = try await visit.formReader()
        let learn = LearnReader(device: try visit.uuid("device"), shown: try sent.read(Self.number), now: visit.now)
        do {
            let isSet = try await desk.database.transaction { [outbox = desk.outbox] in try learn.run(in: $0, outbox: outbox) }
            guard isSet else { throw Problem.notFound }
        } catch let refused as LearnReader.Refused {
            throw FieldErrors(Self.number, Self.explanation(of: refused, visit))
        } catch let refused as DeviceSettings.Refused {
            throw FieldErrors(Self.number, visit.tr(refused.english))
        }
        return .seeOther(Routes.address("/access/devices/{device}", learn.device, query: ["saved": 1]))
    }

    private static func explanation(of refused: LearnReader.Refused, _ visit: Visit) -> String {
        switch refused {
        case .nothingHeld: visit.tr("There is no number of a card yet. Hold the card to the reader and try again.")
        case .nothingTyped: visit.tr("Type the number that the terminal shows for the card.")
        case .unknownCard:
            visit.tr("In no order of bytes is this a card of the school. Take another, or check how the device writes cards.")
        case .ambiguous: visit.tr("This card fits both orders of bytes. Take another.")
        }
    }
}
