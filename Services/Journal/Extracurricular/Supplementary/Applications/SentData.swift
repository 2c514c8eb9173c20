import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A guardian's name and personal data as sent with an application (ID-39).
/// The application stores no copy: the organisation sees the current data, and none once the guardian has withdrawn
/// them.
struct SentData: Sendable, Equatable {
    let guardian: String?
    let data: ApplicationData

    /// Returns the data that the guardian's next application for the child would send; nil if none are filled in.
    static func of(guardian: UUID, child: UUID, in transaction: borrowing Transaction) throws -> SentData? {
        guard let data = try ApplicationData.of(guardian: guardian, child: child, in: transaction) else { return nil }
        return SentData(guardian: try Directory.person(guardian, in: transaction)?.name.full, data: data)
    }

    /// Returns the data of the applications that share them, keyed by application.
    static func of(_ applications: [StudyApplication], in transaction: borrowing Transaction) throws -> [UUID: SentData] {
        let sharing = applications.filter(\.sharesData)
        guard !sharing.isEmpty else { return [:] }
        let found = try transaction.records(
            """
            select a.id, d.guardian_id, d.passport, d.passport_issued, d.registered_at, d.child_document
            from study_application a join application_data d on d.guardian_id = a.filed_by and d.child_id = a.person_id
            where a.id = any(\(sharing.map(\.id)))
            """
        ) { row -> (application: UUID, guardian: UUID, data: ApplicationData) in
            let data = try ApplicationData(
                passport: row["passport"], passportIssued: row["passport_issued"], registeredAt: row["registered_at"],
                childDocument: row["child_document"])
            return try (row["id"], row["guardian_id"], data)
        }.filter { $0.data != ApplicationData() }
        guard !found.isEmpty else { return [:] }
        let names = try Directory.people(found.map(\.guardian), in: transaction).mapValues(\.name.full)
        return Dictionary(found.map { ($0.application, SentData(guardian: names[$0.guardian], data: $0.data)) }, uniquingKeysWith: { $1 })
    }

    func lines(_ visit: Visit) -> [DataLine] {
        [
            (visit.tr("Applicant"), guardian), (visit.tr("Passport"), data.passport), (visit.tr("Issued by and on"), data.passportIssued),
            (visit.tr("Registered address"), data.registeredAt), (visit.tr("The child's document"), data.childDocument),
        ].compactMap { title, value in value.map { DataLine(title, $0) } }
    }
}
