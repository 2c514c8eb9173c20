import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Tells the other parents of an adult's meal orders and notes of absence, and all parents of a note that staff have ended.
enum WhenAdultChanges {
    static let hearing: Hearing = Hearing(
        queue: "notifier.family", order: .single,
        [
            .each(AdultChangedMeal.self) { heard, tx, _ in try tell(heard.event, in: tx) },
            .each(AdultChangedAbsenceNote.self) { heard, tx, _ in try tell(heard.event, in: tx) },
        ])

    static func tell(_ order: AdultChangedMeal, in tx: borrowing Transaction) throws {
        let deed: FamilyDeed =
            order.isStanding
            ? .standingMeal(name: order.meal, from: order.day, isWanted: order.isWanted)
            : .meal(name: order.meal, days: [order.day], isWanted: order.isWanted)
        try FamilyChange(
            about: .derived(from: order.personID, "\(order.meal) \(order.day)"), child: order.personID, by: order.changedBy, deed: deed,
            path: Routes.address("/canteen/meals", query: ["day": order.day], fragment: "\(order.meal)-\(order.personID.text)")
        ).tell(at: order.at, in: tx)
    }

    static func tell(_ note: AdultChangedAbsenceNote, in tx: borrowing Transaction) throws {
        try FamilyChange(
            about: note.noteID, child: note.personID, by: note.changedBy,
            deed: .absenceNote(step: note.step, from: note.from, until: note.until, isPartOfDay: note.isPartOfDay, cameOn: note.cameOn),
            path: Routes.address("/journal/children/{child}/absence", note.personID)
        ).tell(at: note.at, in: tx)
    }
}
