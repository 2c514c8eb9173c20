import Directory
import Events
import Foundation
import Kernel
import Web

/// The reader's language: texts of the catalogue with money, days and times as they are written in it.
struct Words: Sendable {
    let catalogue: Catalogue
    let language: Language
    let zone: SchoolZone

    var format: Format { Format(language, zone: zone) }

    func tr(_ english: String, _ values: any CustomStringConvertible...) -> String {
        var text = catalogue.text(english, language)
        // Russian has to know of whom a verb speaks; English has not.
        if language == .english { text = text.replacing(" (she)", with: "").replacing(" (he)", with: "") }
        for value in values {
            guard let place = text.range(of: "%@") else { break }
            text.replaceSubrange(place, with: value.description)
        }
        return text
    }

    func trn(_ count: Int, _ one: String, _ many: String) -> String { catalogue.text(count, one, many, language) }

    // MARK: - What happened, in a line

    /// One sentence without the child's name and time; those stand beside it.
    ///
    /// - Parameter isWoman: how Russian says «came»; nil for unknown.
    func line(_ notice: Notice, isWoman: Bool, showsMoney: Bool) -> String {
        switch notice.facts {
        case .entered(let place, let isTimeUnknown), .left(let place, let isTimeUnknown):
            let text: String = way(of: notice, isWoman: isWoman) + inBrackets(place)
            return isTimeUnknown ? tr("%@, time unknown", text) : text
        case .pickup(let news): return line(news, isWoman: isWoman)
        case .pickupList(let news): return line(news)
        case .mark(let mark):
            return joined(mark.subject, mark.lessonNumber == nil ? mark.work.map(format.term) : mark.work)
                + (mark.previousValue.map { "; " + tr("corrected from %@ to %@", $0, mark.value) } ?? "")
        case .attendance(let attendance) where attendance.state == .late:
            return "\(attendance.subject): " + (attendance.minutesLate.map { tr("late by %@ min", $0) } ?? tr("late"))
        case .attendance(let attendance):
            let absent: String = attendance.isWithoutValidReason ? tr("absent without a valid reason") : tr("was absent")
            let why = attendance.state == .excused ? tr("excused absence") : absent
            return joined("\(attendance.subject): \(why)", attendance.lessonTopic.map { tr("topic «%@»", $0) })
        case .discrepancy(let kind, let lessonNumbers, let passedGateAt): return discrepancy(kind, lessonNumbers, passedGateAt)
        case .withdrawnPassage(let withdrawn): return line(withdrawn, on: notice.day)
        case .blockedCardUse(let use): return line(use, on: notice.day)
        case .withdrawnAlert(let withdrawn): return line(withdrawn, on: notice.day)
        case .remark(let subject, let text): return tr("Remark") + ": " + joined(subject, text)
        case .comment(let subject, let text): return tr("Comment") + ": " + joined(subject, text)
        case .lesson(let lesson): return changed(lesson)
        case .lateHomework(let homework): return line(homework)
        case .returnedWork(let work): return headline(returned: work).asSentence
        case .termRisk(let risk): return "\(headline(risk)) (\(detail(risk)))"
        case .unusualDay(let unusual): return line(unusual)
        case .homeDays(let news): return line(news)
        case .classChange(let change): return line(change)
        case .purchase(let bill, let kind, _):
            let bought: String = notice.setMeal == nil ? joined(tr("Buffet"), goods(bill)) : goods(bill)
            let what = kind == .collective ? joined(goods(bill), tr("ordered with the class")) : bought
            guard let paid = bill.fromBudget, showsMoney else { return what }
            return joined(what, tr("the budget paid %@", format.money(paid)))
        case .refusal(let bill, let kind, let why, let bannedGoods):
            let what: String = joined(goods(bill), showsMoney ? sum(ofRefused: bill) : nil)
            let refused: String = kind == .collective ? unpaid(what, notice) : tr("Purchase declined: %@", what)
            return refused + "; " + reason(why, bannedGoods: bannedGoods)
        case .complaintAnswer(_, let items, let text): return tr("The canteen replied about «%@»: %@", names(items), text)
        case .mealsCancelled(let inTime, let tooLate): return cancelled(saved: inTime, late: tooLate)
        case .mealChangedByPupil(let name, let day, let isStanding, let isWanted):
            let days: String = tr(isStanding ? "every day from %@ on" : "on %@ only", format.date(day))
            return isWanted
                ? tr(isWoman ? "She ordered %@: %@" : "He ordered %@: %@", meal(name), days)
                : tr(isWoman ? "She cancelled %@: %@" : "He cancelled %@: %@", meal(name), days)
        case .topUp(_, let way): return method(way)
        case .refund(_, Notice.endedDispute, _): return tr("The dispute of a payment is called off, and the money is back on the account")
        case .refund(_, let goods, _): return goods.isEmpty ? tr("Refund") : tr("Refund: %@", format.dueTitle(goods))
        case .movement(_, let amount, _, true): return tr("A payment was disputed at the bank: %@ was deducted", format.money(-amount))
        case .movement(let kind, let amount, let isMisdirected, _): return movement(kind, amount, isMisdirected: isMisdirected)
        case .recount(let amount, let causes, let first, let last): return recount(amount, causes, from: first, to: last)
        case .lowBalance(let available, _) where available < .zero:
            return tr("The account is overdrawn by %@. Please top it up", format.money(-available))
        case .lowBalance(let available, let threshold):
            let left: String = tr(
                "Less than %@ is left on the account: %@", format.money(threshold), format.money(available))
            return joined(left, notice.forecast.map(lasts))
        case .service(let news, let title): return service(news, format.dueTitle(title))
        case .documentEnds(_, let lastDay):
            return tr("The document for free meals is valid until %@: bring a new one to the school", format.date(lastDay))
                + ". " + tr("Without it, orders for these meals end")
        case .transfer(let state, let destination, let firstDay): return transfer(state, to: destination, from: firstDay)
        case .studyCertificateReady: return tr("The certificate of study is ready: collect it from the secretary")
        case .newYear(let news): return sentences(news).joined(separator: ". ")
        case .parentRights(let news): return headline(news)
        case .seatsLost(let titles):
            let names: String = titles.map { "«\($0)»" }.joined(separator: ", ")
            return tr("The order is cancelled, but these places had already been released: %@", names)
        case .loanReminder(.overdue, let title, let dueOn): return tr("«%@» was due back at the library on %@", title, format.date(dueOn))
        case .loanReminder(.soon, let title, let dueOn): return tr("«%@» is due back at the library by %@", title, format.date(dueOn))
        case .course(let state, let title, let answerBy): return course(state, title, answerBy: answerBy)
        case .enrolment(let state, let programme, let objectionUntil): return enrolment(state, programme, objectionUntil: objectionUntil)
        case .prolongationReminder(let programme, let objectionUntil):
            return tr("The contract for «%@» renews automatically unless you decline by %@", programme, format.date(objectionUntil))
        case .shrinkingCertificate(let thisMonth, let nextMonth, let lastDay):
            return nominal(thisMonth, until: format.date(lastDay), nextMonth)
        case .certificate(let news): return certificate(news)
        }
    }

    /// Says that a lesson is cancelled. One that keeps clock hours has no number that a family knows.
    func cancelled(_ number: Int, _ subject: String, on day: Day) -> String {
        guard !LessonNumber.isOfMeeting(number) else { return tr("The lesson on %@ is cancelled: %@", format.date(day), subject) }
        return tr("Lesson %@ on %@ is cancelled: %@", number, format.date(day), subject)
    }

    /// With dates and never «tomorrow»: it may be read on another day.
    private func changed(_ lesson: Notice.ChangedLesson) -> String {
        let (day, number) = (format.date(lesson.day), lesson.number)
        switch lesson.state {
        case .cancelled: return cancelled(number, lesson.subject, on: lesson.day)
        case .restored where LessonNumber.isOfMeeting(number):
            return tr("The lesson on %@ is back on schedule: %@", day, lesson.subject)
        case .moved(lesson.day, let new): return tr("Lesson %@ on %@ is moved to lesson %@: %@", number, day, new, lesson.subject)
        case .moved(let other, let new):
            return tr("Lesson %@ on %@ is moved to %@, lesson %@: %@", number, day, format.date(other), new, lesson.subject)
        case .restored: return tr("Lesson %@ on %@ is back on schedule: %@", number, day, lesson.subject)
        }
    }

    /// The same with the mark or the sum that a list shows beside it: for an alert, which has no such place.
    func lineWithValue(_ notice: Notice, isWoman: Bool) -> String {
        let sum = notice.listedAmount.map { notice.kind == .topUp ? format.signed($0) : format.money($0) }
        // A correction names its mark itself.
        let mark = notice.mark.flatMap { $0.previousValue == nil ? $0.value : nil }
        return line(notice, isWoman: isWoman, showsMoney: true) + ((mark ?? sum).map { ": \($0)" } ?? "")
    }

    /// «хватит на 12 учебных дней, по 8 декабря».
    func lasts(_ forecast: MoneyForecast) -> String {
        guard let last = forecast.lastDay else { return forecast.lastsLong ? tr("enough for months") : tr("not enough for a school day") }
        return tr("%@, through %@", trn(forecast.schoolDays, "enough for %d school day", "enough for %d school days"), format.date(last))
    }

    /// What an organisation of supplementary education has decided.
    private func enrolment(_ state: EnrolmentState, _ programme: String, objectionUntil: Day?) -> String {
        let last = objectionUntil.map { format.date($0) } ?? ""
        switch state {
        case .enrolled: return tr("Enrolled in the programme «%@»", programme)
        case .prolonged:
            return tr("The contract for «%@» is being renewed: you can decline by %@", programme, last)
        case .rejected: return tr("The application for the programme «%@» was rejected", programme)
        case .terminated: return tr("The organisation has ended the contract for «%@»", programme)
        case .left: return programme
        }
    }

    /// What a certificate can pay, and from the next month on.
    private func nominal(_ amount: Money, until last: String, _ later: Money) -> String {
        let sum = format.money(amount)
        return later == .zero
            ? tr("Until %@ this year's certificate can pay %@: no programme is chosen yet", last, sum)
            : tr("Until %@ the certificate can pay %@, then %@: no programme is chosen yet", last, sum, format.money(later))
    }

    /// What has become of a pupil's wish to learn in a course.
    private func course(_ state: CourseState, _ title: String, answerBy: Date?) -> String {
        switch state {
        case .offered: return tr("The course «%@» has a place for you: answer by %@", title, answerBy.map(moment) ?? "")
        case .admitted: return tr("You are enrolled in the course «%@»", title)
        case .notOpened: return tr("The course «%@» will not run", title)
        case .signedUp, .waiting, .declined: return title
        }
    }

    /// When it happened, for people; nil for a meal that a tutor confirmed, and for a passage whose time is unknown.
    func time(of notice: Notice) -> String? {
        let isUnknown: Bool = notice.isTimeUnknown || notice.blockedCardUse.map { $0.time == nil } == true
        return notice.isConfirmedMeal || isUnknown ? nil : format.time(notice.at)
    }

    /// `22 ноября, 12:47`.
    func moment(_ date: Date) -> String { "\(format.date(zone.day(of: date))), \(format.time(date))" }

    /// What was on the bill; the place where that is not known.
    /// A tutor may confirm a meal days later, and then its day is named.
    private func unpaid(_ meal: String, _ notice: Notice) -> String {
        zone.day(of: notice.at) > notice.day
            ? tr("Meal with the class of %@ not paid: %@", format.date(notice.day), meal) : tr("Meal with the class not paid: %@", meal)
    }

    /// Where the budget would have paid a part of a meal, the sum is called the family's part.
    private func sum(ofRefused bill: Notice.Bill) -> String {
        // In floating point, so that a damaged bill cannot overflow.
        let price: Double = bill.items.map { Double($0.price.kopecks) * Double($0.quantity) }.reduce(0, +)
        let isPart: Bool = bill.items.contains { !$0.parts.isEmpty } && price > Double(bill.amount.kopecks)
        return isPart ? tr("the family's part is %@", format.money(bill.amount)) : format.money(bill.amount)
    }

    private func goods(_ bill: Notice.Bill) -> String { bill.items.isEmpty ? bill.tillName : names(bill.items) }

    private func names(_ items: [SoldItem]) -> String {
        items.map { $0.quantity > 1 ? "\($0.name) × \($0.quantity)" : $0.name }.joined(separator: ", ")
    }

    /// What the gate and the register do not agree about (BY-08).
    private func discrepancy(_ kind: DiscrepancyKind, _ lessonNumbers: [Int], _ passedGateAt: TimeOfDay?) -> String {
        let numbers = lessonNumbers.map(String.init).joined(separator: ", ")
        let lessons = lessonNumbers.isEmpty ? nil : lessonNumbers.count > 1 ? tr("lessons %@", numbers) : tr("lesson %@", numbers)
        let time = passedGateAt?.text ?? ""
        switch kind {
        case .markedAbsent where passedGateAt == nil: return tr("At school, but marked absent") + ": " + (lessons ?? "")
        case .leftEarly where passedGateAt == nil: return tr("Left school early, before %@", lessons ?? "")
        case .markedAbsent: return tr("At school since %@, but marked absent: %@", time, lessons ?? "")
        case .leftEarly: return tr("Left school early at %@, before %@", time, lessons ?? "")
        case .absentWithoutReason:
            return lessons.map { tr("Absent without a note: %@", $0) } ?? tr("Has not arrived at school, and there is no absence note")
        }
    }

    /// What a note of absence did to the meals: «Питание на 20–22 января отменено. Обед 19 января отменить не успели».
    private func cancelled(saved: [CancelledMeal], late: [CancelledMeal]) -> String {
        func days(_ meals: [CancelledMeal]) -> String { dates(Set(meals.map(\.day)).sorted()) }
        func names(_ meals: [CancelledMeal]) -> String { list(meals.map { meal($0.meal) }.withoutRepeats) }
        let sum: Money = saved.map(\.price).total
        let isPartOfDay: Bool = saved.contains { one in late.contains { $0.day == one.day } }
        let which: String =
            isPartOfDay ? tr("The other meals for %@ are cancelled", days(saved)) : tr("Meals for %@ are cancelled", days(saved))
        let inTime: String = sum > .zero ? tr("%@, so %@ will not be charged", which, format.money(sum)) : which
        let missed: String = tr("It was too late to cancel %@ on %@", names(late), days(late)).asSentence
        // Nothing is said of paying for a meal without a price: it is free, or a subsidy pays an unknown part.
        let tooLate: String = late.contains { $0.price > .zero } ? tr("%@, but an uneaten meal costs you nothing", missed) : missed
        return [late.isEmpty ? nil : tooLate, saved.isEmpty ? nil : inTime].compactMap(\.self).joined(separator: ". ")
    }

    func meal(_ name: String) -> String {
        switch name {
        case "breakfast": tr("breakfast")
        case "secondBreakfast": tr("second breakfast")
        case "lunch": tr("lunch")
        case "dinner": tr("dinner")
        case "secondDinner": tr("second dinner")
        case "snack": tr("afternoon snack")
        default: tr("meal")
        }
    }

    private func recount(_ amount: Money, _ causes: [RecountCause], from first: Day, to last: Day) -> String {
        let days: String = first == last ? format.date(first) : "\(format.date(first)) – \(format.date(last))"
        let distinct: [RecountCause] = causes.filter { $0 != .raised || !causes.contains(.granted) }
        let why: String = distinct.map { cause -> String in
            switch cause {
            case .granted, .raised: tr("a benefit applies, and the budget pays more")
            case .withdrawn: tr("no benefit applied, and the budget does not pay")
            case .lowered: tr("the benefit covers less")
            case .reassigned: tr("a different benefit applies")
            }
        }.joined(separator: "; ")
        return amount < .zero
            ? tr("Meals for %@ recalculated, %@ more charged: %@", days, format.money(-amount), why)
            : tr("Meals for %@ recalculated, %@ refunded: %@", days, format.money(amount), why)
    }

    private func movement(_ kind: MovementKind, _ amount: Money, isMisdirected: Bool) -> String {
        let sum = format.money(amount < .zero ? -amount : amount)
        return switch kind {
        case .familyTransfer where amount > .zero: tr("From another child of the family: %@", sum)
        case .familyTransfer: tr("To another child of the family: %@", sum)
        case .payout: tr("Paid out of the account: %@", sum)
        case .cardReturn: tr("An online payment was returned: %@", sum)
        case .cancelledTopUp where isMisdirected: tr("The accountant reversed a payment that was credited by mistake: %@", sum)
        case .cancelledTopUp: tr("A top-up was cancelled: %@", sum)
        }
    }

    private func transfer(_ state: TransferState, to place: String, from firstDay: Day?) -> String {
        switch state {
        case .confirmed: return tr("Joins %@ on %@", place, firstDay.map { format.date($0) } ?? "")
        case .done:
            return tr("Now learns in %@; the account and cards stay valid", place)
                + ". " + tr("After a change of school, free meals and meal orders are arranged anew")
        case .refused: return tr("The move to %@ was declined; the transfer page says why", place)
        case .withdrawn: return tr("The request to move to %@ is withdrawn", place)
        case .asked: return tr("A move to %@ was requested; nothing changes until the school confirms", place)
        }
    }

    /// What became of a paid service, with its sum and day.
    private func service(_ news: Notice.ServiceNews, _ title: String) -> String {
        switch news {
        case .subscribed: tr("Subscribed to %@", title)
        case .ended(let lastDay): tr("Unsubscribed from %@; the last day is %@", title, format.date(lastDay))
        case .charged(let amount): tr("Paid service: %@, %@", title, format.money(amount))
        case .refused(let amount, _, let retriedUntil?):
            tr("Not enough money for %@, %@; we will retry until %@", title, format.money(amount), format.date(retriedUntil))
        case .refused(let amount, _, nil): tr("Not enough money for %@, %@", title, format.money(amount))
        case .refunded(let amount): tr("Refund: %@", "\(title), \(format.money(amount))")
        }
    }

    private func joined(_ parts: String?...) -> String {
        parts.compactMap { $0 }.filter { !$0.isEmpty }.joined(separator: ", ")
    }

    func reason(_ reason: DeclineReason, bannedGoods: String?) -> String {
        switch reason {
        case .banned: tr("the parents have banned: %@", bannedGoods ?? "")
        case .notEnoughMoney: tr("not enough money")
        case .dailyLimit: tr("daily limit reached")
        case .noAccount, .accountClosed: tr("there is no open account")
        case .tooLate, .withdrawn: tr("the payment timed out")
        }
    }

    private func method(_ method: TopUpMethod) -> String {
        switch method {
        case .cashDesk: tr("Top-up at the cash desk")
        case .bankCard: tr("Top-up online")
        case .terminal: tr("Top-up at a terminal")
        case .bankRegister: tr("Top-up by bank transfer")
        }
    }
}

extension Visit {
    /// The reader's words, from the same catalogue as his page.
    func words(_ catalogue: Catalogue, zone: SchoolZone? = nil) -> Words {
        Words(catalogue: catalogue, language: language, zone: zone ?? self.zone)
    }
}
