import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A line of the partial `early-leave/permissions`: a permission, a note of absence or a trip that lets pupils out.
struct PermissionRow: Encodable, Sendable, Equatable {
    struct Withdrawal: Encodable, Sendable, Equatable {
        let action: String
        let permission: String
    }

    let who: String
    let when: String
    /// Who gave the permission, or that it comes from a note of absence or a trip.
    let source: String
    /// The pupils' names, for a permission given to several.
    var names: String?
    var withdrawal: Withdrawal?
    /// Why the permission does not hold; nil for one that does.
    var lapse: String?
    /// The parents to whom the pupil must not be handed over; only in the guard's list.
    var restriction: String?
    /// The pupil whom the row names; nil for a row about several.
    var pupil: UUID?
    /// The address of the pupil's page; nil where the reader may not open it.
    var pupilPage: String?
    /// Whether the gates show that its pupils have gone out; only in the guard's list.
    var isGone: Bool = false
}

extension PermissionRow {
    /// Returns a row for each permission of these pupils; other pupils' permissions are left out.
    ///
    /// - Parameter withdrawal: the URL that withdraws a permission; nil if the viewer may not.
    /// - Parameter lastDay: the last day of the viewer's rights, after which he withdraws nothing.
    static func rows(
        _ permissions: [LeavePermission], of pupils: [ChildRecord], withdrawal: String?, until lastDay: Day? = nil, for visit: Visit,
        in tx: borrowing Transaction
    ) throws -> [PermissionRow] {
        let givers = try Directory.people(Array(Set(permissions.map(\.givenBy))), in: tx)
        let holders = Dictionary(grouping: permissions, by: \.id).mapValues { Set($0.map(\.personID)) }
        var shown: Set<UUID> = []
        return permissions.compactMap { permission in
            guard shown.insert(permission.id).inserted else { return nil }
            let own = pupils.filter { holders[permission.id]?.contains($0.id) == true }
            guard let first = own.first else { return nil }
            let role = permission.isByTeacher ? visit.tr("permitted by the class teacher") : visit.tr("permitted by a parent")
            let who = own.count == 1 ? name(first) : visit.trn(own.count, "%d pupil", "%d pupils")
            return PermissionRow(
                who: withClass(who, of: first), when: permission.when(for: visit),
                source: givers[permission.givenBy].map { "\(role): \($0.name.initials)" } ?? role,
                names: own.count == 1 ? nil : own.map(name).joined(separator: ", "),
                withdrawal: permission.day > lastDay ?? permission.day
                    ? nil : withdrawal.map { Withdrawal(action: $0, permission: permission.id.text) },
                pupil: own.count == 1 ? first.id : nil)
        }
    }

    /// A row for each of today's permissions whose giver has lost his rights, so that the guard does not take his word for it.
    static func lapsed(
        at school: UUID, of pupils: [ChildRecord], for visit: Visit, in tx: borrowing Transaction
    ) throws -> [PermissionRow] {
        let permissions: [LeavePermission] = try LeavePermission.lapsed(at: school, on: [visit.today], in: tx)
        let rights: GiverRights = try Directory.rights(ofGivers: permissions.map(\.givenBy), in: tx)
        var found: [PermissionRow] = []
        for isRestricted in [false, true] {
            let own: [LeavePermission] = permissions.filter { $0.isRestricted(by: rights) == isRestricted }
            guard !own.isEmpty else { continue }
            for var row in try rows(own, of: pupils, withdrawal: nil, for: visit, in: tx) {
                row.lapse =
                    isRestricted
                    ? visit.tr("Not valid: this parent may not take the child") : visit.tr("Not valid: this person's rights have ended")
                found.append(row)
            }
        }
        return found
    }

    /// A sentence for each permission of these pupils that another has withdrawn: its giver would go on expecting the child.
    static func overruled(
        of pupils: [ChildRecord], where isShown: (LeavePermission) -> Bool = { _ in true }, for visit: Visit, in tx: borrowing Transaction
    ) throws -> [String] {
        let found = try LeavePermission.overruled(pupils: pupils.map(\.id), from: visit.today, in: tx).filter { isShown($0.permission) }
        guard !found.isEmpty else { return [] }
        let people = try Directory.people(Array(Set(found.map(\.by))), in: tx)
        return found.compactMap { permission, withdrawer in
            guard let pupil = pupils.first(where: { $0.id == permission.personID }) else { return nil }
            let said = visit.tr("%@: the permission to leave %@ is withdrawn", name(pupil), permission.when(for: visit))
            return people[withdrawer].map { "\(said) (\($0.name.initials))" } ?? said
        }
    }

    /// A row for each of today's trips and each class of these pupils that goes on it.
    static func trips(_ places: [TripPlace], of pupils: [ChildRecord], for visit: Visit) -> [PermissionRow] {
        var shown: Set<UUID> = []
        return places.filter { shown.insert($0.tripID).inserted }.flatMap { trip -> [PermissionRow] in
            let going: Set<UUID> = Set(places.filter { $0.tripID == trip.tripID }.map(\.personID))
            let all: [ChildRecord] = pupils.filter { going.contains($0.id) }
            let when: String =
                trip.from == trip.until
                ? visit.tr("today from %@ to %@", trip.leavesAt.text, trip.returnsAt.text)
                : "\(visit.format.date(trip.from)), \(trip.leavesAt.text) – "
                    + "\(visit.format.date(trip.until)), \(trip.returnsAt.text)"
            var classes: Set<UUID?> = []
            return all.filter { classes.insert($0.classID).inserted }.map { first in
                let own: [ChildRecord] = all.filter { $0.classID == first.classID }
                let who: String = own.count == 1 ? name(first) : visit.trn(own.count, "%d pupil", "%d pupils")
                return PermissionRow(
                    who: withClass(who, of: first), when: when,
                    source: visit.tr("«%@», with the parents' consent", trip.title),
                    names: own.count == 1 ? nil : own.map(name).joined(separator: ", "), pupil: own.count == 1 ? first.id : nil)
            }
        }
    }

    /// Returns the rows with the addresses of their pupils' pages.
    static func linked(_ rows: [PermissionRow], for visit: Visit, in tx: borrowing Transaction) throws -> [PermissionRow] {
        let pupils: [UUID] = rows.compactMap(\.pupil)
        guard !pupils.isEmpty else { return rows }
        let links: StaffLinks = try StaffLinks(visit, pupils: pupils, in: tx)
        return rows.map { row in
            var shown: PermissionRow = row
            shown.pupilPage = row.pupil.flatMap(links.pupil)
            return shown
        }
    }

    static func name(_ pupil: ChildRecord) -> String { pupil.listedName }

    static func withClass(_ who: String, of pupil: ChildRecord) -> String { pupil.className.map { "\(who), \($0)" } ?? who }
}

extension LeavePermission {
    /// The permission's day and time in words: «сегодня с 11:30», «14 декабря с 11:30».
    func when(for visit: Visit) -> String {
        day == visit.today ? visit.tr("today from %@", from.text) : visit.tr("on %@ from %@", visit.format.date(day), from.text)
    }
}
