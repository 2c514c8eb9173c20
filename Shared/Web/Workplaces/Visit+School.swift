public import Directory
public import Foundation
import HTTPTypes
import Kernel
public import Postgres
import Synchronization

/// A handler asks its visit for the school, and never takes the first of the user's.
extension Visit {
    /// The schools at which the user works, by name; empty unless they are several.
    public var severalWorkplaces: [SchoolRecord] { workplaces.all }

    /// The school that the request names; nil if the user's last choice or a default stands in for it.
    public var namedSchool: UUID? { workplaces.named }

    /// The school that the request names, else that of the page which this browser opened last.
    public var chosenSchool: UUID? { workplaces.named ?? workplaces.last }

    /// Returns the school that the request is about, of those over the whole of which the user holds a permission.
    public func school(_ permission: Permission, in tx: borrowing Transaction) throws -> SchoolRecord {
        try school(among: Directory.schools(of: viewer, permission, in: tx))
    }

    /// Returns the school that the request is about, and has the page's header name it.
    ///
    /// - Throws: `Problem.notFound` if there is none. A request that writes, could mean several and names none is refused with the choice.
    public func school(among schools: [SchoolRecord]) throws -> SchoolRecord {
        let wanted: UUID? = viewer.workplace ?? workplaces.named
        var found: SchoolRecord? = schools.first { $0.id == wanted }
        if found == nil, !writes || wanted == nil {
            guard !writes || schools.count < 2 else { throw choice(among: schools) }
            found = workplaces.usual(among: schools)
        }
        guard let found else { throw Problem.notFound }
        shows(school: found.id)
        return found
    }

    /// Returns the one of these schools that the request is about.
    public func school(among ids: some Sequence<UUID>, in tx: borrowing Transaction) throws -> UUID {
        let distinct: Set<UUID> = Set(ids)
        guard distinct.count == 1, let only = distinct.first, !writes || workplaces.named ?? only == only else {
            return try school(among: Directory.schools(Array(distinct), in: tx)).id
        }
        shows(school: only)
        return only
    }

    /// Has the page's header name the school of the record that it shows.
    public func shows(school: UUID) { workplaces.byHandler.school.withLock { $0 = school } }

    /// Returns this visit with the days and hours of one of the user's schools, for a route whose subject is the user himself.
    public func inZone(ofSchool school: UUID) -> Visit {
        var visit: Visit = self
        visit.zone = schools.first { $0.id == school }?.zone ?? zone
        return visit
    }

    /// Returns this visit with the user's roles confined to one school, or with all of them for nil.
    public func at(school: UUID?) -> Visit {
        var visit: Visit = self
        visit.viewer = viewer.at(school)
        return visit
    }

    private func choice(among schools: [SchoolRecord]) -> Problem {
        let choices: String = schools.map { isNavigation ? $0.name : "\($0.name) (\(SchoolLinks.parameter)=\($0.id.text))" }
            .joined(separator: "; ")
        return Problem(
            .conflict, "Choose the school",
            detail: tr("Nothing was changed: you have several schools, and the address names none of them. The choice: %@.", choices))
    }
}
