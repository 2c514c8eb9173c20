import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A parents' evening: a family books here, and teachers and organisers find the way to their lists.
struct EveningPage: Page {
    static let template = "evenings/show"
    let title: String
    let section = "announcements"
    let text: String
    /// Until when one books, or that it is over.
    let state: String
    let isCancelled: Bool
    /// Of a cancelled evening: the address of another on its day to which the reader's family is still invited.
    let remaining: String?
    let done: String?
    let warning: String?
    /// Only for a legal guardian of an invited child.
    let booking: EveningBooking?
    /// Whether the reader is an adult who was only let in.
    let onlyReads: Bool
    /// The address of the reader's own list, for a teacher.
    let list: String?
    /// The address of who has booked, for an organiser.
    let families: String?
}

extension EveningPage {
    /// - Parameter evenings: the page's own, then the others of its day at the schools of the reader's children.
    /// - Throws: `Problem.notFound` for somebody whom the evening does not concern.
    init(of evenings: [Evening], _ form: FormRenderer, in tx: borrowing Transaction) throws {
        let visit: Visit = form.visit
        let viewer: Viewer = visit.viewer
        let allowed: [[ChildRecord]] = try Directory.children(
            of: viewer, [.answerQuestions, .readMessages], at: visit.now, in: tx)
        let evening: Evening = evenings[0]
        let id: UUID = evening.id
        let own: [ChildRecord] = allowed[0].filter { !evening.lostChildren.contains($0.id) }
        let books: Bool = own.contains(where: evening.invites)
        let reads: Bool = allowed[1].contains(where: evening.invites)
        let teaches: Bool = try evening.isTaught(by: viewer.personID, in: tx)
        let organises: Bool = try evening.isOrganised(by: viewer, in: tx)
        let gone: [UUID] = allowed[0].filter { !evening.addresses($0) }.map(\.id)
        let hasLostMeetings: Bool = try !books && EveningMeeting.wasBooked(at: evening, about: gone, in: tx)
        guard
            try books || reads || teaches || organises || hasLostMeetings
                || !evening.audiences.isDisjoint(with: Audience.all(with: viewer, at: visit.now, in: tx))
        else { throw Problem.notFound }
        let outcome: MeetingInputs.Outcome? = visit.query(MeetingInputs.outcome)
        let done: String? =
            switch outcome {
            case .published: visit.tr("It is published.")
            case .booked: visit.tr("Your meetings are booked.")
            case .saved: visit.tr("Saved.")
            case .declined: visit.tr("You will not be reminded of this evening.")
            case .partly, nil: nil
            }
        let partly: String = visit.tr("Not every teacher has a time that fits. You can join their waiting lists below.")
        let other: Evening? = evenings.dropFirst().first { own.contains(where: $0.invites) }
        var obstacle: String?
        if !books, evening.isAhead(at: visit.now), allowed[0].contains(where: evening.addresses) {
            obstacle =
                allowed[0].contains(where: evening.invites)
                ? visit.tr("Your access to the child ends before that day, so you cannot answer.")
                : visit.tr("By that day the child will have left the class that is invited.")
        } else if hasLostMeetings {
            obstacle = visit.tr("The child has left the invited class, so your bookings are not valid.")
        }
        self.init(
            title: evening.title, text: evening.text,
            state: evening.takesBookings(at: visit.now)
                ? visit.tr("Booking is open through %@.", visit.format.date(evening.deadline))
                : visit.tr("Booking has closed."), isCancelled: evening.isCancelled,
            remaining: evening.isCancelled ? other?.address : nil, done: done,
            warning: form.errors.messages.values.min() ?? (outcome == .partly ? partly : obstacle),
            booking: books && !evening.isCancelled
                ? try EveningBooking(
                    FamilyEvening(of: own, at: evenings, for: viewer.personID, now: visit.now, in: tx), at: id, form, in: tx) : nil,
            onlyReads: reads && !books && obstacle == nil,
            list: teaches && !evening.isCancelled ? Routes.address("/notifier/evenings/{evening}/list", id) : nil,
            families: organises && !evening.isCancelled
                ? Routes.address("/notifier/evenings/{evening}/families", id) : nil)
    }
}
