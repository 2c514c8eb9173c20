import Directory
import Foundation
import JournalCore
import Kernel
import Messaging
import Postgres
import Service

/// Applies the deadlines of a school's courses (CO-3, CO-5).
/// An unanswered seat goes to the next on the waiting list, and when the sign-up is over, a course opens or does not.
struct SettleCourses {
    let school: UUID

    /// The SQL condition that an admitted pupil is no longer in the group, and that his seat is not kept for him.
    private static let isOut: SQL = """
        (s.state = 'admitted' and not \(SuspendedSeat.isKept("p.id", for: "s.person_id")) and not exists (
            select from study_group_member m where m.group_id = p.group_id and m.person_id = s.person_id
                and (m.until_on is null or m.until_on >= p.until_on)))
        """

    /// Returns the schools with a course to settle: an ended sign-up, an expired offer, a closed group or a lost pupil.
    static func due(at now: Date, in transaction: borrowing Transaction) throws -> [UUID] {
        try transaction.rows(
            """
            select distinct o.school_id from course_offer o join course_period p on p.offer_id = o.id
            where (p.decided_at is null or p.until_on >= \(now)::date) and not o.ended
                and (p.decided_at is null and o.closes_at <= \(now) or p.until_on >= \(now)::date and (
                exists (select from study_group g where g.id = p.group_id and g.ended)
                or exists (
                    select from course_sign_up s
                    where s.period_id = p.id and (s.state = 'offered' and s.offered_until <= \(now) or \(isOut)))))
            union select school_id from suspended_seat where school_id is not null and \(SuspendedSeat.isDue(at: now))
            """, as: UUID.self)
    }

    /// Settles the school's courses, publishes the changes, and returns how many sign-up lists have changed.
    @discardableResult
    func run(at now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws -> Int {
        try CourseOffer.lock(school, in: transaction)
        let today = try Directory.zone(of: school, in: transaction).day(of: now)
        try prolongOffersToLeavers(in: transaction)
        var count = try releaseSeats(at: now, in: transaction) + passTime(to: now, on: today, in: transaction)
        while let (offer, period) = try next(at: now, in: transaction) {
            try decide(offer, period, at: now, on: today, in: transaction)
            count += 1
        }
        try SignUpStates.tell(groupsOf: school, in: transaction, outbox: outbox)
        if count > 0 { try AnnounceClubDays(school: school).run(at: now, in: transaction, outbox: outbox) }
        return count
    }

    /// A pupil who has left cannot sign in, so a seat that is offered to him waits for as long as his sign-up is kept.
    private func prolongOffersToLeavers(in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            update course_sign_up s set offered_until = k.kept_until, version = version + 1 from suspended_seat k
            where k.school_id = \(school) and not k.is_released and (s.person_id, s.period_id) = (k.person_id, k.place_id)
                and s.state = 'offered' and s.offered_until < k.kept_until
            """)
    }

    /// Gives the seats that were kept for leavers long enough to those who wait, and returns how many there were.
    private func releaseSeats(at now: Date, in transaction: borrowing Transaction) throws -> Int {
        let seats = try SuspendedSeat.locked("school_id = \(school) and \(SuspendedSeat.isDue(at: now))", in: transaction)
        for seat in seats {
            let offer = try CourseOffer.found("id = (select offer_id from course_period where id = \(seat.placeID))", in: transaction).first
            var isLost = false
            if let offer, let period = offer.periods.first(where: { $0.id == seat.placeID }) {
                var list = try SignUpList.of(offer, period, in: transaction)
                isLost = list.state(of: seat.personID)?.isOpen == true
                list.leave(seat.personID, at: now)
                try list.save(at: now, in: transaction)
                try CourseGroup(offer: offer, period: period).leave(seat.personID, on: seat.leftOn, in: transaction)
            }
            try seat.release(isLost: isLost, in: transaction)
        }
        return seats.count
    }

    /// Returns the pupils who have left the school and for whom no seat in the period is kept.
    private func leavers(among people: [UUID], of period: UUID, in transaction: borrowing Transaction) throws -> [UUID] {
        func isGone(_ pupil: ChildRecord) -> Bool { pupil.hasLeft || pupil.schoolID != school }
        let away = try Directory.children(people, in: transaction).filter(isGone).map(\.id)
        guard !away.isEmpty else { return [] }
        let kept = try SuspendedSeat.locked("person_id = any(\(away)) and place_id = \(period) and not is_released", in: transaction)
        // An order may have been cancelled since the pupils were read.
        return try Directory.children(away, in: transaction).filter(isGone).map(\.id).filter { !kept.map(\.personID).contains($0) }
    }

    private func passTime(to now: Date, on today: Day, in transaction: borrowing Transaction) throws -> Int {
        let out = Dictionary(
            grouping: try transaction.records(
                """
                select s.period_id, s.person_id from course_sign_up s
                join course_offer o on o.id = s.offer_id join course_period p on p.id = s.period_id
                where o.school_id = \(school) and not o.ended and \(Self.isOut)
                """
            ) { row in try (period: row["period_id", as: UUID.self], person: row["person_id", as: UUID.self]) }, by: \.period)
        var count = 0
        for offer in try CourseOffer.found("school_id = \(school) and not ended", in: transaction) {
            for period in offer.periods where today <= period.until {
                var list = try SignUpList.of(offer, period, in: transaction)
                let before = list.all
                let left = try leavers(among: before.filter(\.state.isOpen).map(\.personID), of: period.id, in: transaction)
                let gone = left + (out[period.id] ?? []).map(\.person)
                let isClosed = try period.groupID.map { try Directory.group($0, in: transaction) == nil } ?? false
                if isClosed {
                    // Whoever waited for a place waits for nothing now.
                    list.close(hasBegun: period.from < today)
                    try end(period, on: today, in: transaction)
                } else {
                    for person in gone { list.leave(person, at: now) }
                    list.passTime(to: now)
                }
                guard list.all != before else { continue }
                try list.save(at: now, in: transaction)
                count += 1
            }
        }
        return count
    }

    /// Ends a period whose group was closed: yesterday is its last day, or it loses the group if it has not begun.
    private func end(_ period: CourseOffer.Period, on today: Day, in transaction: borrowing Transaction) throws {
        if period.from < today {
            try transaction.execute("update course_period set until_on = \(today - 1) where id = \(period.id)")
        } else {
            try transaction.execute("update course_period set group_id = null where id = \(period.id)")
        }
    }

    private struct Due {
        let offer: CourseOffer
        let period: CourseOffer.Period
        let list: SignUpList
    }

    /// Returns the next undecided period among the courses whose sign-up is over.
    ///
    /// Periods with enough pupils come first, then periods that can never get enough. Of the rest, the one with the
    /// fewest pupils is next: its pupils' second choices may fill another course.
    private func next(at now: Date, in transaction: borrowing Transaction) throws -> (CourseOffer, CourseOffer.Period)? {
        var due: [Due] = []
        for offer in try CourseOffer.found("school_id = \(school) and not ended and closes_at <= \(now)", in: transaction) {
            for period in offer.periods where period.decided == nil {
                due.append(Due(offer: offer, period: period, list: try SignUpList.of(offer, period, in: transaction)))
            }
        }
        if let enough = due.first(where: { $0.list.taken >= $0.offer.smallest }) { return (enough.offer, enough.period) }
        let seconds = due.flatMap { one in one.list.all.filter(\.state.isOpen).compactMap(\.secondID) }
        let hopeless = due.filter { one in one.list.taken + seconds.count { $0 == one.period.id } < one.offer.smallest }
        let first = (hopeless.isEmpty ? due : hopeless).min { $0.list.taken < $1.list.taken }
        return first.map { ($0.offer, $0.period) }
    }

    private func decide(
        _ offer: CourseOffer, _ period: CourseOffer.Period, at now: Date, on today: Day, in transaction: borrowing Transaction
    ) throws {
        var list = try SignUpList.of(offer, period, in: transaction)
        guard list.taken >= offer.smallest else { return try shut(offer, period, at: now, on: today, in: transaction) }
        let group = CourseGroup(offer: offer, period: period)
        try group.found(on: today, in: transaction)
        try group.join(list.admit(), on: today, in: transaction)
        try list.save(at: now, in: transaction)
        try transaction.execute("update course_period set decided_at = \(now), group_id = \(group.id) where id = \(period.id)")
    }

    /// Records that the period does not open, and moves each pupil to his second choice if it has room (CO-5).
    func shut(
        _ offer: CourseOffer, _ period: CourseOffer.Period, at now: Date, on today: Day, in transaction: borrowing Transaction
    ) throws {
        var list = try SignUpList.of(offer, period, in: transaction)
        let left = list.close()
        try list.save(at: now, in: transaction)
        try transaction.execute("update course_period set decided_at = \(now) where id = \(period.id)")
        for one in left { try seatElsewhere(one, at: now, on: today, in: transaction) }
    }

    private func seatElsewhere(_ left: SignUp, at now: Date, on today: Day, in transaction: borrowing Transaction) throws {
        guard let second = left.secondID, let pupil = try Directory.child(left.personID, in: transaction),
            let offer = try CourseOffer.found("id = (select offer_id from course_period where id = \(second))", in: transaction).first,
            let period = offer.periods.first(where: { $0.id == second }), !offer.hasEnded, period.isOpen(on: today), offer.isFor(pupil)
        else { return }
        let known = try SignUp.found("offer_id = \(offer.id) and person_id = \(pupil.id)", in: transaction)
        guard !known.contains(where: \.state.isOpen), try CourseClash.withCourses(of: pupil.id, offer, period, in: transaction) == nil,
            try CourseClash.withLessons(of: pupil, offer, period, in: transaction) == nil
        else { return }
        var list = try SignUpList.of(offer, period, in: transaction)
        guard list.free > 0 else { return }
        list.signUp(pupil.id, at: now)
        if period.groupID != nil { try CourseGroup(offer: offer, period: period).join(list.admit(), on: today, in: transaction) }
        try list.save(at: now, in: transaction)
    }
}

/// Settles courses every minute, because pupils are shown exact deadlines for offered seats and for sign-up.
package struct CourseRound: ScheduledJob {
    package static let name = "courses"
    package let context: JobContext
    package var pause: Duration { .seconds(60) }

    package init(context: JobContext) { self.context = context }

    /// Settles the courses of every school that is due, and returns how many sign-up lists have changed.
    @discardableResult
    package func round(at now: Date) async throws -> Int {
        let schools = try await database.read { try SettleCourses.due(at: now, in: $0) }
        return try await Round.each("school", of: schools, in: database) { school in
            try await database.transaction { [outbox] in
                try SettleCourses(school: school).run(at: now, in: $0, outbox: outbox)
            }
        }
    }
}
