import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// A parents' evening, with what its announcement says (PO-5).
struct Evening: Sendable {
    let id: UUID
    let schoolID: UUID
    var zone: SchoolZone
    let writtenBy: UUID
    let title: String
    let text: String
    let audiences: Set<Audience>
    let day: Day
    let hours: Range<Date>
    let slotMinutes: Int
    let walkMinutes: Int
    let meetingsPerFamily: Int
    /// When booking ends.
    let closesAt: Date
    var isCancelled = false
    /// The children whose families have booked, wait, or have said that they will not book.
    var answered: Set<UUID> = []
    /// Whether the reader for whom it was read has yet to open it.
    var isUnread = false
    /// The pupils whom an order takes out of its classes before its day.
    var absentees: Set<UUID> = []
    /// The children to whom that reader's rights end before its day.
    var lostChildren: Set<UUID> = []
    /// Whom the school has named to lead it in its author's place.
    var ledBy: UUID?

    var leaderID: UUID { ledBy ?? writtenBy }

    /// The last day on which families book.
    var deadline: Day { zone.day(of: closesAt - 1) }

    var address: String { AnnouncementKind.evening.address(of: id) }

    var slots: [Range<Date>] {
        MeetingPlanner.slots(from: hours.lowerBound, until: hours.upperBound, minutes: slotMinutes)
    }

    /// Whether it is neither cancelled nor over.
    func isAhead(at now: Date) -> Bool { !isCancelled && now < hours.upperBound }

    func takesBookings(at now: Date) -> Bool { isAhead(at: now) && now < closesAt }

    /// Whether a child is in one of its classes today, and stays there until its day.
    func invites(_ child: ChildRecord) -> Bool { addresses(child) && !absentees.contains(child.id) }

    /// Whether a child is in one of its classes today.
    func addresses(_ child: ChildRecord) -> Bool {
        !child.hasLeft && child.schoolID == schoolID && !audiences.isDisjoint(with: Audience.of(.guardians, child))
    }

    /// «18:20», by the school's clock.
    func time(_ moment: Date) -> String { zone.timeOfDay(of: moment).text }

    /// «Четверг, 19 ноября, 18:00–20:00».
    func when(_ format: Format) -> String {
        "\(format.longDate(day)), \(time(hours.lowerBound))–\(time(hours.upperBound))"
    }

    func pupils(in tx: borrowing Transaction) throws -> [ChildRecord] {
        try Directory.pupils(ofSchool: schoolID, in: tx).filter(invites)
    }

    /// Whether somebody leads it and still may announce, or may announce to its whole school.
    func isOrganised(by viewer: Viewer, in tx: borrowing Transaction) throws -> Bool {
        try Directory.places(of: viewer, .writeAnnouncements, in: tx).contains {
            $0.schoolID == schoolID && ($0.classID == nil || leaderID == viewer.personID)
        }
    }

    /// Whether somebody teaches an invited pupil, or has a meeting booked from when he did.
    func isTaught(by person: UUID, in tx: borrowing Transaction) throws -> Bool {
        guard try Directory.roles(of: person, in: tx).contains(where: { $0.schoolID == schoolID }) else { return false }
        return try EveningTeachers(of: pupils(in: tx), on: day, in: tx).all.contains(person)
            || EveningMeeting.booked(at: self, in: tx).contains { $0.pair.teacher == person && [nil, .obstacle].contains($0.suspension) }
    }
}

// MARK: - Stored

extension Evening {
    /// - Throws: `Problem.notFound`. Who may see the evening is for the caller to check.
    static func one(_ id: UUID, in tx: borrowing Transaction) throws -> Evening {
        guard let evening = try found("e.id = \(id)", in: tx).first else { throw Problem.notFound }
        return evening
    }

    /// Returns an evening, and after it the others of its day at these schools that are not cancelled.
    static func withSameDay(
        as id: UUID, at schools: [UUID], for reader: UUID? = nil, in tx: borrowing Transaction
    ) throws -> [Evening] {
        let all: [Evening] = try found(
            """
            e.id = any(array(
                select \(id)::uuid union all
                select o.id from evening o
                where o.school_id = any(\(schools)) and o.day = (select own.day from evening own where own.id = \(id))))
            """, for: reader, in: tx)
        guard let own = all.first(where: { $0.id == id }) else { throw Problem.notFound }
        return [own] + all.filter { $0.id != id && !$0.isCancelled }
    }

    /// Returns a school's evenings that are neither over nor cancelled.
    static func ahead(at school: UUID, now: Date, in tx: borrowing Transaction) throws -> [Evening] {
        try found("e.school_id = \(school) and e.ends_at > \(now)", in: tx).filter { !$0.isCancelled }
    }

    /// Returns the school's other coming evenings that share some of its hours.
    func simultaneous(at now: Date, in tx: borrowing Transaction) throws -> [Evening] {
        try Self.ahead(at: schoolID, now: now, in: tx).filter { $0.id != id && $0.hours.overlaps(hours) }
    }

    private static func found(
        _ condition: SQL, for reader: UUID? = nil, in tx: borrowing Transaction
    ) throws -> [Evening] {
        var evenings: [Evening] = try tx.records(
            """
            select e.id, e.school_id, a.written_by, a.title, a.body, a.audiences, e.day, e.starts_at, e.ends_at,
                e.slot_minutes, e.walk_minutes, e.meetings_per_family, q.closes_at, q.led_by,
                \(Invitation.absentees(on: "e.day")) as absentees,
                \(Invitation.lostChildren(of: "\(reader)::uuid", by: "e.day")) as lost_children,
                a.withdrawn_at is not null or q.is_cancelled as is_cancelled,
                array(select d.child_id from question_answered d where d.announcement_id = e.id) as answered,
                not exists (
                    select from announcement_reading r where r.announcement_id = e.id and r.person_id = \(reader)
                ) as is_unread
            from evening e join announcement a on a.id = e.id join question q on q.announcement_id = e.id
            where \(condition) order by e.starts_at, e.id
            """
        ) { row in
            try Evening(
                id: row["id"], schoolID: row["school_id"], zone: .moscow, writtenBy: row["written_by"],
                title: row["title"], text: row["body"],
                audiences: Set(row["audiences", as: [String].self].compactMap(Audience.init(key:))), day: row["day"],
                hours: row["starts_at", as: Date.self]..<row["ends_at", as: Date.self],
                slotMinutes: row["slot_minutes"], walkMinutes: row["walk_minutes"],
                meetingsPerFamily: row["meetings_per_family"], closesAt: row["closes_at"],
                isCancelled: row["is_cancelled"], answered: Set(row["answered", as: [UUID].self]),
                isUnread: row["is_unread"], absentees: Set(row["absentees", as: [UUID].self]),
                lostChildren: Set(row["lost_children", as: [UUID].self]), ledBy: row["led_by"])
        }
        for index in evenings.indices {
            evenings[index].zone = try Directory.zone(of: evenings[index].schoolID, in: tx)
        }
        return evenings
    }

    /// Stores it with its announcement, and tells families and teachers.
    func publish(by asking: AskFamilies, at now: Date, in tx: borrowing Transaction) throws {
        let announcement = Announcement(
            id: id, schoolID: schoolID, writtenBy: writtenBy, title: title, text: text, audiences: audiences,
            asksConfirmation: false, publishedAt: now, lastDay: day, isWithdrawn: false, readAt: nil, confirmedAt: nil,
            kind: .evening)
        // Who is asked depends on the evening's day, so that is stored first.
        try announcement.publish(in: tx)
        try tx.execute(
            """
            insert into evening
                (id, school_id, day, starts_at, ends_at, slot_minutes, walk_minutes, meetings_per_family)
            values (\(id), \(schoolID), \(day), \(hours.lowerBound), \(hours.upperBound), \(slotMinutes),
                \(walkMinutes), \(meetingsPerFamily))
            """)
        try asking.ask(announcement, until: closesAt, at: now, in: tx)
    }

    /// Returns a page of all evenings' hours, for republishing.
    static func page(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [EveningAnnounced] {
        try tx.records("select id, school_id, starts_at, ends_at from evening where \(page.rows(by: "id"))") { row in
            try EveningAnnounced(eveningID: row["id"], schoolID: row["school_id"], startsAt: row["starts_at"], endsAt: row["ends_at"])
        }
    }

    /// Refuses a change of an announcement that is a past evening.
    static func refuseIfOver(_ id: UUID, at now: Date, in tx: borrowing Transaction) throws {
        guard try tx.first("select id from evening where id = \(id) and ends_at <= \(now)", as: UUID.self) != nil else { return }
        throw Problem(.conflict, "The evening is over, so nothing in it can be changed.")
    }

    /// Makes all changes of these schools' bookings wait for each other; siblings' times and limits rest on this.
    static func lock(_ schools: [UUID], in tx: borrowing Transaction) throws {
        for school in Set(schools).sorted() {
            try tx.execute("select pg_advisory_xact_lock(hashtextextended(\("notifier evenings \(school.text)"), 0))")
        }
    }
}
