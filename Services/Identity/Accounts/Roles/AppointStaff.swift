import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Somebody gets a role at a school (SC-06). To somebody of another school it is only offered.
///
/// A role that was given here stays when a complete import of the school's lists does not name it.
struct GiveRole: Sendable {
    let personID: UUID
    let school: UUID
    let role: Role
    /// As typed; empty for none.
    let className: String
    let subject: String
    let by: UUID
    let now: Date
    /// How an offer names somebody whose name the school does not know.
    var knownAs: String?
    /// Whether the person has accepted the offer of this role.
    var isAccepted = false

    enum Outcome: Sendable { case given, offered }

    /// - Throws: ``AppointmentRefused``.
    @discardableResult
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> Outcome {
        if let refused = try Appointment.of(by, at: school, about: personID, in: transaction).refusal(toGive: role) { throw refused }
        let kind = try transaction.first("select kind from person where id = \(personID) and not ended for update", as: String.self)
        guard let kind else { throw AppointmentRefused.nobody }
        guard kind != "pupil" else { throw AppointmentRefused.pupil }
        let classID = try schoolClass(in: transaction)
        if role == .classTeacher, classID == nil { throw AppointmentRefused.needsClass }
        let text = String(subject.trimmed.prefix(80))
        if !isAccepted, try RoleOffer.isNeeded(for: personID, at: school, in: transaction) {
            try RoleOffer.make(self, classID: classID, subject: text.isEmpty ? nil : text, in: transaction)
            return .offered
        }
        let isNew = try transaction.execute(
            """
            insert into role_held as r (id, person_id, school_id, role, class_id, subject, source)
            values (\(UUID.v7(at: now)), \(personID), \(school), \(role.rawValue), \(classID), \(text.isEmpty ? nil : text),
                    'appointment')
            on conflict (person_id, school_id, role, class_id, subject) do update set ended = false, ended_by = null,
                source = 'appointment'
            where r.ended
            """) == 1
        guard isNew else { return .given }
        var detail = ["role": role.rawValue]
        if classID != nil { detail["class"] = ClassName(className.trimmed)?.description ?? "" }
        if !text.isEmpty { detail["subject"] = text }
        try Audit.note(.roleGiven, by: by, about: personID, onlyAt: [school], detail: detail, at: now, in: transaction)
        try Appointment.publish(personID, to: outbox, in: transaction)
        return .given
    }

    private func schoolClass(in transaction: borrowing Transaction) throws -> UUID? {
        guard !className.trimmed.isEmpty else { return nil }
        guard let name = ClassName(className.trimmed),
            let id = try transaction.first(
                """
                select id from class where school_id = \(school) and grade = \(name.grade) and letter = \(name.letter)
                    and not ended
                """,
                as: UUID.self)
        else { throw AppointmentRefused.noSuchClass }
        return id
    }
}

/// A role is taken away; the next import of the lists does not bring it back.
struct TakeRole: Sendable {
    let roleID: UUID
    let by: UUID
    let now: Date

    /// - Returns: whose role it was.
    /// - Throws: ``AppointmentRefused``.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> UUID {
        let found = try transaction.record(
            """
            select r.person_id, r.school_id, r.role, c.grade, c.letter from role_held r left join class c on c.id = r.class_id
            where r.id = \(roleID) and not r.ended
            """
        ) { row in
            try (row["person_id", as: UUID.self], row["school_id", as: UUID.self], row["role", as: String.self], row.optionalClassName())
        }
        guard let (personID, school, text, className) = found, let role = Role(rawValue: text) else {
            throw AppointmentRefused.nobody
        }
        if let refused = try Appointment.of(by, at: school, about: personID, in: transaction).refusal(of: role) { throw refused }
        try transaction.execute("select from person where id = \(personID) for update")
        let isTaken = try transaction.execute(
            "update role_held set ended = true, ended_by = 'appointment' where id = \(roleID) and not ended") == 1
        guard isTaken else { return personID }
        // An offer that still waits must not bring it back.
        try transaction.execute("delete from role_offer where person_id = \(personID) and school_id = \(school) and role = \(text)")
        if Role.administering.contains(role) {
            let isKept = try transaction.first(
                """
                select exists (select from role_held where school_id = \(school) and not ended
                                   and role = any(\(Role.administering.map(\.rawValue))))
                """,
                as: Bool.self)
            guard isKept == true else { throw AppointmentRefused.lastOne }
        }
        var detail = ["role": role.rawValue]
        if let className { detail["class"] = className.description }
        try Audit.note(.roleTaken, by: by, about: personID, onlyAt: [school], detail: detail, at: now, in: transaction)
        try Appointment.publish(personID, to: outbox, in: transaction)
        return personID
    }
}

/// Replaces the subjects of a school's subject teacher. He keeps the role, even with no subject.
struct CorrectSubjects: Sendable {
    let personID: UUID
    let school: UUID
    /// The subjects with commas between them.
    let typed: String
    let by: UUID
    let now: Date

    /// - Throws: ``AppointmentRefused``.
    func run(in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let role: Role = .subjectTeacher
        if let refused = try Appointment.of(by, at: school, about: personID, in: tx).refusal(toGive: role) { throw refused }
        try tx.execute("select from person where id = \(personID) for update")
        let own: SQL = "person_id = \(personID) and school_id = \(school) and role = \(role.rawValue) and not ended"
        let held: [String] = try tx.rows("select distinct coalesce(subject, '') from role_held where \(own) order by 1", as: String.self)
        guard !held.isEmpty else { throw AppointmentRefused.nobody }
        // An imported subject may have a comma in its name.
        let whole: [String] = held.filter { $0.contains(",") && typed.contains($0) }
        let rest: String = whole.reduce(typed) { $0.replacing($1, with: "") }
        let named: [String] = whole + rest.split(separator: ",").map(\.trimmed).filter { !$0.isEmpty }
        let wanted: [String] = named.isEmpty ? [""] : named.map { held.contains($0) ? $0 : String($0.prefix(80)).trimmed }
        for subject in wanted where !held.contains(subject) {
            try GiveRole(personID: personID, school: school, role: role, className: "", subject: subject, by: by, now: now)
                .run(in: tx, outbox)
        }
        let dropped: [String] = held.filter { !wanted.contains($0) }
        guard !dropped.isEmpty else { return }
        try tx.execute(
            "update role_held set ended = true, ended_by = 'appointment' where \(own) and coalesce(subject, '') = any(\(dropped))")
        for subject in dropped where !subject.isEmpty {
            let detail: [String: String] = ["role": role.rawValue, "subject": subject]
            try Audit.note(.roleTaken, by: by, about: personID, onlyAt: [school], detail: detail, at: now, in: tx)
        }
        try Appointment.publish(personID, to: outbox, in: tx)
    }
}

extension Appointment {
    /// What somebody may give at a school to somebody; to anybody else when nobody is named.
    static func of(_ by: UUID, at school: UUID, about personID: UUID?, in transaction: borrowing Transaction) throws -> Appointment {
        let own = try transaction.rows(
            "select role from role_held where person_id = \(by) and school_id = \(school) and not ended", as: String.self)
        return Appointment(own: Set(own.compactMap(Role.init(rawValue:))), isOneself: by == personID)
    }

    /// Counts the change of somebody's rights and tells everybody.
    fileprivate static func publish(_ personID: UUID, to outbox: Outbox, in transaction: borrowing Transaction) throws {
        try transaction.execute("update person set rights_number = rights_number + 1, version = version + 1 where id = \(personID)")
        // The first school of staff is that of a role, so the person himself is said again too.
        try TouchedPeople(people: [personID], rights: [personID]).publish(to: outbox, in: transaction)
        try OwnPhone.review(of: [personID], in: transaction, outbox)
    }
}
