import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A school's present classes and their groups, by which the items of a curriculum are tied to timetable lines.
struct CurriculumGroups: Sendable {
    let classes: [ClassRecord]
    /// The subgroups and the groups of several classes.
    let parts: [GroupRecord]
    private let byID: [UUID: GroupRecord]

    init(_ school: UUID, in tx: borrowing Transaction) throws {
        classes = try Directory.classes(ofSchool: school, in: tx)
        parts = try Directory.groups(ofSchool: school, in: tx).filter { $0.kind == .subgroup || $0.kind == .merged }
        byID = Dictionary(parts.map { ($0.id, $0) }) { $1 }
    }

    func part(_ id: UUID) -> GroupRecord? { byID[id] }

    /// Returns the subgroups into which a class is divided for a subject.
    func division(of schoolClass: UUID, for subject: String) -> [GroupRecord] {
        parts.filter { $0.kind == .subgroup && $0.classIDs.contains(schoolClass) && $0.subject == subject }
    }

    /// Returns an item with today's classes, groups and title; nil if all its classes have ended.
    ///
    /// An item keeps its groups while they exist. Otherwise they are found by the title, and a subgroup that the class lacks gets the
    /// identifier with which an accepted timetable creates it.
    func resolved(_ stored: CurriculumItem) -> CurriculumItem? {
        var item: CurriculumItem = stored
        item.classes = classes.map(\.id).filter(stored.classes.contains)
        guard let first = item.classes.first else { return nil }
        if item.groups.isEmpty || item.classes.count < stored.classes.count || !item.groups.allSatisfy({ exists($0, for: item) }) {
            item.groupTitle = title(item.groupTitle, of: first, for: item.subject)
            item.groups = groups(of: item)
        }
        let own: [GroupRecord] = item.groups.compactMap(part)
        if own.count == item.groups.count, let group = own.first, group.kind == .subgroup { item.groupTitle = group.title }
        item.classes = classes.map(\.id).filter((item.classes + own.flatMap(\.classIDs)).contains)
        return item
    }

    /// Returns the classes of one of an item's groups.
    func homes(of group: UUID, in item: CurriculumItem) -> [UUID] {
        part(group)?.classIDs.filter(item.classes.contains) ?? item.classes.filter { $0 == group || Self.newID(in: $0, item) == group }
    }

    /// Returns who learns: `7 «Б», 1 группа`; `10 «А» + 10 «Б»`.
    func learners(of item: CurriculumItem) -> String {
        let names: String = classes.filter { item.classes.contains($0.id) }.map(\.name.text).joined(separator: " + ")
        return item.groupTitle.isEmpty ? names : "\(names), \(item.groupTitle)"
    }

    private func exists(_ group: UUID, for item: CurriculumItem) -> Bool { byID[group] != nil || item.classes.contains(group) }

    private func groups(of item: CurriculumItem) -> [UUID] {
        guard !item.groupTitle.isEmpty else {
            let merged: GroupRecord? = parts.first {
                $0.kind == .merged && Set($0.classIDs) == Set(item.classes) && $0.subject == item.subject
            }
            return merged.map { [$0.id] } ?? item.classes
        }
        return item.classes.map { home in
            division(of: home, for: item.subject).first { $0.title.folded == item.groupTitle.folded }?.id ?? Self.newID(in: home, item)
        }.withoutRepeats
    }

    private static func newID(in schoolClass: UUID, _ item: CurriculumItem) -> UUID {
        NeededGroups.newID(item.groupTitle, of: schoolClass, learning: item.subject)
    }

    /// Reads «2», «2 гр.» and «группа 2» as the class's second subgroup, whatever that is called.
    private func title(_ typed: String, of schoolClass: UUID, for subject: String) -> String {
        guard let number = Self.number(ofGroup: typed) else { return typed }
        let titles: [String] = division(of: schoolClass, for: subject).map(\.title)
        if let same = titles.first(where: { Self.number(ofGroup: $0) == number }) { return same }
        let isNumbered: Bool = titles.contains { Self.number(ofGroup: $0) != nil }
        return !isNumbered && number <= titles.count ? titles[number - 1] : "\(number) группа"
    }

    private static func number(ofGroup title: String) -> Int? {
        let word: String = title.folded.filter(\.isLetter)
        guard ["", "гр", "группа", "ягруппа", "подгруппа", "пг", "group"].contains(word) else { return nil }
        return Int(title.filter(\.isNumber)).flatMap { (1...9).contains($0) ? $0 : nil }
    }
}
