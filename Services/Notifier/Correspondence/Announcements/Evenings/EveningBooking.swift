import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A family's part of an evening's page. It names no other family (PO-6).
struct EveningBooking: Encodable, Sendable {
    /// One teacher of one child.
    struct Teacher: Encodable, Sendable {
        /// The value of the field `with`.
        let key: String
        let name: String
        /// The child, the subjects, the school and the room, as far as the row needs them.
        let note: String
        var isTicked = false
        /// Whether the family is on his waiting list.
        var isAwaited = false
    }

    struct Meeting: Encodable, Sendable {
        let id: UUID
        let time: String
        let teacher: Teacher
        /// The slots that it can move to; nil if there are none.
        let otherTimes: Field?
        let isAhead: Bool
        /// Whether it is suspended because its booking parent's rights end, so that the reader can take it over.
        let mayKeep: Bool
        /// Whether it is suspended because the teacher holds no role at the school.
        let hasTeacherLeft: Bool
        /// Whether it is suspended because the teacher cannot come at its time.
        let isTeacherBusy: Bool
    }

    struct Child: Encodable, Sendable {
        let name: String
        let teachers: [Teacher]
    }

    /// The proposed round.
    let held: [Meeting]
    let booked: [Meeting]
    /// The meetings whose teacher has left or cannot come, or whose booking parent's rights end, while their slots are kept.
    let suspended: [Meeting]
    /// The teachers who can be ticked.
    let choices: [Child]
    let isChoosing: Bool
    let limit: String
    /// The teachers who have no slot that fits.
    let full: [Teacher]
    /// The names of those who will not be there.
    let away: String
    let proposal: String
    let confirmation: String
    let move: String
    let release: String
    let waiting: String
    /// The address that says «no more meetings»; nil unless an evening waits for one of the children.
    let refusal: String?
    /// Tells a reader who receives families as a teacher why some times are not offered.
    let ownHours: String?
}

extension EveningBooking {
    init(_ family: FamilyEvening, at id: UUID, _ form: FormRenderer, in tx: borrowing Transaction) throws {
        let visit: Visit = form.visit
        let now: Date = visit.now
        let waits: [EveningWait] = try EveningWait.all(at: family.evenings.map(\.id), in: tx)
        let schools: [UUID] = family.evenings.map(\.schoolID).withoutRepeats
        let rows = Rows(
            family: family, form: form, awaited: Set(waits.map(\.pair)),
            schools: try schools.count > 1 ? Directory.schools(schools, in: tx) : [],
            people: try Directory.people(
                (family.options.map(\.pair) + family.meetings.map(\.pair)).map(\.teacher), in: tx))
        let sorted: [FamilyEvening.Option] = family.options.filter { !family.isWithOneself($0.pair) }.sortedByName {
            NameOrder(rows.people[$0.pair.teacher]?.name, id: $0.pair.teacher)
        }
        var free: [FamilyEvening.Option] = []
        var full: [FamilyEvening.Option] = []
        for option in sorted.filter(\.teaching.isClassTeacher) + sorted.filter({ !$0.teaching.isClassTeacher }) {
            let meeting: EveningMeeting? = family.meeting(option.pair)
            guard !option.offer.misses(option.evening), meeting == nil || meeting?.heldUntil != nil else { continue }
            let fits: Bool = !family.slots(for: option.pair, at: option.evening, after: now).isEmpty
            let isAwaited: Bool = rows.awaited.contains(option.pair) && option.evening.isAhead(at: now)
            let mayAsk: Bool = option.evening.takesBookings(at: now) && family.allowance(at: option.evening) > 0
            if mayAsk, fits { free.append(option) }
            if meeting == nil, isAwaited || mayAsk && !fits { full.append(option) }
        }
        let isSilent: Bool = family.evenings.contains { evening in
            evening.takesBookings(at: now)
                && family.children.contains { evening.invites($0) && !evening.answered.contains($0.id) }
        }
        let limits: [String] = family.evenings.map { evening in
            let names: String = family.children.filter(evening.invites).compactMap(\.name?.given).joined(separator: ", ")
            return String(evening.meetingsPerFamily) + (family.evenings.count > 1 ? " (\(names))" : "")
        }
        self.init(
            held: family.meetings.filter { $0.heldUntil != nil }.compactMap(rows.meeting),
            booked: family.meetings.filter { $0.heldUntil == nil && $0.suspension == nil }.compactMap(rows.meeting),
            suspended: family.meetings.filter { $0.heldUntil == nil && $0.suspension != nil && $0.slot.lowerBound > now }
                .compactMap(rows.meeting),
            choices: family.children.map { child in
                Child(
                    name: [child.name?.given, child.className?.text].compactMap(\.self).joined(separator: ", "),
                    teachers: free.filter { $0.pair.child == child.id }.map { rows.teacher($0.pair, namesChild: false) }
                )
            }.filter { !$0.teachers.isEmpty },
            isChoosing: family.meetings.isEmpty || form.reader?.has(MeetingInputs.pairs) == true,
            limit: visit.tr("Limit of meetings for a family: %@.", limits.joined(separator: ", ")),
            full: full.map { rows.teacher($0.pair, namesChild: true) },
            away: sorted.filter { $0.offer.misses($0.evening) }.map { rows.name($0.pair.teacher) }.withoutRepeats.joined(
                separator: ", "),
            proposal: Routes.address("/notifier/evenings/{evening}/proposal", id),
            confirmation: Routes.address("/notifier/evenings/{evening}/confirmation", id),
            move: Routes.address("/notifier/evenings/{evening}/move", id),
            release: Routes.address("/notifier/evenings/{evening}/release", id),
            waiting: Routes.address("/notifier/evenings/{evening}/waiting", id),
            refusal: isSilent ? Routes.address("/notifier/evenings/{evening}/refusal", id) : nil,
            ownHours: family.evenings.contains { $0.takesBookings(at: now) } && family.isParentReceiving
                ? visit.tr("Times at which you receive families yourself are not offered.") : nil)
    }

    private struct Rows {
        let family: FamilyEvening
        let form: FormRenderer
        let awaited: Set<MeetingPair>
        /// Empty unless the round leads through several.
        let schools: [SchoolRecord]
        let people: [UUID: PersonRecord]

        func name(_ teacher: UUID) -> String {
            people[teacher]?.name.full ?? form.visit.tr("a former member")
        }

        func teacher(_ pair: MeetingPair, namesChild: Bool, room: String? = nil) -> Teacher {
            let child: ChildRecord? = family.children.first { $0.id == pair.child }
            let parts: [String?] = [
                namesChild && family.children.count > 1 ? child?.name?.given : nil,
                family.option(pair)?.teaching.line(form.visit), schools.first { $0.id == child?.schoolID }?.name, room,
            ]
            return Teacher(
                key: pair.key, name: name(pair.teacher), note: parts.compactMap(\.self).joined(separator: " · "),
                isTicked: form.reader?[MeetingInputs.pairs]?.contains(pair) == true || family.meeting(pair) != nil,
                isAwaited: awaited.contains(pair))
        }

        func meeting(_ meeting: EveningMeeting) -> Meeting? {
            guard let evening = family.evening(meeting.eveningID) else { return nil }
            let now: Date = form.visit.now
            let others: [TimeOfDay] = family.slots(for: meeting.pair, at: evening, after: now)
                .filter { $0 != meeting.slot }.map { evening.zone.timeOfDay(of: $0.lowerBound) }
            let room: String? = family.offers.of(meeting.pair.teacher, at: evening.id).place(form.visit)
            return Meeting(
                id: meeting.id, time: evening.time(meeting.slot.lowerBound),
                teacher: teacher(meeting.pair, namesChild: true, room: room),
                otherTimes: others.isEmpty || !evening.takesBookings(at: now)
                    ? nil
                    : FormRenderer(for: form.visit, typed: nil).field(
                        MeetingInputs.time, among: others.map { (value: $0, title: $0.text) },
                        id: "time-\(meeting.id.text)"), isAhead: meeting.slot.lowerBound > now,
                mayKeep: meeting.suspension == .parent && !family.isWithOneself(meeting.pair),
                hasTeacherLeft: meeting.suspension == .teacher,
                isTeacherBusy: meeting.suspension == .obstacle)
        }
    }
}
