import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What trips, polls and parents' evenings have in common: a deadline, and children whose families are silent (PO-3).
///
/// `AskFamilies` opens one and writes its letters. Each kind keeps the answers in a table of its own, and calls
/// `noteAnswered` in the transaction that stores one.
struct Question: Sendable, Equatable {
    /// The identifier of its announcement.
    let id: UUID
    /// From this moment on it waits for nobody.
    let closesAt: Date
    let isCancelled: Bool
    /// How often the families were told of a change or of the cancellation.
    let changes: Int
    let changedAt: Date?
    let reminders: Int
    let remindedAt: Date?
    /// Whom the school has named to lead it in its author's place.
    var ledBy: UUID?

    /// The shortest time between two reminders.
    static let pause: TimeInterval = 6 * 3600

    func isOpen(at now: Date) -> Bool { !isCancelled && now < closesAt }

    func mayRemind(at now: Date) -> Bool { isOpen(at: now) && remindedAt.map { $0 + Self.pause <= now } ?? true }

    /// The identifier of the copies that told of it last: of its latest change, or else of the announcement.
    var latestNews: UUID { changes == 0 ? id : news(ofChange: changes) }

    func news(ofChange number: Int) -> UUID { .derived(from: id, "change \(number)") }

    func news(ofReminder number: Int) -> UUID { .derived(from: id, "reminder \(number)") }

    /// The identifiers of all copies that were made of it.
    var allNews: [UUID] {
        [id] + (0..<changes).map { news(ofChange: $0 + 1) } + (0..<reminders).map { news(ofReminder: $0 + 1) }
    }
}

extension Question: Record {
    /// The columns of `question q`.
    static let columns: SQL = """
        q.announcement_id as question_id, q.closes_at, q.is_cancelled, q.changes, q.changed_at, q.reminders,
        q.reminded_at, q.led_by
        """

    init(row: DatabaseRow) throws {
        try self.init(
            id: row["question_id"], closesAt: row["closes_at"], isCancelled: row["is_cancelled"],
            changes: row["changes"], changedAt: row["changed_at"], reminders: row["reminders"],
            remindedAt: row["reminded_at"], ledBy: row["led_by"])
    }

    /// Returns a question, and holds its row until the transaction ends.
    static func locked(_ id: UUID, in tx: borrowing Transaction) throws -> Question? {
        try tx.records(
            "select \(columns) from question q where q.announcement_id = \(id) for no key update", as: Question.self
        ).first
    }

    /// Moves the deadline without a letter; the present moment closes the question.
    static func close(_ id: UUID, at moment: Date, in tx: borrowing Transaction) throws {
        try tx.execute("update question set closes_at = \(moment) where announcement_id = \(id)")
    }
}

// MARK: - Who has answered

extension Question {
    /// Notes that it is answered for these children, and withdraws the unsent letters of parents who owe no more.
    /// The letters of an anonymous poll stay, because staff can see that a letter was withdrawn.
    ///
    /// - Returns: those of the children for whom it was not answered before.
    @discardableResult
    static func noteAnswered(
        _ id: UUID, for children: [UUID], on today: Day, in tx: borrowing Transaction
    ) throws -> [UUID] {
        let new: [UUID] = try tx.rows(
            """
            insert into question_answered (announcement_id, child_id, changes)
            select \(id)::uuid, child, (select changes from question where announcement_id = \(id))
            from unnest(\(children)::uuid[]) as child order by child
            on conflict do nothing returning child_id
            """, as: UUID.self)
        guard !new.isEmpty, let told = try Announcement.one(id, by: UUID(), in: tx), let question = told.question,
            !told.isAnonymous
        else { return new }
        let parents: [UUID] = try answerers(for: new, on: today, in: tx)
        let family: [ChildRecord] = try Directory.children(
            Directory.grants(of: parents, on: today, in: tx).map(\.childID), in: tx)
        let answered: Set<UUID> = try answered(id, in: tx)
        let silent: [UUID] = family.filter { told.asks(about: $0) && !answered.contains($0.id) }.map(\.id)
        let done: Set<UUID> = try Set(parents).subtracting(answerers(for: silent, on: today, in: tx))
        let reminders: [UUID] = (0..<question.reminders).map { question.news(ofReminder: $0 + 1) }
        try SendCopies.withdraw([id] + reminders, from: done.sorted(), in: tx)
        return new
    }

    /// Lets it wait again for these children, as when a family has given its booking back.
    static func noteSilent(_ id: UUID, for children: [UUID], in tx: borrowing Transaction) throws {
        try tx.execute("delete from question_answered where announcement_id = \(id) and child_id = any(\(children))")
    }

    /// Returns the children for whom it is answered.
    static func answered(_ id: UUID, in tx: borrowing Transaction) throws -> Set<UUID> {
        Set(try tx.rows("select child_id from question_answered where announcement_id = \(id)", as: UUID.self))
    }

    /// Returns the adults who may answer for any of these children, as `Permission.answerQuestions` decides.
    static func answerers(for children: [UUID], on today: Day, in tx: borrowing Transaction) throws -> [UUID] {
        Set(try answerersWithChildren(children, on: today, in: tx).map(\.parent)).sorted()
    }

    /// Returns each of those adults with each of the children for whom he may answer.
    static func answerersWithChildren(
        _ children: [UUID], on today: Day, in tx: borrowing Transaction
    ) throws -> [(parent: UUID, child: UUID)] {
        let readers = try Directory.guardians(ofChildren: children, topic: .messages, on: today, in: tx)
        guard !readers.isEmpty else { return [] }
        let legal: [(UUID, UUID)] = try tx.rows(
            """
            select guardian_id, child_id from \(Directory.representatives) r
            where guardian_id = any(\(readers.map(\.guardianID)))
            """, as: UUID.self, UUID.self)
        let own: [UUID: [(UUID, UUID)]] = Dictionary(grouping: legal) { guardian, _ in guardian }
        let both = readers.filter { reader in
            own[reader.guardianID, default: []].contains { _, child in child == reader.childID }
        }
        return both.map { (parent: $0.guardianID, child: $0.childID) }
    }
}

extension Announcement {
    /// Whether it is addressed to this child's family today, and no order takes him away before its day.
    func asks(about child: ChildRecord) -> Bool { addresses(child) && !absentees.contains(child.id) }

    /// Whether it is addressed to this child's family today, or he is among its newcomers.
    func addresses(_ child: ChildRecord) -> Bool {
        !child.hasLeft && (newcomers[child.id] != nil || !audiences.isDisjoint(with: Audience.of(.guardians, child)))
    }

    /// Returns the children whose families it asks today.
    func children(on today: Day, in tx: borrowing Transaction) throws -> [ChildRecord] {
        let families: Set<Audience> = audiences.filter { $0.people == .guardians }
        let members = try AudienceMembers(of: families, on: today, in: tx)
        let present: [ChildRecord] = families.sorted { $0.key < $1.key }.flatMap(members.pupils(of:))
        let coming: [UUID] = Set(newcomers.keys).subtracting(present.map(\.id)).sorted()
        return try (present + Directory.children(coming, in: tx)).filter { !$0.hasLeft && !absentees.contains($0.id) }.withoutRepeats
    }
}

extension [Announcement] {
    /// The same, with the nearest deadline first.
    var waitingFirst: [Announcement] {
        sorted { ($0.question?.closesAt ?? .distantFuture, $0.id) < ($1.question?.closesAt ?? .distantFuture, $1.id) }
    }
}

/// The children for whom a reader may answer, at a moment.
struct AskedFamily: Sendable {
    let children: [ChildRecord]
    let now: Date
    var reader: UUID?

    /// Of a reader who answers for nobody.
    static let nobody = AskedFamily(children: [], now: Date(timeIntervalSince1970: 0))

    /// Returns the condition that `announcement a` is for one of the reader's audiences, or has one of the children among its newcomers.
    func isReached(through audiences: Set<Audience>) -> SQL {
        let keys: [String] = audiences.map(\.key)
        guard !children.isEmpty else { return "a.audiences && \(keys)" }
        let ids: [UUID] = children.map(\.id)
        return """
            a.audiences && (\(keys)::text[] || array(
                select 'guardians ' || s.class_id from \(Directory.allStays) s where s.person_id = any(\(ids)) and s.is_coming))
            and (a.audiences && \(keys) or exists \(Invitation.newcomers("any(\(ids))", on: "event.day")))
            """
    }

    /// The condition that the family has answered `question q` since its last change.
    var hasAnswered: SQL {
        """
        exists (select from question_answered d
            where d.announcement_id = q.announcement_id and d.child_id = any(\(children.map(\.id))::uuid[]) and d.changes = q.changes)
        """
    }

    /// The array of those children whose answer `announcement a`, joined with `question q`, still waits for.
    ///
    /// A trip or an evening on `event.day` waits only where the child's stay and the reader's rights last until then.
    var silent: SQL {
        guard !children.isEmpty else { return "'{}'::uuid[]" }
        let pairs: [(child: UUID, key: String)] = children.flatMap { child in
            Audience.of(.guardians, child).map { (child: child.id, key: $0.key) }
        }
        return """
            case when q.closes_at > \(now) and not q.is_cancelled then array(
                select distinct own.child from unnest(\(pairs.map(\.child))::uuid[], \(pairs.map(\.key))::text[])
                    as own (child, key)
                where (own.key = any(a.audiences) or exists \(Invitation.newcomers("own.child", on: "event.day"))) and not exists (
                    select from question_answered d where d.announcement_id = a.id and d.child_id = own.child)
                    and (event.day is null or \(Invitation.includes("own.child", on: "event.day"))
                        and \(Directory.giverHasRights("\(reader)::uuid", about: "own.child", on: "event.day"))))
            else '{}' end
            """
    }
}

extension AskedFamily {
    init(of reader: Viewer, at now: Date, in tx: borrowing Transaction) throws {
        let children: [ChildRecord] = try Directory.children(of: reader, .answerQuestions, at: now, in: tx)
        self.init(children: children.filter { !$0.hasLeft }, now: now, reader: reader.personID)
    }
}

extension Words {
    /// «до 20 ноября»: a question that closes at midnight is open through the day before.
    func deadline(of question: Question) -> String {
        let day: Day = zone.day(of: question.closesAt)
        return zone.start(of: day) == question.closesAt ? format.date(day - 1) : moment(question.closesAt)
    }

    /// «Маша, Петя · ответьте до 20 ноября», for a line among what waits.
    func plea(of question: Question, for children: [ChildRecord]) -> String {
        let day: String = deadline(of: question)
        let asks: String =
            question.changes > 0 ? tr("it has changed: answer by %@", day) : tr("answer by %@", day)
        let names: String = children.compactMap(\.name?.given).joined(separator: ", ")
        return names.isEmpty ? asks : "\(names) · \(asks)"
    }

    /// An announcement's title, which says first that a question is cancelled.
    func title(of announcement: Announcement) -> String {
        announcement.question?.isCancelled == true ? tr("Called off: %@", announcement.title) : announcement.title
    }
}
