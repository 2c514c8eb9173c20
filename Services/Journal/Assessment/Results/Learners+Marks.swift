import Directory
import Foundation
import Kernel
import Postgres

extension Learners {
    /// Returns the listed pupils' marks in a subject and period, by pupil, except those given elsewhere after leaving.
    ///
    /// - Parameter known: lessons whose given marks are left out.
    func marks(
        in subject: String, of period: StudyPeriods.Period, besides known: [UUID] = [], today: Day,
        in tx: borrowing Transaction
    ) throws -> [UUID: [WorkMark]] {
        let all: [WorkMark] = try WorkMark.of(
            pupils, subject: subject, from: period.starts, to: period.ends, besides: known, today: today, in: tx)
        let later = all.filter { roll.hasGone($0.personID, by: $0.day) }.map(\.lessonID)
        guard !later.isEmpty else { return Dictionary(grouping: all, by: \.personID) }
        let own = try tx.rows(
            "select id from lesson where id = any(\(later)) and class_id = \(classID) and group_id is not distinct from \(part)::uuid",
            as: UUID.self)
        return Dictionary(grouping: all.filter { !roll.hasGone($0.personID, by: $0.day) || own.contains($0.lessonID) }, by: \.personID)
    }

    /// Returns these learners narrowed to the pupils whose result of `period` is set in this class or group.
    ///
    /// They are the pupils on the roll at its end (LS-2), and those who came later that year and were in no class then,
    /// whose result is typed in from their former school's papers.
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
