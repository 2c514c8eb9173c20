import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The handler that takes a parent's answer for one child (PO-4).
///
/// An anonymous choice must leave no trace beside the totals. So the form has no `once`, whose hash is stored; a
/// refused one comes back unticked and is not stored; and every answer leads to the same address.
struct AnswerPoll: Sendable {
    let database: Database
    let catalogue: Catalogue

    static let inputs = PollAnswerInputs()

    func answer(_ visit: Visit) async throws -> Answer {
        do {
            return try await take(visit)
        } catch let errors as FieldErrors where !visit.wantsJSON {
            let page: PollPage = try await PollPage(for: visit, database, catalogue, errors: errors)
            let refusal: Answer = .page(page, .unprocessableContent)
            return page.isAnonymous ? refusal.with(.cacheControl, "no-store") : refusal
        }
    }

    private func take(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let id: UUID = try visit.uuid("poll")
        let childID: UUID = try visit.uuid("child")
        let parent: UUID = visit.viewer.personID
        let isTaken: Bool = try await database.transaction { tx in
            // Answers to one poll are counted one after another.
            guard let question = try Question.locked(id, in: tx), let poll = try Poll.one(id, in: tx),
                let announcement = try Announcement.one(id, by: parent, in: tx), !announcement.isWithdrawn,
                let child = try Directory.child(childID, in: tx), announcement.asks(about: child)
            else { throw Problem.notFound }
            // It may have been closed while this request waited for the lock.
            guard question.isOpen(at: visit.now), !poll.isSealed else {
                throw FieldErrors(Self.inputs.chosen, visit.tr("Your answer was not saved: the poll is closed."))
            }
            guard !reader.has(Self.inputs.wording) || reader[Self.inputs.wording] == poll.wording else {
                throw FieldErrors(Self.inputs.chosen, visit.tr("Your answer was not saved: the poll has changed. Please answer again."))
            }
            let sent: [Int] = try reader.read(Self.inputs.chosen)
            let chosen: Set<Int> = Set(sent)
            guard !chosen.isEmpty, chosen.allSatisfy(poll.options.indices.contains),
                poll.allowsSeveral || chosen.count == 1
            else { throw FieldErrors(Self.inputs.chosen, visit.tr("Choose one of the answers.")) }
            let isFirst: Bool = try !Question.noteAnswered(id, for: [childID], on: visit.today, in: tx).isEmpty
            let deed: FamilyDeed
            if poll.isAnonymous {
                guard isFirst else { return false }
                try poll.count(chosen, in: tx)
                deed = .anonymousPollAnswered(title: announcement.title)
            } else {
                let answer: PollAnswer = PollAnswer(childID: childID, chosen: chosen.sorted())
                guard try answer.give(to: id, by: parent, at: visit.now, in: tx) else { return true }
                deed = .pollAnswered(title: announcement.title, answer: answer.chosen.map { poll.options[$0] }.joined(separator: "; "))
            }
            try FamilyChange(about: id, child: childID, by: parent, deed: deed, path: announcement.address).tell(at: visit.now, in: tx)
            return true
        }
        return PollPage.after(isTaken ? .answered : .answeredBefore, id)
    }
}
