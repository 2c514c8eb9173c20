import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// How each event that concerns a child becomes a notice: pure, so that every one can be checked without a database.
enum WhenSomethingHappens {
    /// A passage of somebody we cannot name is no notice.
    static func notice(of passage: PassageRecorded, version: Int64) -> Notice? {
        guard let person = passage.personID, passage.direction != .unknown else { return nil }
        return Notice(
            id: .derived(from: passage.passageID, "notice"), childID: person, schoolID: passage.schoolID, day: passage.day,
            at: passage.occurredAt, audience: .family, topic: .attendance,
            facts: facts(passage.direction, at: passage.place, isTimeUnknown: passage.isTimeUnknown), version: version)
    }

    /// Nil unless a blocked card has opened the gate.
    static func notice(ofBlockedCard passage: PassageRecorded, in zone: SchoolZone) -> Notice? {
        guard passage.personID == nil, let holder = passage.blockedCardHolderID else { return nil }
        let time: TimeOfDay? = passage.isTimeUnknown == true ? nil : zone.timeOfDay(of: passage.occurredAt)
        return Notice(
            id: .derived(from: passage.passageID, "notice"), childID: holder, schoolID: passage.schoolID, day: passage.day,
            at: passage.occurredAt, audience: .guardians, topic: .attendance,
            facts: .blockedCardUse(BlockedCardUse(place: passage.place, direction: passage.direction, time: time)), version: 0)
    }

    private static func facts(_ direction: PassageDirection, at place: String, isTimeUnknown: Bool?) -> Notice.Facts {
        let isUnknown: Bool = isTimeUnknown == true
        return direction == .entered ? .entered(place: place, isTimeUnknown: isUnknown) : .left(place: place, isTimeUnknown: isUnknown)
    }

    /// Replaces the notice of the passage as it was recorded.
    static func notice(of passage: PassageChanged, version: Int64) -> Notice {
        Notice(
            id: .derived(from: passage.passageID, "notice"), childID: passage.personID, schoolID: passage.schoolID, day: passage.day,
            at: passage.occurredAt, audience: .family, topic: .attendance,
            facts: facts(passage.direction, at: passage.place, isTimeUnknown: passage.isTimeUnknown), version: version,
            isEnded: passage.ended || passage.direction == .unknown)
    }

    /// A mark stands at its lesson on the day line; a mark for an earlier day stands where it was given.
    ///
    /// - Parameter subject: what `CourseMarks` calls the subject of a mark in a course or club.
    static func notice(of mark: MarkChanged, subject: String? = nil, version: Int64) -> Notice {
        Notice(
            id: .derived(from: mark.markID, "notice"), childID: mark.personID, schoolID: nil, day: mark.day, at: mark.at,
            audience: .family, topic: .diary,
            facts: .mark(
                Notice.Mark(
                    subject: subject ?? mark.subject, lessonNumber: mark.lessonNumber, value: mark.shown ?? mark.value,
                    previousValue: mark.previousShown ?? mark.previous, work: mark.work, comment: mark.comment,
                    course: subject == nil ? nil : CourseMarks.Source(groupID: mark.classID, subject: mark.subject),
                    lessonID: mark.lessonID)),
            version: version, isEnded: mark.ended)
    }

    /// What a period has come to is told as a mark is, with the period in place of the work.
    static func notice(of result: ResultChanged, version: Int64) -> Notice {
        Notice(
            id: .derived(from: result.resultID, "notice"), childID: result.personID, schoolID: result.schoolID, day: result.day, at: result.at,
            audience: .family, topic: .diary,
            facts: .mark(Notice.Mark(subject: result.subject, value: result.value, previousValue: result.previous, work: result.title)),
            version: version, isEnded: result.ended)
    }

    static func notice(of attendance: AttendanceChanged, version: Int64) -> Notice {
        Notice(
            id: .derived(from: attendance.attendanceID, "notice"), childID: attendance.personID, schoolID: nil,
            day: attendance.day, at: attendance.at, audience: .family, topic: .attendance,
            facts: .attendance(
                Notice.Attendance(
                    subject: attendance.subject, lessonNumber: attendance.lessonNumber, state: attendance.state,
                    lessonTopic: attendance.topic, minutesLate: attendance.lateMinutes, lessonID: attendance.lessonID,
                    isWithoutValidReason: attendance.state == .absent && attendance.reason == .notValid)),
            version: version, isEnded: attendance.ended || attendance.state == .present)
    }

    /// BY-08: what the class teacher has not set right in an hour is the parents' business; the pupil knows himself where he was.
    static func notice(of discrepancy: DiscrepancyChanged, version: Int64) -> Notice {
        Notice(
            id: .derived(from: discrepancy.discrepancyID, "notice"), childID: discrepancy.personID, schoolID: discrepancy.schoolID,
            day: discrepancy.day, at: discrepancy.at, audience: .guardians, topic: .attendance,
            facts: .discrepancy(discrepancy.kind, lessonNumbers: discrepancy.lessons, passedGateAt: discrepancy.passedAt),
            version: version, isEnded: discrepancy.ended)
    }

    /// JR-15: for the guardians alone.
    static func notice(of remark: RemarkChanged, version: Int64) -> Notice {
        Notice(
            id: .derived(from: remark.remarkID, "notice"), childID: remark.personID, schoolID: nil, day: remark.day,
            at: remark.at, audience: .guardians, topic: .diary,
            facts: .remark(subject: remark.subject, text: remark.text), version: version,
            isEnded: remark.ended)
    }

    static func notice(of comment: CommentChanged, version: Int64) -> Notice {
        Notice(
            id: .derived(from: comment.commentID, "notice"), childID: comment.personID, schoolID: nil, day: comment.day,
            at: comment.at, audience: .family, topic: .diary,
            facts: .comment(subject: comment.subject, text: comment.text), version: version,
            isEnded: comment.ended)
    }

    static func notice(of sale: SaleCompleted, version: Int64) -> Notice {
        Notice(
            id: purchase(of: sale.saleID), childID: sale.personID, schoolID: sale.schoolID, day: sale.day,
            at: sale.soldAt, audience: .family, topic: .meals,
            facts: .purchase(
                bill(
                    sale.tillName, sale.items, sale.amount, fromBudget: sale.fromBudget, subsidies: sale.fromSubsidies),
                kind: sale.kind, meal: sale.meal),
            version: version)
    }

    /// A sale that was taken back is news no more; where a letter has told of it, the next one says so.
    static func notice(of undone: SaleUndone, version: Int64) -> Notice {
        Notice(
            id: purchase(of: undone.saleID), childID: undone.personID, schoolID: undone.schoolID, day: undone.day, at: undone.at,
            audience: .family, topic: .meals,
            facts: .purchase(
                bill(
                    undone.tillName, undone.items, undone.amount, fromBudget: undone.fromBudget,
                    subsidies: undone.fromSubsidies),
                kind: .personal, meal: nil),
            // Facts have no version; this one comes after the sale.
            version: version + 1, isEnded: true)
    }

    /// A family reads what a purchase cost it.
    private static func bill(
        _ till: String, _ items: [SoldItem], _ price: Money, fromBudget: Money?, subsidies: Money? = nil
    ) -> Notice.Bill {
        let paid = fromBudget.flatMap { $0 > .zero && $0 <= price ? $0 : nil }
        let rest: Money = price - (paid ?? .zero)
        let subsidised: Money = subsidies.flatMap { $0 > .zero && $0 <= rest ? $0 : nil } ?? .zero
        return Notice.Bill(tillName: till, items: items, amount: rest - subsidised, fromBudget: paid)
    }

    /// One notice for each last day of a document, however often it is published.
    static func notice(of ending: MealEntitlementEnding, day: Day, version: Int64) -> Notice {
        Notice(
            id: warning(ofDocument: ending.entitlementID, until: ending.lastDay), childID: ending.personID, schoolID: ending.schoolID,
            day: day, at: ending.at, audience: .guardians, topic: .money,
            facts: .documentEnds(category: ending.title, lastDay: ending.lastDay), version: version)
    }

    static func notice(of ready: StudyCertificateReady, version: Int64) -> Notice {
        Notice(
            id: .derived(from: ready.certificateID, "notice"), childID: ready.personID, schoolID: ready.schoolID,
            day: ready.day, at: ready.at, audience: .guardians, topic: .diary, facts: .studyCertificateReady,
            version: version)
    }

    /// Returns the identifier of the notice that a document for free meals ends on a day.
    static func warning(ofDocument id: UUID, until lastDay: Day) -> UUID { .derived(from: id, "ends \(lastDay.iso)") }

    /// The notice of a sale that was paid.
    static func purchase(of sale: UUID) -> UUID { .derived(from: sale, "notice") }

    /// The notice of a sale that was refused.
    static func refusal(of sale: UUID) -> UUID { .derived(from: sale, "refusal") }

    /// Whoever complained reads it, and the other parent too.
    static func notice(of answer: ComplaintAnswered, version: Int64) -> Notice {
        Notice(
            id: .derived(from: answer.complaintID, "notice"), childID: answer.personID, schoolID: answer.schoolID, day: answer.day,
            at: answer.at, audience: .guardians, topic: .meals,
            facts: .complaintAnswer(saleID: answer.saleID, items: answer.items, text: answer.answer), version: version)
    }

    /// Money is the guardians' business (AC-06): the pupil does not read why he was refused, his guardian does.
    static func notice(of refusal: SaleRefused, version: Int64) -> Notice {
        Notice(
            id: Self.refusal(of: refusal.saleID), childID: refusal.personID, schoolID: refusal.schoolID,
            day: refusal.day, at: refusal.at, audience: .guardians, topic: .meals,
            facts: .refusal(
                bill(refusal.tillName, refusal.items, refusal.amount, fromBudget: refusal.fromBudget),
                kind: refusal.kind,
                reason: refusal.reason, bannedGoods: refusal.banned?.map(\.name).joined(separator: ", ")),
            version: version)
    }

    /// What a note of absence did to the meals is about money, so it is the guardians' (AC-06).
    static func notice(of cancelled: MealsCancelled, version: Int64) -> Notice {
        // Nobody expects a note to cancel the meals of earlier days.
        let late: [CancelledMeal] = cancelled.late.filter { $0.day >= cancelled.day }
        let isAllPast: Bool = cancelled.saved.isEmpty && late.isEmpty && !cancelled.late.isEmpty
        return Notice(
            id: .derived(from: cancelled.noteID, "meals"), childID: cancelled.personID, schoolID: cancelled.schoolID, day: cancelled.day,
            at: cancelled.at, audience: .guardians, topic: .meals, facts: .mealsCancelled(inTime: cancelled.saved, tooLate: late),
            version: version, isEnded: cancelled.ended || isAllPast, isOld: isAllPast)
    }

    static func notice(of topUp: TopUpPosted, day: Day, version: Int64) -> Notice {
        Notice(
            id: .derived(from: topUp.topUpID, "notice"), childID: topUp.personID, schoolID: topUp.account.schoolID, day: day,
            at: topUp.postedAt, audience: .guardians, topic: .money,
            facts: topUp.chargebackID == nil
                ? .topUp(amount: topUp.amount, method: topUp.method)
                : .refund(amount: topUp.amount, goods: Notice.endedDispute),
            version: version)
    }

    /// Money that came back for a mistaken charge (AC-12) comes in as a top-up does; its words say what it was.
    static func notice(of refund: RefundPosted, day: Day, version: Int64) -> Notice {
        // What goes back to the budget or to subsidies is no money of the family's.
        let toBudget = refund.budget?.map(\.amount).filter { $0 > .zero && $0 <= .mostWritten }.total ?? .zero
        let toSubsidies: Money = refund.subsidised.flatMap { $0 > .zero && $0 <= .mostWritten ? $0 : nil } ?? .zero
        let toOthers: Money = toBudget + toSubsidies
        let isOthers: Bool = toOthers > .zero && toOthers >= refund.amount
        return Notice(
            id: .derived(from: refund.refundID, "notice"), childID: refund.personID, schoolID: refund.account.schoolID, day: day,
            at: refund.postedAt, audience: .guardians, topic: .money,
            facts: .refund(amount: isOthers ? .zero : refund.amount - toOthers, goods: refund.what, saleID: refund.saleID), version: version,
            isEnded: isOthers, isOld: isOthers)
    }

    /// Both children of a family transfer are told of it, each without the other's name: who sees one need not see the other.
    static func notice(of moved: MoneyMoved, version: Int64) -> Notice {
        Notice(
            id: .derived(from: moved.movementID, "moved.\(moved.personID.text)"), childID: moved.personID, schoolID: moved.account.schoolID,
            day: moved.account.day, at: moved.at, audience: .guardians, topic: .money,
            facts: .movement(
                moved.kind, amount: moved.amount, isMisdirected: moved.isMisdirected ?? false, isChargeback: moved.isChargeback ?? false),
            version: version, doneBy: moved.kind == .familyTransfer ? moved.by : nil)
    }

    /// One notice for all days of a recount; none where the child's account did not move. It names no category.
    static func notice(of recount: MealsRecounted, version: Int64) -> Notice? {
        let moved: [MealCorrection] = recount.corrections.filter { $0.family != .zero && $0.family.absolute <= .mostWritten }
        guard let first = moved.map(\.day).min(), let last = moved.map(\.day).max() else { return nil }
        let causes: [RecountCause] = RecountCause.allCases.filter(moved.map(\.cause).contains)
        return Notice(
            id: .derived(from: recount.recountID, "notice"), childID: recount.personID, schoolID: recount.account.schoolID,
            day: recount.account.day, at: recount.at, audience: .guardians, topic: .money,
            facts: .recount(amount: moved.map(\.family).total, causes: causes, firstDay: first, lastDay: last), version: version)
    }

    /// Paid services are the guardians' business, as money is (ID-35).
    /// What is bought once ends by itself, and that is no news.
    static func notice(of change: SubscriptionChanged, day: Day, version: Int64) -> Notice? {
        if change.rhythm == .once, change.endsOn != nil, change.by == nil { return nil }
        return Notice(
            id: .derived(from: change.subscriptionID, "subscription"), childID: change.personID, schoolID: change.schoolID, day: day,
            at: change.at, audience: .guardians, topic: .money,
            facts: .service(change.endsOn.map { .ended(lastDay: $0) } ?? .subscribed, title: change.title), version: version,
            doneBy: change.by)
    }

    static func notice(of charge: ServiceCharged, version: Int64) -> Notice {
        Notice(
            id: .derived(from: charge.dueID, "charged"), childID: charge.personID, schoolID: charge.account.schoolID,
            day: charge.account.day, at: charge.postedAt, audience: .guardians, topic: .money,
            facts: .service(.charged(amount: charge.amount), title: charge.what), version: version, doneBy: charge.by)
    }

    /// Told once for each attempt that a teacher made, and once for the schedule, which tries silently afterwards.
    static func notice(of refusal: ServiceDeclined, version: Int64) -> Notice {
        Notice(
            id: .derived(from: refusal.chargeID, "refused"), childID: refusal.personID, schoolID: refusal.account.schoolID,
            day: refusal.account.day, at: refusal.at, audience: .guardians, topic: .money,
            facts: .service(.refused(amount: refusal.amount, reason: refusal.reason, retriedUntil: refusal.triedUntil), title: refusal.what),
            version: version)
    }

    static func notice(of refund: ServiceRefunded, version: Int64) -> Notice {
        Notice(
            id: .derived(from: refund.refundID, "notice"), childID: refund.personID, schoolID: refund.account.schoolID,
            day: refund.account.day, at: refund.postedAt, audience: .guardians, topic: .money,
            facts: .service(.refunded(amount: refund.amount), title: refund.what), version: version)
    }

    /// AX-06: a book that is due soon, or should be back. One that has come back meanwhile is asked for no more, and that is no news.
    static func notice(of loan: LoanChanged, version: Int64) -> Notice? {
        guard let reminder = loan.reminder else { return nil }
        return Notice(
            id: Self.reminder(of: loan.loanID, reminder.rawValue, until: loan.dueOn), childID: loan.personID, schoolID: loan.schoolID,
            day: loan.day, at: loan.at, audience: .family, topic: .diary,
            facts: .loanReminder(reminder, title: loan.title, dueOn: loan.dueOn), version: version, isEnded: loan.ended,
            isOld: loan.ended)
    }

    /// The notice that reminds of a book for the day on which it is due.
    static func reminder(of loan: UUID, _ reminder: String, until day: Day) -> UUID { .derived(from: loan, "\(reminder) \(day.iso)") }

    /// Every meal that adds to an overdraft is reported, and the family is told once a day.
    static func notice(of low: BalanceLow, version: Int64) -> Notice {
        let overdraft: UUID = .derived(from: low.personID, "overdrawn \(low.account.day.iso)")
        return Notice(
            id: low.below == .zero ? overdraft : .derived(from: low.chargeID, "low"), childID: low.personID,
            schoolID: low.account.schoolID, day: low.account.day,
            at: low.at, audience: .guardians, topic: .money,
            facts: .lowBalance(available: low.account.free, threshold: low.below), version: version)
    }
}
