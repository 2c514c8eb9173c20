import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The JSON in the column `notice.facts`, its mapping to and from `Notice.Facts`, and all SQL that looks into it.
///
/// Every released version reads and writes this flat object, and two versions share the table during an upgrade. So no key changes its
/// name, type or meaning, though several mean different things in different kinds of notice.
struct StoredFacts: Codable, Sendable {
    private enum Service: String, Codable {
        case subscribed, ended, charged, refused, refunded
    }

    private enum Certificate: String, Codable {
        case activated, requestDeclined, reserved, splitWaits, reserveRefused
    }

    private var place: String?
    private var subject: String?
    private var lessonNumber: Int?
    private var value: String?
    private var previous: String?
    /// A mark and its previous value with their signs, where they have one; `value` and `previous` stay plain.
    private var shown: String?
    private var previousShown: String?
    private var replaced: MarkCorrections.Replaced?
    private var work: String?
    private var course: CourseMarks.Source?
    private var text: String?
    private var by: String?
    private var amount: Money?
    private var purchaseKind: PurchaseKind?
    private var meal: String?
    private var items: [SoldItem]?
    private var reason: DeclineReason?
    private var method: TopUpMethod?
    private var movement: MovementKind?
    private var isMisdirected: Bool?
    private var isChargeback: Bool?
    private var minutes: Int?
    private var isWithoutValidReason: Bool?
    private var below: Money?
    private var movedOn: Day?
    private var service: Service?
    private var until: Day?
    private var saved: [CancelledMeal]?
    private var late: [CancelledMeal]?
    private var sale: UUID?
    private var answerBy: Date?
    private var lesson: UUID?
    private var lessonDay: Day?
    private var movedToNumber: Int?
    private var staleAt: Date?
    private var figure: Int?
    private var eve: Day?
    private var begins: TimeOfDay?
    private var ends: TimeOfDay?
    private var certificate: Certificate?
    private var parents: Money?
    private var contract: UUID?
    private var refusal: FundingRefusal?
    private var budget: Money?
    private var category: String?
    private var causes: [RecountCause]?
    private var since: Day?
    private var lostSeats: [String]?
    private var isStanding: Bool?
    private var isWanted: Bool?
    private var newYear: NewYearNews?
    private var parentRights: ParentRightsNews?
    private var pickup: PickupNews?
    private var pickupList: PickupListNews?
    private var homeDays: HomeDaysNews?
    private var classChange: ClassChange?
    private var returnedWork: AssignedWork?
    private var lateHomework: LateHomework?
    private var withdrawnAlert: WithdrawnAlert?
    private var withdrawnPassage: WithdrawnPassage?
    private var blockedCardUse: BlockedCardUse?
    private var isTimeUnknown: Bool?

    // MARK: - Writing

    init(_ facts: Notice.Facts) {
        switch facts {
        case .entered(let gate, let isUnknown), .left(let gate, let isUnknown): (place, isTimeUnknown) = (gate, isUnknown ? true : nil)
        case .withdrawnPassage(let withdrawn): withdrawnPassage = withdrawn
        case .blockedCardUse(let use): blockedCardUse = use
        case .withdrawnAlert(let withdrawn): withdrawnAlert = withdrawn
        case .pickup(let news): pickup = news
        case .pickupList(let news): pickupList = news
        case .mark(let mark):
            (subject, lessonNumber, value) = (mark.subject, mark.lessonNumber, MarkValue.plain(mark.value))
            (previous, work, text) = (mark.previousValue.map(MarkValue.plain), mark.work, mark.comment)
            (course, lesson, replaced) = (mark.course, mark.lessonID, mark.replaced)
            shown = value == mark.value ? nil : mark.value
            previousShown = previous == mark.previousValue ? nil : mark.previousValue
        case .attendance(let attendance):
            (subject, lessonNumber, value) = (attendance.subject, attendance.lessonNumber, attendance.state.rawValue)
            (text, minutes, lesson) = (attendance.lessonTopic, attendance.minutesLate, attendance.lessonID)
            isWithoutValidReason = attendance.isWithoutValidReason ? true : nil
        case .discrepancy(let kind, let lessonNumbers, let passedGateAt):
            (value, by) = (kind.rawValue, passedGateAt?.text)
            text = lessonNumbers.isEmpty ? nil : lessonNumbers.map(String.init).joined(separator: ", ")
        case .remark(let subject, let text), .comment(let subject, let text): (self.subject, self.text) = (subject, text)
        case .lesson(let changed): store(changed)
        case .lateHomework(let homework): lateHomework = homework
        case .returnedWork(let work): returnedWork = work
        case .termRisk(let risk):
            (subject, work, until) = (risk.subject, risk.period, risk.lastDay)
            (value, figure) = (risk.cause.rawValue, risk.figure)
        case .unusualDay(let unusual): store(unusual)
        case .homeDays(let news): homeDays = news
        case .classChange(let change): classChange = change
        case .purchase(let bill, let kind, let meal):
            (place, items, amount) = (bill.tillName, bill.items, bill.amount)
            (purchaseKind, self.meal, budget) = (kind, meal, bill.fromBudget)
        case .refusal(let bill, let kind, let reason, let bannedGoods):
            (place, items, amount) = (bill.tillName, bill.items, bill.amount)
            (purchaseKind, self.reason, text) = (kind, reason, bannedGoods)
        case .complaintAnswer(let saleID, let items, let text): (sale, self.items, self.text) = (saleID, items, text)
        case .mealsCancelled(let inTime, let tooLate): (saved, late) = (inTime, tooLate)
        case .mealChangedByPupil(let meal, let day, let isStanding, let isWanted):
            (self.meal, until, self.isStanding, self.isWanted) = (meal, day, isStanding, isWanted)
        case .topUp(let amount, let method): (self.amount, self.method) = (amount, method)
        case .refund(let amount, let goods, let saleID): (self.amount, text, sale) = (amount, goods, saleID)
        case .movement(let kind, let amount, let isMisdirected, let isChargeback):
            self.isChargeback = isChargeback ? true : nil
            (movement, self.amount, self.isMisdirected) = (kind, amount, isMisdirected ? true : nil)
        case .recount(let amount, let causes, let firstDay, let lastDay):
            (self.amount, self.causes, since, until) = (amount, causes, firstDay, lastDay)
        case .lowBalance(let available, let threshold): (amount, below) = (available, threshold)
        case .service(let news, let title):
            text = title
            store(news)
        case .documentEnds(let title, let lastDay): (category, until) = (title, lastDay)
        case .transfer(let state, let destination, let firstDay): (value, place, movedOn) = (state.rawValue, destination, firstDay)
        case .studyCertificateReady: value = "studyCertificate"
        case .newYear(let news): newYear = news
        case .parentRights(let news): parentRights = news
        case .seatsLost(let titles): lostSeats = titles
        case .loanReminder(let reminder, let title, let dueOn): (value, text, until) = (reminder.rawValue, title, dueOn)
        case .course(let state, let title, let answerBy): (value, text, self.answerBy) = (state.rawValue, title, answerBy)
        case .enrolment(let state, let programme, let objectionUntil): (value, text, until) = (state.rawValue, programme, objectionUntil)
        case .prolongationReminder(let programme, let objectionUntil):
            // Only `previous` tells a reminder from the first notice of the prolongation.
            (value, previous) = (EnrolmentState.prolonged.rawValue, EnrolmentState.prolonged.rawValue)
            (text, until) = (programme, objectionUntil)
        case .shrinkingCertificate(let thisMonth, let nextMonth, let lastDay): (amount, below, until) = (thisMonth, nextMonth, lastDay)
        case .certificate(let news): store(news)
        }
    }

    private mutating func store(_ news: Notice.CertificateNews) {
        switch news {
        case .activated: certificate = .activated
        case .requestDeclined(let reason): (certificate, text) = (.requestDeclined, reason)
        case .reserved(let programme, let sum, let part): (certificate, text, amount, parents) = (.reserved, programme, sum, part)
        case .splitWaits(let programme, let part, let id): (certificate, text, parents, contract) = (.splitWaits, programme, part, id)
        case .reserveRefused(let programme, let why): (certificate, text, refusal) = (.reserveRefused, programme, why)
        }
    }

    private mutating func store(_ news: Notice.ServiceNews) {
        switch news {
        case .subscribed: service = .subscribed
        case .ended(let lastDay): (service, until) = (.ended, lastDay)
        case .charged(let sum): (service, amount) = (.charged, sum)
        case .refused(let sum, let why, let retriedUntil): (service, amount, reason, until) = (.refused, sum, why, retriedUntil)
        case .refunded(let sum): (service, amount) = (.refunded, sum)
        }
    }

    private mutating func store(_ changed: Notice.ChangedLesson) {
        (lesson, subject, lessonDay, lessonNumber, staleAt) = (changed.id, changed.subject, changed.day, changed.number, changed.staleAt)
        switch changed.state {
        case .cancelled: value = "cancelled"
        case .moved(let day, let number): (value, movedOn, movedToNumber) = ("moved", day, number)
        case .restored: value = "restored"
        }
    }

    private mutating func store(_ unusual: UnusualDay) {
        lessonDay = unusual.day
        switch unusual {
        case .bells(_, let name, let first, let last): (value, text, begins, ends) = ("bells", name, first, last)
        case .holidays(_, let last, let name, let before, let back):
            (value, until, text, eve, movedOn) = ("holidays", last, name, before, back)
        case .firstDayBack(_, let first): (value, begins) = ("firstDayBack", first)
        }
    }

    // MARK: - Reading

    /// A key that the kind of notice needs is absent, or has a value that this version does not know.
    private struct Unreadable: Error {}

    /// - Parameter kind: from the column `notice.kind`.
    func facts(of kind: Notice.Kind) throws -> Notice.Facts {
        switch kind {
        case .entered: try .entered(place: required(place), isTimeUnknown: isTimeUnknown ?? false)
        case .left: try .left(place: required(place), isTimeUnknown: isTimeUnknown ?? false)
        case .pickup: try .pickup(required(pickup))
        case .mark:
            try .mark(
                Notice.Mark(
                    subject: required(subject), lessonNumber: lessonNumber, value: required(shown ?? value),
                    previousValue: previousShown ?? previous, work: work, comment: text, course: course, lessonID: lesson,
                    replaced: replaced))
        case .absence where withdrawnAlert != nil: try .withdrawnAlert(required(withdrawnAlert))
        case .absence where withdrawnPassage != nil: try .withdrawnPassage(required(withdrawnPassage))
        case .absence where blockedCardUse != nil: try .blockedCardUse(required(blockedCardUse))
        case .absence where saved != nil: try .mealsCancelled(inTime: required(saved), tooLate: required(late))
        case .absence where lessonNumber == nil:
            try .discrepancy(state(), lessonNumbers: lessonNumbers(), passedGateAt: by.map { try required(TimeOfDay($0)) })
        case .absence, .late:
            try .attendance(
                Notice.Attendance(
                    subject: required(subject), lessonNumber: required(lessonNumber), state: state(), lessonTopic: text,
                    minutesLate: minutes, lessonID: lesson, isWithoutValidReason: isWithoutValidReason ?? false))
        case .remark: try .remark(subject: subject, text: required(text))
        case .comment: try .comment(subject: subject, text: required(text))
        case .lesson where lateHomework != nil: try .lateHomework(required(lateHomework))
        case .lesson: try .lesson(changedLesson())
        case .returnedWork: try .returnedWork(required(returnedWork))
        case .termRisk:
            try .termRisk(
                TermRisk(
                    subject: required(subject), period: required(work), lastDay: required(until), cause: state(),
                    figure: required(figure)))
        case .unusualDay where homeDays != nil: try .homeDays(required(homeDays))
        case .unusualDay where classChange != nil: try .classChange(required(classChange))
        case .unusualDay: try .unusualDay(unusualDay())
        case .purchase: try .purchase(bill(), kind: required(purchaseKind), meal: meal)
        case .refusal: try .refusal(bill(), kind: purchaseKind, reason: required(reason), bannedGoods: text)
        case .answer: try .complaintAnswer(saleID: required(sale), items: required(items), text: required(text))
        case .topUp where method == nil: try .refund(amount: required(amount), goods: required(text), saleID: sale)
        case .topUp: try .topUp(amount: required(amount), method: required(method))
        case .movement where causes != nil:
            try .recount(amount: required(amount), causes: required(causes), firstDay: required(since), lastDay: required(until))
        case .movement:
            try .movement(
                required(movement), amount: required(amount), isMisdirected: isMisdirected ?? false, isChargeback: isChargeback ?? false)
        case .lowBalance: try .lowBalance(available: required(amount), threshold: required(below))
        case .service where category != nil: try .documentEnds(category: required(category), lastDay: required(until))
        case .service where isWanted != nil:
            try .mealChangedByPupil(
                meal: required(meal), day: required(until), isStanding: required(isStanding),
                isWanted: required(isWanted))
        case .service: try .service(serviceNews(), title: required(text))
        case .transfer where parentRights != nil: try .parentRights(required(parentRights))
        case .transfer where pickupList != nil: try .pickupList(required(pickupList))
        case .transfer where lostSeats != nil: try .seatsLost(titles: required(lostSeats))
        case .transfer where newYear != nil: try .newYear(required(newYear))
        case .transfer where value == "studyCertificate": .studyCertificateReady
        case .transfer: try .transfer(state(), destination: required(place), firstDay: movedOn)
        case .loan: try .loanReminder(state(), title: required(text), dueOn: required(until))
        case .course: try .course(state(), title: required(text), answerBy: answerBy)
        case .enrolment where certificate != nil: try .certificate(certificateNews())
        case .enrolment where below != nil:
            try .shrinkingCertificate(thisMonth: required(amount), nextMonth: required(below), lastDayOfMonth: required(until))
        case .enrolment where previous != nil: try .prolongationReminder(programme: required(text), objectionUntil: required(until))
        case .enrolment: try .enrolment(state(), programme: required(text), objectionUntil: until)
        }
    }

    private func required<Value>(_ value: Value?) throws -> Value {
        guard let value else { throw Unreadable() }
        return value
    }

    private func state<State: RawRepresentable<String>>() throws -> State { try required(value.flatMap(State.init(rawValue:))) }

    private func lessonNumbers() throws -> [Int] { try (text ?? "").split(separator: ", ").map { try required(Int($0)) } }

    private func changedLesson() throws -> Notice.ChangedLesson {
        let state: Notice.ChangedLesson.State =
            switch value {
            case "cancelled": .cancelled
            case "moved": try .moved(day: required(movedOn), number: required(movedToNumber))
            case "restored": .restored
            default: throw Unreadable()
            }
        return try Notice.ChangedLesson(
            id: required(lesson), subject: required(subject), day: required(lessonDay), number: required(lessonNumber), state: state,
            staleAt: required(staleAt))
    }

    private func unusualDay() throws -> UnusualDay {
        let day: Day = try required(lessonDay)
        switch value {
        case "bells": return try .bells(day: day, name: text, begins: required(begins), ends: required(ends))
        case "holidays": return try .holidays(first: day, last: required(until), name: text, eve: required(eve), back: movedOn)
        case "firstDayBack": return .firstDayBack(day: day, begins: begins)
        default: throw Unreadable()
        }
    }

    private func bill() throws -> Notice.Bill {
        try Notice.Bill(tillName: required(place), items: required(items), amount: required(amount), fromBudget: budget)
    }

    private func certificateNews() throws -> Notice.CertificateNews {
        switch try required(certificate) {
        case .activated: .activated
        case .requestDeclined: try .requestDeclined(reason: required(text))
        case .reserved: try .reserved(programme: required(text), certificate: required(amount), parents: required(parents))
        case .splitWaits: try .splitWaits(programme: required(text), parents: required(parents), contractID: required(contract))
        case .reserveRefused: try .reserveRefused(programme: required(text), required(refusal))
        }
    }

    private func serviceNews() throws -> Notice.ServiceNews {
        switch try required(service) {
        case .subscribed: .subscribed
        case .ended: try .ended(lastDay: required(until))
        case .charged: try .charged(amount: required(amount))
        case .refused: try .refused(amount: required(amount), reason: required(reason), retriedUntil: until)
        case .refunded: try .refunded(amount: required(amount))
        }
    }
}

// MARK: - SQL about a row of `notice`

extension StoredFacts {
    /// A `purchase` or a `refusal` of a meal with the class; never null.
    static let isWithClass: SQL = "coalesce(facts ->> 'purchaseKind' = 'collective', false)"

    /// The amount of a `purchase` or a refund; null where it is damaged, so that neither the cast nor a sum fails the statement.
    static let purchaseKopecks: SQL = "case when (facts -> 'amount')::text ~ '^-?[0-9]{1,15}$' then (facts ->> 'amount')::bigint end"

    /// A JSON list of the sales of `MealHabits`: what a family paid on the latest days with purchases, up to a day.
    static func recentPurchases(of child: SQL, upTo day: Day) -> SQL {
        """
        (select coalesce(jsonb_agg(jsonb_build_object(
            'id', id, 'day', day, 'school', school_id, 'share', share, 'isClassMeal', is_class_meal, 'meal', meal,
            'budget', case when budget ~ '^[0-9]{1,15}$' then budget::bigint else 0 end,
            'price', case when prices::text ~ '^.[0-9]{1,15}.$' then prices -> 0 end,
            'goods', (
                select coalesce(sum((good ->> 'price')::bigint * (good ->> 'quantity')::bigint), 0) from jsonb_array_elements(goods) good
                where good ->> 'price' ~ '^[0-9]{1,12}$' and good ->> 'quantity' ~ '^[0-9]{1,3}$'))), '[]')
        from (
            select id, day, school_id, coalesce(\(purchaseKopecks), 0) as share, \(isWithClass) as is_class_meal,
                facts ->> 'meal' as meal, facts ->> 'budget' as budget,
                jsonb_path_query_array(facts, '$.items[*] ? (exists(@.parts[0]) || $.items.size() == 1).price') as prices,
                jsonb_path_query_array(facts, '$.items[*] ? (!exists(@.parts[0]))') as goods
            from notice where child_id = \(child) and kind = 'purchase' and not ended and day = any(array(
                select distinct day from notice
                where child_id = \(child) and kind = 'purchase' and not ended
                    and day > \(day - MoneyForecast.horizon) and day <= \(day)
                order by day desc limit \(MoneyForecast.countedDays + 1)))
        ) purchases)
        """
    }

    /// A JSON list of the refunds of `MealHabits`: what a family has lately got back for which sale.
    static func recentRefunds(of child: SQL, upTo day: Day) -> SQL {
        """
        array(
            select jsonb_build_object('saleID', facts -> 'sale', 'amount', coalesce(\(purchaseKopecks), 0)) from notice
            where child_id = \(child) and kind = 'topUp' and not ended and day > \(day - MoneyForecast.horizon) and day <= \(day)
                and facts ->> 'sale' ~* '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$')
        """
    }

    /// An absence or a lateness in a class's lesson out of which the pupil's curriculum takes him, whenever that was entered (HM-8).
    /// The meetings of groups have the numbers from 15 on.
    static let isExempt: SQL = """
        case when kind in ('absence', 'late') and \(lessonNumber) < 15 then exists (
            select from \(Directory.allStays) stay
            cross join lateral jsonb_to_recordset(\(Directory.calendar(ofSchool: "stay.school_id")) -> 'ownSubjects')
                as own ("pupilIDs" uuid[], subject text, first date, last date)
            where stay.person_id = notice.child_id and (stay.until_on is null or stay.until_on >= notice.day)
                and notice.child_id = any(own."pupilIDs") and own.subject = notice.facts ->> 'subject'
                and notice.day between own.first and own.last offset 0
        ) else false end
        """

    /// The lesson of a mark or an absence; null where it is damaged.
    static let lessonNumber: SQL = "case when (facts -> 'lessonNumber')::text ~ '^[0-9]{1,3}$' then (facts ->> 'lessonNumber')::integer end"

    /// A `course` that offers a place.
    static let isOfferedPlace: SQL = "(kind = 'course' and facts ->> 'value' = 'offered')"

    /// An `enrolment` that is prolonged; its reminders are not meant.
    static let isProlongation: SQL = "(kind = 'enrolment' and facts ->> 'value' = 'prolonged' and facts ->> 'previous' is null)"

    static let isWaitingSplit: SQL = "(kind = 'enrolment' and facts ->> 'certificate' = 'splitWaits')"

    static let isShrinkingCertificate: SQL = "(kind = 'enrolment' and facts ->> 'below' is not null)"

    /// Removes a class teacher's name from the notices of the new year.
    static func eraseClassTeacher(_ person: UUID) -> SQL {
        """
        update notice set facts = facts #- array['newYear', 'teachers', \(person.text)::text]
        where kind = 'transfer' and facts #> array['newYear', 'teachers', \(person.text)::text] is not null
        """
    }

    /// Selects each child whom a guardian has collected, and the name by which the notices call the guardian.
    static func collected(by guardian: UUID) -> SQL {
        "select distinct child_id, facts #>> '{pickup,collector}' from notice where \(isCollected(by: guardian))"
    }

    static func erase(collector guardian: UUID, leaving name: String) -> SQL {
        """
        update notice set facts = jsonb_set(facts #- '{pickup,guardianID}', '{pickup,collector}', to_jsonb(\(name)::text))
        where \(isCollected(by: guardian))
        """
    }

    private static func isCollected(by guardian: UUID) -> SQL {
        "kind = 'pickup' and facts -> 'pickup' ? 'collector' and lower(facts #>> '{pickup,guardianID}') = \(guardian.text)"
    }
}
