import Events
import Foundation
import Kernel

@testable import Notifier

/// A notice's kind and JSON as released versions store them, and the facts that they mean. These literals never change.
struct StoredNoticeSample: Sendable {
    let kind: String
    let json: String
    let facts: Notice.Facts

    private init(_ kind: String, _ json: String, _ facts: Notice.Facts) { (self.kind, self.json, self.facts) = (kind, json, facts) }

    /// Every shape that is still written.
    static let all = ofSchool + ofCanteen + ofMoney + ofPlaces

    /// Shapes of earlier releases, with the teacher's initials, which are no longer read or written.
    static let signed: [Self] = [
        Self(
            "mark", #"{"by": "В. А. Басманова", "value": "4", "subject": "Технология", "previous": "5", "lessonNumber": 5}"#,
            .mark(Notice.Mark(subject: "Технология", lessonNumber: 5, value: "4", previousValue: "5"))),
        Self(
            "mark", #"{"by": "Школа", "work": "год", "value": "5", "subject": "Музыка"}"#,
            .mark(Notice.Mark(subject: "Музыка", value: "5", work: "год"))),
        Self("absence", #"{"withdrawnAlert": {"kind": "leftEarly"}}"#, .withdrawnAlert(WithdrawnAlert(kind: .leftEarly))),
        Self("remark", #"{"by": "В. А. Зиновьева", "text": "Забыл сменную обувь."}"#, .remark(subject: nil, text: "Забыл сменную обувь.")),
        Self("comment", #"{"by": "В. А. Зиновьева", "text": "Хорошая работа."}"#, .comment(subject: nil, text: "Хорошая работа.")),
    ]

    private static let day = Day("2026-12-26") ?? Day(daysSince1970: 0)
    private static let sum = Money(kopecks: 3200)
    private static let bill = Notice.Bill(
        tillName: "Касса 1", items: [SoldItem(name: "Булочка", quantity: 1, price: sum, parts: [])], amount: sum)
    private static let itemsJSON = #""items": [{"name": "Булочка", "parts": [], "price": 3200, "quantity": 1}]"#
    private static let billJSON = #"\#(itemsJSON), "place": "Касса 1", "amount": 3200"#
    private static let sale = UUID(uuid: (0xAB, 0, 0, 0, 0, 0, 0x70, 0, 0x80, 0, 0, 0, 0, 0, 0, 1))

    private static let ofSchool: [Self] = [
        Self("entered", #"{"place": "Главный вход"}"#, .entered(place: "Главный вход")),
        Self("left", #"{"place": "Терминал в холле"}"#, .left(place: "Терминал в холле")),
        Self("left", #"{"place": "Двор", "isTimeUnknown": true}"#, .left(place: "Двор", isTimeUnknown: true)),
        Self(
            "mark", #"{"text": "у доски", "work": "Опрос", "value": "4", "subject": "Музыка", "previous": "3", "lessonNumber": 5}"#,
            .mark(Notice.Mark(subject: "Музыка", lessonNumber: 5, value: "4", previousValue: "3", work: "Опрос", comment: "у доски"))),
        Self(
            "mark", #"{"work": "год", "value": "5", "subject": "Музыка"}"#, .mark(Notice.Mark(subject: "Музыка", value: "5", work: "год"))),
        Self(
            "absence", #"{"text": "Басни", "value": "absent", "subject": "Чтение", "lessonNumber": 1}"#,
            .attendance(Notice.Attendance(subject: "Чтение", lessonNumber: 1, state: .absent, lessonTopic: "Басни"))),
        Self(
            "absence", #"{"value": "excused", "subject": "Чтение", "lessonNumber": 2}"#,
            .attendance(Notice.Attendance(subject: "Чтение", lessonNumber: 2, state: .excused))),
        Self(
            "absence", #"{"value": "present", "subject": "Чтение", "lessonNumber": 3}"#,
            .attendance(Notice.Attendance(subject: "Чтение", lessonNumber: 3, state: .present))),
        Self(
            "late", #"{"text": "Басни", "value": "late", "minutes": 18, "subject": "Чтение", "lessonNumber": 4}"#,
            .attendance(Notice.Attendance(subject: "Чтение", lessonNumber: 4, state: .late, lessonTopic: "Басни", minutesLate: 18))),
        Self(
            "late", #"{"value": "late", "subject": "Чтение", "lessonNumber": 1}"#,
            .attendance(Notice.Attendance(subject: "Чтение", lessonNumber: 1, state: .late))),
        Self(
            "absence", #"{"by": "8:07", "text": "1, 2", "value": "markedAbsent"}"#,
            .discrepancy(.markedAbsent, lessonNumbers: [1, 2], passedGateAt: TimeOfDay(hour: 8, minute: 7))),
        Self(
            "absence", #"{"by": "12:30", "text": "6", "value": "leftEarly"}"#,
            .discrepancy(.leftEarly, lessonNumbers: [6], passedGateAt: TimeOfDay(hour: 12, minute: 30))),
        Self(
            "pickup", #"{"pickup": {"time": "00:00", "hasReturned": false, "isCorrection": false, "goesWithAbsences": false}}"#,
            .pickup(PickupNews(time: .midnight))),
        Self("absence", #"{"value": "absentWithoutReason"}"#, .discrepancy(.absentWithoutReason, lessonNumbers: [], passedGateAt: nil)),
        Self("remark", #"{"text": "Забыл форму.", "subject": "Физкультура"}"#, .remark(subject: "Физкультура", text: "Забыл форму.")),
        Self("comment", #"{"text": "Хороший доклад.", "subject": "Музыка"}"#, .comment(subject: "Музыка", text: "Хороший доклад.")),
        Self("loan", #"{"text": "Муму", "until": "2026-12-26", "value": "soon"}"#, .loanReminder(.soon, title: "Муму", dueOn: day)),
        Self("loan", #"{"text": "Муму", "until": "2026-12-26", "value": "overdue"}"#, .loanReminder(.overdue, title: "Муму", dueOn: day)),
        Self("absence", #"{"withdrawnPassage": {"isEntry": true}}"#, .withdrawnPassage(WithdrawnPassage(isEntry: true))),
        Self(
            "absence", #"{"blockedCardUse": {"place": "Двор", "direction": "entered"}}"#,
            .blockedCardUse(BlockedCardUse(place: "Двор", direction: .entered))),
    ]

    private static let ofCanteen: [Self] = [
        Self(
            "purchase", #"{"meal": "lunch", \#(billJSON), "purchaseKind": "collective"}"#, .purchase(bill, kind: .collective, meal: "lunch")
        ),
        Self("purchase", #"{\#(billJSON), "purchaseKind": "personal"}"#, .purchase(bill, kind: .personal, meal: nil)),
        Self(
            "refusal", #"{\#(billJSON), "reason": "notEnoughMoney", "purchaseKind": "collective"}"#,
            .refusal(bill, kind: .collective, reason: .notEnoughMoney, bannedGoods: nil)),
        Self(
            "refusal", #"{"text": "Булочка, Сок", \#(billJSON), "reason": "banned"}"#,
            .refusal(bill, kind: nil, reason: .banned, bannedGoods: "Булочка, Сок")),
        Self(
            "answer", #"{"sale": "AB000000-0000-7000-8000-000000000001", "text": "Заменим.", \#(itemsJSON)}"#,
            .complaintAnswer(saleID: sale, items: bill.items, text: "Заменим.")),
        Self(
            "absence", #"{"late": [{"day": "2026-12-26", "meal": "breakfast", "price": 3200}], "saved": []}"#,
            .mealsCancelled(inTime: [], tooLate: [CancelledMeal(day: day, meal: "breakfast", price: sum)])),
        Self(
            "absence", #"{"late": [], "saved": [{"day": "2026-12-26", "meal": "lunch", "price": 3200}]}"#,
            .mealsCancelled(inTime: [CancelledMeal(day: day, meal: "lunch", price: sum)], tooLate: [])),
    ]

    private static let ofMoney: [Self] = [
        Self("topUp", #"{"amount": 3200, "method": "cashDesk"}"#, .topUp(amount: sum, method: .cashDesk)),
        Self("topUp", #"{"text": "Булочка", "amount": 3200}"#, .refund(amount: sum, goods: "Булочка")),
        Self(
            "movement", #"{"amount": -3200, "causes": ["lowered"], "since": "2026-12-25", "until": "2026-12-26"}"#,
            .recount(amount: -sum, causes: [.lowered], firstDay: day - 1, lastDay: day)),
        Self("movement", #"{"amount": -3200, "movement": "familyTransfer"}"#, .movement(.familyTransfer, amount: -sum)),
        Self(
            "movement", #"{"amount": -3200, "movement": "cancelledTopUp", "isMisdirected": true}"#,
            .movement(.cancelledTopUp, amount: -sum, isMisdirected: true)),
        Self(
            "movement", #"{"amount": -3200, "movement": "cardReturn", "isChargeback": true}"#,
            .movement(.cardReturn, amount: -sum, isChargeback: true)),
        Self("lowBalance", #"{"below": 50000, "amount": 3200}"#, .lowBalance(available: sum, threshold: Money(roubles: 500))),
        Self(
            "service", #"{"meal": "lunch", "until": "2026-12-26", "isStanding": true, "isWanted": false}"#,
            .mealChangedByPupil(meal: "lunch", day: day, isStanding: true, isWanted: false)),
        Self("service", #"{"until": "2026-12-26", "category": "ОВЗ"}"#, .documentEnds(category: "ОВЗ", lastDay: day)),
        Self("service", #"{"text": "Хор", "service": "subscribed"}"#, .service(.subscribed, title: "Хор")),
        Self("service", #"{"text": "Хор", "until": "2026-12-26", "service": "ended"}"#, .service(.ended(lastDay: day), title: "Хор")),
        Self("service", #"{"text": "Хор", "amount": 3200, "service": "charged"}"#, .service(.charged(amount: sum), title: "Хор")),
        Self(
            "service", #"{"text": "Хор", "until": "2026-12-26", "amount": 3200, "reason": "notEnoughMoney", "service": "refused"}"#,
            .service(.refused(amount: sum, reason: .notEnoughMoney, retriedUntil: day), title: "Хор")),
        Self(
            "service", #"{"text": "Хор", "amount": 3200, "reason": "accountClosed", "service": "refused"}"#,
            .service(.refused(amount: sum, reason: .accountClosed, retriedUntil: nil), title: "Хор")),
        Self("service", #"{"text": "Хор", "amount": 3200, "service": "refunded"}"#, .service(.refunded(amount: sum), title: "Хор")),
    ]

    private static let ofPlaces: [Self] = [
        Self("transfer", #"{"value": "studyCertificate"}"#, .studyCertificateReady),
        Self(
            "transfer",
            #"""
            {"newYear": {"className": "5А", "teachers": {}, "debts": [], "noLongerFree": [], "newlyFree": [],
            "orderedAsPaid": [], "endingServices": [], "continuingServices": []}}
            """#, .newYear(NewYearNews(className: "5А"))),
        Self("transfer", #"{"place": "7 «А»", "value": "asked"}"#, .transfer(.asked, destination: "7 «А»", firstDay: nil)),
        Self(
            "transfer", #"{"place": "7 «А»", "value": "confirmed", "movedOn": "2026-12-26"}"#,
            .transfer(.confirmed, destination: "7 «А»", firstDay: day)),
        Self(
            "returnedWork", #"{"returnedWork": {"subject": "Алгебра", "taskID": "\#(sale.uuidString)"}}"#,
            .returnedWork(AssignedWork(taskID: sale, subject: "Алгебра"))),
        Self(
            "lesson", #"{"lateHomework": {"subject": "Алгебра", "text": "№ 5", "due": "2026-12-26", "staleAt": 0}}"#,
            .lateHomework(LateHomework(subject: "Алгебра", text: "№ 5", due: day, staleAt: Date(timeIntervalSinceReferenceDate: 0)))),
        Self("transfer", #"{"lostSeats": ["Шахматы"]}"#, .seatsLost(titles: ["Шахматы"])),
        Self("course", #"{"text": "Шахматы", "value": "signedUp"}"#, .course(.signedUp, title: "Шахматы", answerBy: nil)),
        Self(
            "course", #"{"text": "Шахматы", "value": "offered", "answerBy": 820000000.5}"#,
            .course(.offered, title: "Шахматы", answerBy: Date(timeIntervalSinceReferenceDate: 820_000_000.5))),
        lesson(#""value": "cancelled""#, .cancelled), lesson(#""value": "restored""#, .restored),
        lesson(#""value": "moved", "movedOn": "2026-12-27", "movedToNumber": 5"#, .moved(day: day + 1, number: 5)),
        Self("enrolment", #"{"text": "Роботы", "value": "enrolled"}"#, .enrolment(.enrolled, programme: "Роботы", objectionUntil: nil)),
        Self(
            "enrolment", #"{"text": "Роботы", "until": "2026-12-26", "value": "prolonged"}"#,
            .enrolment(.prolonged, programme: "Роботы", objectionUntil: day)),
        Self(
            "enrolment", #"{"text": "Роботы", "until": "2026-12-26", "value": "prolonged", "previous": "prolonged"}"#,
            .prolongationReminder(programme: "Роботы", objectionUntil: day)),
        Self(
            "enrolment", #"{"below": 0, "until": "2026-12-26", "amount": 3200}"#,
            .shrinkingCertificate(thisMonth: sum, nextMonth: .zero, lastDayOfMonth: day)),
        Self(
            "termRisk",
            #"{"subject": "Алгебра", "work": "2 четверть", "until": "2026-12-26", "value": "lowAverage", "figure": 233}"#,
            .termRisk(TermRisk(subject: "Алгебра", period: "2 четверть", lastDay: day, cause: .lowAverage, figure: 233))),
        Self(
            "unusualDay", #"{"value": "holidays", "lessonDay": "2026-12-26", "until": "2026-12-28", "eve": "2026-12-25"}"#,
            .unusualDay(.holidays(first: day, last: day + 2, name: nil, eve: day - 1, back: nil))),
        Self(
            "unusualDay", #"{"value": "firstDayBack", "lessonDay": "2026-12-26"}"#,
            .unusualDay(.firstDayBack(day: day, begins: nil))),
        Self(
            "unusualDay",
            #"{"homeDays": {"change": "entered", "isPressing": true, "days": {"kind": "remote", "first": "2026-12-26", "last": "2026-12-28"}}}"#,
            .homeDays(HomeDaysNews(change: .entered, days: HomeDays(kind: .remote, first: day, last: day + 2), isPressing: true))),
        Self("enrolment", #"{"certificate": "activated"}"#, .certificate(.activated)),
        Self("enrolment", #"{"text": "Нет", "certificate": "requestDeclined"}"#, .certificate(.requestDeclined(reason: "Нет"))),
        Self(
            "enrolment", #"{"text": "Роботы", "amount": 3200, "parents": 0, "certificate": "reserved"}"#,
            .certificate(.reserved(programme: "Роботы", certificate: sum, parents: .zero))),
        Self(
            "enrolment", #"{"text": "Роботы", "parents": 3200, "contract": "\#(sale.uuidString)", "certificate": "splitWaits"}"#,
            .certificate(.splitWaits(programme: "Роботы", parents: sum, contractID: sale))),
        Self(
            "enrolment", #"{"text": "Роботы", "refusal": "cap", "certificate": "reserveRefused"}"#,
            .certificate(.reserveRefused(programme: "Роботы", .cap))),
    ]

    private static func lesson(_ keys: String, _ state: Notice.ChangedLesson.State) -> Self {
        let id = UUID.v7()
        let staleAt = Date(timeIntervalSinceReferenceDate: 820_000_000.5)
        let common = #""subject": "Алгебра", "lessonDay": "2026-12-26", "lessonNumber": 3, "staleAt": 820000000.5"#
        return Self(
            "lesson", #"{"lesson": "\#(id.uuidString)", \#(common), \#(keys)}"#,
            .lesson(Notice.ChangedLesson(id: id, subject: "Алгебра", day: day, number: 3, state: state, staleAt: staleAt)))
    }
}
