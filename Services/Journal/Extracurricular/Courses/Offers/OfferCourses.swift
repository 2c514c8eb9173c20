import Directory
import Foundation
import HTTPTypes
import JournalCore
import Kernel
import Messaging
import Postgres
import Web

/// The deputy head offers a course, changes it, and takes it back as long as it has not opened (TS-07).
struct OfferCourses {
    let database: Database
    let outbox: Outbox

    static let opened = Problem(.conflict, "The course has opened: close its group instead")

    static func staff(of school: UUID, in transaction: borrowing Transaction) throws -> [PersonRecord] {
        try Directory.staff(ofSchool: school, roles: StudyGroups.teacherRoles, in: transaction)
    }

    func make(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let reader = try await visit.formReader()
        let address = try await database.transaction { tx -> String in
            let offer = try OfferForm(reader, nil, staff: try Self.staff(of: school, in: tx))
            // The same form sent twice makes it once; another name written into it after Back is another course.
            let id =
                reader.form["once"].flatMap { $0.isEmpty ? nil : UUID.derived(from: school, "course \(offer.title) \($0)") }
                ?? .v7(at: visit.now)
            let made = try tx.execute(
                """
                insert into course_offer (id, school_id, kind, title, about, grades, teacher_id, times, smallest, largest, opens_at,
                    closes_at, made_by, made_at)
                values (\(id), \(school), \(offer.kind.rawValue), \(offer.title), \(offer.about), \(offer.grades), \(offer.teacher),
                    \(JSON(offer.times)), \(offer.smallest), \(offer.largest), \(offer.opens), \(offer.closes), \(visit.viewer.personID),
                    \(visit.now))
                on conflict (id) do nothing
                """)
            for (place, days) in offer.periods.enumerated() where made == 1 {
                try tx.execute(
                    """
                    insert into course_period (id, offer_id, from_on, until_on)
                    values (\(UUID.derived(from: id, "period \(place)")), \(id), \(days.lowerBound), \(days.upperBound))
                    """)
            }
            return Routes.address("/journal/course-offers/{offer}", id)
        }
        return .seeOther(address)
    }

    /// Changes a course. Added seats are offered to the pupils on the waiting list.
    func change(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let address = try await database.transaction { [outbox] tx -> String in
            try CourseOffer.lock(try CourseOffer.named(visit, in: tx).schoolID, in: tx)
            let known = try CourseOffer.named(visit, in: tx)
            let taken = try SignUpList.of([known], in: tx).map(\.taken).max() ?? 0
            let offer = try OfferForm(reader, known, staff: try Self.staff(of: known.schoolID, in: tx), taken: taken)
            try tx.execute(
                """
                update course_offer set title = \(offer.title), about = \(offer.about), teacher_id = \(offer.teacher),
                    smallest = \(offer.smallest), largest = \(offer.largest), closes_at = \(offer.closes)
                where id = \(known.id)
                """)
            for period in known.periods where period.groupID != nil && offer.teacher != known.teacherID {
                try CourseGroup(offer: known, period: period).handOver(to: offer.teacher, on: visit.today, in: tx)
            }
            try SettleCourses(school: known.schoolID).run(at: visit.now, in: tx, outbox: outbox)
            return Routes.address("/journal/course-offers/{offer}", known.id, query: ["saved": 1])
        }
        return .seeOther(address)
    }

    /// Withdraws a course. Its pupils move to their second choice, as when there are too few.
    func withdraw(_ visit: Visit) async throws -> Answer {
        try await database.transaction { [outbox] tx in
            try CourseOffer.lock(try CourseOffer.named(visit, in: tx).schoolID, in: tx)
            let offer = try CourseOffer.named(visit, in: tx)
            guard !offer.periods.contains(where: { $0.groupID != nil }) else { throw Self.opened }
            try tx.execute("update course_offer set ended = true where id = \(offer.id)")
            let settling = SettleCourses(school: offer.schoolID)
            for period in offer.periods where period.decided == nil {
                try settling.shut(offer, period, at: visit.now, on: visit.today, in: tx)
            }
            try SignUpStates.tell(in: tx, outbox: outbox)
        }
        return .seeOther("/journal/course-offers")
    }
}
