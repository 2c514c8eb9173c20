import Foundation
import Kernel

extension Releases {
    /// Whether a release explains why a pupil cannot be assessed in a period.
    ///
    /// It does if it covers more than half of the period, or reaches the period's end and he has not missed too many lessons.
    func excuse(_ pupil: UUID, from subject: String, in period: StudyPeriods.Period, hasMissedTooMuch: Bool) -> Bool {
        let own: [Release] = all.filter { $0.personID == pupil && $0.subject == subject }
        guard !own.isEmpty, period.firstDay <= period.lastDay else { return false }
        let days: [Bool] = (period.firstDay...period.lastDay).map { day in own.contains { $0.from <= day && day <= $0.until } }
        return days.count { $0 } * 2 > days.count || days.last == true && !hasMissedTooMuch
    }
}
