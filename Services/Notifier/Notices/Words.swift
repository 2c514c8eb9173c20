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
        let facts = notice.facts
        let subject = facts.subject ?? ""
        switch notice.kind {
        case .entered: return joined(isWoman ? tr("She came in") : tr("He came in"), facts.place)
        case .left: return joined(isWoman ? tr("She went out") : tr("He went out"), facts.place)
        case .mark:
            var text = joined(subject, facts.work)
            if let before = facts.previous, let after = facts.value {
                text += "; " + tr("corrected from %@ to %@", before, after)
            }
            return text
        case .absence where facts.saved != nil: return cancelled(facts)
        case .absence:
            if let kind = facts.value.flatMap(DiscrepancyKind.init) { return discrepancy(kind, facts) }
            let why = facts.value == AttendanceState.excused.rawValue ? tr("was absent with a reason") : tr("was absent")
            return joined("\(subject): \(why)", facts.text.map { tr("topic «%@»", $0) })
        case .late:
            return facts.minutes.map { "\(subject): " + tr("late by %@ min", $0) } ?? "\(subject): " + tr("late")
        case .lesson: return joined(subject, facts.text)
        case .remark: return tr("Remark") + ": " + joined(subject, facts.text)
        case .comment: return tr("Comment") + ": " + joined(subject, facts.text)
        case .purchase:
            let what = goods(facts)
            return facts.purchaseKind == .collective ? joined(what, tr("by the class's request")) : joined(tr("Buffet"), what)
        case .refusal:
            let what = joined(goods(facts), showsMoney ? facts.amount.map { format.money($0) } : nil)
            let refused = facts.purchaseKind == .collective ? tr("Meal with the class not paid: %@", what) : tr("Not sold: %@", what)
            return refused + (facts.reason.map { "; " + reason($0, facts) } ?? "")
        case .topUp: return facts.method.map(method) ?? facts.text.map { $0.isEmpty ? tr("Refund") : tr("Refund: %@", $0) } ?? tr("Top-up")
        case .transfer: return transfer(facts)
        case .answer: return tr("The canteen answers about «%@»: %@", goods(facts), facts.text ?? "")
        case .service: return service(facts)
        case .movement: return movement(facts)
        case .loan:
            let (book, day) = (facts.text ?? "", facts.until.map { format.date($0) } ?? "")
            return facts.value == LoanReminder.overdue.rawValue
                ? tr("The library waits for «%@» since %@", book, day) : tr("«%@» is due back at the library by %@", book, day)
        case .course: return course(facts)
        case .enrolment: return enrolment(facts)
        case .lowBalance: return tr("Less than %@ is left on the account: %@", format.money(facts.below ?? .zero), format.money(facts.amount ?? .zero))
        }
    }

    /// What an organisation of supplementary education has decided.
    private func enrolment(_ facts: Notice.Facts) -> String {
        let programme = facts.text ?? ""
        let last = facts.until.map { format.date($0) } ?? ""
        if let amount = facts.amount, let later = facts.below { return nominal(amount, until: last, later) }
        switch facts.value.flatMap(EnrolmentState.init) {
        case .enrolled: return tr("Enrolled in the programme «%@»", programme)
        case .prolonged where facts.previous != nil:
            return tr("The contract for «%@» goes on by itself unless you refuse it until %@", programme, last)
        case .prolonged:
            return tr("The contract for «%@» is prolonged: you can refuse it until %@", programme, last)
        case .rejected: return tr("The application for the programme «%@» was rejected", programme)
        case .terminated: return tr("The organisation has ended the contract for «%@»", programme)
        case .left, nil: return programme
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
    private func course(_ facts: Notice.Facts) -> String {
        let title = facts.text ?? ""
        switch facts.value.flatMap(CourseState.init) {
        case .offered: return tr("The course «%@» has a place for you: answer by %@", title, facts.answerBy.map(moment) ?? "")
        case .admitted: return tr("You are in the group of the course «%@»", title)
        case .notOpened: return tr("The course «%@» does not open", title)
        case .signedUp, .waiting, .declined, nil: return title
        }
    }

    /// `22 ноября, 12:47`.
    func moment(_ date: Date) -> String { "\(format.date(zone.day(of: date))), \(format.time(date))" }

    /// What was on the bill; the place where that is not known.
    private func goods(_ facts: Notice.Facts) -> String {
        let names = (facts.items ?? []).map { $0.quantity > 1 ? "\($0.name) × \($0.quantity)" : $0.name }
        return names.isEmpty ? facts.place ?? "" : names.joined(separator: ", ")
    }

    /// What the gate and the register do not agree about (BY-08).
    private func discrepancy(_ kind: DiscrepancyKind, _ facts: Notice.Facts) -> String {
        let lessons = facts.text.map { $0.contains(",") ? tr("lessons %@", $0) : tr("lesson %@", $0) }
        let time = facts.by ?? ""
        switch kind {
        case .markedAbsent: return tr("At school since %@, but marked absent: %@", time, lessons ?? "")
        case .leftEarly: return tr("Went out at %@ before the lessons were over, still to come: %@", time, lessons ?? "")
        case .absentWithoutReason:
            return lessons.map { tr("Absent and nobody has said why: %@", $0) } ?? tr("Has not come to school and nobody has said why")
        }
    }

    /// What a note of absence did to the meals: «22 декабря: завтрак, обед».
    private func cancelled(_ facts: Notice.Facts) -> String {
        func list(_ meals: [CancelledMeal]) -> String {
            Dictionary(grouping: meals, by: \.day).sorted { $0.key < $1.key }.map { day, meals in
                "\(format.date(day)): " + meals.map { meal($0.meal) }.joined(separator: ", ")
            }.joined(separator: "; ")
        }
        let (saved, late) = (facts.saved ?? [], facts.late ?? [])
        return [
            saved.isEmpty ? nil : tr("Meals cancelled, %@ stay on the account (%@)", format.money(saved.map(\.price).total), list(saved)),
            late.isEmpty ? nil : tr("Too late to cancel, the kitchen cooked already (%@)", list(late)),
        ].compactMap(\.self).joined(separator: ". ")
    }

    private func meal(_ name: String) -> String {
        switch name {
        case "breakfast": tr("breakfast")
        case "secondBreakfast": tr("second breakfast")
        case "lunch": tr("lunch")
        default: tr("afternoon snack")
        }
    }

    private func movement(_ facts: Notice.Facts) -> String {
        let amount = facts.amount ?? .zero
        let sum = format.money(amount < .zero ? -amount : amount)
        return switch facts.movement {
        case .familyTransfer where amount > .zero: tr("From another child of the family: %@", sum)
        case .familyTransfer: tr("To another child of the family: %@", sum)
        case .payout: tr("Paid out of the account: %@", sum)
        case .cardReturn: tr("Back to the bank card: %@", sum)
        case .cancelledTopUp: tr("The payment system took a top-up back: %@", sum)
        case nil: sum
        }
    }

    private func transfer(_ facts: Notice.Facts) -> String {
        let place = facts.place ?? ""
        switch facts.value.flatMap(TransferState.init) {
        case .confirmed: return tr("Learns in %@ from %@", place, facts.movedOn.map { format.date($0) } ?? "")
        case .done: return tr("Account, cards, meals and diary are in the new place: %@", place)
        case .refused: return tr("The move to %@ is refused; the reason is on the page of the transfer", place)
        case .withdrawn: return tr("The request to move to %@ is withdrawn", place)
        case .asked, nil: return tr("A move to %@ is asked for; nothing changes until the school confirms", place)
        }
    }

    /// What became of a paid service, with its sum and day.
    private func service(_ facts: Notice.Facts) -> String {
        let (what, sum) = (facts.text ?? "", format.money(facts.amount ?? .zero))
        switch facts.service {
        case .subscribed: return tr("Service subscribed: %@", what)
        case .ended:
            return facts.until.map { tr("Service unsubscribed: %@, the last day is %@", what, format.date($0)) } ?? tr("Service unsubscribed: %@", what)
        case .charged: return tr("Paid service: %@, %@", what, sum)
        case .refused:
            return facts.until.map { tr("No money for the service: %@, %@; tried again until %@", what, sum, format.date($0)) }
                ?? tr("No money for the service: %@, %@", what, sum)
        case .refunded: return tr("Refund: %@", "\(what), \(sum)")
        case nil: return what
        }
    }

    private func joined(_ parts: String?...) -> String {
        parts.compactMap { $0 }.filter { !$0.isEmpty }.joined(separator: ", ")
    }

    private func reason(_ reason: DeclineReason, _ facts: Notice.Facts) -> String {
        switch reason {
        case .banned: tr("the parents have banned: %@", facts.text ?? "")
        case .notEnoughMoney: tr("not enough money")
        case .dailyLimit: tr("the day's limit is used up")
        case .noAccount, .accountClosed: tr("there is no open account")
        case .tooLate, .withdrawn: tr("the answer came too late")
        }
    }

    private func method(_ method: TopUpMethod) -> String {
        switch method {
        case .cashDesk: tr("Top-up at the cash desk")
        case .bankCard: tr("Top-up by bank card")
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
