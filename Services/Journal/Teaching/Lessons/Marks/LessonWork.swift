import Foundation
import Kernel
import Postgres
import Web

/// A graded assignment in a lesson, such as «Контрольная № 2», with its weight (MK-1, MK-5).
package struct LessonWork: Sendable, Equatable {
    /// The work's title; only the first work may have none, which means an answer in class.
    var title: String?
    /// The weight in tenths; 0 for what is shown and never counts.
    var tenths = 10

    package init(title: String? = nil, tenths: Int = 10) {
        self.title = title
        self.tenths = tenths
    }

    /// The place of the work that every lesson has.
    package static let first = 1
    package static let places = 1...6

    var kind: WorkKind? { title.flatMap { WorkKind(of: $0) } }

    /// Whether a title says more than that the pupil answered in the lesson.
    /// Only such a title, or a comment, gives a mark its red corner.
    static func isTelling(_ title: String?) -> Bool {
        title.map { !["ответ", "ответ на уроке", "устный ответ", "работа на уроке", "классная работа"].contains($0.lowercased()) } ?? false
    }

    /// The weight rounded to a whole number, as events carry it; 0 only for a work that never counts.
    var weight: Int { tenths == 0 ? 0 : max(1, (tenths + 5) / 10) }

    /// The two stored columns: a whole weight of at least 1, and tenths where the weight is 0 or a fraction.
    var kept: (weight: Int, tenths: Int?) { (max(1, weight), tenths > 0 && tenths % 10 == 0 ? nil : tenths) }

    /// The weight as it is typed: `3`, `1,5`.
    package var weightText: String { Language.russian.text(tenths: tenths) }

    /// A typed weight from 0 to 10 in steps of 0.1.
    static func tenths(_ text: String) -> Int? {
        let parts = text.trimmingCharacters(in: .whitespaces).replacing(",", with: ".").split(
            separator: ".", omittingEmptySubsequences: false)
        guard (1...2).contains(parts.count), let whole = Int(parts[0]), (0...10).contains(whole), !parts[0].hasPrefix("-") else {
            return nil
        }
        guard parts.count == 2 else { return whole * 10 }
        guard parts[1].count == 1, let tenth = Int(parts[1]), whole * 10 + tenth <= 100 else { return nil }
        return whole * 10 + tenth
    }
}

extension LessonWork {
    /// The SQL join that adds a mark's `further_work` row, for a query that has `mark` and `lesson`.
    package static let joined: SQL = """
        left join lateral (
            select title, tenths from further_work where mark.place > 1 and lesson_id = mark.lesson_id and place = mark.place offset 0
        ) further_work on true
        """
    package static let joinedTitle: SQL = "case when mark.place = 1 then lesson.work else further_work.title end"
    package static let joinedTenths: SQL = "coalesce(further_work.tenths, lesson.tenths, lesson.weight * 10)"

    /// The works of lessons that are written down, by lesson and place.
    static func all(of lessons: [UUID], in transaction: borrowing Transaction) throws -> [UUID: [Int: LessonWork]] {
        var works = try further(of: lessons, in: transaction)
        for (lesson, title, tenths) in try transaction.rows(
            "select id, work, coalesce(tenths, weight * 10) from lesson where id = any(\(lessons))", as: UUID.self, String?.self, Int.self)
        {
            works[lesson, default: [:]][first] = LessonWork(title: title, tenths: tenths)
        }
        return works
    }

    /// Returns the lessons' works other than the first, by lesson and position.
    static func further(of lessons: [UUID], in transaction: borrowing Transaction) throws -> [UUID: [Int: LessonWork]] {
        guard !lessons.isEmpty else { return [:] }
        var works: [UUID: [Int: LessonWork]] = [:]
        for (lesson, place, title, tenths) in try transaction.rows(
            "select lesson_id, place, title, tenths from further_work where lesson_id = any(\(lessons))", as: UUID.self, Int.self,
            String.self, Int.self)
        {
            works[lesson, default: [:]][place] = LessonWork(title: title, tenths: tenths)
        }
        return works
    }
}

/// The kind of a graded work, derived from its title. The raw value is the letter shown above the work's column.
package enum WorkKind: String, CaseIterable, Sendable {
    case control = "К"
    case independent = "С"
    case laboratory = "Л"
    case practical = "А"
    case sample = "В"
    case dictation = "Н"
    case retelling = "И"
    case essay = "Ч"
    case paper = "Р"
    case project = "П"
    case credit = "З"
    case test = "Т"
    case answer = "О"
    case homework = "Д"
    /// A trial exam, by which a family sees whether the pupil is ready for the final examination (JR-19).
    case trial = "Э"

    package var title: String {
        switch self {
        case .control: "Контрольная работа"
        case .independent: "Самостоятельная работа"
        case .laboratory: "Лабораторная работа"
        case .practical: "Практическая работа"
        case .sample: "Срезовая работа"
        case .dictation: "Диктант"
        case .retelling: "Изложение"
        case .essay: "Сочинение"
        case .paper: "Реферат"
        case .project: "Проект"
        case .credit: "Зачёт"
        case .test: "Тест"
        case .answer: "Ответ на уроке"
        case .homework: "Домашняя работа"
        case .trial: "Пробный экзамен"
        }
    }

    /// The default weight of a work of this kind, in tenths.
    package var tenths: Int {
        switch self {
        case .control, .sample, .trial: 30
        case .answer, .homework, .paper: 10
        default: 20
        }
    }

    /// The prefixes by which a title is matched to a kind, since teachers write «Контрольная № 2» or «к/р».
    private static let beginnings: [(text: String, kind: WorkKind)] =
        allCases.map { (String($0.title.lowercased().prefix(6)), $0) }
        + [
            ("к/р", .control), ("с/р", .independent), ("провер", .independent), ("д/з", .homework), ("зачет", .credit), ("егэ", .trial),
            ("огэ", .trial), ("трениро", .trial),
        ]

    /// Derives the kind from the beginning of a work's title; nil if no kind matches.
    package init?(of title: String) {
        let name = title.lowercased()
        guard let found = Self.beginnings.first(where: { name.hasPrefix($0.text) }) else { return nil }
        self = found.kind
    }
}
