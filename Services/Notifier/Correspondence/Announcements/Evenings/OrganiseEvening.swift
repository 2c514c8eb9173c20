import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The handlers of the staff: announcing an evening, a teacher's offer and removal, reminding and cancelling (PO-5).
struct OrganiseEvening: Sendable {
    let database: Database
    let outbox: Outbox
    let messages: EveningMessages

    static let inputs = EveningInputs()
    static let offerInputs = EveningOfferInputs()
    static let removalInputs: EveningRemovalInputs = EveningRemovalInputs()

    private var asking: AskFamilies { AskFamilies(copies: messages.copies) }

    func publish(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let id: UUID = .v7(at: visit.now)
        let asking: AskFamilies = asking
        try await database.transaction { tx in
            let evening: Evening = try Self.evening(id, from: reader, in: tx)
            try Evening.lock([evening.schoolID], in: tx)
            let others: [Evening] = try evening.simultaneous(at: visit.now, in: tx)
            let invited: [ChildRecord] = try evening.pupils(in: tx).filter { pupil in
                others.contains { $0.invites(pupil) }
            }
            guard invited.isEmpty else {
                let names: String = Set(invited.compactMap(\.className)).sorted().map(\.text).joined(separator: ", ")
                throw FieldErrors(
                    Self.inputs.day, visit.tr("Meetings at these hours are already announced for: %@.", names))
            }
            try evening.publish(by: asking, at: visit.now, in: tx)
            try Self.takeOverOffers(of: others, at: evening, in: tx)
            let hours: Range<Date> = evening.hours
            try outbox.publish(
                EveningAnnounced(eveningID: id, schoolID: evening.schoolID, startsAt: hours.lowerBound, endsAt: hours.upperBound), in: tx)
        }
        return .seeOther(Routes.address("/notifier/evenings/{evening}", id, query: ["done": "published"]))
    }

    /// Gives a new evening the rooms, breaks and absences that teachers have set for the same hours.
    private static func takeOverOffers(of others: [Evening], at evening: Evening, in tx: borrowing Transaction) throws {
        let said: [EveningOffer] = try EveningOffers(at: others.map(\.id), in: tx).said
        var offers: [UUID: EveningOffer] = [:]
        for other in others {
            for offer in said where offer.eveningID == other.id {
                let blank = EveningOffer(eveningID: evening.id, teacher: offer.teacher)
                let own: EveningOffer = offers[offer.teacher] ?? blank
                offers[offer.teacher] = own.following(blank, to: offer, of: other, at: evening)
            }
        }
        for offer in offers.values { try offer.save(in: tx) }
    }

    private static func evening(_ id: UUID, from reader: FormReader, in tx: borrowing Transaction) throws -> Evening {
        let visit: Visit = reader.visit
        let (day, begins, ends, slot, walk, limit, deadline, title, text, classes) = try reader.read(
            inputs.day, inputs.begins, inputs.ends, inputs.slotMinutes, inputs.walkMinutes, inputs.meetingsPerFamily,
            inputs.deadline, inputs.headline, inputs.text, inputs.classes)
        let own = try AnnouncementPlaces(of: visit.viewer, in: tx)
        let (school, places) = try WriteAnnouncement.place(Set(classes), at: reader[inputs.school], among: own, for: visit)
        let zone: SchoolZone = try Directory.zone(of: school, in: tx)
        let today: Day = zone.day(of: visit.now)
        let start: Date = zone.date(day, begins)
        let end: Date = zone.date(day, ends)
        let count: Int = MeetingPlanner.slots(from: start, until: end, minutes: slot).count
        var errors = FieldErrors()
        if start <= visit.now { errors[inputs.begins] = visit.tr("This time has already passed.") }
        if count == 0 { errors[inputs.ends] = visit.tr("Leave time for at least one meeting.") }
        if count > EveningInputs.maximumSlots {
            errors[inputs.ends] = visit.tr(
                "A teacher can have at most %@ meetings. End earlier or make them longer.", EveningInputs.maximumSlots)
        }
        if let deadline, deadline < today || deadline > day {
            errors[inputs.deadline] = visit.tr("Choose a day from today to the day of the meetings.")
        }
        try errors.throwIfAny()
        let people: [Audience.People] = [.guardians, .classTeachers, .subjectTeachers]
        // A class's teachers are found by what they teach, a school's only by their role.
        let taught: [UUID] = places == [school] ? own.classes.filter { $0.schoolID == school }.map(\.id) : []
        let audiences: [Audience] =
            people.flatMap { kind in places.map { Audience(kind, $0) } } + taught.map { Audience(.subjectTeachers, $0) }
        // The text says when and for whom, because lists and letters show it without the evening's own fields.
        let when = "\(visit.format.longDate(day)), \(begins.text)–\(ends.text)."
        let names: [String] = own.classes.filter { places.contains($0.id) }.map(\.name.text)
        let whom: String = names.isEmpty ? "" : " " + visit.tr("For the parents of %@.", names.joined(separator: ", "))
        let body: String = text ?? visit.tr("Parents book short meetings with teachers online.")
        return Evening(
            id: id, schoolID: school, zone: zone, writtenBy: visit.viewer.personID,
            title: title ?? visit.name(of: AnnouncementKind.evening),
            text: "\(when)\(whom)\n\(body)",
            audiences: Set(audiences), day: day, hours: start..<end, slotMinutes: slot, walkMinutes: walk,
            meetingsPerFamily: limit, closesAt: min(end, zone.start(of: (deadline ?? max(today, day - 1)) + 1)))
    }

    /// Shows an evening's page, and notes that its reader has opened the announcement.
    func open(_ visit: Visit, errors: FieldErrors = FieldErrors()) async throws -> EveningPage {
        let id: UUID = try visit.uuid("evening")
        let reader: UUID = visit.viewer.personID
        let form = try await FormRenderer(for: visit, errors: errors)
        let (page, isUnread) = try await database.read { tx in
            let children: [ChildRecord] = try Directory.children(
                of: visit.viewer, .answerQuestions, at: visit.now, in: tx)
            let evenings: [Evening] = try Evening.withSameDay(as: id, at: children.map(\.schoolID), for: reader, in: tx)
            return (
                try EveningPage(of: evenings, form, in: tx), evenings[0].isUnread && evenings[0].writtenBy != reader
            )
        }
        if isUnread {
            try await Announcement.noteOpened(id, by: reader, at: visit.now, database)
        }
        return page
    }

    /// Stores what a teacher offers, at this evening and at those of other classes at the same hours.
    func offer(_ visit: Visit) async throws -> Answer {
        let id: UUID = try visit.uuid("evening")
        let teacher: UUID = visit.viewer.personID
        let reader: FormReader = try await visit.formReader()
        let inputs: EveningOfferInputs = Self.offerInputs
        let messages: EveningMessages = messages
        try await database.transaction { tx in
            let evening: Evening = try Self.locked(id, in: tx)
            guard try evening.isTaught(by: teacher, in: tx) else { throw Problem.notFound }
            let (room, times, isAway, comes) = try reader.read(inputs.room, inputs.slots, inputs.isAway, inputs.comes)
            guard evening.isAhead(at: visit.now) else { throw FieldErrors(inputs.slots, visit.tr("Booking has closed.")) }
            let closed: [Date] = evening.slots.map(\.lowerBound).filter {
                !times.contains(evening.zone.timeOfDay(of: $0))
            }
            guard isAway || closed.count < evening.slots.count else {
                throw FieldErrors(inputs.slots, visit.tr("Leave at least one time, or say that you will not be there."))
            }
            let others: [Evening] = try evening.simultaneous(at: visit.now, in: tx)
            let before = try EveningOffers(at: [id] + others.map(\.id), in: tx)
            let waived: [Date] = comes ? before.of(teacher, at: id).obstacles.filter(\.mayBeWaived).map(\.start) : []
            let offer = EveningOffer(eveningID: id, teacher: teacher, room: room, closedSlots: closed, isAway: isAway, waived: waived)
            try Self.apply(offer, at: evening, messages, now: visit.now, in: tx)
            for other in others {
                let same: EveningOffer = before.of(teacher, at: other.id)
                    .following(before.of(teacher, at: id), to: offer, of: evening, at: other)
                try Self.apply(same, at: other, messages, now: visit.now, in: tx)
            }
            try SettleEvenings.settle(evening.schoolID, messages, at: visit.now, in: tx)
        }
        return .seeOther(Routes.address("/notifier/evenings/{evening}/list", id, query: ["saved": 1]))
    }

    /// Stores an offer, and tells each family whose slot it takes away.
    private static func apply(
        _ offer: EveningOffer, at evening: Evening, _ messages: EveningMessages, now: Date, in tx: borrowing Transaction
    ) throws {
        try offer.save(in: tx)
        let lost: [EveningMeeting] = try EveningMeeting.standing(
            with: [offer.teacher], orAbout: [], onDayOf: evening, at: now, in: tx
        ).filter { $0.eveningID == evening.id && $0.slot.upperBound > now && !offer.accepts($0.slot) }
        try SuspendMeetings.release(lost.filter { $0.suspension != nil }, at: now, in: tx)
        try EveningMeeting.cancel(lost.filter { $0.suspension == nil }, in: tx)
        for meeting in lost where meeting.heldUntil == nil && meeting.suspension == nil {
            try messages.tell(lost: [meeting], at: evening, from: offer.teacher, now: now, in: tx)
        }
        guard offer.isAway else { return }
        for wait in try EveningWait.all(at: [evening.id], in: tx) where wait.pair.teacher == offer.teacher {
            try messages.tell(waiting: wait.pair, isAway: true, at: evening, from: offer.teacher, now: now, in: tx)
        }
        for wait in try EveningWait.all(at: [evening.id], withSuspended: true, in: tx) where wait.pair.teacher == offer.teacher {
            try wait.end(in: tx)
            try EveningMeeting.reopen(evening.id, for: wait.pair.child, in: tx)
        }
    }

    /// Takes a teacher off the evening, which suspends his meetings, or puts him back.
    func remove(_ visit: Visit) async throws -> Answer {
        let id: UUID = try visit.uuid("evening")
        let reader: FormReader = try await visit.formReader()
        try await database.transaction { tx in
            let evening: Evening = try Self.locked(id, in: tx)
            guard !evening.isCancelled, try evening.isOrganised(by: visit.viewer, in: tx),
                let teacher = reader[Self.removalInputs.teacher], let isRemoved = reader[Self.removalInputs.isRemoved]
            else { throw Problem.notFound }
            try Evening.refuseIfOver(id, at: visit.now, in: tx)
            let offer: EveningOffer = try EveningOffers(at: [id], in: tx).of(teacher, at: id)
            guard try offer.isRemoved || evening.isTaught(by: teacher, in: tx) else { throw Problem.notFound }
            guard offer.isRemoved != isRemoved else { return }
            let moment: Date? = isRemoved ? visit.now : nil
            try offer.save(in: tx)
            try tx.execute("update evening_offer set removed_at = \(moment) where evening_id = \(id) and teacher_person_id = \(teacher)")
            try messages.tell(teacher, isRemoved: isRemoved, at: evening, by: visit.viewer.personID, now: visit.now, in: tx)
            let signed: EveningMessages = EveningMessages(copies: messages.copies, removal: (id, teacher, visit.viewer.personID))
            try SettleEvenings.settle(evening.schoolID, signed, at: visit.now, in: tx)
        }
        return .seeOther(Routes.address("/notifier/evenings/{evening}/families", id, fragment: "teachers"))
    }

    func remind(_ visit: Visit) async throws -> Answer {
        let id: UUID = try visit.uuid("evening")
        let asking: AskFamilies = asking
        let count: Int? = try await database.transaction { tx in
            let evening: Evening = try Evening.one(id, in: tx)
            guard try evening.isOrganised(by: visit.viewer, in: tx) else { throw Problem.notFound }
            let stranded: Set<UUID> = try EveningMeeting.strandedChildren(at: evening, in: tx)
            guard case .reminded(let children) = try asking.remind(id, suspended: stranded, at: visit.now, in: tx) else { return nil }
            return children
        }
        return .seeOther(Routes.address("/notifier/evenings/{evening}/families", id, query: ["reminded": count]))
    }

    func nameLeader(_ visit: Visit) async throws -> Answer {
        let id: UUID = try visit.uuid("evening")
        let reader: FormReader = try await visit.formReader()
        let copies: SendCopies = messages.copies
        try await database.transaction { tx in
            guard try Self.locked(id, in: tx).isAhead(at: visit.now), let told = try Announcement.one(id, by: UUID(), in: tx) else {
                throw Problem.notFound
            }
            _ = try Leadership.name(from: reader, for: told, copies, in: tx)
        }
        return .seeOther(Routes.address("/notifier/evenings/{evening}/families", id))
    }

    func cancel(_ visit: Visit) async throws -> Answer {
        let id: UUID = try visit.uuid("evening")
        let asking: AskFamilies = asking
        let messages: EveningMessages = messages
        try await database.transaction { tx in
            let evening: Evening = try Self.locked(id, in: tx)
            guard try evening.isOrganised(by: visit.viewer, in: tx) else { throw Problem.notFound }
            guard !evening.isCancelled else { return }
            try Evening.refuseIfOver(id, at: visit.now, in: tx)
            try asking.cancel(
                id, at: visit.now, note: { $0.tr("The evening is cancelled, and so are all its meetings.") }, in: tx)
            try tx.execute("delete from evening_wait where evening_id = \(id)")
            try EveningMessages.withdrawCopies(of: id, in: tx)
            // This frees its meetings, and the teachers' time may go to another evening's waiting list.
            try SettleEvenings.settle(evening.schoolID, messages, at: visit.now, in: tx)
        }
        return .seeOther(Routes.address("/notifier/evenings/{evening}", id))
    }

    /// Returns an evening as it is once its school's lock is held.
    private static func locked(_ id: UUID, in tx: borrowing Transaction) throws -> Evening {
        try Evening.lock([Evening.one(id, in: tx).schoolID], in: tx)
        return try Evening.one(id, in: tx)
    }
}
