import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A teacher's list of an evening, to read and to print, with the form of his room, hours and breaks.
struct EveningListPage: Page {
    struct Slot: Encodable, Sendable {
        let time: String
        let isOffered: Bool
        /// The pupil whose family comes, to any evening of the school; nil for a slot that is not booked.
        let pupil: String?
        /// Whether he is booked then at another evening.
        let isElsewhere: Bool
        /// Whether the slot is kept for a suspended meeting, to which nobody is expected.
        let isSuspended: Bool
        /// What closes the slot: the school's records, or a meeting that he attends as a parent.
        let hindrance: String?
    }

    static let template = "evenings/list"
    let title: String
    var section = "announcements"
    let about: String
    let evening: String
    let note: String
    let done: String?
    let slots: [Slot]
    /// The pupils on his waiting list, in its order.
    let waiting: String
    /// The address of the form; nil once the evening is over.
    let offer: String?
    let room: Field
    let isAway: Bool
    /// Whether an organiser has taken him off the evening.
    let isRemoved: Bool
    /// Whether an absence or a trip is recorded, in spite of which he can say that he comes; and whether he has said so.
    let mayCome: Bool
    let comes: Bool
    let wrong: String?
    let isUnfolded: Bool
}

extension EveningListPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        self = try await database.read { try EveningListPage(form, in: $0) }
    }

    private init(_ form: FormRenderer, in tx: borrowing Transaction) throws {
        let visit: Visit = form.visit
        let teacher: UUID = visit.viewer.personID
        let inputs: EveningOfferInputs = OrganiseEvening.offerInputs
        let evening: Evening = try Evening.one(visit.uuid("evening"), in: tx)
        visit.shows(school: evening.schoolID)
        guard !evening.isCancelled, try evening.isTaught(by: teacher, in: tx) else { throw Problem.notFound }
        let offer: EveningOffer = try EveningOffers(at: [evening.id], in: tx).of(teacher, at: evening.id)
        let standing: [EveningMeeting] = try EveningMeeting.standing(
            with: [teacher], orAbout: [], orBookedBy: [teacher], onDayOf: evening, at: visit.now, in: tx
        ).filter { $0.heldUntil == nil }
        let roles: TeacherAsParent = TeacherAsParent(meetings: standing, walkMinutes: evening.walkMinutes)
        let booked: [EveningMeeting] = standing.filter { $0.pair.teacher == teacher }
        let meetings: [EveningMeeting] = booked.filter { $0.suspension == nil }
        let waiting: [UUID] = try EveningWait.all(at: [evening.id], in: tx).filter { $0.pair.teacher == teacher }
            .map(\.pair.child)
        let children: [ChildRecord] = try Directory.children(meetings.map(\.pair.child) + waiting, in: tx)
        let ofSchool: Set<UUID> = Set(children.filter { $0.schoolID == evening.schoolID }.map(\.id))
        let own: [EveningMeeting] = meetings.filter { $0.eveningID == evening.id || ofSchool.contains($0.pair.child) }
        func name(_ id: UUID) -> String {
            let child: ChildRecord? = children.first { $0.id == id }
            return [child?.name?.listed, child?.className?.text].compactMap(\.self).joined(separator: ", ")
        }
        func pupils(in slot: Range<Date>) -> String? {
            let names: [String] = own.filter { $0.slot.overlaps(slot) }.map { meeting in
                let hours = "\(evening.time(meeting.slot.lowerBound))–\(evening.time(meeting.slot.upperBound))"
                return name(meeting.pair.child) + (meeting.slot == slot ? "" : " (\(hours))")
            }
            return names.isEmpty ? nil : names.joined(separator: "; ")
        }
        let waivable: [TeacherObstacle] = offer.obstacles.filter(\.mayBeWaived)
        let note: [String?] = [
            visit.viewer.name, evening.when(visit.format), offer.place(visit),
        ]
        self.init(
            title: visit.tr("My meetings"), about: evening.title, evening: evening.address,
            note: note.compactMap(\.self).joined(separator: " · "),
            done: visit.isAsked(.saved) ? visit.tr("Saved.") : nil,
            slots: evening.slots.map { slot in
                Slot(
                    time: evening.time(slot.lowerBound), isOffered: !offer.closedSlots.contains(slot.lowerBound),
                    pupil: pupils(in: slot),
                    isElsewhere: meetings.contains { $0.eveningID != evening.id && $0.slot.overlaps(slot) },
                    isSuspended: booked.contains { $0.suspension != nil && $0.slot.overlaps(slot) },
                    hindrance: offer.hindrance(during: slot, visit)
                        ?? (roles.visits(teacher, near: slot) ? visit.tr("you are going to a meeting as a parent") : nil))
            }, waiting: waiting.map(name).joined(separator: "; "),
            offer: evening.isAhead(at: visit.now)
                ? Routes.address("/notifier/evenings/{evening}/offer", evening.id) : nil,
            room: form.field(inputs.room, offer.room), isAway: offer.isAway, isRemoved: offer.isRemoved, mayCome: !waivable.isEmpty,
            comes: !waivable.isEmpty && waivable.allSatisfy(\.isWaived),
            wrong: form.errors[inputs.slots] ?? form.errors[inputs.isAway],
            isUnfolded: form.typed != nil || offer.isAway || offer.room == nil || waivable.contains { !$0.isWaived })
    }
}
