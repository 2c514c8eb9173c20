import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The handlers by which the staff make a poll, remind of it, close it and take it back (PO-4).
struct HoldPoll: Sendable {
    let database: Database
    let asking: AskFamilies

    static let inputs = PollInputs()

    func make(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let inputs: PollInputs = Self.inputs
        let (title, options, details, classes, lastDay, allowsSeveral, isAnonymous) = try reader.read(
            inputs.headline, inputs.options, inputs.details, inputs.classes, inputs.lastDay, inputs.allowsSeveral,
            inputs.isAnonymous)
        let poll = Poll(
            id: .v7(at: visit.now), details: details, options: options, allowsSeveral: allowsSeveral,
            isAnonymous: isAnonymous, anonymous: Poll.Totals(answers: 0, byOption: options.map { _ in 0 }))
        let asking: AskFamilies = asking
        try await database.transaction { tx in
            let places = try AnnouncementPlaces(of: visit.viewer, in: tx)
            let (school, chosen) = try WriteAnnouncement.place(Set(classes), at: reader[inputs.school], among: places, for: visit)
            let closesAt: Date = try Self.deadline(after: lastDay, at: school, for: visit, in: tx)
            let announcement = Announcement(
                id: poll.id, schoolID: school, writtenBy: visit.viewer.personID, title: title, text: poll.text,
                audiences: Set(chosen.map { Audience(.guardians, $0) }), asksConfirmation: false,
                publishedAt: visit.now, lastDay: lastDay, isWithdrawn: false, readAt: nil, confirmedAt: nil,
                kind: .poll)
            try asking.ask(announcement, until: closesAt, at: visit.now, in: tx)
            try poll.add(in: tx)
        }
        return PollPage.after(.made, poll.id)
    }

    /// Returns the end of a poll's last day by its school's clock; throws `FieldErrors` if that has passed.
    static func deadline(after lastDay: Day, at school: UUID, for visit: Visit, in tx: borrowing Transaction) throws -> Date {
        let closesAt: Date = try Directory.zone(of: school, in: tx).start(of: lastDay + 1)
        guard closesAt > visit.now else { throw FieldErrors(inputs.lastDay, visit.tr("Choose a day from today on, within a year.")) }
        return closesAt
    }

    func remind(_ visit: Visit) async throws -> Answer {
        let id: UUID = try visit.uuid("poll")
        let asking: AskFamilies = asking
        let outcome: AskFamilies.Reminding = try await database.transaction { tx in
            try Self.lockOwn(id, for: visit, in: tx)
            return try asking.remind(id, at: visit.now, in: tx)
        }
        guard case .reminded = outcome else { return .seeOther(AnnouncementKind.poll.address(of: id)) }
        return PollPage.after(.reminded, id)
    }

    /// Closes it before its deadline. It never opens again: two looks at the totals would give an answer away.
    func close(_ visit: Visit) async throws -> Answer {
        let id: UUID = try visit.uuid("poll")
        try await database.transaction { tx in
            guard try Self.lockOwn(id, for: visit, in: tx).isOpen(at: visit.now) else { return }
            try Self.end(id, at: visit.now, in: tx)
        }
        return .seeOther(AnnouncementKind.poll.address(of: id))
    }

    func withdraw(_ visit: Visit) async throws -> Answer {
        let id: UUID = try visit.uuid("poll")
        try await database.transaction { tx in
            try Self.lockOwn(id, for: visit, in: tx)
            try AskFamilies.withdraw(id, at: visit.now, in: tx)
            try Poll.seal(only: id, at: visit.now, in: tx)
        }
        return .seeOther(AnnouncementKind.poll.address(of: id))
    }

    /// Closes a poll, withdraws its unsent letters, and forgets who answered an anonymous one.
    static func end(_ id: UUID, at now: Date, in tx: borrowing Transaction) throws {
        try AskFamilies.close(id, at: now, in: tx)
        try Poll.seal(only: id, at: now, in: tx)
    }

    /// Locks the question of a poll that the user wrote or answers for; throws `Problem.notFound` for any other.
    @discardableResult
    static func lockOwn(_ id: UUID, for visit: Visit, in tx: borrowing Transaction) throws -> Question {
        let found = try AnnouncementPage.Found(id, for: visit, in: tx)
        guard found.isOwn, found.announcement.kind == .poll, let question = try Question.locked(id, in: tx) else {
            throw Problem.notFound
        }
        return question
    }
}
