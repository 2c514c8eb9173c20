import Foundation
import JournalCore
import Kernel
import Postgres

/// Keeps the sign-ups of pupils who have left their school, until ``SettleCourses`` releases them.
package enum SuspendSignUps {
    package static func react(to pupils: [UUID], at now: Date, in tx: borrowing Transaction) throws {
        guard !pupils.isEmpty else { return }
        let open: [String] = SignUp.State.allCases.filter(\.isOpen).map(\.rawValue)
        let claims: [SuspendedSeat.Claim] = try tx.records(
            """
            select s.person_id, s.period_id, o.school_id, o.title
            from course_sign_up s join course_offer o on o.id = s.offer_id join course_period p on p.id = s.period_id
            where s.person_id = any(\(pupils)) and s.state = any(\(open)) and not o.ended and p.until_on >= \(now)::date
            """
        ) { row in
            try SuspendedSeat.Claim(
                person: row["person_id"], place: row["period_id"], school: row["school_id", as: UUID.self], title: row["title"])
        }
        try SuspendedSeat.suspend(claims, at: now, in: tx)
    }
}
