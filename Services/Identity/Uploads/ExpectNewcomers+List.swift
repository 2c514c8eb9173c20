import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Tables

extension ExpectNewcomers {
    /// The preview of a list: puts it down in a transaction that is rolled back.
    func tried(_ database: Database, _ outbox: Outbox) async throws -> TriedList {
        struct Tried: Error { let outcome: Outcome }
        let outcome: Outcome
        do {
            outcome = try await database.transaction { tx -> Outcome in throw Tried(outcome: try run(in: tx, outbox)) }
        } catch let tried as Tried {
            outcome = tried.outcome
        }
        func people(_ pupil: ExpectedPupil) -> [ListedPerson] {
            let child = ListedPerson(
                name: pupil.name, birthDate: pupil.birthDate, className: pupil.className, roles: [], children: [], gender: pupil.gender,
                contact: RosterContact(), number: pupil.number)
            return [child]
                + pupil.adults.map { adult in
                    ListedPerson(
                        name: adult.name, birthDate: nil, className: nil, roles: [], children: [pupil.name.listed], gender: adult.gender,
                        contact: RosterContact(phone: adult.phone, email: adult.email), number: adult.number.isEmpty ? nil : adult.number)
                }
        }
        var added = outcome.added.flatMap(people)
        var changed: [(was: ListedPerson, now: ListedPerson)] = []
        for (was, now) in outcome.changed.map({ (people($0.was), people($0.now)) }) {
            added += now.dropFirst(was.count)
            for (old, new) in zip(was, now) where old != new { changed.append((old, new)) }
        }
        return TriedList(report: outcome.report, classes: [], added: added, changed: changed, missing: [], pupils: 0)
    }

    /// Puts down a previewed list, at most once.
    func take(_ upload: UUID, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let isOpen = try tx.first("select taken_at is null from list_upload where id = \(upload) for update", as: Bool.self)
        guard isOpen ?? false else {
            return
        }
        let report = try run(in: tx, outbox).report
        try tx.execute("update list_upload set taken_at = \(now), report = \(JSON(report)) where id = \(upload)")
    }
}
