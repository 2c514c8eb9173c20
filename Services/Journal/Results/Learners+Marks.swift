import Directory
import Foundation
import Kernel
import Postgres

extension Learners {
    /// The marks of the listed pupils in a subject and period, by pupil. Those that somebody got elsewhere after he had left are left out.
    func marks(in subject: String, of period: StudyPeriods.Period, today: Day, in tx: borrowing Transaction) throws -> [UUID: [WorkMark]] {
        let all = try WorkMark.of(pupils, subject: subject, from: period.starts, to: period.ends, today: today, in: tx)
        let later = all.filter { roll.hasGone($0.personID, by: $0.day) }.map(\.lessonID)
        guard !later.isEmpty else { return Dictionary(grouping: all, by: \.personID) }
        let own = try tx.rows(
            "select id from lesson where id = any(\(later)) and class_id = \(classID) and group_id is not distinct from \(part)::uuid",
            as: UUID.self)
        return Dictionary(grouping: all.filter { !roll.hasGone($0.personID, by: $0.day) || own.contains($0.lessonID) }, by: \.personID)
    }

    /// The same with the pupils whose result of a period is set here: those who were here at its end (LS-2), and those who came later
    /// in that year without having been in any class then, because their result is typed in from the papers they bring.
    func assessed(for period: StudyPeriods.Period, of year: StudyPeriods.Period, today: Day, in tx: borrowing Transaction) throws
        -> Learners
    {
        let day = period.countingDay(today: today)
        let then = roll.pupils(from: day, to: day)
        let later = today <= year.ends && StudyPeriods.year(of: today) <= year.year ? Set(pupils.map(\.id)).subtracting(then) : []
        let elsewhere = later.isEmpty ? [] : try Directory.stays(ofPupils: Array(later), in: tx).filter { $0.includes(day) }
        return try listing(then.union(later.subtracting(elsewhere.map(\.personID))), in: tx)
    }
}
