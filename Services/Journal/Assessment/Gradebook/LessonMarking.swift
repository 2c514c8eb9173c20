import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Which marks each pupil of a lesson may get, by his grade on its day and by what the school says about the subject.
package struct LessonMarking: Sendable {
    /// Why a pupil gets no marks from 1 to 5.
    package enum Limit: Sendable {
        case firstGrade, pass, ungraded

        func allows(_ mark: String) -> Bool { self != .ungraded && MarkValue(mark)?.scale != .five }

        /// Says what a cell takes, and where words about a pupil are written.
        package func words(_ visit: Visit) -> String {
            switch self {
            case .firstGrade: visit.tr("The first grade has no marks. Words for the family are written under «Remarks».")
            case .pass: visit.tr("This subject has «зач» and «незач» in place of marks.")
            case .ungraded: visit.tr("This subject has no marks. Words for the family are written under «Remarks».")
            }
        }
    }

    /// The limits of those pupils who have one.
    let limits: [UUID: Limit]
    /// The mildest limit if every pupil has one.
    let common: Limit?

    /// - Parameter learners: listing the lesson's pupils.
    package init(_ learners: Learners, _ subject: String, on day: Day, in tx: borrowing Transaction) throws {
        let ids: [UUID] = learners.pupils.map(\.id)
        let placed: [ChildRecord] = learners.isOfOneClass ? [] : try Directory.children(ids, on: day, in: tx)
        var limits: [UUID: Limit] = [:]
        for pupil in learners.pupils {
            let own: ClassName? = learners.isOfOneClass ? nil : placed.first { $0.id == pupil.id }?.className ?? pupil.className
            let grade: Int? = own?.grade ?? learners.grade
            let isSubject: Bool = learners.counts(for: pupil.id, from: day, to: day)
            switch isSubject ? learners.subjects.kind(of: subject, grade: grade, on: day).grading : .marks {
            case .ungraded: limits[pupil.id] = .ungraded
            case .pass: limits[pupil.id] = grade == 1 ? .firstGrade : .pass
            case .marks: limits[pupil.id] = grade == 1 ? .firstGrade : nil
            }
        }
        self.limits = limits
        common = limits.count == ids.count ? [Limit.pass, .firstGrade, .ungraded].first { limits.values.contains($0) } : nil
    }

    /// Returns the limit that a new entry breaks. What the cell holds already may stay.
    package func limit(brokenBy entry: CellEntry, of pupil: UUID, replacing now: CellEntry) -> Limit? {
        guard let limit = limits[pupil] else { return nil }
        let givesMark: Bool = entry.mark != now.mark && entry.marks?.parts.joined().allSatisfy(limit.allows) == false
        let awaitsMark: Bool = limit != .pass && entry.owed != now.owed && entry.owed.map { $0.homework == nil } == true
        return givesMark || awaitsMark ? limit : nil
    }
}
