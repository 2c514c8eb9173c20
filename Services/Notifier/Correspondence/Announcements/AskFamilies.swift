import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Brings a question of any kind to the families, reminds the silent, and tells of an edit or a cancellation (PO-3).
///
/// Its letters are copies of the announcement: they follow each reader's choices and quiet hours, and only lead to
/// the question's page. Each function locks the question, so call it after the lock of the kind's own row.
struct AskFamilies: Sendable {
    let copies: SendCopies

    /// What a press of «Напомнить» did.
    enum Reminding: Sendable, Equatable {
        /// For how many children the families were reminded.
        case reminded(children: Int)
        /// The last reminder is less than `Question.pause` old.
        case tooSoon
        /// Everybody has answered, or the question is over.
        case nobodyIsSilent
    }

    /// Publishes an announcement as a question, and tells its audiences. A repeat changes nothing.
    ///
    /// - Parameter closesAt: for «through a day», the start of the next day by the school's clock. The
    ///   announcement's `lastDay` is no earlier than that day.
    func ask(_ announcement: Announcement, until closesAt: Date, at now: Date, in tx: borrowing Transaction) throws {
        try announcement.publish(in: tx)
        let made: [UUID] = try tx.rows(
            """
            insert into question (announcement_id, closes_at) values (\(announcement.id), \(closesAt))
            on conflict do nothing returning announcement_id
            """, as: UUID.self)
        guard !made.isEmpty, let letter = try Letter(of: announcement.id, at: now, in: tx) else { return }
        try tellAll(letter, as: announcement.id, heading: nil, note: nil, in: tx)
    }

    /// Writes to the parents of the children for whom it is not answered, and records whom that does not reach.
    /// An anonymous poll reminds every family, because the recipients would show who has answered.
    ///
    /// - Parameter suspended: the children whose answers do not count at present.
    @discardableResult
    func remind(_ id: UUID, suspended: Set<UUID> = [], at now: Date, in tx: borrowing Transaction) throws -> Reminding {
        guard let question = try Question.locked(id, in: tx), question.isOpen(at: now),
            let letter = try Letter(of: id, at: now, in: tx), !letter.announcement.isWithdrawn
        else { return .nobodyIsSilent }
        guard question.mayRemind(at: now) else { return .tooSoon }
        let answered: Set<UUID> = try letter.announcement.isAnonymous ? [] : Question.answered(id, in: tx).subtracting(suspended)
        let silent: [UUID] = try letter.children(in: tx).filter { !answered.contains($0) }
        guard !silent.isEmpty else { return .nobodyIsSilent }
        try tx.execute(
            "update question set reminders = reminders + 1, reminded_at = \(now) where announcement_id = \(id)")
        let parents: [UUID] = try Question.answerers(for: silent, on: letter.dayOfRights, in: tx)
        // One that quiet hours still hold would come together with this one.
        try SendCopies.withdraw(
            (0..<question.reminders).map { question.news(ofReminder: $0 + 1) }, from: parents, in: tx)
        let said: SendCopies.Said = letter.said(
            question.news(ofReminder: question.reminders + 1), asks: true,
            heading: { letter.announcement.isAnonymous ? $0.tr("Reminder: %@", $1) : $0.tr("Please reply: %@", $1) }, note: nil)
        try send(said, of: letter, to: parents, in: tx)
        try UnreachedPupils.record(among: silent, of: letter.announcement, on: letter.dayOfRights, gateway: copies.gateway, in: tx)
        return .reminded(children: silent.count)
    }

    /// Tells everybody of an edit and leaves the answers as they are. Store the announcement's new title and text first.
    func tellOfCorrection(_ id: UUID, at now: Date, note: (@Sendable (Words) -> String)? = nil, in tx: borrowing Transaction) throws {
        guard let before = try Question.locked(id, in: tx), !before.isCancelled else { return }
        try tellOfChange(after: before, heading: { $0.tr("Updated: %@", $1) }, note: note, at: now, in: tx)
    }

    /// Ends the question and tells its audiences, once. Its page stays, unless the announcement is withdrawn.
    ///
    /// - Parameter note: the reason or what follows, in the reader's language.
    func cancel(
        _ id: UUID, at now: Date, note: (@Sendable (Words) -> String)? = nil, in tx: borrowing Transaction
    ) throws {
        guard let before = try Question.locked(id, in: tx), !before.isCancelled else { return }
        try Self.markCancelled(id, in: tx)
        try tellOfChange(after: before, heading: { $0.tr("Called off: %@", $1) }, note: note, at: now, in: tx)
    }

    /// Cancels the question without telling anybody.
    static func markCancelled(_ id: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("update question set is_cancelled = true where announcement_id = \(id)")
        try FamilyChange.retire(about: id, in: tx)
    }

    /// Withdraws the question without a word, and its unsent letters with it.
    static func withdraw(_ id: UUID, at now: Date, in tx: borrowing Transaction) throws {
        try close(id, at: now, in: tx)
        try Announcement.withdraw(id, at: now, in: tx)
    }

    /// Ends the question before its deadline without a word, and withdraws its unsent letters.
    static func close(_ id: UUID, at now: Date, in tx: borrowing Transaction) throws {
        guard let question = try Question.locked(id, in: tx), let letter = try Letter(of: id, at: now, in: tx) else {
            return
        }
        try Question.close(id, at: min(now, question.closesAt), in: tx)
        try SendCopies.withdraw(question.allNews, from: letter.announcement.people(on: letter.today, in: tx), in: tx)
    }

    /// Makes the announcement unread again, and replaces its unsent letters.
    private func tellOfChange(
        after before: Question, heading: @escaping Letter.Heading, note: (@Sendable (Words) -> String)?, at now: Date,
        in tx: borrowing Transaction
    ) throws {
        try tx.execute(
            """
            update question set changes = changes + 1, changed_at = \(now), reminded_at = null
            where announcement_id = \(before.id)
            """)
        try tx.execute("delete from announcement_reading where announcement_id = \(before.id)")
        guard let letter = try Letter(of: before.id, at: now, in: tx) else { return }
        try SendCopies.withdraw(before.allNews, from: letter.announcement.people(on: letter.today, in: tx), in: tx)
        try tellAll(letter, as: letter.question.latestNews, heading: heading, note: note, in: tx)
    }

    /// Writes to the audiences, and asks for an answer only those who may give one.
    private func tellAll(
        _ letter: Letter, as id: UUID, heading: Letter.Heading?, note: (@Sendable (Words) -> String)?,
        in tx: borrowing Transaction
    ) throws {
        let people: [UUID] = try letter.announcement.people(on: letter.today, withAbsentees: false, in: tx)
        // The letters of an anonymous poll must not show who has answered.
        let answered: Set<UUID> = try letter.announcement.isAnonymous ? [] : Question.answered(letter.question.id, in: tx)
        let silent: [UUID] = try letter.children(in: tx).filter { !answered.contains($0) }
        let asked: Set<UUID> =
            try letter.question.isOpen(at: letter.now)
            ? Set(Question.answerers(for: silent, on: letter.dayOfRights, in: tx)) : []
        // Those who answer come first: where two share an address, the first one's letter serves both.
        for asks in [true, false] {
            let readers: [UUID] = people.filter { asked.contains($0) == asks }
            guard !readers.isEmpty else { continue }
            try send(letter.said(id, asks: asks, heading: heading, note: note), of: letter, to: readers, in: tx)
        }
    }

    private func send(_ said: SendCopies.Said, of letter: Letter, to people: [UUID], in tx: borrowing Transaction) throws {
        var said: SendCopies.Said = said
        if letter.announcement.kind == .poll, let poll = try Poll.one(letter.announcement.id, in: tx), !poll.addendum.isEmpty {
            said.body = { _, words in SendCopies.Body(text: poll.text(endingWith: "\n\(words.tr("Added note")): \(poll.addendum)")) }
        }
        guard let cards = try TripLetters(about: letter.announcement, at: letter.now, in: tx) else {
            return try copies.send(said, to: people, at: letter.now, in: tx)
        }
        try cards.send(said, to: people, by: copies, at: letter.now, in: tx)
    }
}

extension AskFamilies {
    /// A question as it is stored now, with what its letters need of its school.
    fileprivate struct Letter {
        typealias Heading = @Sendable (Words, _ title: String) -> String

        let announcement: Announcement
        let question: Question
        let school: SchoolRecord
        let now: Date

        var today: Day { school.zone.day(of: now) }
        /// The day through which a parent's rights must last for his answer to count.
        var dayOfRights: Day { max(today, announcement.day ?? today) }

        init?(of id: UUID, at now: Date, in tx: borrowing Transaction) throws {
            guard let announcement = try Announcement.one(id, by: UUID(), in: tx), let question = announcement.question,
                let school = try Directory.school(announcement.schoolID, in: tx)
            else { return nil }
            self.announcement = announcement
            self.question = question
            self.school = school
            self.now = now
        }

        func children(in tx: borrowing Transaction) throws -> [UUID] {
            try announcement.children(on: today, in: tx).map(\.id)
        }

        func said(_ id: UUID, asks: Bool, heading: Heading?, note: (@Sendable (Words) -> String)?) -> SendCopies.Said {
            let question: Question = question
            let zone: SchoolZone = school.zone
            let isBlindRepeat: Bool = asks && announcement.isAnonymous && id != announcement.id
            let isAnonymous: Bool = announcement.isAnonymous
            var said = SendCopies.Said(
                id: id, kind: .announcement, title: announcement.title, text: announcement.text, from: school.name,
                school: school.id, place: announcement.isWithdrawn ? "/notifier/announcements" : announcement.address)
            said.note = { reader in
                let words = Words(catalogue: reader.catalogue, language: reader.language, zone: zone)
                let plea: String? = asks ? words.tr("Please answer by %@.", words.deadline(of: question)) : nil
                let excuse: String? =
                    isBlindRepeat
                    ? words.tr("The poll is anonymous, so all families get this e-mail. If yours has answered, nothing more is needed.")
                    : nil
                let secrecy: String? = isAnonymous && !isBlindRepeat ? words.tr("Anonymous poll") + "." : nil
                let all: [String] = [note?(words), secrecy, plea, excuse].compactMap(\.self)
                return all.isEmpty ? nil : all.joined(separator: " ")
            }
            said.heading = heading
            said.answerBy = asks ? question.closesAt : nil
            return said
        }
    }
}
