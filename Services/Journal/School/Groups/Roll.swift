import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Everybody who ever learned in a class or a part of it, with his days there.
/// Lessons, registers and reports list pupils by it.
package struct Roll: Sendable {
    private typealias Stay = GroupPeople.Learner

    /// Each pupil's periods of membership, oldest first.
    private let stays: [UUID: [Stay]]
    /// The stays in the classes that have a last day.
    private let ended: [ClassStay]

    /// An estimate of the memory that it takes.
    var bytes: Int { stays.heapBytes(with: \.heapBytes) + ended.heapBytes }

    /// The roll of a whole class.
    package init(ofClass id: UUID, in transaction: borrowing Transaction) throws {
        self.init(try Directory.stays(inClasses: [id], in: transaction), members: nil)
    }

    /// The roll of a group. Nobody is in a part of some classes while he is in none of those classes.
    ///
    /// - Parameter includingComing: whether orders for later days count; such a roll is no ground for a right.
    init(of group: GroupRecord, today: Day, includingComing: Bool = false, in transaction: borrowing Transaction) throws {
        guard group.kind.takesWholeClasses || group.kind == .subgroup else {
            let members: [GroupPeople.Learner] =
                try includingComing
                ? GroupPeople.attendees(of: [group.id], in: transaction) : GroupPeople.learners(of: [group.id], in: transaction)
            self.init(members, ended: [])
            return
        }
        self.init(
            try Directory.stays(inClasses: group.classIDs, includingComing: includingComing, in: transaction),
            members: group.kind.takesWholeClasses ? nil : try Self.memberships([group.id], today: today, in: transaction))
    }

    /// The roll of a group with a journal of its own, which may be closed.
    init(ofClub id: UUID, in transaction: borrowing Transaction) throws {
        self.init(try GroupPeople.learners(of: [id], in: transaction), ended: [])
    }

    /// The roll of a group, built from data that is already read.
    ///
    /// - Parameters:
    ///   - inClasses: the stays in the group's classes.
    ///   - members: the group's ``memberships(_:today:in:)``; nil if it consists of whole classes.
    init(_ inClasses: [ClassStay], members: [GroupPeople.Learner]?) {
        let ended: [ClassStay] = inClasses.filter { $0.until != nil }
        guard let members else {
            self.init(inClasses.map { Stay(groupID: $0.classID, personID: $0.personID, from: $0.from, until: $0.until) }, ended: ended)
            return
        }
        let byPupil = Dictionary(grouping: inClasses, by: \.personID)
        self.init(
            members.flatMap { member in
                (byPupil[member.personID] ?? []).map { stay in
                    Stay(
                        groupID: member.groupID, personID: member.personID, from: [member.from, stay.from].compactMap(\.self).max(),
                        until: [member.until, stay.until].compactMap(\.self).min())
                }
            }, ended: ended)
    }

    /// Drops empty stays and joins those that follow each other without a gap.
    private init(_ all: [Stay], ended: [ClassStay]) {
        self.ended = ended
        let real = all.filter { stay in stay.until.map { stay.isThere(on: $0) } ?? true }
        stays = Dictionary(grouping: real, by: \.personID).mapValues { own in
            let ordered = own.sorted { one, other in one.until.map { $0 < (other.until ?? $0 + 1) } ?? false }
            return ordered.reduce(into: []) { joined, stay in
                guard let last = joined.last, let until = last.until, stay.from == until + 1 else { return joined.append(stay) }
                joined[joined.count - 1] = Stay(groupID: stay.groupID, personID: stay.personID, from: last.from, until: stay.until)
            }
        }
    }

    /// Returns the groups' memberships, without a start date for a pupil's first group in a subject.
    /// Schools place pupils after lessons have begun, so that group also has his earlier lessons.
    static func memberships(_ groups: [UUID], today: Day, in transaction: borrowing Transaction) throws -> [GroupPeople.Learner] {
        guard !groups.isEmpty else { return [] }
        return try transaction.records(
            """
            select m.group_id, m.person_id, m.until_on, case when m.from_on > \(today) or exists (
                select from study_group_member e join study_group g on g.id = e.group_id
                where e.person_id = m.person_id and e.until_on < m.from_on and g.subject = own.subject
                    and g.class_ids && own.class_ids offset 0) then m.from_on end as from_on
            from study_group own join study_group_member m on m.group_id = own.id
            where own.id = any(\(groups)) and m.group_id = any(\(groups))
            """, as: Stay.self)
    }

    /// Returns the pupils who were members on at least one day from `first` to `last`.
    package func pupils(from first: Day, to last: Day) -> Set<UUID> {
        Set(stays.filter { $0.value.contains { ($0.from ?? last) <= last && first <= ($0.until ?? first) } }.keys)
    }

    /// Returns the pupils who began a day here, from which an order puts them in another class of the school.
    ///
    /// - Returns: their former classes, by day and pupil.
    func moveDays(in transaction: borrowing Transaction) throws -> [Day: [UUID: UUID]] {
        let left: [ClassStay] = ended.filter { stays[$0.personID] != nil }
        var found: [Day: [UUID: UUID]] = [:]
        for places in try Directory.moves(of: left.map(\.personID), during: DayRange(from: nil, until: nil), in: transaction) {
            let pupil: UUID = places.pupilID
            guard let former = places.classChange?.former.classID, left.contains(where: { $0.personID == pupil && $0.classID == former }),
                stays[pupil]?.contains(where: { $0.isThere(on: places.day - 1) }) == true
            else { continue }
            found[places.day, default: [:]][pupil] = former
        }
        return found
    }

    /// A pupil's last day; nil while he stays, and for somebody who is not on the roll.
    package func lastDay(of pupil: UUID) -> Day? { stays[pupil]?.last?.until }

    /// Whether a pupil had left for good before a day, or never was here.
    /// What he did from then on is not shown to those who teach here.
    func hasGone(_ pupil: UUID, by day: Day) -> Bool { lastDay(of: pupil).map { $0 < day } ?? (stays[pupil] == nil) }

    /// Returns a note on a pupil's leaving, such as `выбыл 26.12`; nil for a pupil who is still there.
    package func departure(of pupil: ChildRecord, _ visit: Visit) -> String? {
        guard stays[pupil.id] != nil else { return visit.tr("does not learn here") }
        return lastDay(of: pupil.id).flatMap { words(about: pupil, from: $0 + 1, to: min($0 + 1, visit.today), tellsMoves: true, visit) }
    }

    /// Returns a pupil's arrivals and departures between two days, as in `прибыл 12.11, выбыл 26.12`; nil for none.
    /// An arrival on `first` itself is left out.
    ///
    /// - Parameter tellsMoves: whether a pupil who is still at the school is said to have left only the class.
    func words(about pupil: ChildRecord, from first: Day, to last: Day, tellsMoves: Bool = false, _ visit: Visit) -> String? {
        let isGirl = pupil.gender == .female
        var words: [String] = []
        for stay in stays[pupil.id] ?? [] {
            if let day = stay.from, first < day, day <= last {
                words.append(isGirl ? visit.tr("she came on %@", day.short) : visit.tr("he came on %@", day.short))
            }
            if let day = stay.until.map({ $0 + 1 }), first <= day, day <= last {
                let left: ClassStay? = ended.first { $0.personID == pupil.id && $0.until == stay.until }
                if tellsMoves, !pupil.hasLeft, left?.schoolID == pupil.schoolID {
                    words.append(isGirl ? visit.tr("she left the class on %@", day.short) : visit.tr("he left the class on %@", day.short))
                } else {
                    words.append(isGirl ? visit.tr("she left on %@", day.short) : visit.tr("he left on %@", day.short))
                }
            }
        }
        return words.isEmpty ? nil : words.joined(separator: ", ")
    }
}
