import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The pupils of a school who are in no subgroup of a subject that their class has in its timetable (LS-3).
package struct UnplacedPupils: Sendable {
    /// One subject for which a class is divided.
    package struct Division: Sendable {
        package let classID: UUID
        /// In the summer before a scheduled change of year, the class that its pupils will be in.
        package let className: ClassName?
        package let subject: String
        /// The subgroups that have lessons, by title.
        package let groups: [GroupRecord]
        /// The class's pupils who are in none of them and are free for one, by surname.
        package let pupils: [ChildRecord]
        /// Whether nobody of the class is in any of them, as after a timetable has made them.
        package let isEmpty: Bool

        package var isCompulsory: Bool { CompulsorySubject.isCompulsory(subject, subgroups: groups.count) }
    }

    /// The divisions that have such pupils, electives among them, by class and subject.
    package let divisions: [Division]
    private let hours: SubgroupHours
    /// The present and coming subgroups of each pupil.
    private let own: [UUID: Set<UUID>]
    private let memberships: [GroupPeople.Learner]
    private let yearBegins: Day

    /// - Parameter only: the one pupil to look at; nil for all.
    package init(_ timetable: SchoolTimetable, only: UUID? = nil, today: Day, in tx: borrowing Transaction) throws {
        yearBegins = timetable.calendar.firstDay(ofYearWith: today)
        let day: Day = max(today, yearBegins)
        let hours = SubgroupHours(timetable, from: day)
        let groups: [GroupRecord] = try Directory.groups(hours.groups, in: tx).values
            .filter { $0.kind == .subgroup }.sorted { ($0.title, $0.id) < ($1.title, $1.id) }
        memberships = try GroupPeople.learners(of: groups.map(\.id), in: tx)
        let pupils: [ChildRecord] = try groups.isEmpty ? [] : Directory.pupils(ofSchool: timetable.school, in: tx)
        let isAhead: Bool = timetable.calendar.scheduledTurn.map { $0.day <= day } ?? false
        let coming: ComingClasses? = try isAhead ? Directory.comingYear(at: timetable.school, in: tx) : nil
        let classes: [ClassRecord] = try coming.map { try Directory.classes($0.classIDs, in: tx) } ?? []
        var own: [UUID: Set<UUID>] = [:]
        let homes: [UUID: [UUID]] = Dictionary(groups.map { ($0.id, $0.classIDs) }) { $1 }
        for stay in memberships where day <= (stay.until ?? day) {
            // The places in his present class end with the change.
            if let coming, coming.classID(of: stay.personID).flatMap({ homes[stay.groupID]?.contains($0) }) != true {
                continue
            }
            own[stay.personID, default: []].insert(stay.groupID)
        }
        var divisions: [Division] = []
        let byClass: [UUID?: [ChildRecord]] = Dictionary(grouping: pupils) { pupil in
            coming == nil ? pupil.classID : coming?.classID(of: pupil.id)
        }
        for (home, classmates) in byClass {
            guard let home else { continue }
            let name: ClassName? = classes.first { $0.id == home }?.name ?? classmates.first?.className
            let dividing: [GroupRecord] = groups.filter { $0.classIDs.contains(home) }
            for (subject, groups) in Dictionary(grouping: dividing, by: { $0.subject ?? "" }) {
                let ids: [UUID] = groups.map(\.id)
                let outside: [ChildRecord] = classmates.filter {
                    (own[$0.id]?.isDisjoint(with: ids) ?? true) && !timetable.curricula.exempts($0.id, from: subject, on: day)
                }
                let free: [ChildRecord] = outside.filter { pupil in
                    (only ?? pupil.id) == pupil.id
                        && ids.contains { hours.isFree(for: $0, beside: own[pupil.id] ?? []) }
                }
                guard !free.isEmpty else { continue }
                divisions.append(
                    Division(
                        classID: home, className: name, subject: subject, groups: groups, pupils: Self.sorted(free),
                        isEmpty: outside.count == classmates.count))
            }
        }
        self.hours = hours
        self.own = own
        self.divisions = divisions.sorted(by: Self.precedes)
    }

    private static func sorted(_ pupils: [ChildRecord]) -> [ChildRecord] {
        pupils.sorted { (NameOrder($0.name), $0.accountNumber) < (NameOrder($1.name), $1.accountNumber) }
    }

    private static func precedes(_ one: Division, _ other: Division) -> Bool {
        guard one.classID != other.classID else { return one.subject < other.subject }
        guard let first = one.className, let second = other.className, first != second else {
            return one.classID < other.classID
        }
        return first < second
    }

    /// The divisions in which somebody lacks a subject; electives are left out.
    package var lacking: [Division] { divisions.filter(\.isCompulsory) }

    /// How many pupils lack a subject.
    package var count: Int { Set(lacking.flatMap { $0.pupils.map(\.id) }).count }

    /// How many pupils a subgroup has.
    package func size(of group: UUID) -> Int { own.values.count { $0.contains(group) } }

    /// The address of the page on which they are placed.
    package static func address(_ school: UUID, pupil: UUID? = nil, isSaved: Bool = false) -> String {
        Routes.address(
            "/journal/schools/{school}/placement", school, query: ["pupil": pupil, "saved": isSaved ? 1 : nil])
    }

    /// Fills the compulsory divisions that are empty: in equal parts by surname, or by gender where the titles say so.
    ///
    /// A pupil whose group would meet at the hour of another of his gets the next one.
    package func dealEvenly(in tx: borrowing Transaction) throws {
        var own: [UUID: Set<UUID>] = own
        var places: [(pupil: UUID, group: UUID)] = []
        for division in lacking where division.isEmpty {
            let groups: [GroupRecord] = division.groups
            let isByGender: Bool = Set(groups.map(\.title).compactMap(Self.gender)).count == 2
            for (index, pupil) in division.pupils.enumerated() {
                let first: Int = index * groups.count / division.pupils.count
                let chosen: GroupRecord? = (groups[first...] + groups[..<first]).first { group in
                    (!isByGender || pupil.gender != nil && Self.gender(of: group.title) == pupil.gender)
                        && hours.isFree(for: group.id, beside: own[pupil.id] ?? [])
                }
                guard let chosen else { continue }
                own[pupil.id, default: []].insert(chosen.id)
                places.append((pupil.id, chosen.id))
            }
        }
        try place(places, in: tx)
    }

    /// Returns whom a subgroup is for, if its title says so.
    static func gender(of title: String) -> Gender? {
        let words: [String] = title.foldedWords
        if words.contains(where: { $0.hasPrefix("мальч") || $0.hasPrefix("юнош") || $0 == "boys" }) { return .male }
        return words.contains { $0.hasPrefix("девоч") || $0.hasPrefix("девуш") || $0 == "girls" } ? .female : nil
    }

    /// Puts pupils into subgroups, from the first day on which they had none this year.
    ///
    /// It moves nobody: a pupil who has a group in the subject, and a group that is not of his class, are skipped.
    package func place(_ places: [(pupil: UUID, group: UUID)], in tx: borrowing Transaction) throws {
        let moves: [UUID: Day] = try Directory.lastMoves(of: Set(places.map(\.pupil)).sorted(), in: tx)
        let earlier: [UUID: [GroupPeople.Learner]] = Dictionary(grouping: memberships, by: \.personID)
        let wanted: [UUID: Set<UUID>] = Dictionary(grouping: places, by: \.pupil).mapValues { Set($0.map(\.group)) }
        var changed: Set<UUID> = []
        for division in divisions {
            let ids: [UUID] = division.groups.map(\.id)
            for pupil in division.pupils.map(\.id) {
                guard let group = ids.first(where: { wanted[pupil]?.contains($0) == true }) else { continue }
                let left: Day? = earlier[pupil]?.filter { ids.contains($0.groupID) }.compactMap(\.until).max()
                let from: Day = max(yearBegins, moves[pupil] ?? yearBegins, left.map { $0 + 1 } ?? yearBegins)
                if try GroupPeople.join(pupil, group, from: from, in: tx) { changed.insert(group) }
            }
        }
        try GroupStates.changed(changed, in: tx)
    }
}
