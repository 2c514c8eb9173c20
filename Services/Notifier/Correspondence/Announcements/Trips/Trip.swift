import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What a teacher decides about a trip, beside its title and deadline (PO-1).
struct TripPlan: Sendable, Equatable {
    let destination: String
    let from: Day
    let until: Day
    let leavesAt: TimeOfDay
    let returnsAt: TimeOfDay
    let price: Money
    let cancelsMeals: Bool
    /// Whether a parent's yes needs a telephone; otherwise he may leave it out.
    let asksContact: Bool
    let notes: String
    let consent: String

    var times: TripTimes { TripTimes(from: from, until: until, leavesAt: leavesAt, returnsAt: returnsAt) }

    /// «Пятница, 20 ноября, 9:00–14:00», or «20 ноября, 9:00 — 22 ноября, 18:00».
    func when(_ format: Format) -> String { times.text(format, withWeekday: true) }

    /// The text of its announcement. Pupils read it too, so it names no price (AC-06).
    func announced(_ format: Format) -> String {
        "\(when(format))\n\(destination)" + (notes.isEmpty ? "" : "\n\n\(notes)")
    }

    /// The columns of `trip t`.
    static let columns: SQL = """
        t.destination, t.from_on, t.until_on, t.leaves_at, t.returns_at, t.price_kopecks, t.cancels_meals,
        t.asks_contact, t.notes, t.consent
        """

    func store(_ id: UUID, terms: Int, zone: SchoolZone, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into trip (announcement_id, destination, from_on, until_on, leaves_at, returns_at, begins_at,
                price_kopecks, cancels_meals, asks_contact, notes, consent, terms)
            values (\(id), \(destination), \(from), \(until), \(leavesAt), \(returnsAt), \(zone.date(from, leavesAt)),
                \(price), \(cancelsMeals), \(asksContact), \(notes), \(consent), \(terms))
            on conflict (announcement_id) do update set destination = excluded.destination, from_on = excluded.from_on,
                until_on = excluded.until_on, leaves_at = excluded.leaves_at, returns_at = excluded.returns_at,
                begins_at = excluded.begins_at, price_kopecks = excluded.price_kopecks,
                cancels_meals = excluded.cancels_meals, asks_contact = excluded.asks_contact, notes = excluded.notes,
                consent = excluded.consent, terms = excluded.terms
            """)
    }
}

extension TripPlan: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            destination: row["destination"], from: row["from_on"], until: row["until_on"], leavesAt: row["leaves_at"],
            returnsAt: row["returns_at"], price: row["price_kopecks"], cancelsMeals: row["cancels_meals"],
            asksContact: row["asks_contact"], notes: row["notes"], consent: row["consent"])
    }
}

/// A trip or an event: an announcement that asks for a consent for each child.
struct Trip: Sendable {
    let announcement: Announcement
    let question: Question
    let plan: TripPlan
    /// The number of its present terms, which grows with each edit that asks the parents again.
    let terms: Int
    /// Oldest first.
    let revisions: [TripRevision]
    let zone: SchoolZone
    /// The children to whom the rights of the reader for whom it was read end before its first day.
    var lostChildren: Set<UUID> = []

    /// For so many days after its end a trip that did not take place can still be cancelled.
    static let daysToCancel = 7

    var id: UUID { announcement.id }
    var isCancelled: Bool { question.isCancelled }
    /// The last day for answers.
    var deadline: Day { zone.day(of: question.closesAt - 1) }

    /// «18 ноября», or «20 ноября, 9:00» where the answers close with the start.
    func closing(_ format: Format) -> String {
        format.date(deadline) + (deadline == plan.from ? ", \(plan.leavesAt.text)" : "")
    }

    func hasBegun(at now: Date) -> Bool { zone.date(plan.from, plan.leavesAt) <= now }

    /// Whether its plan may be edited, which ends with the hour of the return.
    func mayEdit(at now: Date) -> Bool { mayChange(at: now) && now < zone.date(plan.until, plan.returnsAt) }

    /// Whether the staff may still enter papers and name a leader.
    func mayChange(at now: Date) -> Bool {
        !isCancelled && !announcement.isWithdrawn && zone.day(of: now) <= plan.until
    }

    func mayCancel(at now: Date) -> Bool { !isCancelled && zone.day(of: now) <= plan.until + Self.daysToCancel }

    func addresses(_ child: ChildRecord) -> Bool { child.schoolID == announcement.schoolID && announcement.addresses(child) }

    func asks(about child: ChildRecord) -> Bool {
        child.schoolID == announcement.schoolID && announcement.asks(about: child)
    }

    /// Returns a trip, without a check that the reader may see it.
    static func one(_ id: UUID, by reader: UUID = UUID(), in tx: borrowing Transaction) throws -> Trip? {
        let stored: [(plan: TripPlan, terms: Int, revisions: JSON<[TripRevision]>, lost: [UUID])] = try tx.records(
            """
            select \(TripPlan.columns), t.terms, t.revisions,
                \(Invitation.lostChildren(of: "\(reader)", by: "t.from_on")) as lost_children
            from trip t where t.announcement_id = \(id)
            """
        ) { row in try (TripPlan(row: row), row["terms"], row["revisions"], row["lost_children"]) }
        guard let own = stored.first, let announcement = try Announcement.one(id, by: reader, in: tx),
            let question = announcement.question
        else { return nil }
        return Trip(
            announcement: announcement, question: question, plan: own.plan, terms: own.terms, revisions: own.revisions.value,
            zone: try Directory.zone(of: announcement.schoolID, in: tx), lostChildren: Set(own.lost))
    }

    /// Returns a trip as the last writer left it, and keeps all others out until the transaction ends.
    static func locked(_ id: UUID, by reader: UUID = UUID(), in tx: borrowing Transaction) throws -> Trip? {
        try tx.execute("select from trip where announcement_id = \(id) for no key update")
        return try one(id, by: reader, in: tx)
    }
}

/// What a member of staff may do about a trip.
struct TripStaff: Sendable {
    /// Whether he is its leader, or may announce to its whole school.
    let leads: Bool
    /// The classes whose answers he keeps as their class teacher.
    let classes: Set<UUID>
    private let newcomers: [UUID: UUID]

    /// Nil for whoever has no part in it.
    init?(_ viewer: Viewer, of trip: Trip, in tx: borrowing Transaction) throws {
        let told: Announcement = trip.announcement
        let places = try Directory.places(of: viewer, .writeAnnouncements, in: tx).filter {
            $0.schoolID == told.schoolID
        }
        newcomers = told.newcomers
        leads = places.contains { $0.classID == nil || told.leaderID == viewer.personID }
        classes = Set(places.compactMap(\.classID).filter { told.audiences.contains(Audience(.classTeachers, $0)) })
        guard leads || !classes.isEmpty && !told.isWithdrawn else { return nil }
    }

    func keeps(_ child: ChildRecord) -> Bool {
        leads || [child.classID, newcomers[child.id]].contains { $0.map(classes.contains) ?? false }
    }
}
