import Directory
import Files
import Foundation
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
    let section = "appeals"
    let note: String
    let state: Tag
    let said: [Said]
    let address: String
    let text: Field
    let files: Field
    let isAnswering: Bool
    /// Whether to show the «Taken» button: only to staff who answer, while nobody has taken the appeal up.
    let mayTake: Bool
    let mayClose: Bool
    let done: String?
    /// Why the author cannot be answered, or about which children he may no longer be told.
    let warning: String?
    let mayWrite: Bool
}

extension AppealPage {
    init(_ found: Found, _ entries: [Appeal.Entry], _ form: FormRenderer, in tx: borrowing Transaction) throws {
        let visit = form.visit
        let appeal = found.appeal
        let address = Routes.address("/notifier/appeals/{appeal}", appeal.id)
        let people = try Correspondents(of: Set(entries.map(\.writtenBy)), at: [appeal.schoolID], on: visit.today, in: tx)
        let files = try AttachedFile.on(entries.map(\.id), in: tx)
        let said = entries.map { entry in
            Said(
                who: people.line(entry.writtenBy, visit), time: visit.format.moment(entry.saidAt, now: visit.now), text: entry.text,
                files: (files[entry.id] ?? []).map { file in
                    let address = Routes.address("/notifier/appeals/{appeal}/{entry}/files/{file}", appeal.id, entry.id, file.id)
                    return file.link(at: address, for: visit)
                })
        }
        let mayWrite: Bool = try found.takesEntries(on: visit.today, in: tx)
        let closed: String =
            found.isOwn
            ? visit.tr("The school can no longer answer you here. Ask its office.") : visit.tr("This person no longer gets messages here.")
        var warning: String? = mayWrite ? nil : closed
        if mayWrite, !found.isOwn { warning = try Readership.warning(about: appeal.writtenBy, for: visit, in: tx) }
        self.init(
            title: appeal.subject, note: [visit.tr("No. %@", appeal.number), visit.name(of: appeal.addressee)].joined(separator: " · "),
            state: visit.tag(of: appeal), said: said, address: address,
            text: form.field(AppealInputs.words.text, label: found.isOwn ? visit.tr("Add something") : visit.tr("The answer")),
            files: form.field(AppealInputs.words.files),
            isAnswering: !found.isOwn, mayTake: !found.isOwn && mayWrite && appeal.state == .asked,
            mayClose: (found.isOwn || !mayWrite) && appeal.state != .closed,
            done: visit.isAsked(.done) ? visit.tr("Message sent.") : nil, warning: warning, mayWrite: mayWrite || form.typed != nil)
    }

    /// An appeal and whether the user wrote it; throws `Problem.notFound` unless the user wrote or may answer it.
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

        /// Whether either side may still write, for which the author needs rights at the school.
        func takesEntries(on day: Day, in tx: borrowing Transaction) throws -> Bool {
            try Readership.includes(appeal.writtenBy, at: [appeal.schoolID], on: day, in: tx)
        }
    }
}
