import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Lets the office record a parent's paper consent to health data, and take back a record that was a mistake.
struct PaperConsentForms: Sendable {
    struct Fields: Inputs {
        let parent: Input<UUID> = Input.identifier("parent", .tr("Who has signed")).explained(.tr("Choose who has signed."))
        let day: Input<Day> = Input<Day>.day("signed", .tr("Date of the signature")).within(days: -4400...0)
    }

    static let inputs: Fields = Fields()
    let database: Database
    let outbox: Outbox

    func add(to book: inout RouteBook) {
        let pupil: RouteSubject = .child(parameter: "person")
        book.page("/identity/people/{person}/health-consent", .managePeople, about: pupil) { try await PaperConsentPage(for: $0, database) }
        book.form(
            "/identity/people/{person}/health-consent", .managePeople, about: pupil, inputs: Self.inputs,
            again: { try await PaperConsentPage(for: $0, database, errors: $1) }
        ) { try await record($0) }
        book.post("/identity/people/{person}/health-consent/cancellation", .managePeople, about: pupil) { try await cancel($0) }
    }

    private func record(_ visit: Visit) async throws -> Answer {
        let (parent, day) = try await visit.formReader().read(Self.inputs.parent, Self.inputs.day)
        return try await change(visit) { child, held, tx in
            guard held.parents.contains(where: { $0.id == parent }) else {
                throw FieldErrors(Self.inputs.parent, visit.tr("Choose who has signed."))
            }
            let paper: PaperConsent.Paper = PaperConsent.Paper(parent: parent, day: day)
            let standing: PaperConsent.Paper? = held.line.state == .given ? held.paper : nil
            if try visit.isRepeat(of: standing, by: paper, beside: Self.inputs.day.name) { return }
            if let last = held.line.last, !last.isGiven, day < visit.zone.day(of: last.at) {
                throw FieldErrors(Self.inputs.day, visit.tr("A parent withdrew the consent after this day. A new paper is needed."))
            }
            try tx.execute(
                """
                insert into consent (id, text_id, person_id, given, at, by_person_id, signed_on, recorded_by)
                values (\(UUID.v7(at: visit.now)), \(held.line.textID), \(child), true, \(visit.now), \(parent), \(day),
                    \(visit.viewer.personID))
                """)
            try Self.note(.paperConsentRecorded, about: child, visit, in: tx)
        }
    }

    private func cancel(_ visit: Visit) async throws -> Answer {
        try await change(visit) { child, held, tx in
            guard let id = held.paperID else { return }
            try tx.execute("update consent set cancelled_at = \(visit.now) where id = \(id)")
            try Self.note(.paperConsentCancelled, about: child, visit, in: tx)
        }
    }

    private static func note(_ action: AuditAction, about child: UUID, _ visit: Visit, in tx: borrowing Transaction) throws {
        try Audit.note(action, by: visit.viewer.personID, about: child, at: visit.now, in: tx)
    }

    /// Runs `act` under the lock that every decision about the pupil takes, and publishes the consent as it then stands.
    private func change(
        _ visit: Visit, _ act: @escaping @Sendable (UUID, PaperConsent, borrowing Transaction) throws -> Void
    ) async throws -> Answer {
        let child: UUID = try visit.uuid("person")
        try await database.transaction { [outbox] tx in
            try tx.execute("select from person where id = \(child) for update")
            try act(child, PaperConsent(of: child, in: tx), tx)
            try ConsentFacts.publish(child, .health, to: outbox, in: tx)
        }
        return .seeOther(Routes.address("/identity/people/{person}/health-consent", child))
    }
}
