import Foundation
import Kernel
import Postgres

/// A pupil's exemption from a subject for some time, as from physical education after an illness (AB-7).
///
/// It is not stored in lessons: «осв» is shown wherever a teacher has typed nothing else, counts as no absence, and
/// disappears when the release is deleted.
package struct Release: Sendable, Equatable, Identifiable {
    /// The sign of a release in the register and in the diary.
    static let sign = "осв"

    package let id: UUID
    package let personID: UUID
    package let subject: String
    package let from: Day
    /// The last day, included.
    package let until: Day

    package init(id: UUID, personID: UUID, subject: String, from: Day, until: Day) {
        self.id = id
        self.personID = personID
        self.subject = subject
        self.from = from
        self.until = until
    }
}

/// The releases of some pupils within some days.
package struct Releases: Sendable {
    package let all: [Release]

    static let none = Releases(all: [])

    init(all: [Release]) { self.all = all }

    package init(of people: [UUID], from: Day, to: Day, in transaction: borrowing Transaction) throws {
        all = try transaction.records(Self.query(of: people, from: from, to: to)) {
            try Release(id: $0["id"], personID: $0["person_id"], subject: $0["subject"], from: $0["from_on"], until: $0["until_on"])
        }
    }

    static func query(of people: [UUID], from: Day, to: Day) -> SQL {
        """
        select id, person_id, subject, from_on, until_on from lesson_release
        where person_id = any(\(people)) and from_on <= \(to) and until_on >= \(from) order by until_on, subject, id
        """
    }

    /// Returns the release that exempts a pupil from a subject on a day.
    func release(of person: UUID, from subject: String, on day: Day) -> Release? {
        all.first { $0.personID == person && $0.subject == subject && $0.from <= day && day <= $0.until }
    }
}
