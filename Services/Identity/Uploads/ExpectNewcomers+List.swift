import Foundation
import Kernel
import Lists
import Messaging
import Postgres

extension ExpectNewcomers {
    /// Previews a list of newcomers by importing it in a transaction that is rolled back.
    func tried(_ database: Database, _ outbox: Outbox) async throws -> TriedList {
        let outcome = try await database.dryRun { try run(in: $0, outbox) }
        func people(_ pupil: ExpectedPupil) -> [ListedPerson] {
            let child = ListedPerson(
                name: pupil.name, birthDate: pupil.birthDate, className: pupil.className, roles: [], children: [], gender: pupil.gender,
                contact: RosterContact(), number: pupil.number, address: pupil.address)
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
}
