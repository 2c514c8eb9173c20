import Directory
import Foundation
import Kernel
import Postgres

/// Everybody who ever learned in some classes of a school, with all his stays: also those before and after, in any
/// class or school.
struct SchoolStays: Sendable {
    let school: UUID
    /// Each pupil's stays in classes, oldest first.
    let byPupil: [UUID: [ClassStay]]
    private let byClass: [UUID: [ClassStay]]

    /// - Parameter stays: oldest first.
    init(school: UUID, _ stays: [ClassStay]) {
        self.school = school
        byPupil = Dictionary(grouping: stays, by: \.personID)
        byClass = Dictionary(grouping: stays, by: \.classID)
    }

    init(school: UUID, classes: [UUID], in transaction: borrowing Transaction) throws {
        let here = classes.isEmpty ? [] : try Directory.stays(inClasses: classes, in: transaction)
        // A stay without a beginning and an end is its pupil's only one.
        let moved = Set(here.filter { $0.from != nil || $0.until != nil }.map(\.personID))
        self.init(
            school: school, here.filter { !moved.contains($0.personID) } + (try Directory.stays(ofPupils: moved.sorted(), in: transaction)))
    }

    func stays(in schoolClass: UUID) -> [ClassStay] { byClass[schoolClass] ?? [] }

    func pupils(of schoolClass: UUID, on day: Day) -> [UUID] { stays(in: schoolClass).filter { $0.includes(day) }.map(\.personID) }

    func stay(of pupil: UUID, on day: Day) -> ClassStay? { byPupil[pupil]?.first { $0.includes(day) } }
}
