import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Names the closed periods that a late change outside the gradebook would reach.
package enum ClosedPeriodTitles {
    /// Returns the titles of the closed periods and years that contain some days, each given with its class. Reopened ones count too.
    package static func of(_ days: [Day: UUID], _ visit: Visit, in tx: borrowing Transaction) throws -> [String] {
        var closed: Set<StudyPeriods.Period> = []
        for schoolClass in try Directory.classes(Set(days.values).sorted(), in: tx) {
            let calendar: SchoolCalendar = try SchoolCalendar.of(school: schoolClass.schoolID, in: tx)
            let own: [Day] = days.filter { $0.value == schoolClass.id && calendar.weekday(followedOn: $0.key) != nil }.map(\.key)
            let reached: [StudyPeriods.Period] = StudyPeriods(calendar, grade: schoolClass.name.grade, today: visit.today).all
                .filter { period in own.contains { period.starts <= $0 && $0 <= period.ends } }
            let locks: SchoolLocks = try SchoolLocks(of: schoolClass.schoolID, years: reached.map(\.year), today: visit.today, in: tx)
            closed.formUnion(reached.filter { locks.lock(schoolClass, year: $0.year, $0.part).isCorrected })
        }
        return closed.sorted { $0.key < $1.key }.map { $0.title(visit) }.withoutRepeats
    }
}
