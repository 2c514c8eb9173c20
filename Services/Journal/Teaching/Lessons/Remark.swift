import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Words of a teacher about a pupil: a remark for the parents alone (JR-15), or a comment for both (JR-16).
package struct Remark: Sendable, Equatable {
    let id: UUID
    let personID: UUID
    let day: Day
    let subject: String?
    let text: String
    let by: String
    let isForParentsOnly: Bool
    let writtenBy: UUID
    let version: Int64
    let at: Date

    /// The maximum length of the text, in characters.
    static let longest = 1000

    /// Returns the comments about some pupils between two days, and their remarks too if `withRemarks` is set.
    /// No rights are checked here: the caller decides whether the user may see remarks.
    static func of(
        _ people: [UUID], from: Day, to: Day, withRemarks: Bool, in transaction: borrowing Transaction
    ) throws -> [Remark] {
        let condition: SQL = "person_id = any(\(people)) and day between \(from) and \(to) and not ended"
        let comments = select(isForParentsOnly: false, where: condition)
        guard withRemarks else { return try found("\(comments) order by written_at", in: transaction) }
        return try found(
            "\(select(isForParentsOnly: true, where: condition)) union all \(comments) order by is_for_parents desc, written_at",
            in: transaction)
    }

    /// Returns a remark or comment by this author, locked for update; nil if it is withdrawn or somebody else's.
    static func own(
        _ id: UUID, about person: UUID, by author: UUID, in transaction: borrowing Transaction
    ) throws -> Remark? {
        let condition: SQL = "id = \(id) and person_id = \(person) and written_by = \(author) and not ended for update"
        return try read(isForParentsOnly: true, where: condition, in: transaction).first
            ?? read(isForParentsOnly: false, where: condition, in: transaction).first
    }

    /// Returns the table's name. Remarks and comments are stored apart, so that a forgotten filter cannot mix them up.
    fileprivate static func table(isForParentsOnly: Bool) -> String { isForParentsOnly ? "remark" : "comment" }

    fileprivate static func read(
        isForParentsOnly: Bool, where condition: SQL, in transaction: borrowing Transaction
    ) throws -> [Remark] {
        try found(select(isForParentsOnly: isForParentsOnly, where: condition), in: transaction)
    }

    private static func select(isForParentsOnly: Bool, where condition: SQL) -> SQL {
        """
        select id, person_id, day, subject, body, written_by_name, written_by, version, written_at, \(isForParentsOnly) as is_for_parents
        from \(unescaped: table(isForParentsOnly: isForParentsOnly)) where \(condition)
        """
    }

    private static func found(_ sql: SQL, in transaction: borrowing Transaction) throws -> [Remark] {
        try transaction.records(sql) { row in
            try Remark(
                id: row["id"], personID: row["person_id"], day: row["day"], subject: row["subject"], text: row["body"],
                by: row["written_by_name"], isForParentsOnly: row["is_for_parents"], writtenBy: row["written_by"],
                version: row["version"], at: row["written_at"])
        }
    }

    /// Replaces the text, or withdraws the remark if `text` is nil, and publishes the change. The audience stays.
    func change(to text: String?, in transaction: borrowing Transaction, outbox: Outbox) throws {
        guard text != self.text else { return }
        let version = try transaction.first(
            """
            update \(unescaped: Self.table(isForParentsOnly: isForParentsOnly))
            set body = \(text ?? self.text), ended = \(text == nil), version = version + 1 where id = \(id) returning version
            """, as: Int64.self)
        try tell(text ?? self.text, version: version ?? self.version + 1, ended: text == nil, in: transaction, outbox: outbox)
    }

    fileprivate func tell(
        _ text: String, version: Int64, ended: Bool, in transaction: borrowing Transaction, outbox: Outbox
    ) throws {
        if isForParentsOnly {
            try outbox.publish(
                RemarkChanged(
                    remarkID: id, version: version, personID: personID, day: day, subject: subject, text: text, by: by, at: at, ended: ended
                ),
                in: transaction)
        } else {
            try outbox.publish(
                CommentChanged(
                    commentID: id, version: version, personID: personID, day: day, subject: subject, text: text, by: by, at: at,
                    ended: ended),
                in: transaction)
        }
    }
}

/// A teacher writes a remark or a comment, each once, however often the form is sent.
struct WriteRemark {
    let id: UUID
    let school: UUID
    let person: UUID
    let day: Day
    let subject: String?
    let text: String
    let isForParentsOnly: Bool
    let by: UUID
    let byName: String

    enum Outcome: Sendable, Equatable {
        case written
        /// The same text is already stored; nothing was added.
        case repeated
        /// The same form has already created this remark with other text; the teacher chooses to correct it or add one.
        case differs(Remark)
    }

    @discardableResult
    func run(at now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws -> Outcome {
        // One of his forms after the other: two presses at once are one.
        try transaction.execute("select pg_advisory_xact_lock(hashtextextended(\(by.text), 1))")
        if let known = try Remark.own(id, about: person, by: by, in: transaction) {
            return known.text == text && known.isForParentsOnly == isForParentsOnly ? .repeated : .differs(known)
        }
        // After Back a browser may show the same words in a new form.
        let same: SQL = """
            person_id = \(person) and written_by = \(by) and day = \(day) and body = \(text) and subject is not distinct from \(subject)
                and not ended
            """
        guard try Remark.read(isForParentsOnly: isForParentsOnly, where: same, in: transaction).isEmpty else { return .repeated }
        let table = Remark.table(isForParentsOnly: isForParentsOnly)
        // What was taken back under this number stays taken back; and nobody learns whether a number is another's.
        let taken = try transaction.first(
            "select id from remark where id = \(id) union all select id from comment where id = \(id)", as: UUID.self)
        let remark = Remark(
            id: taken == nil ? id : .v7(at: now), personID: person, day: day, subject: subject, text: text, by: byName,
            isForParentsOnly: isForParentsOnly, writtenBy: by, version: 1, at: now)
        try transaction.execute(
            """
            insert into \(unescaped: table)
                (id, school_id, person_id, day, subject, body, written_by, written_by_name, written_at)
            values (\(remark.id), \(school), \(person), \(day), \(subject), \(text), \(by), \(byName), \(now))
            """)
        try remark.tell(text, version: 1, ended: false, in: transaction, outbox: outbox)
        return .written
    }
}
