import Events
import Foundation
import Kernel
import Web

/// Sorts a child's notices into matters. Each step takes the notices of its causes out of those that are left.
struct MatterSorter {
    let background: ChildReport.Background
    let words: Words
    private var left: [Notice]

    init(_ notices: [Notice], _ background: ChildReport.Background, _ words: Words) {
        left = notices.withoutOutdatedSteps.sorted { ($0.at, $0.id) < ($1.at, $1.id) }
        self.background = background
        self.words = words
    }

    var format: Format { words.format }

    mutating func takeAll() -> [Matter] {
        let withdrawn: [Matter] = takeWithdrawn()
        var matters: [Matter] = takeResults()
        matters += takeAbsences()
        matters += takeChangedLessons()
        matters += takeLackOfMoney()
        matters += takeChangedMeals()
        matters += takeTrips()
        matters += takeComplaints()
        matters += takeProgrammes()
        matters += takeMarks()
        return matters + take { _ in true }.map(matter) + withdrawn
    }

    mutating func take(_ isMeant: (Notice) -> Bool) -> [Notice] {
        let taken: [Notice] = left.filter(isMeant)
        left.removeAll(where: isMeant)
        return taken
    }

    /// The notices that no step has taken yet.
    var untaken: [Notice] { left }

    /// Splits notices by a key, in the order in which the keys first occur.
    func split<Key: Hashable>(_ notices: [Notice], by key: (Notice) -> Key) -> [[Notice]] {
        notices.map(key).withoutRepeats.map { one in notices.filter { key($0) == one } }
    }

    func line(_ notice: Notice) -> String {
        words.line(notice, isWoman: background.isWoman, showsMoney: background.showsAmounts)
    }

    /// What an earlier letter told and is true no more; a lesson's newer change says that by itself.
    private mutating func takeWithdrawn() -> [Matter] {
        let ended: [Notice] = take(\.isEnded).filter { !$0.withdrawsAlert }
        let changedAgain = Set(left.compactMap(\.lesson?.id))
        let told: [Notice] = ended.filter { notice in notice.lesson.map { !changedAgain.contains($0.id) } ?? true }
        return split(told) { "\($0.kind) \($0.day.iso)" }.map { notices in
            let lines: [String] = notices.map { words.lineWithValue($0, isWoman: background.isWoman) }
            return Matter(
                weight: .other, headline: words.tr("the school withdrew an entry"),
                line: words.tr("Withdrawn: %@", lines.joined(separator: "; ")), notices: notices)
        }
    }

    /// A notice that is a matter by itself.
    func matter(_ notice: Notice) -> Matter {
        var matter = Matter(
            weight: weight(of: notice), headline: headline(of: notice), line: line(notice), link: link(of: notice),
            notices: [notice])
        if let mark = notice.mark {
            matter.value = mark.value
            matter.topic = background.taught.first { $0.isLesson(of: mark, on: notice.day) }?.topic
        } else if let risk = notice.termRisk {
            matter.line = words.headline(risk)
            matter.note = words.detail(risk)
        } else if let amount = notice.listedAmount, background.showsAmounts || notice.kind == .topUp {
            matter.value = notice.kind == .topUp ? format.signed(amount) : format.money(amount)
        }
        return matter
    }

    func weight(of notice: Notice) -> Matter.Weight {
        let today: Day = background.today
        switch notice.facts {
        case .entered, .left: return .passage
        case .mark(let mark): return mark.lessonNumber == nil ? .result : .mark
        case .attendance(let entry): return entry.state == .late ? .lateness : .excusedAbsence
        case .discrepancy, .blockedCardUse: return .mismatch
        case .withdrawnAlert, .withdrawnPassage: return .other
        case .remark: return .remark
        case .comment: return .praise
        case .lesson, .lateHomework: return .changedLesson
        case .termRisk: return .failingTerm
        case .pickup(let news): return news.reason == nil ? .other : .mismatch
        case .parentRights, .pickupList: return .place
        case .unusualDay, .homeDays, .classChange: return .calendar
        case .purchase, .topUp, .service(.charged, _), .lowBalance: return .payment
        case .refusal, .complaintAnswer, .mealChangedByPupil: return .canteen
        case .studyCertificateReady, .returnedWork: return .answer
        case .loanReminder(.overdue, _, _), .course(.offered, _, _), .certificate(.splitWaits), .seatsLost: return .answer
        case .documentEnds(_, let until), .prolongationReminder(_, let until), .enrolment(.prolonged, _, let until?):
            return until >= today ? .answer : .other
        case .transfer, .newYear, .course, .enrolment, .certificate(.requestDeclined), .certificate(.reserveRefused):
            return .place
        case .mealsCancelled, .refund, .movement, .recount, .service, .loanReminder, .shrinkingCertificate, .certificate:
            return .other
        }
    }

    private func headline(of notice: Notice) -> String {
        switch notice.facts {
        case .entered, .left: return words.subjectInSentence(words.passage(notice, isWoman: background.isWoman))
        case .pickup(let news): return words.subjectInSentence(words.headline(news, isWoman: background.isWoman))
        case .mark(let mark):
            let value: String =
                mark.previousValue.map { words.tr("corrected from %@ to %@", $0, mark.value) } ?? mark.value
            return "\(words.subjectInSentence(mark.subject))\u{A0}— \(value)"
        case .attendance(let entry) where entry.state == .late:
            return (entry.minutesLate.map { words.tr("late by %@ min", $0) } ?? words.tr("late"))
                + words.inBrackets(entry.subject)
        case .remark(let subject, _): return words.tr("a teacher's remark") + words.inBrackets(subject)
        case .comment(let subject, _): return words.tr("a teacher's comment") + words.inBrackets(subject)
        case .termRisk(let risk):
            let danger: String =
                risk.cause == .lowAverage
                ? words.tr("the term may end with a «2»") : words.tr("the term may be left ungraded")
            return danger + words.inBrackets(risk.subject)
        case .unusualDay(let unusual): return words.headline(unusual)
        case .homeDays(let news): return words.headline(news)
        case .classChange(let change): return words.headline(change)
        case .blockedCardUse: return words.subjectInSentence(words.tr("The blocked card has opened a gate"))
        case .complaintAnswer: return words.tr("the canteen has answered your complaint")
        case .mealsCancelled: return words.subjectInSentence(line(notice).components(separatedBy: ". ").last ?? "")
        case .studyCertificateReady: return words.tr("the certificate of study is ready")
        case .newYear: return words.tr("the new school year")
        case .seatsLost: return words.tr("places in clubs or courses were not kept")
        case .documentEnds: return words.tr("the document for free meals is expiring")
        case .certificate(.splitWaits): return words.tr("the contract needs your approval")
        default:
            let text: String =
                background.showsAmounts ? words.lineWithValue(notice, isWoman: background.isWoman) : line(notice)
            return words.subjectInSentence(text)
        }
    }

    private func link(of notice: Notice) -> Matter.Link? {
        let child: UUID = background.childID
        switch notice.facts {
        case .refusal(_, _, .notEnoughMoney, _): return topUp
        case .termRisk(let risk): return writeToTeacher(of: risk.subject)
        case .returnedWork(let work): return Matter.Link(title: words.tr("Open the work"), path: work.path(of: child))
        case .complaintAnswer(let sale, _, _) where background.showsAmounts:
            let path: String = Routes.address("/canteen/children/{child}/purchases/{sale}", child, sale)
            return Matter.Link(title: words.tr("The purchase"), path: path)
        case .shrinkingCertificate:
            return Matter.Link(title: words.tr("Choose a programme"), path: "/journal/programmes")
        case .certificate(.splitWaits(_, _, let contract)):
            let path: String = Routes.address("/journal/children/{child}/contracts/{contract}", child, contract)
            return Matter.Link(title: words.tr("Answer"), path: path)
        case .certificate:
            let path: String = Routes.address("/journal/children/{child}/certificate", child)
            return Matter.Link(title: words.tr("The certificate"), path: path)
        case .enrolment, .prolongationReminder:
            return Matter.Link(title: words.tr("Contracts"), path: "/journal/contracts")
        default: return nil
        }
    }

    var topUp: Matter.Link? {
        background.topUp.map { Matter.Link(title: words.tr("Top up"), path: $0.path) }
    }
}
