import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

@testable import Notifier

/// The week of 16 to 20 November of ``SchoolOfTests``, with the next one's timetable: something of every kind that a letter tells.
struct WeekOfTests: Sendable {
    let school: SchoolOfTests
    private let club = UUID.v7()
    private var monday: Day { school.day - 4 }

    static let subjects = ["Алгебра", "Биология", "Физика", "Литература", "Русский язык", "История"]

    func at(_ day: Int, _ hour: Int, _ minute: Int = 0) -> Date {
        SchoolZone.moscow.date(monday + day, TimeOfDay(hour: hour, minute: minute) ?? .midnight)
    }

    /// - Parameter isImported: whether its notices came as history, of which no daily letter tells.
    func tell(isImported: Bool) async throws {
        try await school.open()
        let group = GroupChanged(
            groupID: club, schoolID: school.school, version: 1, kind: .club, title: "Хор", subject: "Хор", classIDs: [],
            members: [GroupMember(personID: school.masha)], teachers: [])
        let account = AccountState(
            accountID: .v7(), version: 2, personID: school.egor, schoolID: school.school, accountNumber: "0000000001",
            balance: Money(roubles: 38), dailyLimit: nil, spentToday: .zero, day: school.day, isOpen: true)
        let task = HomeworkChanged(
            homeworkID: .v7(), version: 1, classID: school.schoolClass, subject: "Биология", text: "Рабочий лист", due: monday + 8,
            isForAll: false, personIDs: [school.masha], files: [HomeworkFile(id: .v7(), name: "Стебель.pdf")])
        let note = AbsenceNoteChanged(
            noteID: .v7(), version: 1, personID: school.egor, schoolID: school.school, classID: school.schoolClass, from: monday + 1,
            until: monday + 1, reason: .illness, state: .confirmed, at: at(1, 7))
        let notices = notices.map { notice in
            var notice = notice
            notice.isOld = isImported
            return notice
        }
        try await school.database.transaction { tx in
            try Directory.apply([Told(group)], in: tx)
            try NotifierHearings.remember(days: days.map { Received($0, isRepublished: true) }, in: tx)
            try NotifierHearings.remember(lessons: lessons.map { Received($0) }, in: tx)
            try NotifierHearings.remember(tasks: [Received(task)], in: tx)
            try NotifierHearings.remember(accounts: [(account, 1)], in: tx)
            try NotifierHearings.remember(averages: [Received(averages)], in: tx)
            try WhenAbsenceIsTold.remember([Received(note)], in: tx)
            try Notice.tell(notices, in: tx)
        }
    }

    /// The week's timetable and lessons with other notices, which came when they happened, and one balance for both.
    func tell(only notices: [Notice], balance: Money) async throws {
        try await tell(isImported: false)
        try await school.database.transaction { tx in
            try tx.script("delete from notice; delete from absence_note")
            try tx.execute("update child_account set balance_kopecks = \(balance), daily_limit_kopecks = null")
            try Notice.tell(notices, in: tx)
        }
        try await play()
    }

    private func slot(_ number: Int, _ subject: String, work: String? = nil) -> LessonSlot {
        let starts = TimeOfDay(hour: min(7 + number, 16), minute: 30) ?? .midnight
        return LessonSlot(
            lessonID: .v7(), number: number, startsAt: starts, endsAt: starts.adding(minutes: 45), subject: subject, isCancelled: false,
            isClub: number == 15, work: work)
    }

    /// Five lessons from Monday to Friday, history as the sixth on Wednesdays; a control work next Tuesday.
    private var days: [ClassDayChanged] {
        let ofClass = [0, 1, 2, 3, 4, 7, 8, 9, 10, 11].map { day in
            let slots = Self.subjects.prefix(day % 7 == 2 ? 6 : 5).enumerated().map {
                slot($0 + 1, $1, work: day == 8 && $1 == "Физика" ? "Плотность" : nil)
            }
            return ClassDayChanged(
                classDayID: .v7(), classID: school.schoolClass, schoolID: school.school, day: monday + day, version: 2, lessons: slots)
        }
        let choir = ClassDayChanged(
            classDayID: .v7(), classID: club, schoolID: school.school, day: monday + 4, version: 1, lessons: [slot(15, "Хор")])
        return ofClass + [choir]
    }

    private var lessons: [LessonRecorded] {
        func lesson(_ day: Int, _ number: Int, _ topic: String, _ homework: String? = nil, due: Int? = nil) -> LessonRecorded {
            LessonRecorded(
                lessonID: .v7(), version: 1, classID: school.schoolClass, day: monday + day, number: number,
                subject: Self.subjects[number - 1], topic: topic, homework: homework, due: due.map { monday + $0 })
        }
        return [
            lesson(0, 1, "Линейные уравнения", "№ 201"), lesson(2, 1, "Текстовые задачи", "№ 220–223"),
            lesson(4, 1, "Линейные уравнения", "№ 240, 242"), lesson(2, 2, "Строение стебля", "§ 12"), lesson(3, 3, "Плотность"),
            lesson(1, 4, "«Тарас Бульба»", "Сдать сочинение", due: 9), lesson(4, 5, "Причастный оборот", "упр. 201"),
            lesson(2, 6, "Реформация", "§ 9"),
        ]
    }

    private var averages: AveragesChanged {
        func average(_ subject: String, _ steps: (day: Int, hundredths: Int)...) -> SubjectAverage {
            SubjectAverage(
                subject: subject, period: "2 четверть", from: monday - 14, until: monday + 50,
                steps: steps.map { AverageStep(day: monday + $0.day, hundredths: $0.hundredths) })
        }
        return AveragesChanged(
            personID: school.masha, version: 1,
            averages: [
                average("Алгебра", (-3, 400), (0, 400), (4, 433)), average("Физика", (-5, 400), (3, 400)),
                average("Русский язык", (-4, 433), (1, 375)), average("Литература", (1, 500)),
            ])
    }

    private var notices: [Notice] {
        func notice(_ child: UUID, _ day: Int, _ hour: Int, _ minute: Int, _ topic: Topic, _ facts: Notice.Facts) -> Notice {
            Notice(
                id: .v7(), childID: child, schoolID: school.school, day: monday + day, at: at(day, hour, minute),
                audience: facts.kind == .remark || topic == .money ? .guardians : .family, topic: topic, facts: facts, version: 1)
        }
        func mark(_ day: Int, _ number: Int, _ value: String, was: String? = nil, work: String? = nil, comment: String? = nil) -> Notice {
            let mark = Notice.Mark(
                subject: Self.subjects[number - 1], lessonNumber: number, value: value, previousValue: was, work: work, comment: comment)
            return notice(school.masha, day, 8 + number, 10, .diary, .mark(mark))
        }
        func missed(_ child: UUID, _ day: Int, _ number: Int) -> Notice {
            let entry = Notice.Attendance(subject: Self.subjects[number - 1], lessonNumber: number, state: .absent)
            return notice(child, day, 7 + number, 35, .attendance, .attendance(entry))
        }
        func bought(_ child: UUID, _ day: Int, _ name: String, _ roubles: Int64, meal: String?) -> Notice {
            let price = Money(kopecks: roubles * 100)
            let bill = Notice.Bill(tillName: "Столовая", items: [SoldItem(name: name, quantity: 1, price: price, parts: [])], amount: price)
            return notice(child, day, 12, 20, .meals, .purchase(bill, kind: meal == nil ? .personal : .collective, meal: meal))
        }
        let masha = school.masha
        let egor = school.egor
        var usual: [Notice] = (1...5).map { missed(egor, 1, $0) }
        for child in [masha, egor] {
            for day in 0...4 where child == masha || day != 1 {
                let comes: Int = child == masha && day == 2 ? 10 : 8
                let goes: Int = child == masha && day == 4 ? 17 : 14
                usual.append(notice(child, day, comes, 10 + day, .attendance, .entered(place: "главный вход")))
                usual.append(notice(child, day, goes, 25, .attendance, .left(place: "главный вход")))
                usual.append(bought(child, day, "Обед", 128, meal: "lunch"))
            }
        }
        let quarter = Notice.Mark(subject: "Алгебра", value: "5", work: "1 четверть")
        return usual + [
            mark(0, 1, "4"), mark(4, 1, "5", work: "контрольная работа", comment: "Задание 6 решено <необычно>"), mark(3, 3, "4", was: "3"),
            mark(1, 4, "5"), mark(1, 5, "2"), missed(masha, 2, 1), missed(masha, 2, 2), bought(masha, 4, "Сок", 45, meal: nil),
            notice(masha, 4, 15, 0, .diary, .mark(quarter)),
            notice(masha, 4, 12, 25, .money, .topUp(amount: Money(roubles: 500), method: .bankCard)),
            notice(egor, 3, 9, 0, .diary, .remark(subject: "Физика", text: "Забыл сменную обувь")),
            notice(egor, 4, 10, 0, .diary, .comment(subject: "Физика", text: "Хорошо объяснил, почему лёд плавает")),
        ]
    }

    /// A letter as the mail server would get it.
    func letter(
        _ kind: DigestKind, to reader: UUID, on day: Int = 4, hour: Int = 19, language: String = "ru"
    ) async throws -> QueuedLetter? {
        let digests = Digests(pages: try await school.parts.pages, publicAddress: "https://school.test", lag: -5)
        let contact = ContactChanged(personID: reader, version: 1, email: "a@example.org", emailConfirmed: true, language: "ru")
        return try await school.database.transaction { tx in
            try NotifierHearings.remember(contacts: [Received(contact)], in: tx)
            try tx.execute("update contact set language = \(language) where person_id = \(reader)")
            try tx.script("delete from digest; delete from letter; delete from letter_choice")
            try tx.execute(
                """
                insert into letter_choice (person_id, rhythm, send_at, weekday, unsubscribe_token)
                values (\(reader), \(kind.rawValue), make_time(\(hour)::integer, 0, 0), \((monday + day).weekday), \(UUID()))
                """)
            return try digests.build(at: at(day, hour), in: tx).letters.first { $0.personID == reader }
        }
    }

    /// Lets the notices have come when they happened, whatever the database's clock says.
    func play() async throws { try await school.database.execute("update notice set changed_at = happened_at") }
}

extension QueuedLetter {
    /// The words of its text and of its HTML, with plain spaces.
    var forms: [String] {
        let body: Substring = html.firstRange(of: "<h1").map { html[$0.lowerBound...] } ?? ""
        let words: Substring = body.replacing(/<\/?(b|i|a|span)\b[^>]*>/, with: "").replacing(/<[^>]*>/, with: " ")
        return [text.unbound, String(words).unbound.split(whereSeparator: \.isWhitespace).joined(separator: " ")]
    }
}

extension String {
    /// With plain spaces.
    var unbound: String { replacing("\u{A0}", with: " ") }
}
