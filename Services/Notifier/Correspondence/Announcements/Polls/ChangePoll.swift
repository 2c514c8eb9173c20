import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The handler that changes an open poll: its deadline and note at any time, its wording only before the first answer (PO-4).
struct ChangePoll: Sendable {
    let database: Database
    let asking: AskFamilies

    static let inputs: PollChangeInputs = PollChangeInputs()

    /// What an edit changed, as the families are told.
    private struct Change: Sendable {
        let isReworded: Bool
        /// The new note, which is empty if it was removed; nil if it is unchanged.
        let note: String?
        let formerDay: Day
        let lastDay: Day

        var isEmpty: Bool { !isReworded && note == nil && formerDay == lastDay }

        func text(_ words: Words) -> String {
            var sentences: [String] = []
            if isReworded { sentences.append(words.tr("The question or its answers have changed.")) }
            if let note { sentences.append(note.isEmpty ? words.tr("The poll's note is removed.") : words.tr("The poll has a new note.")) }
            if formerDay != lastDay {
                sentences.append(
                    words.tr("The last day of the poll is %@ instead of %@.", words.format.date(lastDay), words.format.date(formerDay)))
            }
            return sentences.joined(separator: " ")
        }
    }

    func change(_ visit: Visit) async throws -> Answer {
        let id: UUID = try visit.uuid("poll")
        let reader: FormReader = try await visit.formReader()
        let isChanged: Bool = try await database.transaction { tx in
            try HoldPoll.lockOwn(id, for: visit, in: tx)
            let change: Change = try Self.store(reader, over: EditedPoll(for: visit, in: tx), in: tx)
            guard !change.isEmpty else { return false }
            try asking.tellOfCorrection(id, at: visit.now, note: { change.text($0) }, in: tx)
            return true
        }
        return isChanged ? PollPage.after(.changed, id) : .seeOther(AnnouncementKind.poll.address(of: id))
    }

    private static func store(_ reader: FormReader, over old: EditedPoll, in tx: borrowing Transaction) throws -> Change {
        let visit: Visit = reader.visit
        let fields: PollInputs = HoldPoll.inputs
        func sent<Value>(_ input: Input<Value>, or stored: Value) -> Input<Value> { reader.has(input) ? input : input.or(stored) }
        let (title, options, allowsSeveral, details, lastDay, addendum) = try reader.read(
            sent(fields.headline, or: old.announcement.title), sent(fields.options, or: old.poll.options), inputs.allowsSeveral,
            inputs.details, sent(fields.lastDay, or: old.announcement.lastDay), inputs.addendum)
        var poll: Poll = old.poll
        if reader.has(inputs.options) { (poll.options, poll.allowsSeveral) = (options, allowsSeveral) }
        if reader.has(inputs.details) { poll.details = details }
        if reader.has(inputs.addendum) { poll.addendum = addendum }
        let isReworded: Bool =
            (title, poll.options, poll.allowsSeveral, poll.details)
            != (old.announcement.title, old.poll.options, old.poll.allowsSeveral, old.poll.details)
        if isReworded {
            guard !old.hasAnswers else {
                throw FieldErrors(inputs.headline, visit.tr("Nothing was saved: a family has answered, so the wording cannot change."))
            }
            poll.wording += 1
        }
        let closesAt: Date = try HoldPoll.deadline(after: lastDay, at: old.announcement.schoolID, for: visit, in: tx)
        try poll.save(title: title, lastDay: lastDay, in: tx)
        try Question.close(poll.id, at: closesAt, in: tx)
        return Change(
            isReworded: isReworded, note: poll.addendum == old.poll.addendum ? nil : poll.addendum,
            formerDay: old.announcement.lastDay, lastDay: lastDay)
    }
}

/// The poll of a request, which the user may change.
struct EditedPoll: Sendable {
    let announcement: Announcement
    let poll: Poll
    let hasAnswers: Bool

    /// - Throws: `Problem.notFound` for somebody else's poll, and a conflict for one that is over.
    init(for visit: Visit, in tx: borrowing Transaction) throws {
        let found: AnnouncementPage.Found = try AnnouncementPage.Found(visit.uuid("poll"), for: visit, in: tx)
        guard found.isOwn, let question = found.announcement.question, let poll = try Poll.one(question.id, in: tx) else {
            throw Problem.notFound
        }
        // It may have been closed while this request waited for the lock.
        guard question.isOpen(at: max(visit.now, Date())), !found.announcement.isWithdrawn, !poll.isSealed else {
            throw Problem(.conflict, "The poll is over and cannot be changed")
        }
        announcement = found.announcement
        self.poll = poll
        hasAnswers = try poll.hasAnswers(in: tx)
    }
}
