import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A period that keeps whole classes at home, as everybody may read it (HM-5). One pupil's period is never among them.
struct ClassesAtHome: Sendable {
    let days: HomeDays
    /// Empty when the period names every class of the school.
    let classes: [ClassName]

    /// Returns a school's periods that are not over, the nearest first.
    static func all(at school: UUID, from today: Day, in tx: borrowing Transaction) throws -> [ClassesAtHome] {
        let calendar: SchoolDays = try Directory.schoolDays(of: school, in: tx)
        let periods: [HomePeriod] = calendar.homePeriods.filter { $0.pupilID == nil && $0.last >= today }
        guard !periods.isEmpty else { return [] }
        let all: [ClassRecord] = try Directory.classes(ofSchool: school, in: tx).filter { !$0.hasEnded }
        return periods.sorted { ($0.first, $0.id) < ($1.first, $1.id) }.compactMap { period -> ClassesAtHome? in
            let days: [Day] = period.days
            let concerned: [ClassRecord] = all.filter { one in days.contains { calendar.applies(period, on: $0, to: one.id) } }
            guard !concerned.isEmpty else { return nil }
            return ClassesAtHome(
                days: HomeDays(kind: period.kind, first: period.first, last: period.last, reason: period.reason, shift: period.shift),
                classes: concerned.count == all.count ? [] : concerned.map(\.name).sorted())
        }
    }

    func who(_ words: Words) -> String { classes.isEmpty ? words.tr("The whole school") : classes.map(\.text).joined(separator: ", ") }

    /// «7 «Б». 23–27 ноября уроки отменены, приходить не нужно».
    func line(_ words: Words) -> String { "\(who(words)). \(words.line(days))" }
}
