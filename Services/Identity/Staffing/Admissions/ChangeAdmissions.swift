import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A director's changes of the admissions of caterers to his school (CT-6). Each publishes the school again.
struct ChangeAdmissions: Sendable {
    enum Refused: Error, Equatable {
        case noAdmission
        case noCaterer
        case endsBeforeStart
        /// The same caterer is admitted on one of these days already.
        case overlaps
        /// A caterer cannot succeed himself.
        case sameCaterer
        /// The caterer to be replaced has no admission that begins before the successor's first day.
        case notAdmittedBefore
    }

    let school: UUID
    let by: UUID
    let now: Date
    let outbox: Outbox

    /// Admits a caterer. Repeating it with the same days changes nothing.
    func add(_ days: CatererAdmission, in tx: borrowing Transaction) throws {
        let all: [Admission] = try locked(in: tx)
        guard let name: String = try Admission.caterers(in: tx).first(where: { $0.id == days.catererID })?.name else {
            throw Refused.noCaterer
        }
        if all.contains(where: { $0.days == days }) { return }
        try check(days, among: all)
        try tx.execute(
            """
            insert into caterer_admission (id, school_id, caterer_id, first_day, last_day)
            values (\(UUID.v7(at: now)), \(school), \(days.catererID), \(days.first), \(days.last))
            """)
        try publish(.catererAdmitted, name, days, in: tx)
    }

    /// Changes an admission's days. With another last day the question about roles is asked anew.
    func correct(_ id: UUID, first: Day, last: Day?, in tx: borrowing Transaction) throws {
        let all: [Admission] = try locked(in: tx)
        guard let known: Admission = all.first(where: { $0.id == id }) else { throw Refused.noAdmission }
        let days: CatererAdmission = CatererAdmission(catererID: known.days.catererID, first: first, last: last)
        guard days != known.days else { return }
        try check(days, among: all.filter { $0.id != id })
        let staysDecided: Bool = known.areRolesDecided && last == known.days.last
        try tx.execute(
            "update caterer_admission set first_day = \(first), last_day = \(last), roles_decided = \(staysDecided) where id = \(id)")
        try publish(.admissionChanged, known.catererName, days, in: tx)
    }

    /// Ends one caterer's admission and begins another's. Repeating it changes nothing.
    ///
    /// - Parameter roles: the roles that end with the former admission; nil leaves that question open.
    func replace(_ request: CatererChange.Request, ending roles: [UUID]?, today: Day, in tx: borrowing Transaction) throws {
        let all: [Admission] = try locked(in: tx)
        let change: CatererChange = try CatererChange(request, among: all, now: now, in: tx)
        let begun: Admission = change.begun
        if all.contains(where: { $0.id == begun.id }) {
            try correct(begun.id, first: begun.days.first, last: begun.days.last, in: tx)
        } else {
            try add(begun.days, in: tx)
        }
        try correct(change.ended.id, first: change.ended.days.first, last: change.ended.days.last, in: tx)
        if let roles { try decideRoles(after: change.ended.id, ending: roles, today: today, in: tx) }
    }

    /// Removes an admission that was entered by mistake, which closes its past days too.
    func remove(_ id: UUID, in tx: borrowing Transaction) throws {
        guard let known: Admission = try locked(in: tx).first(where: { $0.id == id }) else { throw Refused.noAdmission }
        try tx.execute("delete from caterer_admission where id = \(id)")
        try publish(.admissionRemoved, known.catererName, known.days, in: tx)
    }

    /// Answers the question about an ended admission: the chosen roles end, and the others stay.
    ///
    /// It passes over a role that the question does not offer, and does nothing if the question is not open.
    func decideRoles(after id: UUID, ending chosen: [UUID], today: Day, in tx: borrowing Transaction) throws {
        let all: [Admission] = try locked(in: tx)
        guard all.contains(where: { $0.id == id }) else { throw Refused.noAdmission }
        let question: RolesQuestion = try RolesQuestion(among: all, at: school, director: by, today: today, in: tx)
        guard question.admissions.contains(where: { $0.id == id }) else { return }
        for role in question.roles where chosen.contains(role.held.id) {
            _ = try TakeRole(roleID: role.held.id, by: by, now: now).run(in: tx, outbox)
        }
        try tx.execute("update caterer_admission set roles_decided = true where id = \(id)")
    }

    private func locked(in tx: borrowing Transaction) throws -> [Admission] {
        try tx.execute("select from school where id = \(school) for no key update")
        return try Admission.all(at: school, in: tx)
    }

    private func check(_ days: CatererAdmission, among others: [Admission]) throws {
        if let last: Day = days.last, last < days.first { throw Refused.endsBeforeStart }
        let own: [CatererAdmission] = others.map(\.days).filter { $0.catererID == days.catererID }
        if own.contains(where: { $0.holds(on: days.first) || days.holds(on: $0.first) }) { throw Refused.overlaps }
    }

    private func publish(_ action: AuditAction, _ caterer: String, _ days: CatererAdmission, in tx: borrowing Transaction) throws {
        var detail: [String: String] = ["caterer": caterer, "valid from": days.first.iso]
        detail["valid until"] = days.last?.iso
        try Audit.note(action, by: by, school: school, detail: detail, at: now, in: tx)
        try tx.execute("update school set version = version + 1 where id = \(school)")
        try TouchedPeople(schools: [school]).publish(to: outbox, in: tx)
    }
}
