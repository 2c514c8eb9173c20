import Directory
import Events
import Foundation
import Kernel
import Logging
import Postgres

/// One happening in a child's day, told to those who may know.
///
/// It keeps facts, not sentences: the page and the letter say it in the reader's language.
struct Notice: Sendable, Equatable {
    enum Kind: String, Sendable, Codable, CaseIterable {
        case entered, left, mark, absence, late, remark, comment, purchase, refusal, topUp, lowBalance, transfer, service, movement
        case loan
        /// Of the canteen, to a complaint.
        case answer
        /// What has become of a wish to learn in a course.
        case course
        /// Of an organisation of supplementary education, about a child's place.
        case enrolment
        /// A lesson is cancelled, moved, or as in the timetable again; or its homework has come late.
        case lesson
        /// A period is heading for «2» or «н/а».
        case termRisk
        /// Changed bells, holidays or the first day back, told on their eve; days at home, told at once.
        case unusualDay
        /// A child has left his extended-day group.
        case pickup
        /// A teacher has returned handed-in work.
        case returnedWork
    }

    /// Who may read it.
    enum Audience: String, Sendable {
        /// The guardians and the pupil himself.
        case family
        /// Never the pupil (JR-15).
        case guardians
        /// The pupil alone (TS-06).
        case pupil
        /// Only the adults whom the facts name, and only on pages.
        case named
    }

    let id: UUID
    let childID: UUID
    let schoolID: UUID?
    let day: Day
    let at: Date
    let audience: Audience
    /// Which grant shows it to a second adult; a remark goes by its kind, whatever stands here.
    let topic: Topic
    var facts: Facts
    /// The owner's version of the thing, so that a late message never undoes a newer one.
    let version: Int64
    var isEnded = false
    /// Said again to fill this service, or brought in from earlier days: known from now on, but news to nobody.
    var isOld = false
    /// How long the money of a low balance lasts. It is not stored: an alert adds it.
    var forecast: MoneyForecast?
    /// Who has caused it, where that may be a guardian. It is not stored: only the planning of alerts reads it.
    var doneBy: UUID?

    var kind: Kind { facts.kind }

    /// The same notice taken back, under the next version.
    func ended(isOld: Bool) -> Notice {
        Notice(
            id: id, childID: childID, schoolID: schoolID, day: day, at: at, audience: audience, topic: topic, facts: facts,
            version: version + 1, isEnded: true, isOld: isOld)
    }

    /// When old notices changed: before every letter, whichever days it tells of.
    private static let beforeAllLetters = Date(timeIntervalSince1970: 0)

    /// Writes notices; each only where it is newer than what is there. A repeat changes nothing.
    static func tell(_ notices: [Notice], in transaction: borrowing Transaction) throws {
        // One row per notice in a statement: the newest of each.
        var newest: [UUID: Notice] = [:]
        for notice in notices where (newest[notice.id]?.version ?? .min) < notice.version {
            var notice = notice
            // What was news a moment ago is still to be told.
            notice.isOld = notice.isOld && (newest[notice.id]?.isOld ?? true)
            newest[notice.id] = notice
        }
        let told = newest.values.sorted { $0.id.uuidString < $1.id.uuidString }
        guard !told.isEmpty else { return }
        try transaction.executeLater(
            """
            insert into notice as known
                (id, child_id, school_id, day, happened_at, kind, audience, topic, facts, version, ended, changed_at)
            select told.id, child, school, day, at, kind, audience, topic, facts, version, ended,
                case when old then \(beforeAllLetters) else clock_timestamp() end from unnest(\(told.map(\.id)), \(told.map(\.childID)), \(told.map(\.schoolID)), \(told.map(\.day)),
                \(told.map(\.at)), \(told.map(\.kind.rawValue)), \(told.map(\.audience.rawValue)),
                \(told.map(\.topic.rawValue)), \(told.map { JSON(StoredFacts($0.facts)) }), \(told.map(\.version)), \(told.map(\.isEnded)))
                as told (id, child, school, day, at, kind, audience, topic, facts, version, ended)
            join unnest(\(told.map(\.id)), \(told.map(\.isOld))) as age (id, old) using (id)
            on conflict (id) do update set day = excluded.day, happened_at = excluded.happened_at, kind = excluded.kind,
                audience = excluded.audience, topic = excluded.topic, facts = excluded.facts, version = excluded.version,
                ended = excluded.ended, earlier_states = \(EarlierState.appended),
                changed_at = case when excluded.changed_at = \(beforeAllLetters) then known.changed_at else excluded.changed_at end
            where excluded.child_id = known.child_id
                and (excluded.version > known.version or excluded.version = known.version and \(isRevisedMark))
            """)
    }

    /// A republished mark says more than its notice, which an older version stored: «4+» where the notice has «4».
    private static var isRevisedMark: SQL {
        "excluded.kind = 'mark' and excluded.changed_at = \(beforeAllLetters) and excluded.facts <> known.facts"
    }

    private static let columns: SQL = """
        select id, child_id, school_id, day, happened_at, kind, audience, topic, facts, version, ended, changed_at,
            \(StoredFacts.isExempt) as is_exempt
        from notice
        """

    private static let logger = Logger(label: "notifier")

    /// Leaves out a notice that is damaged, or that only a newer version can read, and an absence from a lesson that was not his.
    private static func found(_ sql: SQL, in transaction: borrowing Transaction) throws -> [(notice: Notice, changedAt: Date)] {
        try transaction.records(sql) { row -> (notice: Notice, changedAt: Date)? in
            if try row["is_exempt", as: Bool.self] { return nil }
            let id: UUID = try row["id"]
            guard let kind = Kind(rawValue: try row["kind"]), let audience = Audience(rawValue: try row["audience"]),
                let topic = Topic(rawValue: try row["topic"]),
                let facts = try? row["facts", as: JSON<StoredFacts>.self].value.facts(of: kind)
            else {
                logger.warning("a notice cannot be read and is left out", metadata: ["notice": "\(id.text)"])
                return nil
            }
            let notice = try Notice(
                id: id, childID: row["child_id"], schoolID: row["school_id"], day: row["day"], at: row["happened_at"], audience: audience,
                topic: topic, facts: facts, version: row["version"], isEnded: row["ended"])
            return (notice, try row["changed_at"])
        }.compactMap(\.self)
    }

    /// These, as they are now.
    static func these(_ ids: [UUID], in transaction: borrowing Transaction) throws -> [Notice] {
        try found("\(columns) where id = any(\(ids))", in: transaction).map(\.notice)
    }

    /// Returns these notices, each with the moment of its last change.
    static func lastChanges(of ids: [UUID], in transaction: borrowing Transaction) throws -> [(notice: Notice, changedAt: Date)] {
        try found("\(columns) where id = any(\(ids))", in: transaction)
    }

    /// Children's notices of one day, newest first.
    static func of(_ children: [UUID], on day: Day, in transaction: borrowing Transaction) throws -> [Notice] {
        try found(
            """
            \(columns) where child_id = any(\(children)) and day = \(day) and not ended
            order by happened_at desc, id
            """, in: transaction
        ).map(\.notice)
    }

    /// Returns children's notices of one day with the remarks of the three days before, which reach over a weekend; newest first.
    static func withEarlierRemarks(of children: [UUID], on day: Day, in transaction: borrowing Transaction) throws -> [Notice] {
        try found(
            """
            \(columns) where child_id = any(\(children)) and day between \(day - 3) and \(day) and not ended
                and (day = \(day) or kind = 'remark')
            order by happened_at desc, id
            """, in: transaction
        ).map(\.notice)
    }

    /// What people were reminded of by the library and has not been taken back, the oldest first.
    static func remindersOfBooks(of people: [UUID], in transaction: borrowing Transaction) throws -> [Notice] {
        try found(
            """
            \(columns) where child_id = any(\(people)) and kind = 'loan' and not ended
            order by happened_at, id
            """, in: transaction
        ).map(\.notice)
    }

    /// Children's notices of one kind since a day, ended ones too, in the order of their versions.
    static func of(_ children: [UUID], kind: Kind, since day: Day, in transaction: borrowing Transaction) throws -> [Notice] {
        try found(
            "\(columns) where child_id = any(\(children)) and day >= \(day) and kind = \(kind.rawValue) order by version, id",
            in: transaction
        ).map(\.notice)
    }

    /// What a pupil has last heard of his courses, the oldest first.
    static func ofCourses(of pupil: UUID, in transaction: borrowing Transaction) throws -> [Notice] {
        try found(
            "\(columns) where child_id = \(pupil) and kind = 'course' and not ended order by happened_at, id",
            in: transaction
        ).map(\.notice)
    }

    /// Children's notices of some days, and those of earlier days that changed after a moment; oldest first, ended notices too.
    static func of(
        _ children: [UUID], within days: ClosedRange<Day>, orChangedAfter since: Date, in transaction: borrowing Transaction
    ) throws -> [(notice: Notice, changedAt: Date)] {
        try found(
            """
            \(columns) where child_id = any(\(children)) and day between \(days.lowerBound) and \(days.upperBound)
            union all
            \(columns) where child_id = any(\(children)) and changed_at > \(since) and day + 0 < \(days.lowerBound)
            order by happened_at, id
            """, in: transaction)
    }

    /// What changed for children after one moment and up to another, and when; oldest first, ended notices too.
    static func changes(
        of children: [UUID], after since: Date, upTo until: Date, in transaction: borrowing Transaction
    ) throws -> [(notice: Notice, changedAt: Date)] {
        try found(
            """
            \(columns) where child_id = any(\(children)) and changed_at > \(since) and changed_at <= \(until)
            order by happened_at, id
            """, in: transaction)
    }
}

extension LiveFeed {
    /// Returns the identifier under which a notice is told.
    static func key(of notice: Notice) -> UUID { notice.kind == .remark ? remarks(about: notice.childID) : notice.childID }
}
