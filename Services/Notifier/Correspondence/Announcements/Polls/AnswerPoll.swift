import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The handler that takes a parent's answer for one child (PO-4).
///
/// An anonymous choice must leave no trace beside the totals. So the form has no `once`, whose hash is stored; a
/// refused one, which is stored too, comes back unticked; and every answer leads to the same address.
struct AnswerPoll: Sendable {
    let database: Database

    static let inputs = PollAnswerInputs()

    func answer(_ visit: Visit) async throws -> Answer {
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
                throw FieldErrors(Self.inputs.chosen, visit.tr("The answer was not taken: the poll is closed."))
            }
            let sent: [Int] = try reader.read(Self.inputs.chosen)
            let chosen: Set<Int> = Set(sent)
            guard !chosen.isEmpty, chosen.allSatisfy(poll.options.indices.contains),
                poll.allowsSeveral || chosen.count == 1
            else { throw FieldErrors(Self.inputs.chosen, visit.tr("Choose one of the answers.")) }
            let isFirst: Bool = try !Question.noteAnswered(id, for: [childID], on: visit.today, in: tx).isEmpty
            if !poll.isAnonymous {
                try PollAnswer(childID: childID, chosen: chosen.sorted()).give(
                    to: id, by: parent, at: visit.now, in: tx)
            } else if isFirst {
                try poll.count(chosen, in: tx)
            }
            return isFirst || !poll.isAnonymous
        }
        return PollPage.after(isTaken ? .answered : .answeredBefore, id)
    }
}
