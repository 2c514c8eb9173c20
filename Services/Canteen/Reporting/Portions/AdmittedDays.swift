import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The schools and days that a caterer's admissions open to his office (CT-6).
struct AdmittedDays: Sendable {
    let caterer: UUID
    /// The schools that have ever admitted him, or will, by name.
    let schools: [SchoolRecord]

    init(of caterer: UUID, in tx: borrowing Transaction) throws {
        self.caterer = caterer
        schools = try Directory.schools(ofCaterer: caterer, in: tx)
    }

    func schools(on day: Day) -> [SchoolRecord] { schools.filter { $0.admits(caterer: caterer, on: day) && !$0.isClosed(on: day) } }

    /// Returns the admissions as the SQL table `admitted`, with the columns `school_id`, `first_on`, `last_on` and the school's `today`.
    func table(at now: Date) -> SQL {
        let rows: [(school: UUID, first: Day, last: Day, today: Day)] = schools.flatMap { school in
            let today: Day = school.zone.day(of: now)
            return school.admissions.filter { $0.catererID == caterer }.map { admission in
                let last: Day = admission.last ?? today + CountPortions.daysAhead
                return (school: school.id, first: admission.first, last: school.closedOn.map { min(last, $0 - 1) } ?? last, today: today)
            }
        }
        return """
            unnest(\(rows.map(\.school)), \(rows.map(\.first)), \(rows.map(\.last)), \(rows.map(\.today)))
                as admitted (school_id, first_on, last_on, today)
            """
    }
}
