import Directory
import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier

extension TopicSecrecyTests {
    /// Those in capitals keep their spelling inside a sentence.
    private static let marks: TopicWalk.Marks = [
        .diary: ["ОЦЕНОЧНОЕ", "Похвальное", "Читаемое"], .remarks: ["Замеченное"], .attendance: ["ПРОХОДНОЕ", "ПРОПУЩЕННОЕ"],
        .meals: ["КУПЛЕННОЕ"], .money: ["Оплаченное"], .certificate: ["Договорное"],
    ]
    /// The theme of a missed lesson, and the goods of a refund.
    private static let shared = ["Пройденное", "Возвращённое"]

    /// One of each, with the kind, audience and topic that its event gives it.
    private static func notices(_ walk: TopicWalk, at now: Date) -> [Notice] {
        let sum = Money(kopecks: 4_500)
        let goods = [SoldItem(name: "КУПЛЕННОЕ", quantity: 1, price: sum, parts: [])]
        let bill = Notice.Bill(tillName: "", items: goods, amount: sum)
        let missed = Notice.Attendance(subject: "ПРОПУЩЕННОЕ", lessonNumber: 3, state: .absent, lessonTopic: "Пройденное")
        let mark = Notice.Mark(subject: "ОЦЕНОЧНОЕ", lessonNumber: 1, value: "5")
        let all: [(Notice?, Notice.Facts)] = [
            (WhenSomethingHappens.notice(of: MarkChanged.example, version: 1), .mark(mark)),
            (WhenSomethingHappens.notice(of: CommentChanged.example, version: 1), .comment(subject: nil, text: "Похвальное")),
            (WhenSomethingHappens.notice(of: LoanChanged.example, version: 1), .loanReminder(.soon, title: "Читаемое", dueOn: walk.today)),
            (WhenSomethingHappens.notice(of: RemarkChanged.example, version: 1), .remark(subject: nil, text: "Замеченное")),
            (WhenSomethingHappens.notice(of: PassageRecorded.example, version: 1), .entered(place: "ПРОХОДНОЕ")),
            (WhenSomethingHappens.notice(of: SaleCompleted.example, version: 1), .purchase(bill, kind: .personal, meal: nil)),
            (WhenSomethingHappens.notice(of: ServiceCharged.example, version: 1), .service(.charged(amount: sum), title: "Оплаченное")),
            (
                WhenSomethingHappens.notice(of: RefundPosted.example, day: walk.today, version: 1),
                .refund(amount: sum, goods: "Возвращённое")
            ),
            (
                NewsOfEnrolments.notice(of: EnrolmentChanged.example, version: 1),
                .enrolment(.enrolled, programme: "Договорное", objectionUntil: nil)
            ),
            (WhenSomethingHappens.notice(of: AttendanceChanged.example, version: 1), .attendance(missed)),
        ]
        return all.compactMap { like, facts in
            like.map {
                Notice(
                    id: .v7(), childID: walk.world.child, schoolID: walk.world.school, day: walk.today, at: now,
                    audience: $0.audience, topic: $0.topic, facts: facts, version: 1)
            }
        }
    }

    @Test("Notifier: pages, alerts and both letters", .database(NotifierService.migrations)) func notifier() async throws {
        let walk = TopicWalk()
        let world = walk.world
        let database = walk.database
        let now = Date()
        try await walk.settle()
        let things = try await World.OfNotifier.settle(world, in: database)
        let notices = Self.notices(walk, at: now)
        try await database.transaction { tx in
            let contacts = walk.adults.values.map { adult in
                // An address of his own, for a shared one hears of each thing once.
                let email = "\(adult.text)@example.org"
                return Received(ContactChanged(personID: adult, version: 1, email: email, emailConfirmed: true, language: "ru"))
            }
            try NotifierHearings.remember(contacts: contacts, in: tx)
            // Each wants every alert at any hour, and the letter of the day.
            let wishes = AlertKind.ofChildren.map { (child: world.child, kind: $0, channel: AlertChannel.email, isOn: true) }
            for adult in walk.adults.values { try AlertChoices.choose(wishes, for: adult, in: tx) }
            try tx.script(
                """
                insert into alert_reader (person_id, quiet_from, quiet_until) select person_id, '00:00', '00:00' from contact
                on conflict (person_id) do update set quiet_from = '00:00', quiet_until = '00:00';
                insert into letter_choice (person_id, rhythm, send_at, weekday, unsubscribe_token)
                select person_id, 'daily', '00:00', 1, gen_random_uuid() from contact on conflict (person_id) do update set send_at = '00:00'
                """)
            try tx.execute("update announcement set title = 'Объявленное', audiences = \([Audience(.guardians, world.school).key])")
            try Notice.tell(notices, in: tx)
            try PlanAlerts.plan(notices, at: now, in: tx)
        }
        let everything = Self.marks.merging([.messages: ["Объявленное"]]) { $1 }
        let offered: TopicWalk.Marks = [.attendance: ["passages email"], .meals: ["meals email"], .money: ["money email"]]
        try await walk.walk(NotifierService.self, things, everything.merging(offered) { $0 + $1 }, shared: Self.shared)

        // An announcement that was read comes in no letter.
        try await database.execute("delete from announcement_reading")
        let pages = try await NotifierService.parts(database: database, settings: ["http.publicAddress": "https://school.test"]).pages
        let sender = SendAlerts(context: JobContext(database, Outbox(service: "test")), pages: pages, publicAddress: "https://school.test")
        _ = try await sender.send(at: now.addingTimeInterval(660))
        let digests = Digests(pages: pages, publicAddress: "https://school.test", lag: -300)
        let letters = try await database.transaction { try digests.build(at: Date(), in: $0) }.letters
        // It names the hours at school, and no gate.
        let ofDay: TopicWalk.Marks = everything.merging([.attendance: ["ПРОПУЩЕННОЕ", "в школе с"]]) { $1 }
        for (topic, adult) in walk.adults {
            let alerts = try await database.rows(
                "select subject || body_text || body_html from letter where person_id = \(adult) and kind = 'alert'", as: String.self)
            TopicWalk.expectOpened(alerts.map { (place: "an alert", text: $0) }, of: topic, Self.marks, shared: Self.shared)
            let evening = letters.filter { $0.personID == adult }.map { (place: "the evening letter", text: $0.text + $0.html) }
            TopicWalk.expectOpened(evening, of: topic, ofDay, shared: Self.shared)
        }

        // Tomorrow morning's weekly letter tells of today. It names no gate and no goods, and sums them up instead.
        let tomorrow = walk.today + 1
        try await database.execute("update letter_choice set rhythm = 'weekly', weekday = \(tomorrow.weekday)")
        try await database.execute("delete from digest")
        let morning = SchoolZone.moscow.start(of: tomorrow)
        let weekly = try await database.transaction { try digests.build(at: morning, in: $0) }.letters
        let ofWeek = everything.merging([.attendance: ["ПРОПУЩЕННОЕ", "Сверху вход"], .meals: ["буфет на"]]) { $1 }
        for (topic, adult) in walk.adults {
            let own = weekly.filter { $0.personID == adult }.map { (place: "the weekly letter", text: $0.text + $0.html) }
            TopicWalk.expectOpened(own, of: topic, ofWeek, shared: Self.shared)
        }
    }
}
