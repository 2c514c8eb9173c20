import Foundation
import Kernel
import Postgres
import Tables

/// The weekly hours of one subject for a class, a subgroup or several classes that learn it together (TT-2).
///
/// Teachers who share the hours of a subject have an item each.
struct CurriculumItem: Sendable, Hashable, Codable {
    /// What no two items of a curriculum have in common.
    struct Key: Hashable {
        let groups: Set<UUID>
        let subject: String
        let teachers: Set<UUID>
        let block: String
    }

    static let maximumHours: Int = 20
    /// The maximum number of items of one class.
    static let maximumCount: Int = 120

    var id: UUID = .v7()
    var classes: [UUID]
    var subject: String
    /// The subgroup's title; empty for whole classes.
    var groupTitle: String = ""
    /// The groups of its timetable lines: one, or one for each class if the classes have no group in common.
    var groups: [UUID] = []
    /// The number of lessons in two weeks.
    var halfHours: Int
    var teachers: [UUID] = []
    /// The rooms of which a lesson takes one.
    var rooms: [String] = []
    /// How many times a week two lessons follow each other.
    var doubles: Int = 0
    /// A name that the items which are held at the same hours share; empty for none.
    var block: String = ""

    var key: Key { Key(groups: Set(groups), subject: subject, teachers: Set(teachers), block: block.folded) }

    var maximumDoubles: Int { halfHours / 4 }

    /// Reads weekly hours as «3», «0,5», «4+1» or «2.50 ч», and returns them doubled; nil unless they are whole or half hours.
    static func halfHours(_ text: String) -> Int? {
        let text: String = NumberSpelling.quantity(text)
        let terms: [Substring] = text.split(separator: "+", maxSplits: 9, omittingEmptySubsequences: false)
        if terms.count > 1 {
            let each: [Int] = terms.compactMap { $0.contains("+") ? nil : halfHours($0.trimmingCharacters(in: .whitespaces)) }
            let sum: Int = each.reduce(0, +)
            return each.count == terms.count && sum <= maximumHours * 2 ? sum : nil
        }
        let figure: Substring = text.prefix { $0.isASCII && $0.isNumber || $0 == "," || $0 == "." }
        let unit: String = text.dropFirst(figure.count).foldedWords.joined()
        guard ["", "ч", "час", "часа", "часов", "h"].contains(unit), let hours = Double(figure.replacing(",", with: ".")),
            hours <= Double(maximumHours)
        else { return nil }
        return Int(exactly: hours * 2)
    }

    /// Returns the lessons that a pupil can have in two weeks among some items of his class. Subgroups that learn side by side count once.
    static func halfHours(ofPupilIn items: [CurriculumItem]) -> Int {
        let divisions: [[String]: [CurriculumItem]] = Dictionary(grouping: items) {
            $0.groupTitle.isEmpty ? [] : $0.block.isEmpty ? [$0.subject] : ["", $0.block.folded]
        }
        return divisions.reduce(0) { sum, division in
            let byGroup: [[UUID]: Int] = Dictionary(division.value.map { (division.key.isEmpty ? [] : $0.groups, $0.halfHours) }) {
                $0 + $1
            }
            return sum + (byGroup.values.max() ?? 0)
        }
    }

    /// Writes weekly hours as ``halfHours(_:)`` reads them.
    static func text(_ halfHours: Int) -> String { "\(halfHours / 2)" + (halfHours.isMultiple(of: 2) ? "" : ",5") }

    /// Splits a list of rooms or teachers at commas and semicolons.
    static func names(in text: String) -> [String] {
        text.split { $0 == "," || $0 == ";" }.map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty }.withoutRepeats
    }
}

extension CurriculumItem: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], classes: row["class_ids"], subject: row["subject"], groupTitle: row["group_title"], groups: row["group_ids"],
            halfHours: row["half_hours"], teachers: row["teacher_ids"], rooms: row["rooms"], doubles: row["doubles"], block: row["block"])
    }
}
