import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Who writes in a class's gradebook: `.enterLessons`, asked with the subject.
/// A subject teacher writes what he teaches there, a class teacher everything of his class, heads everything.
package struct MayWrite: Sendable {
    private let powers: GroupPowers
    private let schoolClass: UUID

    package init(_ powers: GroupPowers, _ schoolClass: UUID) {
        self.powers = powers
        self.schoolClass = schoolClass
    }

    init(_ viewer: Viewer, _ schoolClass: UUID, on day: Day, in transaction: borrowing Transaction) throws {
        self.init(try Directory.groupPowers(of: viewer, on: day, in: transaction), schoolClass)
    }

    /// Returns the same user's rights to another class or group.
    func about(_ group: UUID) -> MayWrite { MayWrite(powers, group) }

    /// Whether the user is a head of the school, who may also open the class's gradebooks of earlier years.
    var isHead: Bool { powers.may(.closePeriods, schoolClass) }

    /// Whether the user may open the page of the class.
    var seesClassPage: Bool { powers.may(.seeClassPage, schoolClass) }

    /// Whether the user may write in at least one subject.
    var allowsAny: Bool { powers.may(.enterLessons, schoolClass) }

    package func allows(subject: String) -> Bool { powers.may(.enterLessons, schoolClass, teaching: subject) }

    func allows(_ slot: SchoolTimetable.Slot) -> Bool { allows(subject: slot.subject) }
}
