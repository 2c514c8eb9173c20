import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A school's announcement, with one user's read and confirmation state (MS-09, MS-11).
struct Announcement: Sendable, Equatable {
    let id: UUID
    let schoolID: UUID
    let writtenBy: UUID
    let title: String
    let text: String
    let audiences: Set<Audience>
    /// Whether everybody is asked to say that he has read it.
    let asksConfirmation: Bool
    let publishedAt: Date
    /// The last day on which it is shown as new.
    let lastDay: Day
    let isWithdrawn: Bool
    /// When the reader opened it.
    let readAt: Date?
    let confirmedAt: Date?
    /// The classes as its author chose them, once a change of year has readdressed it to their people.
    var saidTo: Set<Audience>?
    var kind: AnnouncementKind = .plain
    /// Nil unless it asks for answers.
    var question: Question?
    /// The reader's children for whom it waits for an answer, where it was read with his `AskedFamily`.
    var silent: [UUID] = []
    /// The day of a trip or a parents' evening.
    var day: Day?
    var tripTimes: TripTimes?
    /// The pupils whom an order takes out of its audiences before `day`. Only `one` and `published` read them.
    var absentees: Set<UUID> = []
    /// The pupils whom an order brings into a trip's classes by `day`, each with that class. They are read with `absentees`.
    var newcomers: [UUID: UUID] = [:]
    /// Whether it is an anonymous poll, of which no reading is kept and no letter depends on who has answered.
    var isAnonymous: Bool = false
    /// Whether it is a trip that has returned, where it was read with an `AskedFamily`.
    var isOver: Bool = false

    /// Who leads a trip or a parents' evening; the author of anything else.
    var leaderID: UUID { question?.ledBy ?? writtenBy }

    /// When it was published, or last changed or cancelled.
    var toldAt: Date { question?.changedAt ?? publishedAt }

    /// The address of its own page.
    var address: String { kind.address(of: id) }
}

// MARK: - Found

extension Announcement: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], schoolID: row["school_id"], writtenBy: row["written_by"], title: row["title"], text: row["body"],
            audiences: Set(row["audiences", as: [String].self].compactMap(Audience.init(key:))), asksConfirmation: row["asks_confirmation"],
            publishedAt: row["published_at"], lastDay: row["last_on"], isWithdrawn: row["is_withdrawn"], readAt: row["read_at"],
            confirmedAt: row["confirmed_at"], saidTo: row["said_to", as: [String]?.self].map { Set($0.compactMap(Audience.init(key:))) },
            kind: AnnouncementKind(rawValue: row["kind"]) ?? .plain,
            question: row["question_id", as: UUID?.self] == nil ? nil : Question(row: row), silent: row["silent"],
            day: row["day"], tripTimes: row["trip_times", as: JSON<TripTimes>?.self]?.value,
            absentees: Set(row["absentees", as: [UUID].self]),
            newcomers: Dictionary(zip(row["newcomers", as: [UUID].self], row["newcomer_classes", as: [UUID].self])) { $1 },
            isAnonymous: row["is_anonymous"], isOver: row["is_over"])
    }
}

extension Announcement {
    /// The condition that `announcement a` is an anonymous poll.
    static let isAnonymousPoll: SQL = "coalesce((select p.is_anonymous from poll p where p.announcement_id = a.id), false)"

    /// Returns the condition that `announcement a`, joined with `question q`, is a trip that has returned and so is no news.
    private static func isFinishedTrip(at now: Date) -> SQL {
        """
        (a.kind = 'trip' and coalesce((
            select not q.is_cancelled and t.begins_at + ((t.until_on + t.returns_at) - (t.from_on + t.leaves_at)) <= \(now)
            from trip t where t.announcement_id = a.id), false))
        """
    }

    private static func found(
        _ condition: SQL, by reader: UUID, of family: AskedFamily = .nobody, withAbsentees: Bool = false, in tx: borrowing Transaction
    ) throws -> [Announcement] {
        let absentees: SQL = withAbsentees ? Invitation.absentees(on: "event.day") : "'{}'::uuid[]"
        func newcomers(_ column: SQL) -> SQL {
            withAbsentees ? "array(select \(column) from \(Invitation.newcomers(on: "event.day")) n order by person_id)" : "'{}'::uuid[]"
        }
        return try tx.records(
            """
            select a.id, a.school_id, a.written_by, a.title, a.body, a.audiences, a.asks_confirmation, a.published_at, a.last_on,
                a.withdrawn_at is not null as is_withdrawn, r.read_at, r.confirmed_at, a.said_to, a.kind,
                \(Question.columns), \(family.silent) as silent, event.day, \(absentees) as absentees,
                \(TripTimes.ofAnnouncement) as trip_times,
                \(newcomers("person_id")) as newcomers, \(newcomers("class_id")) as newcomer_classes,
                \(isAnonymousPoll) as is_anonymous, \(isFinishedTrip(at: family.now)) as is_over
            from announcement a left join announcement_reading r on r.announcement_id = a.id and r.person_id = \(reader)
            left join question q on q.announcement_id = a.id cross join lateral (select \(Invitation.day) as day offset 0) event
            where \(condition) order by a.published_at desc, a.id limit \(maximumListed)
            """, as: Announcement.self)
    }

    /// The condition that an announcement is for one of these audiences, is not withdrawn, and was not written by the reader.
    private static func isFor(_ audiences: Set<Audience>, _ reader: UUID, _ family: AskedFamily) -> SQL {
        "\(family.isReached(through: audiences)) and a.written_by <> \(reader) and a.withdrawn_at is null"
    }

    /// One announcement, without a check that the reader may see it.
    static func one(_ id: UUID, by reader: UUID, in tx: borrowing Transaction) throws -> Announcement? {
        try found("a.id = \(id)", by: reader, withAbsentees: true, in: tx).first
    }

    /// Returns the announcements addressed to a user, including expired ones, newest first.
    static func all(
        for audiences: Set<Audience>, by reader: UUID, of family: AskedFamily = .nobody, in tx: borrowing Transaction
    ) throws -> [Announcement] {
        try found(isFor(audiences, reader, family), by: reader, of: family, in: tx)
    }

    /// The condition that a reader has yet to read or confirm a current announcement, or to answer a question.
    ///
    /// A teacher's own question waits for him too, if his child is among those whom it asks about.
    private static func isOpen(
        for audiences: Set<Audience>, _ reader: UUID, _ family: AskedFamily, on today: Day
    ) -> SQL {
        """
        \(family.isReached(through: audiences)) and a.withdrawn_at is null and (a.written_by <> \(reader)
            and a.last_on >= \(today) and not \(isAnonymousPoll) and not \(isFinishedTrip(at: family.now))
            and case when a.asks_confirmation then r.confirmed_at is null else r.read_at is null and not \(family.hasAnswered) end
            or cardinality(\(family.silent)) > 0)
        """
    }

    /// The most announcements that one list holds.
    static let maximumListed: Int = 200

    /// Announcements that a reader has yet to read, confirm or answer, newest first.
    static func open(
        for audiences: Set<Audience>, by reader: UUID, of family: AskedFamily, on today: Day,
        in tx: borrowing Transaction
    ) throws -> [Announcement] {
        try found(isOpen(for: audiences, reader, family, on: today), by: reader, of: family, in: tx)
    }

    /// Returns the number of announcements that a user has yet to read, confirm or answer.
    static func countOpen(
        for audiences: Set<Audience>, by reader: UUID, of family: AskedFamily, on today: Day,
        in tx: borrowing Transaction
    ) throws -> Int {
        try tx.first(
            """
            select count(*) from announcement a left join announcement_reading r on r.announcement_id = a.id and r.person_id = \(reader)
            left join question q on q.announcement_id = a.id cross join lateral (select \(Invitation.day) as day offset 0) event
            where \(isOpen(for: audiences, reader, family, on: today))
            """, as: Int.self) ?? 0
    }

    /// Returns the announcements that `author` has written or is named to lead, and all those of the given schools.
    static func written(by author: UUID, orIn schools: [UUID], in tx: borrowing Transaction) throws -> [Announcement] {
        let isLed: SQL = "a.id = any(array(select announcement_id from question where led_by = \(author)))"
        return try found("a.written_by = \(author) or a.school_id = any(\(schools)) or \(isLed)", by: author, in: tx)
    }

    /// Returns the current announcements that these schools published or changed within an interval, and the
    /// earlier ones that ask for an answer or a confirmation, for digests.
    static func published(
        in schools: [UUID], after since: Date, upTo until: Date, on today: Day, in tx: borrowing Transaction
    ) throws -> [Announcement] {
        guard !schools.isEmpty else { return [] }
        let isWanted: SQL = "(a.published_at > \(since) or a.asks_confirmation)"
        return try found(
            """
            a.school_id = any(\(schools)) and a.published_at <= \(until) and a.last_on >= \(today)
                and a.withdrawn_at is null and not \(isFinishedTrip(at: until))
                and (\(isWanted) or q.changed_at > \(since) or q.closes_at > \(until) and not q.is_cancelled)
            """, by: UUID(), withAbsentees: true, in: tx)
    }
}

// MARK: - Written and read

extension Announcement {
    func publish(in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into announcement
                (id, school_id, written_by, title, body, audiences, asks_confirmation, published_at, last_on, kind)
            values (\(id), \(schoolID), \(writtenBy), \(title), \(text), \(audiences.map(\.key).sorted()), \(asksConfirmation), \(publishedAt),
                \(lastDay), \(kind.rawValue))
            on conflict (id) do nothing
            """)
    }

    /// Withdraws an announcement from its audiences; its author still sees it.
    static func withdraw(_ id: UUID, at now: Date, in tx: borrowing Transaction) throws {
        try tx.execute("update announcement set withdrawn_at = \(now) where id = \(id) and withdrawn_at is null")
    }

    /// Notes that a reader has opened it, or said that he has read it; the first time counts.
    static func note(_ id: UUID, readBy reader: UUID, isConfirmed: Bool, at now: Date, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into announcement_reading as known (announcement_id, person_id, read_at, confirmed_at)
            values (\(id), \(reader), \(now), \(isConfirmed ? now : nil))
            on conflict (announcement_id, person_id) do update set confirmed_at = coalesce(known.confirmed_at, excluded.confirmed_at)
            where known.confirmed_at is null and excluded.confirmed_at is not null
            """)
        try SendCopies.withdraw([id], from: [reader], in: tx)
    }

    /// Notes, in a transaction of its own, that a reader has opened it.
    static func noteOpened(_ id: UUID, by reader: UUID, at now: Date, _ database: Database) async throws {
        try await database.transaction { try note(id, readBy: reader, isConfirmed: false, at: now, in: $0) }
    }

    struct Reading: Sendable {
        let personID: UUID
        let isConfirmed: Bool
    }

    /// Returns everybody in the announcement's audiences today and the guardians of its newcomers, except its author.
    ///
    /// - Parameter withAbsentees: whether the pupils who will be elsewhere on its day count, and their families.
    func people(on today: Day, withAbsentees: Bool = true, in tx: borrowing Transaction) throws -> [UUID] {
        let members = try AudienceMembers(of: audiences, on: today, in: tx)
        let concerned = audiences.flatMap(members.of).filter { withAbsentees || !absentees.contains($0.childID ?? $0.personID) }
        let coming: [UUID] = newcomers.keys.sorted()
        let parents: [UUID] =
            try coming.isEmpty ? [] : Directory.guardians(ofChildren: coming, topic: .messages, on: today, in: tx).map(\.guardianID)
        return Set(concerned.map(\.personID) + parents).subtracting([writtenBy]).sorted()
    }

    /// Who has opened it.
    func readings(in tx: borrowing Transaction) throws -> [Reading] {
        try tx.rows(
            "select person_id, confirmed_at is not null from announcement_reading where announcement_id = \(id)", as: UUID.self, Bool.self
        ).map(Reading.init)
    }
}
