import Events
import Foundation
import Kernel

extension Notice {
    /// What happened. `StoredFacts` maps it to the JSON in the table.
    enum Facts: Sendable, Equatable {
        case entered(place: String, isTimeUnknown: Bool = false)
        case left(place: String, isTimeUnknown: Bool = false)
        case withdrawnPassage(WithdrawnPassage)
        case blockedCardUse(BlockedCardUse)
        case pickup(PickupNews)
        case pickupList(PickupListNews)

        case mark(Mark)
        case attendance(Attendance)
        /// The gate and the class register disagree (BY-08).
        case discrepancy(DiscrepancyKind, lessonNumbers: [Int], passedGateAt: TimeOfDay?)
        case withdrawnAlert(WithdrawnAlert)
        case remark(subject: String?, text: String)
        case comment(subject: String?, text: String)
        case lesson(ChangedLesson)
        /// It is written only for an alert, and no page or digest shows it.
        case lateHomework(LateHomework)
        /// It ends in silence when the work is handed in again, or is not asked for any more.
        case returnedWork(AssignedWork)
        /// Its page is `TermRisk.addressOfTeacher`. A risk that ends does so in silence.
        case termRisk(TermRisk)
        /// It makes an alert and a letter go out on the eve. Pages and letters tell the day itself from `WhatComes`.
        case unusualDay(UnusualDay)
        /// A period at home is entered, prolonged, ended early or withdrawn.
        case homeDays(HomeDaysNews)
        case classChange(ClassChange)

        case purchase(Bill, kind: PurchaseKind, meal: String?)
        /// A sale was refused. The oldest notices have no kind; `bannedGoods` lists names as the reader sees them.
        case refusal(Bill, kind: PurchaseKind?, reason: DeclineReason, bannedGoods: String?)
        /// The canteen has answered a complaint about a purchase.
        case complaintAnswer(saleID: UUID, items: [SoldItem], text: String)
        /// The meals that a note of absence cancelled, and those for which it came too late (BY-06).
        case mealsCancelled(inTime: [CancelledMeal], tooLate: [CancelledMeal])
        /// The pupil himself has ordered or cancelled a meal, for a day or for every day from it on.
        case mealChangedByPupil(meal: String, day: Day, isStanding: Bool, isWanted: Bool)

        case topUp(amount: Money, method: TopUpMethod)
        /// A mistaken charge was paid back (AC-12). `goods` is empty for a reader who may not see purchases.
        case refund(amount: Money, goods: String, saleID: UUID? = nil)
        /// Money moved without a purchase; the amount is negative when it left the account.
        case movement(MovementKind, amount: Money, isMisdirected: Bool = false, isChargeback: Bool = false)
        /// The accountant has recounted who pays for meals; the amount is negative when the family was charged more.
        case recount(amount: Money, causes: [RecountCause], firstDay: Day, lastDay: Day)
        /// The account fell below the threshold that the guardians have set.
        case lowBalance(available: Money, threshold: Money)
        case service(ServiceNews, title: String)
        /// The document that entitles the child to meals paid by the budget expires soon.
        case documentEnds(category: String, lastDay: Day)

        /// A step of a move to another class or school.
        case transfer(TransferState, destination: String, firstDay: Day?)
        /// A certificate of study that the family ordered can be collected.
        case studyCertificateReady
        /// What changes for the child in the new school year, as far as it belongs to the notice's topic.
        case newYear(NewYearNews)
        /// The office has ended the other parent's rights, or has cancelled that entry.
        case parentRights(ParentRightsNews)
        /// The clubs, courses and programmes whose seats had been released when an order about the pupil was cancelled.
        case seatsLost(titles: [String])
        case loanReminder(LoanReminder, title: String, dueOn: Day)
        /// The state of a pupil's sign-up for a course; an offered place waits for his answer until `answerBy`.
        case course(CourseState, title: String, answerBy: Date?)
        /// The state of a child's contract with an organisation of supplementary education.
        case enrolment(EnrolmentState, programme: String, objectionUntil: Day?)
        /// A prolonged contract takes effect unless the family objects (BY-20).
        case prolongationReminder(programme: String, objectionUntil: Day)
        /// A certificate for which no programme is chosen can pay less from the next month on (SE-03).
        case shrinkingCertificate(thisMonth: Money, nextMonth: Money, lastDayOfMonth: Day)
        case certificate(CertificateNews)

        var kind: Kind {
            switch self {
            case .entered: .entered
            case .left: .left
            case .pickup: .pickup
            case .mark: .mark
            case .attendance(let attendance): attendance.state == .late ? .late : .absence
            case .discrepancy, .withdrawnAlert, .mealsCancelled, .withdrawnPassage, .blockedCardUse: .absence
            case .remark: .remark
            case .comment: .comment
            case .lesson, .lateHomework: .lesson
            case .returnedWork: .returnedWork
            case .termRisk: .termRisk
            case .unusualDay, .homeDays, .classChange: .unusualDay
            case .purchase: .purchase
            case .refusal: .refusal
            case .complaintAnswer: .answer
            case .topUp, .refund: .topUp
            case .movement, .recount: .movement
            case .lowBalance: .lowBalance
            case .service, .documentEnds, .mealChangedByPupil: .service
            case .transfer, .studyCertificateReady, .newYear: .transfer
            case .parentRights, .pickupList: .transfer
            case .seatsLost: .transfer
            case .loanReminder: .loan
            case .course: .course
            case .enrolment, .prolongationReminder, .shrinkingCertificate, .certificate: .enrolment
            }
        }
    }

    /// A mark for a lesson, or the result of a period.
    struct Mark: Sendable, Equatable {
        let subject: String
        /// Nil for the result of a period.
        var lessonNumber: Int?
        /// As the teacher typed it, with its plus or minus.
        var value: String
        /// The value before a correction.
        var previousValue: String?
        /// The kind of work, or the name of the period.
        var work: String?
        var comment: String?
        /// The course or club in which it was given; nil in a class.
        var course: CourseMarks.Source?
        /// Nil in older notices.
        var lessonID: UUID?
        /// What an undo of the last correction brings back.
        var replaced: MarkCorrections.Replaced?

        /// Whether it is a lesson's mark that corrects nothing, so that its author may replace it as a slip.
        var mayBeSlip: Bool { lessonNumber != nil && previousValue == nil }
    }

    /// The register's entry for one lesson.
    struct Attendance: Sendable, Equatable {
        let subject: String
        let lessonNumber: Int
        let state: AttendanceState
        var lessonTopic: String?
        var minutesLate: Int?
        /// Nil in older notices.
        var lessonID: UUID?
        /// Whether the teacher has entered «н/п», which a parent's note does not answer.
        var isWithoutValidReason: Bool = false
    }

    /// What has become of one lesson of the timetable.
    struct ChangedLesson: Sendable, Equatable {
        enum State: Sendable, Equatable {
            case cancelled
            case moved(day: Day, number: Int)
            /// The lesson is back in its place in the timetable.
            case restored
        }

        let id: UUID
        /// As it is told: with the subgroup for a pupil who has the lessons of several.
        let subject: String
        /// The lesson's original day in the timetable.
        let day: Day
        let number: Int
        let state: State
        /// When the lesson is over, and an alert would come too late.
        let staleAt: Date
    }

    /// What was rung up at a till.
    struct Bill: Sendable, Equatable {
        let tillName: String
        let items: [SoldItem]
        /// The amount charged to the family, without what the budget and subsidies paid.
        let amount: Money
        var fromBudget: Money?
    }

    /// What can happen to a paid service (ID-35).
    enum ServiceNews: Sendable, Equatable {
        case subscribed
        case ended(lastDay: Day)
        case charged(amount: Money)
        case refused(amount: Money, reason: DeclineReason, retriedUntil: Day?)
        case refunded(amount: Money)
    }

    /// What can happen to a certificate of supplementary education and its money (BY-20).
    enum CertificateNews: Sendable, Equatable {
        case activated
        case requestDeclined(reason: String)
        /// A contract's price is reserved, split into the certificate's part and the parents' part.
        case reserved(programme: String, certificate: Money, parents: Money)
        /// The parents' part is above what they agreed to (CE-7).
        case splitWaits(programme: String, parents: Money, contractID: UUID)
        case reserveRefused(programme: String, FundingRefusal)
    }

    var mark: Mark? { if case .mark(let mark) = facts { mark } else { nil } }

    var lesson: ChangedLesson? { if case .lesson(let lesson) = facts { lesson } else { nil } }

    var attendance: Attendance? { if case .attendance(let attendance) = facts { attendance } else { nil } }

    /// The name of the set meal in a purchase, whether it was ordered with the class or bought at the till.
    var setMeal: String? { if case .purchase(_, _, let meal) = facts, meal != "buffet" { meal } else { nil } }

    /// Whether it is a class's meal that a tutor confirmed. He may do so hours or days later, so `at` is not when the child ate.
    var isConfirmedMeal: Bool { if case .purchase(let bill, .collective, _) = facts { bill.tillName.isEmpty } else { false } }

    /// Whether `at` may stand for when it happened. Of a confirmed meal that holds only on its own day, in the hours when schools serve it.
    func isTimely(in zone: SchoolZone) -> Bool {
        guard isConfirmedMeal, case .purchase(_, _, let meal) = facts else { return true }
        let hours = ["breakfast": 7..<12, "secondBreakfast": 9..<13, "lunch": 11..<16, "snack": 14..<18][meal ?? ""]
        return zone.day(of: at) == day && hours?.contains(zone.timeOfDay(of: at).minutes / 60) == true
    }

    /// The sum that a purchase, a top-up or a refund shows beside its line.
    var listedAmount: Money? {
        switch facts {
        case .purchase(let bill, _, _): bill.amount
        case .topUp(let amount, _), .refund(let amount, _, _): amount
        default: nil
        }
    }
}
