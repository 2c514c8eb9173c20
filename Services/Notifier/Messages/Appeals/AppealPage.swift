import Directory
import Files
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// One appeal with everything that was said about it; whoever asked it and whoever answers for it read it, nobody else.
struct AppealPage: Page {
    struct Said: Encodable, Sendable, Equatable {
        let who: String
        let time: String
        let text: String
        let files: [AttachedLink]
    }

    static let template = "appeals/show"
    let title: String
    let section = "messages"
    let note: String
    let state: Tag
    let said: [Said]
    let address: String
    let text: Field
    let files: Field
    let isAnswering: Bool
    /// «Taken»: only for who answers, while nobody has.
    let mayTake: Bool
    let mayClose: Bool
    let done: String?
}

extension AppealPage {
    init(for visit: Visit, _ database: Database, wrong: FieldErrors = FieldErrors()) async throws {
        let id = try visit.uuid("appeal")
        let typed = visit.method == .post ? try await visit.form() : nil
        let (found, said) = try await database.transaction { tx -> (Found, [Said]) in
            let found = try Found(id, for: visit, in: tx)
            if found.isOwn { try found.appeal.noteSeen(at: visit.now, in: tx) }
            let entries = try found.appeal.entries(in: tx)
            try SendCopies.withdraw(entries.map(\.id), from: [visit.viewer.personID], in: tx)
            let people = try Correspondents(of: Set(entries.map(\.writtenBy)), at: [found.appeal.schoolID], on: visit.today, in: tx)
            let files = try AttachedFile.on(entries.map(\.id), in: tx)
            let said = entries.map { entry in
                Said(
                    who: people.line(entry.writtenBy, visit), time: visit.format.moment(entry.saidAt, now: visit.now), text: entry.text,
                    files: (files[entry.id] ?? []).map { $0.link(below: "/notifier/appeals/\(id.text)/\(entry.id.text)", for: visit) })
            }
            return (found, said)
        }
        let appeal = found.appeal
        self.init(
            title: appeal.subject, note: [visit.tr("No. %@", appeal.number), visit.name(of: appeal.addressee)].joined(separator: " · "),
            state: visit.tag(of: appeal), said: said, address: "/notifier/appeals/\(id.text)",
            text: .area(
                "text", found.isOwn ? visit.tr("Add something") : visit.tr("The answer"), value: typed?["text"] ?? "", wrong: wrong["text"],
                most: SendMessage.longestText, isRequired: true),
            files: .file("files", visit.tr("Files"), isMany: true, hint: visit.tr("Up to 10 MB each."), wrong: wrong["files"]),
            isAnswering: !found.isOwn, mayTake: !found.isOwn && appeal.state == .asked, mayClose: found.isOwn && appeal.state != .closed,
            done: visit.query("done") == nil ? nil : visit.tr("It is sent."))
    }

    /// An appeal with what it is to its reader; *not found* for everybody else.
    struct Found: Sendable {
        let appeal: Appeal
        let isOwn: Bool

        init(_ id: UUID, for visit: Visit, in tx: borrowing Transaction) throws {
            let reader = visit.viewer.personID
            guard let found = try Appeal.one(id, in: tx) else { throw Problem.notFound }
            isOwn = found.writtenBy == reader
            guard try isOwn || found.isAnswered(by: Directory.roles(of: reader, in: tx)) else { throw Problem.notFound }
            appeal = found
        }
    }
}
