import Directory
import Foundation
import Kernel
import Postgres
import Web

extension PermissionRow {
    private static let fewestJoined: Int = 4

    /// Returns the queries from which the guard's list is made, for a page that prefetches them with its own.
    static func queries(at school: UUID, on day: Day) -> [SQL] {
        [
            namedQuery(at: school, on: day), LeavePermission.lapsedQuery(at: school, on: [day]), TripPlace.query(school: school, on: day),
            LeavePermission.query(school: school, on: day), notesQuery(at: school, on: day),
        ]
    }

    /// Returns the query of the pupils whom the list may name, each with whether the gates show that he has gone out.
    private static func namedQuery(at school: UUID, on day: Day) -> SQL {
        """
        select person_id, exists (
            select from presence p
            where p.person_id = named.person_id and p.school_id = \(school) and p.day = \(day) and not p.is_inside offset 0)
        from (
            select person_id from leave_permission where school_id = \(school) and day = \(day) and withdrawn_at is null
            union select person_id from noted_absence n where \(isListed(at: school, on: day))
            union select person_id from trip_place where school_id = \(school) and until_on >= \(day) and from_on <= \(day) and not ended
        ) named
        """
    }

    /// Returns the guard's list of who may leave a school today, whatever its rule is. An empty list takes one statement.
    static func today(at school: UUID, for visit: Visit, in tx: borrowing Transaction) throws -> [PermissionRow] {
        let day: Day = visit.today
        let named: [(id: UUID, isGone: Bool)] = try tx.rows(namedQuery(at: school, on: day), as: UUID.self, Bool.self)
        guard !named.isEmpty else { return [] }
        let pupils: [ChildRecord] = try Directory.attending(school, among: named.map(\.id), on: day, in: tx)
        let all: [PermissionRow] =
            try lapsed(at: school, of: pupils, for: visit, in: tx)
            + trips(TripPlace.of(school: school, on: day, in: tx), of: pupils, for: visit)
            + rows(LeavePermission.of(school: school, on: day, in: tx), of: pupils, withdrawal: nil, for: visit, in: tx)
            + notes(at: school, of: pupils, for: visit, in: tx)
        let restricted: [UUID: [PersonRecord]] = try Directory.restrictedParents(of: all.compactMap(\.pupil), on: day, in: tx)
        let gone: [UUID] = named.filter(\.isGone).map(\.id)
        let warned: [PermissionRow] = all.map { (row: PermissionRow) -> PermissionRow in
            var shown: PermissionRow = row
            shown.restriction = row.pupil.flatMap { restricted[$0] }.map { RestrictedPickups.warning(against: $0, visit) }
            shown.isGone = row.pupil.map(gone.contains) ?? false
            return shown
        }
        return try linked(joined(warned, of: pupils, for: visit), for: visit, in: tx)
    }

    /// Joins the rows of many classmates who may leave together, so that a whole class does not fill the guard's screen.
    /// A row with a warning stays apart.
    private static func joined(_ rows: [PermissionRow], of pupils: [ChildRecord], for visit: Visit) -> [PermissionRow] {
        let records: [UUID: ChildRecord] = Dictionary(pupils.map { ($0.id, $0) }) { $1 }
        func pupil(of row: PermissionRow) -> ChildRecord? {
            row.lapse == nil && row.restriction == nil ? row.pupil.flatMap { records[$0] } : nil
        }
        func key(of row: PermissionRow) -> [String] { [pupil(of: row)?.classID?.text ?? "", row.when, row.source, "\(row.isGone)"] }
        let alike: [[String]: [ChildRecord]] = Dictionary(grouping: rows, by: key).mapValues { $0.compactMap(pupil) }
        return rows.compactMap { (row: PermissionRow) -> PermissionRow? in
            guard let own = pupil(of: row), let group = alike[key(of: row)], group.count >= fewestJoined else { return row }
            guard own.id == group.first?.id else { return nil }
            return PermissionRow(
                who: withClass(visit.trn(group.count, "%d pupil", "%d pupils"), of: own), when: row.when, source: row.source,
                names: group.map(name).sorted().joined(separator: ", "), isGone: row.isGone)
        }
    }
}
