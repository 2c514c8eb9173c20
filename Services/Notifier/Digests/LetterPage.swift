import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A letter in the cabinet: the next one as it stands now, or one that was sent.
struct LetterPage: Page {
    static let template = "letters/show"

    struct Line: Encodable, Sendable {
        let time: String?
        let line: String
        let note: String?
        let value: String?
        let isAlarm: Bool
        let isGood: Bool

        init(_ line: LetterContent.Line) {
            (time, self.line, note) = (line.time, line.line, line.note)
            value = line.value.isEmpty ? nil : line.value
            (isAlarm, isGood) = (line.tone == .alarm, line.tone == .good)
        }
    }

    struct Group: Encodable, Sendable {
        let title: String
        let lines: [Line]
    }

    struct Kid: Encodable, Sendable {
        let id: UUID
        let childName: String
        let className: String?
        let accent: String
        let status: String
        let balance: String?
        let balanceNote: String
        let isAlarm: Bool
        let groups: [Group]
        let homeworkTitle: String?
        let homework: String
        let files: [LetterContent.File]

        init(_ kid: LetterContent.Kid) {
            (id, childName, className, accent, status) = (kid.childID, kid.childName, kid.className, kid.accent.rawValue, kid.status)
            (balance, balanceNote, isAlarm) = (kid.balance, kid.balanceNote, kid.isAlarm)
            groups = kid.groups.map { Group(title: $0.title, lines: $0.lines.map(Line.init)) }
            (homeworkTitle, homework, files) = (kid.homeworkTitle, kid.homework, kid.files ?? [])
        }
    }

    let title: String
    let section = "letters"
    /// When it comes, or came.
    let occasion: String
    let kids: [Kid]
    let staff: [Line]
    let hasStaff: Bool
    let announced: [LetterContent.Announced]
    let empty: StateBlock?
}

extension LetterPage {
    private init(title: String, occasion: String, _ content: LetterContent?, empty: StateBlock?) {
        self.init(
            title: title, occasion: occasion, kids: content?.kids.map(Kid.init) ?? [], staff: content?.staff.map(Line.init) ?? [],
            hasStaff: content?.staff.isEmpty == false, announced: content?.announced ?? [], empty: empty)
    }

    /// What the next letter would tell if it were written now.
    init(nextFor visit: Visit, _ database: Database, _ catalogue: Catalogue) async throws {
        let (reader, now) = (visit.viewer.personID, max(visit.now, Date()))
        let content = try await database.read { tx -> LetterContent? in
            guard try !LetterConsents(of: [reader], in: tx).stop(lettersTo: reader) else { return nil }
            let zone = try Directory.zones(of: [reader], in: tx)[reader] ?? visit.zone
            let choice = try LetterForm.choice(of: reader, in: tx)
            let told = try tx.first(
                "select max(until) from digest where person_id = \(reader) and state <> 'refused'", as: Date?.self)
            let guardian = DueGuardian(
                personID: reader, email: "", language: visit.language, choice: choice, day: zone.day(of: visit.now), zone: zone,
                since: Digests.since(told ?? nil, choice, at: now), token: nil)
            let material = try LetterMaterial(of: [guardian], on: guardian.day, until: now, in: tx)
            return LetterContent(for: guardian, from: material, now: visit.now, visit.words(catalogue, zone: zone))
        }
        self.init(
            title: content?.subject ?? visit.tr("The next letter"), occasion: visit.tr("So it would stand if it were sent now"), content,
            empty: content == nil ? .empty(visit.tr("Nothing to tell yet"), visit.tr("Without news no letter comes.")) : nil)
    }

    /// One that was sent, as far as its reader may still know what it told.
    init(sentTo visit: Visit, _ database: Database) async throws {
        let (id, reader) = (try visit.uuid("letter"), visit.viewer.personID)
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
            occasion: sentAt.map { visit.tr("Sent %@", visit.format.moment($0, now: visit.now)) } ?? "", content,
            empty: isClosed ? .notEntitled(visit) : nil)
    }
}
