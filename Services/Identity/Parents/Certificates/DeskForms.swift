import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The handlers of the forms in which a register keeper issues, activates, declines and corrects certificates.
struct DeskForms: Sendable {
    static let number = Input.digits("number", .tr("Certificate number"), count: 10).optional
    static let isChecked = Input.tick("checked")
    static let reason = Input.line("reason", .tr("Why you decline"), maximumLength: 300, hint: .tr("The family reads it."))
        .ifEmpty(.tr("Write what the family has to know or bring."))
    /// One of the child's stored numbers.
    static let stored = Input.line("stored", .tr("The number that stays"), maximumLength: 200).optional
    static let otherNumber = Input.digits("other-number", .tr("Another number"), count: 10).optional

    let database: Database
    let outbox: Outbox

    func issue(_ visit: Visit) async throws -> Answer {
        try await decide(visit) { child, reader in .init(child: child, action: .issue, number: try reader.read(Self.number)) }
    }

    /// Activates a certificate, provided that the keeper confirms having checked the documents (CE-3).
    func activate(_ visit: Visit) async throws -> Answer {
        try await decide(visit) { child, reader in
            var errors = FieldErrors()
            if reader[Self.isChecked] != true {
                errors[Self.isChecked] = visit.tr("A certificate is activated after a check of the documents.")
            }
            return .init(child: child, action: .activate, number: try reader.read(Self.number, besides: errors))
        }
    }

    func decline(_ visit: Visit) async throws -> Answer {
        try await decide(visit) { child, reader in .init(child: child, action: .decline, reason: try reader.read(Self.reason)) }
    }

    /// Settles the child's certificate number; a typed number takes precedence over a chosen one.
    ///
    /// Without either, Ledger makes a new number for a child who shares one with another child.
    func settle(_ visit: Visit) async throws -> Answer {
        try await decide(visit) { child, reader in
            let (chosen, typed) = try reader.read(Self.stored, Self.otherNumber)
            if let typed { return .init(child: child, action: .settle, number: typed) }
            if chosen == nil, child.isNumberShared { return .init(child: child, action: .settle) }
            guard let chosen else { throw FieldErrors(Self.otherNumber, visit.tr("Write the number that the child is to have.")) }
            guard
                let number = (child.claims.map(\.number) + [child.number].compactMap(\.self)).first(where: {
                    $0.foldedLine == chosen.foldedLine
                })
            else { throw FieldErrors(Self.stored, visit.tr("The child has had no such number.")) }
            return .init(child: child, action: .settle, number: number)
        }
    }

    /// Issues a certificate to each pupil of one school who has none.
    func issueToSchool(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("member")
        let (register, count) = try await database.transaction { tx -> (UUID, Int) in
            let register = try CertificateRegister.of(visit, in: tx)
            guard register.schools.contains(where: { $0.id == school }) else { throw Problem.notFound }
            let children = try register.children(
                where: "u.school_id = \(school) and \(CertificateRegister.lacksCertificate(on: visit.today))", in: tx)
            let send = SendDecisions(registerID: register.id, by: visit.viewer.personID, now: visit.now)
            return (register.id, try send.run(children.map { .init(child: $0, action: .issue) }, in: tx, outbox))
        }
        return .seeOther(Routes.address("/identity/schools/{school}/certificates", register, query: ["sent": count]))
    }

    private func decide(
        _ visit: Visit, _ read: @escaping @Sendable (RegisteredChild, FormReader) throws -> SendDecisions.Decision
    ) async throws -> Answer {
        let reader = try await visit.formReader()
        let id = try visit.uuid("child")
        return .seeOther(
            try await database.transaction { tx -> String in
                let register = try CertificateRegister.of(visit, in: tx)
                guard let child = try register.child(id, in: tx) else { throw Problem.notFound }
                try SendDecisions(registerID: register.id, by: visit.viewer.personID, now: visit.now).run(
                    [read(child, reader)], in: tx, outbox)
                return register.address(of: id)
            })
    }
}
