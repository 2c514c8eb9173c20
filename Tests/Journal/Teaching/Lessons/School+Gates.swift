import Events
import Foundation
import Kernel
import Messaging
import Postgres

@testable import JournalCore

extension School {
    /// Tells Journal of a pupil's card. Each pupil has one, so a higher version replaces it.
    func tellCard(of pupil: UUID, _ status: CardStatus = .active, validUntil: Day? = nil, version: Int64 = 1) async throws {
        let card = CardChanged(
            cardID: .derived(from: pupil, "card"), version: version, personID: pupil, number: "0004532178", kind: .serviceCard,
            status: status, validUntil: validUntil, ended: status == .ended)
        try await database.transaction { try WhenGatesChange.remember([Received(card)], in: $0) }
    }

    /// Tells Journal that a pupil passed a gate at 8:47, on the Friday or some days before it.
    func tellPassage(
        of pupil: UUID, through gate: UUID = .v7(), in building: UUID? = nil, _ direction: PassageDirection = .entered, daysAgo: Int = 0,
        byHand: Bool? = nil, isTimeUnknown: Bool? = nil
    ) async throws {
        let at: Date = School.noon - 4 * 3600 - Double(daysAgo) * 86_400
        let passage = PassageRecorded(
            passageID: .v7(), personID: pupil, schoolID: school, deviceID: gate, place: "Вход", direction: direction, occurredAt: at,
            receivedAt: at, day: SchoolZone.moscow.day(of: at), repaired: false, byHand: byHand, buildingID: building,
            isTimeUnknown: isTimeUnknown)
        try await database.transaction { try WhenSomebodyPasses.remember([passage], in: $0) }
    }
}
