import Directory
import Foundation
import HTTPTypes
import Messaging
import Postgres
import Web

/// Gives at once the consents that ``LetterConsentsPage`` has shown, and no others.
struct LetterConsentsForm: Sendable {
    /// Each names a person and the wording that was shown.
    static let shown: Input<[String]> = Input.line("consent", maximumLength: 100).many

    let database: Database
    let outbox: Outbox

    func give(_ visit: Visit) async throws -> Answer {
        guard !visit.viewer.isPupil else { throw Problem.notFound }
        let shown: [String] = try await visit.formReader().read(Self.shown)
        let reader: UUID = visit.viewer.personID
        let isComplete: Bool = try await database.transaction { transaction in
            let missing: [LetterConsent] = try LetterConsent.missing(for: reader, in: transaction)
            // By person, so that two parents never wait for each other.
            for consent in missing.sorted(by: { $0.person < $1.person }) where shown.contains(consent.value) {
                _ = try DecideConsent(
                    personID: consent.person, textID: consent.line.textID, isGiven: true, by: reader, now: visit.now
                ).run(in: transaction, outbox)
            }
            return try LetterConsent.missing(for: reader, in: transaction).isEmpty
        }
        guard isComplete else {
            let notice: String = visit.tr("The text has changed meanwhile. Read it before you decide.")
            return .page(try await LetterConsentsPage(for: visit, database, notice: notice), .conflict)
        }
        return .seeOther(ReturnPath.local(visit.query(LetterConsentsPage.returnPath)) ?? "/identity/family/consents?saved=1")
    }
}
