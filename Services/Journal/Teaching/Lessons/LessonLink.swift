import Foundation
import Kernel
import Postgres

/// The address at which pupils join a remote lesson (HM-6).
///
/// It is stored apart from the lesson's row, because that row says that the lesson was recorded.
struct LessonLink: Sendable, Equatable {
    /// The subject for which it was entered; a lesson that has got another subject since has no link.
    let subject: String
    let address: String

    static let maximumLength: Int = 1_000

    /// Whether a text is an https address. A host with `@` is refused, since what precedes it could pose as another site.
    static func isValid(_ text: String) -> Bool {
        let scheme: String = "https://"
        let isPlain: Bool = text.unicodeScalars.allSatisfy { sign in
            !sign.properties.isWhitespace && ![.control, .format].contains(sign.properties.generalCategory)
                && !"<>\"\\".unicodeScalars.contains(sign)
        }
        guard isPlain, text.prefix(scheme.count).lowercased() == scheme else { return false }
        let site: Substring = text.dropFirst(scheme.count).prefix { !"/?#".contains($0) }
        let labels: [Substring] = site.prefix { $0 != ":" }.split(separator: ".", omittingEmptySubsequences: false)
        return !site.unicodeScalars.contains("@") && labels.count > 1 && labels.allSatisfy { !$0.isEmpty }
    }

    /// Returns the links of some lessons, by lesson.
    static func of(_ lessons: [UUID], in transaction: borrowing Transaction) throws -> [UUID: LessonLink] {
        guard !lessons.isEmpty else { return [:] }
        let rows: [(UUID, String, String)] = try transaction.rows(
            "select lesson_id, subject, address from lesson_link where lesson_id = any(\(lessons))",
            as: UUID.self, String.self, String.self)
        return Dictionary(uniqueKeysWithValues: rows.map { ($0.0, LessonLink(subject: $0.1, address: $0.2)) })
    }

    func address(for slot: SchoolTimetable.Slot) -> String? { slot.subject == subject ? address : nil }

    func save(for lesson: UUID, at school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into lesson_link (lesson_id, school_id, subject, address) values (\(lesson), \(school), \(subject), \(address))
            on conflict (lesson_id) do update set subject = excluded.subject, address = excluded.address
            """)
    }

    static func remove(from lesson: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute("delete from lesson_link where lesson_id = \(lesson)")
    }
}
