import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The portal page of a digest: a preview of the next one, or one that was sent.
///
/// The page renders `letter` with the e-mail's own template.
struct LetterPage: Page {
    static let template = "letters/show"
    /// The kind of digest to preview; by default the kind that the user has chosen.
    static let query = Input.choice("rhythm", of: DigestKind.allCases).optional

    let title: String
    let section = "letters"
    /// The line that says when the digest was sent, or that it is a preview.
    let occasion: String
    let letter: LetterSheet?
    let empty: StateBlock?
}

extension LetterPage {
    private init(title: String, occasion: String, _ content: LetterContent?, _ language: Language, isFolded: Bool, empty: StateBlock?) {
        let sheet: LetterSheet? = content.map {
            LetterSheet(content: $0, language: language, site: "", unsubscribe: nil, isFolded: isFolded)
        }
        self.init(title: title, occasion: occasion, letter: empty == nil ? sheet : nil, empty: empty)
    }

    /// What the next letter would tell if it were written now.
    init(nextFor visit: Visit, _ database: Database, _ catalogue: Catalogue) async throws {
        let now = max(visit.now, Date())
        let asked = visit.query(Self.query)
        let content = try await database.read { tx -> LetterContent? in
            let people: [UUID] = [visit.viewer.personID]
            try tx.prefetch([
                DigestReader.query(people, at: now, grantsOn: visit.today), LetterConsents.grantsQuery(of: people, on: visit.today),
            ])
            let found = try DigestReader.of(people, at: now, grantsOn: visit.today, in: tx).first
            guard let reader = found, !reader.lacksConsent else { return nil }
            let zone = reader.zone ?? visit.zone
            let kind = asked ?? (reader.choice.rhythm == .weekly ? .weekly : .daily)
            let guardian = reader.letter(kind, on: zone.day(of: visit.now), in: zone, at: now)
            let material = try LetterMaterial(of: [guardian], on: guardian.day, week: guardian.week, until: now, now: now, in: tx)
            return LetterContent(for: guardian, from: material, now: visit.now, visit.words(catalogue, zone: zone))
        }
        let empty: StateBlock? = content == nil ? try await database.read { try Self.whyEmpty(visit, in: $0) } : nil
        self.init(
            title: content?.mailSubject ?? visit.tr("The next e-mail"),
            occasion: visit.tr("This is how it would look if it were sent now"),
            content,
            visit.language, isFolded: true,
            empty: empty)
    }

    /// Returns why there is no next digest: a consent is missing, or there is no news.
    private static func whyEmpty(_ visit: Visit, in tx: borrowing Transaction) throws -> StateBlock {
        guard let missing = try MissingConsent.all(for: visit, in: tx).first else {
            return .empty(visit.tr("Nothing to report yet"), visit.tr("No e-mail is sent when there is no news."))
        }
        return .empty(
            visit.tr("A consent is missing"), missing.text, link: missing.mayDecide ? missing.href : nil,
            linkTitle: visit.tr("Open the consents"))
    }

    /// Creates the page of a sent digest, without the parts that the user may no longer see.
    init(sentTo visit: Visit, _ database: Database) async throws {
        let id = try visit.uuid("letter")
        let reader = visit.viewer.personID
        let found = try await database.read { tx -> (LetterContent, Date?)? in
            let sent = try tx.first(
                """
                select content, sent_at from digest
                where id = \(id) and person_id = \(reader) and state = 'sent' and content is not null
                """, as: JSON<LetterContent>.self, Date?.self)
            guard let (kept, sentAt) = sent else { return nil }
            return (try kept.value.open(to: visit.viewer, on: visit.today, in: tx), sentAt)
        }
        guard let (content, sentAt) = found else { throw Problem.notFound }
        let isClosed = content.kids.isEmpty && content.staff.isEmpty && content.announced?.isEmpty != false
        self.init(
            title: content.heading,
            occasion: sentAt.map { visit.tr("Sent %@", visit.format.moment($0, now: visit.now)) } ?? "", content, visit.language,
            isFolded: false, empty: isClosed ? .notEntitled(visit) : nil)
    }
}
