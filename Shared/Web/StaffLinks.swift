public import Directory
public import Foundation
import Kernel
public import Postgres

/// The addresses of the staff's pages of pupils, classes and teachers; each is nil where the reader may not open the page.
///
///     let links: StaffLinks = try StaffLinks(visit, pupils: pupils.map(\.id), in: tx)
///     rows = pupils.map { Row(name: $0.listedName, page: links.pupil($0.id)) }
public struct StaffLinks: Sendable {
    /// The reader's permissions about the pupils that were named, for a page that has more to decide.
    public let powers: Powers
    private let reader: UUID
    /// The school that the page is about; nil unless the reader works at several.
    private let shownSchool: UUID?

    /// Reads the reader's rights and the places of the pupils in at most one statement. Classes and teachers need not be named.
    public init(_ visit: Visit, pupils: [UUID] = [], in tx: borrowing Transaction) throws {
        self.init(visit, powers: try Directory.powers(of: visit.viewer, about: Set(pupils), at: visit.now, on: visit.today, in: tx))
    }

    /// Uses the powers that a page has read already, and sends no statement.
    public init(_ visit: Visit, powers: Powers) {
        self.powers = powers
        reader = visit.viewer.personID
        shownSchool = visit.workplaces.shown?.id
    }

    /// Returns the address of a pupil's page; nil also for a leaver, an adult, and a pupil who was not named.
    ///
    /// One school's page does not lead to a pupil who has moved to another, even if the reader works at both.
    public func pupil(_ id: UUID) -> String? {
        guard powers.may(.seePupilPage, id), shownSchool == nil || shownSchool == powers.school(of: id) else { return nil }
        return Routes.address("/identity/people/{person}", id)
    }

    /// Returns the address of a class's page; nil also for a class that has ended.
    public func schoolClass(_ record: ClassRecord) -> String? { record.hasEnded ? nil : schoolClass(record.id, at: record.schoolID) }

    /// Returns the address of the page of a present class of a school.
    public func schoolClass(_ id: UUID, at school: UUID) -> String? {
        powers.may(.seeClassPage, at: school, inClass: id) ? Routes.address("/journal/classes/{class}/today", id) : nil
    }

    /// Returns the address of a teacher's page. The caller must know that the teacher works at that school.
    public func teacher(_ id: UUID, at school: UUID) -> String? {
        guard powers.may(.seeTeacherPage, at: school) || (id == reader && powers.works(at: school)) else { return nil }
        return Routes.address("/journal/schools/{school}/teachers/{teacher}", school, id)
    }
}
