import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The day and time of a permission.
struct PermissionInputs: Inputs {
    private static let furthestDays = 31

    let day = Input.day("day", .tr("Day"))
        .checked(.tr("This day has passed.")) { day, visit in day >= visit.today }
        .checked(.tr("A permission is given at most a month ahead.")) { day, visit in day <= visit.today + Self.furthestDays }
    let from = Input.time("from", .tr("May leave from"))
}

/// Sets the school's rule; gives and withdraws permissions.
struct EarlyLeaveForms {
    static let when = PermissionInputs()
    static let permission = Input.identifier("permission")
    static let lastGrade = Input.whole("grade", .tr("Who needs a permission"), in: EarlyLeaveRule.grades).optional

    let database: Database
    let outbox: Outbox

    func setRule(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let grade = try await visit.formReader().read(Self.lastGrade)
        try await database.transaction { try EarlyLeaveRule.set(lastGrade: grade, at: school, in: $0) }
        return .seeOther(Routes.address("/access/schools/{school}/early-leave", school, query: ["saved": "1"]))
    }

    /// Gives a parent's permission. Staff let a child go in Journal, where that excuses his lessons too.
    func permitChild(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("child")
        let (day, from) = try await visit.formReader().read(Self.when.day, Self.when.from)
        let school: UUID = try await database.transaction { tx in
            guard let child = try Directory.child(id, in: tx), try Self.isParent(of: id, visit, in: tx) else { throw Problem.notFound }
            try Self.refuseRestrictedParent(of: id, visit, in: tx)
            let placed = try Attending.asBegun(Directory.children([id], on: day, in: tx), on: day, in: tx).first ?? child
            guard !placed.hasLeft, let home = placed.classID, let schoolClass = try Directory.schoolClass(home, in: tx) else {
                throw FieldErrors(Self.when.day, visit.tr("By an order, the pupil is not in this class on that day."))
            }
            let permit = PermitEarlyLeave(pupil: id, schoolClass: schoolClass, day: day, from: from, giver: visit.viewer.personID)
            guard try permit.wouldHold(in: tx) else {
                if try Directory.rights(ofGivers: [permit.giver], in: tx).restrictedDays(of: permit.giver, about: id).includes(day) {
                    throw FieldErrors(Self.permission, visit.tr("No permission was given: you may not take the child on that day."))
                }
                throw FieldErrors(Self.when.day, visit.tr("Your access ends before this day."))
            }
            let held: [LeavePermission] = try LeavePermission.of(pupils: [id], from: day, in: tx)
            try permit.run(at: visit.now, in: tx)
            if !held.contains(where: { $0.givenBy == permit.giver && $0.day == day && $0.from == from }) {
                try outbox.publish(
                    ReportWeakening(.earlyLeavePermitted, child: id, by: permit.giver, day: day, time: from, at: visit.now), in: tx)
            }
            return schoolClass.schoolID
        }
        await GateNews.tell(school, database)
        return .seeOther(Routes.address("/access/children/{child}/early-leave", id, query: ["saved": "1"]))
    }

    static func isParent(of child: UUID, _ visit: Visit, in tx: borrowing Transaction) throws -> Bool {
        try Directory.children(of: visit.viewer, .permitEarlyLeave, at: visit.now, in: tx).contains { $0.id == child }
    }

    func withdrawFromChild(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        try await withdraw(visit, isTeacher: false) { tx in
            try Self.refuseRestrictedParent(of: child, visit, in: tx)
            return [child]
        }
        return .seeOther(Routes.address("/access/children/{child}/early-leave", child, query: ["withdrawn": "1"]))
    }

    func withdrawInClass(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("class")
        try await withdraw(visit, isTeacher: true) { tx in
            guard let schoolClass = try Directory.schoolClass(id, in: tx) else { return [] }
            return try PermissionsPage.pupils(of: schoolClass, on: visit.today, in: tx).map(\.id)
        }
        return .seeOther(Routes.address("/access/classes/{class}/early-leave", id, query: ["withdrawn": "1"]))
    }

    /// Withdraws the permission that the form names.
    ///
    /// One that was replaced meanwhile gives an error, since the child could still leave by the new one.
    private func withdraw(
        _ visit: Visit, isTeacher: Bool, from pupils: @escaping @Sendable (borrowing Transaction) throws -> [UUID]
    ) async throws {
        let id = try await visit.formReader().read(Self.permission)
        try await database.transaction { tx in
            let own: [UUID] = try pupils(tx)
            let person: UUID = visit.viewer.personID
            guard try LeavePermission.withdraw(id, from: own, by: person, isTeacher: isTeacher, at: visit.now, in: tx) else {
                if let held = try LeavePermission.of(pupils: own, from: visit.today, in: tx).first(where: { $0.id == id }) {
                    let rights: GiverRights = try Directory.rights(ofGivers: [person], in: tx)
                    let isHidden: Bool = held.isHidden(from: person, by: rights, today: visit.today)
                    throw FieldErrors(
                        Self.permission, isHidden ? visit.tr("Nothing was changed.") : visit.tr("Your access ends before this day."))
                }
                throw FieldErrors(Self.permission, visit.tr("This permission has been withdrawn or replaced already. These hold now."))
            }
            let schools: SQL = "select school_id from leave_permission where person_id = any(\(own)) and id = \(id)"
            GateNews.note(try tx.rows(schools, as: UUID.self), in: tx)
        }
        await GateNews.passagesHeard.tell(database)
    }

    /// A parent who may not take the child today changes nothing, even for a later day: his permission would replace the other's.
    private static func refuseRestrictedParent(of child: UUID, _ visit: Visit, in tx: borrowing Transaction) throws {
        let viewer: UUID = visit.viewer.personID
        if try Directory.rights(ofGivers: [viewer], in: tx).restrictedDays(of: viewer, about: child).includes(visit.today) {
            throw FieldErrors(permission, visit.tr("Nothing was changed."))
        }
    }
}
