import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Resolves the names in a timetable file: by the meaning that the school has saved (TI-2), else by an unambiguous
/// match.
struct NameIndex: Sendable {
    enum Kind: String, Sendable, CaseIterable {
        case schoolClass = "class"
        case teacher, subject, group
    }

    struct Name: Sendable, Hashable {
        let kind: Kind
        let text: String
    }

    /// The saved meanings: an identifier or a subject; empty for a name that is left out.
    private(set) var said: [Name: String]
    let classes: [ClassRecord]
    let staff: [PersonRecord]
    /// The subjects that the school's timetable already has.
    let subjects: Set<String>
    private let people: [String: Set<UUID>]
    /// The staff's numbers in the school's lists.
    private let numbers: [UUID: String]

    /// - Parameter others: queries of the same page, which are sent with its own.
    init(_ school: UUID, prefetching others: [SQL] = [], in transaction: borrowing Transaction) throws {
        let query: SQL = """
            select kind, name, meaning from timetable_name where school_id = \(school)
            union all select distinct 'taught', subject, '' from timetable_line where school_id = \(school)
            """
        // Whoever matches names reads the timetable next.
        try transaction.prefetch([query, TimetableSnapshot.stampQuery(of: [school])] + others)
        let rows = try transaction.rows(query, as: String.self, String.self, String.self)
        let classes = try Directory.classes(ofSchool: school, in: transaction)
        let staff = try Directory.staff(ofSchool: school, roles: StudyGroups.teacherRoles.union([.classTeacher]), in: transaction)
        (self.classes, self.staff) = (classes, staff)
        let all = rows.compactMap { kind, name, meaning in Kind(rawValue: kind).map { (Name(kind: $0, text: name), meaning) } }
        // A class that has ended since, or a teacher who has left, is asked for anew.
        said = Dictionary(all.filter { name, meaning in Self.can(name, mean: meaning, classes, staff) }, uniquingKeysWith: { $1 })
        subjects = Set(rows.compactMap { kind, name, _ in kind == "taught" ? name : nil })
        let numbers = try Directory.numbers(of: staff.map(\.id), at: school, in: transaction)
        var people: [String: Set<UUID>] = [:]
        for person in staff {
            let name = person.name
            let letters = [name.given, name.patronymic].compactMap { $0?.first.map(String.init) }.joined()
            let surnameLast: [String] = [letters, name.given, name.short].map { $0 + name.surname }
            let numbered: [String] = numbers[person.id].map { [$0, "\(name.full) \($0)"] } ?? [""]
            for text in [name.full, name.listed, name.surname, name.surname + letters] + numbered + surnameLast {
                people[Self.plain(text), default: []].insert(person.id)
            }
        }
        self.people = people
        self.numbers = numbers
    }

    /// Whether `meaning` is valid for a name: a class or a teacher must belong to the school.
    func can(_ name: Name, mean meaning: String) -> Bool { Self.can(name, mean: meaning, classes, staff) }

    private static func can(_ name: Name, mean meaning: String, _ classes: [ClassRecord], _ staff: [PersonRecord]) -> Bool {
        let id = UUID(uuidString: meaning)
        return switch name.kind {
        case .schoolClass: meaning.isEmpty || classes.contains { $0.id == id }
        case .teacher: meaning.isEmpty || staff.contains { $0.id == id }
        case .subject, .group: true
        }
    }

    /// Normalizes a name for comparison, so that `Иванова А. П.` equals `иванова ап`.
    private static func plain(_ text: String) -> String { text.foldedWords.joined() }

    enum Found<Value: Sendable & Equatable>: Sendable, Equatable {
        case one(Value)
        /// The name has no saved meaning and no unambiguous match.
        case unknown
        /// The user has chosen to leave the name out.
        case nobody
    }

    private func found<Value: Sendable & Equatable>(_ name: Name, _ read: (String) -> Value?, else guess: () -> Value?) -> Found<Value> {
        if let meaning = said[name] {
            if meaning.isEmpty { return .nobody }
            if let value = read(meaning) { return .one(value) }
        }
        return guess().map(Found.one) ?? .unknown
    }

    func schoolClass(_ text: String) -> Found<UUID> {
        found(Name(kind: .schoolClass, text: text)) {
            UUID(uuidString: $0)
        } else: {
            // A Latin `7b` may be the second class, 7Б, or look like 7В: somebody has to say.
            ClassName(text.contains("b") ? "" : text).flatMap { name in classes.first { $0.name == name }?.id }
        }
    }

    func teacher(_ text: String) -> Found<UUID> {
        found(Name(kind: .teacher, text: text)) {
            UUID(uuidString: $0)
        } else: {
            people[Self.plain(text)].flatMap { $0.count == 1 ? $0.first : nil }
        }
    }

    /// Returns the shortest usual spelling that ``teacher(_:)`` resolves to a teacher; the full name if none does.
    func spelling(ofTeacher id: UUID, _ name: PersonName) -> String {
        let spellings: [String?] = [PlacedLessons.surnameFirst(name), name.full, numbers[id].map { "\(name.full) (\($0))" }]
        return spellings.compactMap(\.self).first { teacher($0) == .one(id) } ?? name.full
    }

    /// A known subject, whatever its case. A school without subjects accepts any.
    func subject(_ text: String) -> Found<String> {
        found(Name(kind: .subject, text: text)) {
            $0
        } else: {
            subjects.isEmpty || subjects.contains(text) ? text : subjects.first { $0.lowercased() == text.lowercased() }
        }
    }

    /// Saves the meanings of names. An empty meaning leaves the name out.
    static func say(_ names: [Name: String], school: UUID, in transaction: borrowing Transaction) throws {
        for (name, meaning) in names.sorted(by: { ($0.key.kind.rawValue, $0.key.text) < ($1.key.kind.rawValue, $1.key.text) }) {
            try transaction.execute(
                """
                insert into timetable_name (school_id, kind, name, meaning) values (\(school), \(name.kind.rawValue), \(name.text), \(meaning))
                on conflict (school_id, kind, name) do update set meaning = excluded.meaning
                """)
        }
    }
}
