import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The handlers by which a legal guardian gets a round of meetings, confirms it and changes it (PO-5, PO-6).
struct BookMeetings: Sendable {
    let database: Database
    let messages: EveningMessages

    /// Holds a round with the ticked teachers, in place of the one that was held before.
    func propose(_ visit: Visit) async throws -> Answer {
        let pairs: [MeetingPair] = try await visit.formReader().read(MeetingInputs.pairs).withoutRepeats
        return try await change(visit, dropsHeld: true) { family, tx in
            guard !pairs.isEmpty else { throw Self.refusal(visit.tr("Tick the teachers whom you want to meet.")) }
            guard pairs.count <= MeetingPlanner.maximumWishes else {
                throw Self.refusal(visit.tr("Tick at most %@ teachers at once.", MeetingPlanner.maximumWishes))
            }
            let wanted: [FamilyEvening.Option] = try pairs.filter { family.meeting($0) == nil }
                .map { try Self.openOption($0, of: family, visit) }
            for evening in family.evenings {
                let count: Int = wanted.count { $0.evening.id == evening.id }
                guard count > 0, count > family.allowance(at: evening) else { continue }
                throw Self.refusal(
                    visit.tr("The limit of meetings for a family is %@. Tick fewer.", evening.meetingsPerFamily))
            }
            let round: [Range<Date>?] = family.planner.propose(
                wanted.map {
                    MeetingPlanner.Wish(
                        teacher: $0.pair.teacher, slots: family.slots(for: $0.pair, at: $0.evening, after: visit.now))
                })
            var held = 0
            for case (let option, let slot?) in zip(wanted, round) {
                let meeting = EveningMeeting(
                    id: .v7(at: visit.now), eveningID: option.evening.id, pair: option.pair, slot: slot,
                    heldUntil: visit.now + EveningMeeting.hold, bookedBy: visit.viewer.personID)
                if try meeting.takeIfFree(at: option.evening, now: visit.now, in: tx) { held += 1 }
            }
            return held < wanted.count ? .partly : nil
        }
    }

    /// Books the round that was shown, or takes over a meeting whose booking parent has lost his rights.
    func confirm(_ visit: Visit) async throws -> Answer {
        let sent: [UUID] = try await visit.formReader().read(MeetingInputs.held)
        let shown: Set<UUID> = Set(sent)
        return try await change(visit) { family, tx in
            let meetings: [EveningMeeting] = family.meetings.filter { shown.contains($0.id) && [nil, .parent].contains($0.suspension) }
            guard !shown.isEmpty, meetings.count == shown.count else {
                throw Self.refusal(visit.tr("These times are no longer reserved for you. Choose again."))
            }
            if meetings.contains(where: { family.isWithOneself($0.pair) }) { throw Self.withOneself(visit) }
            // A meeting that the other parent chose passes to the user, who may be receiving a family then.
            for var meeting in meetings where meeting.bookedBy != visit.viewer.personID {
                guard let evening = family.evening(meeting.eveningID) else { continue }
                meeting.bookedBy = visit.viewer.personID
                let roles: TeacherAsParent = try TeacherAsParent(locking: meeting, at: evening, now: visit.now, in: tx)
                if roles.receives(meeting.bookedBy, near: meeting.slot, with: meeting.pair.teacher) { throw Self.receiving(visit) }
            }
            try tx.execute(
                """
                update evening_meeting set held_until = null, booked_by = \(visit.viewer.personID), is_suspension_told = false
                where id = any(\(shown.sorted()))
                """)
            for meeting in meetings {
                try EveningWait(eveningID: meeting.eveningID, pair: meeting.pair).end(in: tx)
                try Question.noteAnswered(meeting.eveningID, for: [meeting.pair.child], on: visit.today, in: tx)
                guard meeting.heldUntil != nil || meeting.suspension != nil, let evening = family.evening(meeting.eveningID) else {
                    continue
                }
                try Self.tell(.booked(time: evening.time(meeting.slot.lowerBound)), meeting.pair, at: evening, visit, in: tx)
            }
            return .booked
        }
    }

    /// Moves a meeting to another slot of its teacher.
    func move(_ visit: Visit) async throws -> Answer {
        let (pair, time) = try await visit.formReader().read(MeetingInputs.pair, MeetingInputs.time)
        return try await change(visit) { family, tx in
            guard let old = family.meeting(pair), old.suspension != .teacher, let evening = family.evening(old.eveningID) else {
                throw Self.refusal(visit.tr("This meeting is no longer booked."))
            }
            guard !family.isWithOneself(pair) else { throw Self.withOneself(visit) }
            guard evening.takesBookings(at: visit.now) else { throw Self.refusal(visit.tr("Booking has closed.")) }
            guard old.slot.lowerBound > visit.now || old.suspension != nil else {
                throw Self.refusal(visit.tr("This time has already passed."))
            }
            let start: Date = evening.zone.date(evening.day, time)
            if evening.slots.contains(where: { $0.lowerBound == start && family.isReceiving(near: $0, for: pair, at: evening) }) {
                throw Self.receiving(visit)
            }
            let free: [Range<Date>] = family.slots(for: pair, at: evening, after: visit.now)
            try EveningMeeting.free([old], in: tx)
            guard let slot = free.first(where: { $0.lowerBound == start }),
                try EveningMeeting(
                    id: old.id, eveningID: evening.id, pair: pair, slot: slot, heldUntil: old.heldUntil, bookedBy: visit.viewer.personID
                ).takeIfFree(at: evening, now: visit.now, in: tx)
            else { throw Self.refusal(visit.tr("This time is taken, or clashes with another meeting of yours.")) }
            if old.heldUntil == nil, slot != old.slot {
                try Self.tell(.moved(from: evening.time(old.slot.lowerBound), to: time.text), pair, at: evening, visit, in: tx)
            }
            return .saved
        }
    }

    /// Gives up a meeting that has not begun, or a place on a waiting list; also after the deadline.
    ///
    /// That is an answer too, so the evening does not wait for the family again.
    func release(_ visit: Visit) async throws -> Answer {
        let pair: MeetingPair = try await visit.formReader().read(MeetingInputs.pair)
        return try await change(visit) { family, tx in
            guard family.children.contains(where: { $0.id == pair.child }) else { throw Problem.notFound }
            let ahead: [EveningMeeting] = family.meetings.filter { $0.pair == pair && $0.slot.lowerBound > visit.now }
            try EveningMeeting.free(ahead, in: tx)
            for evening in family.evenings where evening.isAhead(at: visit.now) {
                if try EveningWait(eveningID: evening.id, pair: pair).end(in: tx) {
                    try Self.tell(.leftList, pair, at: evening, visit, in: tx)
                }
                for meeting in ahead where meeting.eveningID == evening.id && meeting.heldUntil == nil {
                    try Self.tell(.cancelled(time: evening.time(meeting.slot.lowerBound)), pair, at: evening, visit, in: tx)
                }
            }
            return .saved
        }
    }

    /// Puts the family on a teacher's waiting list.
    func wait(_ visit: Visit) async throws -> Answer {
        let pair: MeetingPair = try await visit.formReader().read(MeetingInputs.pair)
        return try await change(visit) { family, tx in
            let option: FamilyEvening.Option = try Self.openOption(pair, of: family, visit)
            if family.meeting(pair) == nil {
                if try !EveningWait.all(at: [option.evening.id], in: tx).contains(where: { $0.pair == pair }) {
                    try Self.tell(.joinedList, pair, at: option.evening, visit, in: tx)
                }
                try EveningWait(eveningID: option.evening.id, pair: pair, askedBy: visit.viewer.personID).begin(at: visit.now, in: tx)
                try Question.noteAnswered(option.evening.id, for: [pair.child], on: visit.today, in: tx)
            }
            return .saved
        }
    }

    /// Notes that the family wants no more meetings, so that it is not reminded. It can still book.
    func decline(_ visit: Visit) async throws -> Answer {
        try await change(visit, dropsHeld: true) { family, tx in
            for evening in family.evenings where evening.isAhead(at: visit.now) {
                let children: [UUID] = family.children.filter(evening.invites).map(\.id)
                try Question.noteAnswered(evening.id, for: children, on: visit.today, in: tx)
                for child in children where !evening.answered.contains(child) {
                    try Self.tell(.eveningDeclined(day: evening.day), about: child, at: evening, visit, in: tx)
                }
            }
            return .declined
        }
    }

    private static func tell(
        _ step: FamilyDeed.MeetingStep, _ pair: MeetingPair, at evening: Evening, _ visit: Visit, in tx: borrowing Transaction
    ) throws {
        try tell(.meeting(step: step, teacher: pair.teacher, day: evening.day), about: pair.child, at: evening, visit, in: tx)
    }

    /// Tells the child's other parents what the user has done.
    private static func tell(
        _ deed: FamilyDeed, about child: UUID, at evening: Evening, _ visit: Visit, in tx: borrowing Transaction
    ) throws {
        try FamilyChange(about: evening.id, child: child, by: visit.viewer.personID, deed: deed, path: evening.address)
            .tell(at: visit.now, in: tx)
    }

    private static func refusal(_ reason: String) -> FieldErrors { FieldErrors(MeetingInputs.pairs, reason) }

    private static func receiving(_ visit: Visit) -> FieldErrors {
        refusal(visit.tr("You receive a family yourself at this time, or too close to it to walk over. Choose another time."))
    }

    private static func withOneself(_ visit: Visit) -> FieldErrors {
        refusal(visit.tr("You cannot book a meeting with yourself. The child's other parent can."))
    }

    private static func openOption(
        _ pair: MeetingPair, of family: FamilyEvening, _ visit: Visit
    ) throws -> FamilyEvening.Option {
        guard family.children.contains(where: { $0.id == pair.child }) else { throw Problem.notFound }
        guard !family.isWithOneself(pair) else { throw withOneself(visit) }
        guard let option = family.option(pair), !option.offer.misses(option.evening) else {
            throw refusal(visit.tr("One of these teachers will not be there. Choose again."))
        }
        guard option.evening.takesBookings(at: visit.now) else { throw refusal(visit.tr("Booking has closed.")) }
        return option
    }

    /// Changes the bookings of the user's children under their schools' locks, with waiting lists served around it.
    private func change(
        _ visit: Visit, dropsHeld: Bool = false,
        _ act: @escaping @Sendable (FamilyEvening, borrowing Transaction) throws -> MeetingInputs.Outcome?
    ) async throws -> Answer {
        let id: UUID = try visit.uuid("evening")
        let messages: EveningMessages = messages
        let outcome: MeetingInputs.Outcome? = try await database.transaction { tx in
            let all: [ChildRecord] = try Directory.children(
                of: visit.viewer, .answerQuestions, at: visit.now, in: tx)
            let schools: [UUID] = Set(all.filter { !$0.hasLeft }.map(\.schoolID)).sorted()
            try Evening.lock(schools, in: tx)
            let evenings: [Evening] = try Evening.withSameDay(as: id, at: schools, for: visit.viewer.personID, in: tx)
            let children: [ChildRecord] = all.filter { !evenings[0].lostChildren.contains($0.id) }
            guard children.contains(where: evenings[0].invites) else { throw Problem.notFound }
            guard !evenings[0].isCancelled else { throw Self.refusal(visit.tr("Booking has closed.")) }
            // The page also books for a sibling's evening later on that day.
            guard evenings.contains(where: { $0.isAhead(at: visit.now) && children.contains(where: $0.invites) }) else {
                throw Self.refusal(visit.tr("The evening is over, so nothing in it can be changed."))
            }
            if dropsHeld {
                let ids: [UUID] = children.map(\.id)
                try tx.execute("delete from evening_meeting where child_id = any(\(ids)) and held_until is not null")
            }
            for school in schools { try SettleEvenings.settle(school, messages, at: visit.now, in: tx) }
            let outcome: MeetingInputs.Outcome? = try act(
                FamilyEvening(of: children, at: evenings, for: visit.viewer.personID, now: visit.now, in: tx), tx)
            for school in schools { try SettleEvenings.settle(school, messages, at: visit.now, in: tx) }
            return outcome
        }
        return .seeOther(Routes.address("/notifier/evenings/{evening}", id, query: ["done": outcome?.rawValue]))
    }
}
