import Events
import Foundation
import Kernel
import Postgres

/// A pupil comes or goes, or his parent's rights end, told to the staff concerned (SC-01, SC-02).
///
/// It is addressed to roles: who holds one when it is read, reads it; who has given it up does not.
struct StaffNotice: Sendable, Equatable {
    enum Kind: String, Sendable, Codable, CaseIterable {
        case asked, comes, leaves, refused, withdrawn, arrived
        /// A transfer whose first day was told is called off.
        case stays
        /// The office has ended a parent's rights, or has cancelled that entry.
        case rightsEnded, rightsRestored
    }

    let id: UUID
    let schoolID: UUID
    /// Only roles that name this class; nil for roles over the whole school.
    let classID: UUID?
    let roles: [Role]
    let childID: UUID
    /// For a notice about a parent, the notice's own identifier.
    let transferID: UUID
    let kind: Kind
    /// The class he comes to, or leaves.
    let aboutClassID: UUID?
    /// The first day in the new place, or without a parent's rights.
    let movedOn: Day?
    let at: Date
    /// The parent whose rights it is about.
    var parentID: UUID?

    /// Whether somebody who holds this role reads it.
    func isFor(_ held: RoleHeld) -> Bool {
        held.schoolID == schoolID && held.classID == classID && roles.contains(held.role)
    }

    /// Who decides for a school (SC-02), and who keeps its lists.
    static let deciders: [Role] = [.curator, .secretary, .director, .deputyHead]

    /// What a state of a transfer tells the staff, on both sides.
    ///
    /// The school that is left learns of it once the first day is set: until then nothing has changed (D-09). Its class
    /// teacher reads that the pupil leaves, not where to.
    ///
    /// - Parameter wasAccepted: whether a first day was told, so that all who read it learn that it is called off.
    static func notices(of transfer: TransferChanged, at moment: Date, wasAccepted: Bool = false) -> [StaffNotice] {
        func notice(_ kind: Kind, school: UUID, class own: UUID?, about: UUID?) -> StaffNotice {
            StaffNotice(
                id: .derived(from: transfer.transferID, "\(kind.rawValue) \(own == nil ? "school" : "class")"), schoolID: school, classID: own,
                roles: own == nil ? deciders : [.classTeacher], childID: transfer.personID, transferID: transfer.transferID,
                kind: kind, aboutClassID: about, movedOn: transfer.firstDay, at: moment)
        }
        func receivers(_ kind: Kind, andTeacher: Bool) -> [StaffNotice] {
            let school = notice(kind, school: transfer.toSchoolID, class: nil, about: transfer.toClassID)
            guard andTeacher else { return [school] }
            return [school, notice(kind, school: transfer.toSchoolID, class: transfer.toClassID, about: transfer.toClassID)]
        }
        func leavers(_ kind: Kind) -> [StaffNotice] {
            var told: [StaffNotice] = []
            if let left = transfer.fromClassID {
                told.append(notice(kind, school: transfer.fromSchoolID, class: left, about: left))
            }
            if transfer.fromSchoolID != transfer.toSchoolID {
                told.append(notice(kind, school: transfer.fromSchoolID, class: nil, about: transfer.fromClassID))
            }
            return told
        }
        switch transfer.step {
        case .asked: return receivers(.asked, andTeacher: false)
        case .refused: return receivers(.refused, andTeacher: wasAccepted) + (wasAccepted ? leavers(.stays) : [])
        case .withdrawn: return receivers(.withdrawn, andTeacher: wasAccepted) + (wasAccepted ? leavers(.stays) : [])
        case .done: return receivers(.arrived, andTeacher: true)
        case .confirmed: return receivers(.comes, andTeacher: true) + leavers(.leaves)
        }
    }

    // MARK: - Kept

    /// Writes notices; one that is there stays as it is, so a repeat is told to nobody twice.
    ///
    /// - Parameter isOld: said again to fill this service: known from now on, but news to nobody.
    /// - Parameter isCorrection: the first day has changed, so the notices that are there are told anew with it.
    static func tell(_ notices: [StaffNotice], isOld: Bool, isCorrection: Bool = false, in transaction: borrowing Transaction) throws {
        for told in notices {
            try transaction.execute(
                """
                insert into staff_notice
                    (id, school_id, class_id, roles, child_id, transfer_id, kind, about_class_id, moved_on, happened_at, changed_at,
                    parent_id)
                values (\(told.id), \(told.schoolID), \(told.classID), \(told.roles.map(\.rawValue)), \(told.childID), \(told.transferID),
                    \(told.kind.rawValue), \(told.aboutClassID), \(told.movedOn), \(told.at),
                    case when \(isOld) then \(told.at) else clock_timestamp() end, \(told.parentID))
                on conflict (id) do update set class_id = excluded.class_id, about_class_id = excluded.about_class_id,
                    moved_on = excluded.moved_on, happened_at = excluded.happened_at, changed_at = excluded.changed_at
                where \(isCorrection)
                """)
        }
        try DueLetters.lookAgain(atStaffOf: notices.map(\.schoolID), in: transaction)
    }

    private static let columns: SQL = """
        select id, school_id, class_id, roles, child_id, transfer_id, kind, about_class_id, moved_on, happened_at, changed_at, parent_id
        from staff_notice
        """

    private static func found(_ sql: SQL, in transaction: borrowing Transaction) throws -> [(notice: StaffNotice, changedAt: Date)] {
        try transaction.records(sql) { row -> (notice: StaffNotice, changedAt: Date)? in
            guard let kind = Kind(rawValue: try row["kind"]) else { return nil }
            let notice = try StaffNotice(
                id: row["id"], schoolID: row["school_id"], classID: row["class_id"],
                roles: row["roles", as: [String].self].compactMap(Role.init), childID: row["child_id"], transferID: row["transfer_id"],
                kind: kind, aboutClassID: row["about_class_id"], movedOn: row["moved_on"], at: row["happened_at"],
                parentID: row["parent_id"])
            return (notice, try row["changed_at"])
        }.compactMap(\.self)
    }

    /// What somebody with these roles reads since a moment, newest first; each happening once, however many roles he holds.
    static func of(_ roles: [RoleHeld], since: Date, in transaction: borrowing Transaction) throws -> [StaffNotice] {
        let all = try found(
            "\(columns) where school_id = any(\(Array(Set(roles.map(\.schoolID))))) and happened_at > \(since) order by happened_at desc, id limit 1000",
            in: transaction)
        return unique(all.map(\.notice), for: roles)
    }

    /// Places that are asked for at these schools and about which nobody has decided, the oldest first.
    static func undecided(at schools: [UUID], in transaction: borrowing Transaction) throws -> [StaffNotice] {
        guard !schools.isEmpty else { return [] }
        return try found(
            """
            \(columns) where school_id = any(\(schools)) and kind = 'asked' and not exists (
                select from staff_notice later where later.transfer_id = staff_notice.transfer_id and later.kind <> 'asked')
            order by happened_at, id limit 1000
            """, in: transaction
        ).map(\.notice)
    }

    /// Returns the latest notice about each parent of these classes' pupils since a moment, the newest first.
    static func aboutParents(in classes: [RoleHeld], since: Date, in transaction: borrowing Transaction) throws -> [StaffNotice] {
        guard !classes.isEmpty else { return [] }
        let all: [StaffNotice] = try found(
            """
            \(columns) where school_id = any(\(classes.map(\.schoolID))) and happened_at > \(since) and parent_id is not null
            order by happened_at desc, kind desc
            """, in: transaction
        ).map(\.notice)
        var told: Set<[UUID?]> = []
        return all.filter { told.insert([$0.childID, $0.parentID]).inserted && classes.contains(where: $0.isFor) }
    }

    /// What was heard after one moment and up to another, for whomever; oldest first.
    static func changes(
        at schools: [UUID], after since: Date, upTo until: Date, in transaction: borrowing Transaction
    ) throws -> [(notice: StaffNotice, changedAt: Date)] {
        try found(
            """
            \(columns) where school_id = any(\(schools)) and changed_at > \(since) and changed_at <= \(until)
            order by happened_at, id
            """, in: transaction)
    }

    /// A curator who is a class teacher too reads each happening once.
    static func unique(_ all: [StaffNotice], for roles: [RoleHeld]) -> [StaffNotice] {
        struct Happening: Hashable {
            let transfer: UUID
            let kind: Kind
        }
        var told: Set<Happening> = []
        return all.filter { notice in
            roles.contains(where: notice.isFor) && told.insert(Happening(transfer: notice.transferID, kind: notice.kind)).inserted
        }
    }
}

extension TransferChanged {
    /// The state as people are told of it: a transfer that is accepted for a later day reads as confirmed from that day.
    var step: TransferState { state == .asked && acceptedFrom != nil ? .confirmed : state }

    /// The first day in the new place, once it is set.
    var firstDay: Day? { step == .confirmed ? movedOn ?? acceptedFrom : movedOn }
}
