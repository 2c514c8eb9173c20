import Directory
import Foundation
import Kernel
import Logging
import Postgres
import Service

/// The scheduled job that frees slots which nobody will use, and gives free ones to the waiting lists (PO-5).
///
/// Forms that take or free a slot do the same first, so nobody passes those who wait.
struct SettleEvenings: ScheduledJob {
    static let name = "parents' evenings"
    /// A family that waits gets no slot that begins sooner than this.
    private static let notice: TimeInterval = 3600

    let context: JobContext
    let messages: EveningMessages
    var pause: Duration { .seconds(60) }

    /// - Returns: how many meetings were changed or given.
    @discardableResult
    func round(at now: Date) async throws -> Int {
        let messages: EveningMessages = messages
        let schools: [UUID] = try await database.read { tx in
            try tx.rows("select distinct school_id from evening where ends_at > \(now) order by 1", as: UUID.self)
        }
        return try await Round.shareSchools(schools, in: database) { school in
            try await database.transaction { tx in
                try Evening.lock([school], in: tx)
                return try Self.settle(school, messages, at: now, in: tx)
            }
        }
    }

    /// Settles the coming evenings of a school whose lock the transaction holds.
    @discardableResult
    static func settle(
        _ school: UUID, _ messages: EveningMessages, at now: Date, in tx: borrowing Transaction
    ) throws -> Int {
        // Holds that have run out, and all meetings of an evening that was cancelled or withdrawn.
        var count: Int = try tx.execute(
            """
            delete from evening_meeting m
            using evening e join announcement a on a.id = e.id join question q on q.announcement_id = e.id
            where m.evening_id = e.id and e.school_id = \(school) and e.ends_at > \(now)
                and (m.held_until <= \(now) or a.withdrawn_at is not null or q.is_cancelled)
            """)
        let evenings: [Evening] = try Evening.ahead(at: school, now: now, in: tx)
        for evening in evenings { count += try SuspendMeetings(evening: evening, messages: messages, now: now).follow(in: tx) }
        return try count + serveWaiting(at: evenings, messages, at: now, in: tx)
    }

    /// Gives each free slot to the first family on its teacher's list that it fits.
    private static func serveWaiting(
        at evenings: [Evening], _ messages: EveningMessages, at now: Date, in tx: borrowing Transaction
    ) throws -> Int {
        let waits: [EveningWait] = try EveningWait.all(at: evenings.map(\.id), in: tx)
        guard !waits.isEmpty else { return 0 }
        let children: [ChildRecord] = try Directory.children(Set(waits.map(\.pair.child)).sorted(), in: tx)
        let offers = try EveningOffers(at: evenings.map(\.id), in: tx)
        var count = 0
        for evening in evenings {
            let own: [EveningWait] = waits.filter { $0.eveningID == evening.id }
            guard !own.isEmpty else { continue }
            var taken: [EveningMeeting] = try EveningMeeting.standing(
                with: Set(own.map(\.pair.teacher)).sorted(), orAbout: [], onDayOf: evening, at: now, in: tx)
            for wait in own {
                guard let child = children.first(where: { $0.id == wait.pair.child }), evening.invites(child) else { continue }
                // Most teachers with a list are full, which is seen without reading the family.
                let offer: EveningOffer = offers.of(wait.pair.teacher, at: evening.id)
                let busy: [Range<Date>] = taken.filter { $0.pair.teacher == wait.pair.teacher }.map(\.slot)
                let isFull: Bool = evening.slots.allSatisfy { !offer.offers($0) || busy.contains(where: $0.overlaps) }
                guard !isFull, let meeting = try serve(wait, of: child, at: evening, now: now, in: tx) else { continue }
                try messages.tell(given: meeting, at: evening, now: now, in: tx)
                taken.append(meeting)
                count += 1
            }
        }
        return count
    }

    private static func serve(
        _ wait: EveningWait, of child: ChildRecord, at evening: Evening, now: Date, in tx: borrowing Transaction
    ) throws -> EveningMeeting? {
        let family = try FamilyEvening(of: [child], at: [evening], for: wait.askedBy, now: now, in: tx)
        guard family.option(wait.pair) != nil, family.meeting(wait.pair) == nil, !family.isAtLimit(of: evening),
            let slot = family.slots(for: wait.pair, at: evening, after: now + notice).first
        else { return nil }
        let meeting = EveningMeeting(
            id: .v7(at: now), eveningID: evening.id, pair: wait.pair, slot: slot, bookedBy: wait.askedBy)
        guard try meeting.takeIfFree(at: evening, now: now, in: tx) else { return nil }
        try wait.end(in: tx)
        return meeting
    }
}

extension SettleEvenings {
    init(_ parts: Parts) {
        let copies = SendCopies(parts)
        self.init(context: JobContext(parts), messages: EveningMessages(copies: copies))
    }
}
