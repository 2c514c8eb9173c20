import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A consent without which a parent's letters do not come, or tell nothing of a child.
struct LetterConsent: Sendable {
    let person: UUID
    let name: PersonName
    let line: ConsentLine

    /// How the form names it.
    var value: String { "\(person.text) \(line.textID.text)" }

    /// The reader's own first, then those of the children for whom he answers.
    static func missing(for reader: UUID, in transaction: borrowing Transaction) throws -> [LetterConsent] {
        let people: [(id: UUID, name: PersonName)] = try transaction.records(
            """
            select p.id, p.surname, p.given_name, p.patronymic from person p
            where not p.ended and p.id = any(\(reader)::uuid || array(
                select child_id from guardianship where guardian_id = \(reader) and source <> 'family' and not ended))
            order by p.id <> \(reader), \(SQL.familyOrder(of: "p"))
            """
        ) { row in try (id: row["id", as: UUID.self], name: row.name()) }
        var missing: [LetterConsent] = []
        for person in people {
            let lines: [ConsentLine] = try ConsentsOf.read(person.id, in: transaction).filter {
                $0.purpose == .personalData
            }
            if try lines.contains(where: \.state.holds) || ConsentsOf.restsOnEarlier(person.id, lines, in: transaction) { continue }
            missing += lines.map { LetterConsent(person: person.id, name: person.name, line: $0) }
        }
        return missing
    }
}

/// All consents that a family's letters lack, and one button that gives them.
struct LetterConsentsPage: Page {
    struct Row: Encodable, Sendable {
        let value: String
        let whose: String
        let title: String
        /// The school that has worded the text; nil for the installation's text.
        let school: String?
        let text: String
        /// Who took it back, and when; nil if nobody has decided.
        let takenBack: String?
        /// Where it is decided by itself.
        let address: String
    }

    static let template = "consents/letters"
    static let saved: Input<Bool> = Input.tick("saved", value: "1")
    static let returnPath: Input<String> = Input.raw("to")

    let title: String
    let section = "letters"
    let notice: String?
    let rows: [Row]
    /// Where a new parent goes on, with the consents or without them; nil on any other visit.
    let next: String?
    /// The form's address, which keeps ``next``.
    let action: String

    init(for visit: Visit, _ database: Database, notice: String? = nil) async throws {
        guard !visit.viewer.isPupil else { throw Problem.notFound }
        let reader: UUID = visit.viewer.personID
        let missing: [LetterConsent] = try await database.read { try LetterConsent.missing(for: reader, in: $0) }
        title = visit.tr("Consents for e-mails")
        next = ReturnPath.local(visit.query(Self.returnPath))
        action = Routes.address("/identity/family/consents", query: ["to": next.map(ReturnPath.init)])
        self.notice = notice ?? (visit.isAsked(Self.saved) ? visit.tr("Decision saved.") : nil)
        rows = missing.map { consent in
            let isOwn: Bool = consent.person == reader
            return Row(
                value: consent.value, whose: isOwn ? visit.tr("Your own data") : consent.name.listed,
                title: consent.line.title, school: consent.line.schoolName,
                text: Routes.address("/identity/consent-texts/{text}", consent.line.textID),
                takenBack: consent.line.last.map { last in
                    let by: String? = consent.line.lastBy.map { visit.tr("by %@", $0.initials) }
                    return [visit.tr(consent.line.state.text), visit.format.moment(last.at, now: visit.now), by]
                        .compactMap(\.self).joined(separator: ", ")
                },
                address: isOwn
                    ? "/identity/profile/consents"
                    : Routes.address("/identity/children/{child}/consents", consent.person))
        }
    }
}
