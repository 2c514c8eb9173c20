import Directory
import Foundation
import Kernel
import Postgres

/// What one family has booked on a day and what it still can, over all the evenings that invite its children.
struct FamilyEvening: Sendable {
    /// A teacher whom the family can ask for.
    struct Option: Sendable {
        let pair: MeetingPair
        let evening: Evening
        let teaching: EveningTeachers.Teaching
        let offer: EveningOffer
    }

    /// The children who are invited.
    let children: [ChildRecord]
    let evenings: [Evening]
    let options: [Option]
    let offers: EveningOffers
    /// What is booked or held about these children, except at an evening that no longer invites the child.
    let meetings: [EveningMeeting]
    let planner: MeetingPlanner
    /// The same with their siblings', to whose meetings one of their parents goes as well.
    private let ofSiblings: [EveningMeeting]
    /// The parent in whose name meetings are booked; nil for an old place on a waiting list.
    private let parent: UUID?
    /// Everything that takes up these teachers, also as parents, and that parent as a teacher.
    private let taken: [EveningMeeting]

    /// - Parameter all: evenings of one day, at least one. A child whom several invite books at the first that is open.
    init(of family: [ChildRecord], at all: [Evening], for parent: UUID?, now: Date, in tx: borrowing Transaction) throws {
        let evenings: [Evening] = all.filter { !$0.isCancelled && family.contains(where: $0.invites) }
        let children: [ChildRecord] = family.filter { child in evenings.contains { $0.invites(child) } }
        let ids: [UUID] = children.map(\.id)
        let teachers = try EveningTeachers(of: children, on: all[0].day, in: tx)
        let offers = try EveningOffers(at: evenings.map(\.id), in: tx)
        let siblings: [UUID] = try ids + Self.siblings(of: ids, in: tx)
        taken = try EveningMeeting.standing(
            with: teachers.all.union([parent].compactMap(\.self)).sorted(), orAbout: siblings, orBookedBy: teachers.all.sorted(),
            onDayOf: all[0], at: now, in: tx)
        ofSiblings = taken.filter { siblings.contains($0.pair.child) }
        meetings = ofSiblings.filter { ids.contains($0.pair.child) && $0.suspension != .pupil }
        let walk: Int = (evenings.map(\.walkMinutes) + ofSiblings.map(\.walkMinutes)).max() ?? 0
        planner = MeetingPlanner(walk: TimeInterval(walk * 60))
        options = children.flatMap { child -> [Option] in
            let own: [Evening] = evenings.filter { $0.invites(child) }
            let evening: Evening = own.first { $0.takesBookings(at: now) } ?? own[0]
            return (teachers.ofPupil[child.id] ?? [:]).map { teacher, teaching in
                Option(
                    pair: MeetingPair(child: child.id, teacher: teacher), evening: evening, teaching: teaching,
                    offer: offers.of(teacher, at: evening.id))
            }
        }
        self.children = children
        self.evenings = evenings
        self.offers = offers
        self.parent = parent
    }

    func option(_ pair: MeetingPair) -> Option? { options.first { $0.pair == pair } }

    /// Whether the teacher is the booking parent herself, whom only the child's other parent can book.
    func isWithOneself(_ pair: MeetingPair) -> Bool { pair.teacher == parent }

    func meeting(_ pair: MeetingPair) -> EveningMeeting? { meetings.first { $0.pair == pair } }

    func evening(_ id: UUID) -> Evening? { evenings.first { $0.id == id } }

    /// How many more meetings the family may have at an evening; what is only held does not count.
    func allowance(at evening: Evening) -> Int {
        let own: [UUID] = meetings.filter { $0.heldUntil != nil }.map(\.id)
        return evening.meetingsPerFamily - ofSiblings.count { $0.eveningID == evening.id && !own.contains($0.id) }
    }

    /// Whether the family has all the meetings of an evening that it may, with those that are held.
    func isAtLimit(of evening: Evening) -> Bool {
        ofSiblings.count { $0.eveningID == evening.id } >= evening.meetingsPerFamily
    }

    /// Returns the slots after a moment that the teacher has free and that fit the other meetings of the family and its parent.
    func slots(for pair: MeetingPair, at evening: Evening, after moment: Date) -> [Range<Date>] {
        let offer: EveningOffer = offers.of(pair.teacher, at: evening.id)
        let own: UUID? = meeting(pair)?.id
        let busy: [EveningMeeting] = taken.filter { $0.pair.teacher == pair.teacher && $0.id != own }
        let others: [EveningMeeting] = ofSiblings.filter { $0.id != own }
        let roles: TeacherAsParent = roles(besides: pair, at: evening)
        return evening.slots.filter { slot in
            slot.lowerBound > moment && offer.offers(slot) && !busy.contains { $0.slot.overlaps(slot) }
                && roles.allows(slot, for: parent, with: pair.teacher)
                && others.allSatisfy {
                    planner.allows(slot, with: pair.teacher, beside: $0.slot, with: $0.pair.teacher)
                }
        }
    }

    /// Whether the parent cannot meet a teacher in a slot because she receives a family herself.
    func isReceiving(near slot: Range<Date>, for pair: MeetingPair, at evening: Evening) -> Bool {
        roles(besides: pair, at: evening).receives(parent, near: slot, with: pair.teacher)
    }

    /// Whether the parent's own meetings as a teacher take some slot from the family's choice.
    var isParentReceiving: Bool {
        guard taken.contains(where: { $0.pair.teacher == parent }) else { return false }
        return options.contains { option in option.evening.slots.contains { isReceiving(near: $0, for: option.pair, at: option.evening) } }
    }

    private func roles(besides pair: MeetingPair, at evening: Evening) -> TeacherAsParent {
        let own: UUID? = meeting(pair)?.id
        let related: [EveningMeeting] = taken.filter { $0.id != own && ($0.pair.teacher == parent || $0.bookedBy == pair.teacher) }
        return TeacherAsParent(meetings: related, walkMinutes: evening.walkMinutes)
    }

    /// Returns the children who share a legal guardian with one of these.
    private static func siblings(of children: [UUID], in tx: borrowing Transaction) throws -> [UUID] {
        try tx.rows(
            """
            select distinct other.child_id from \(Directory.childrenOfGuardians) g
            join \(Directory.representatives) own on own.guardian_id = g.guardian_id and own.child_id = g.child_id
            join \(Directory.representatives) other on other.guardian_id = g.guardian_id
            where g.child_id = any(\(children))
            """, as: UUID.self)
    }
}
