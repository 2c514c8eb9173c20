import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Notifier

@Suite("A school without marks or a timetable", .database(NotifierService.migrations)) struct WithoutGradebookTests {
    private let week: WeekOfTests = WeekOfTests(school: SchoolOfTests())
    private var school: SchoolOfTests { week.school }

    private static let gradebookWords: [String] = ["оценк", "задано", "домашн", "дневник", "контрольн", "двойк", "средний балл", "№ 240"]

    private func keepMarks(_ keepsMarks: Bool, version: Int64) async throws {
        let modules: [String] = ["entrance", "canteen", "wallet"] + (keepsMarks ? [] : [SchoolRecord.withoutGradebook])
        let changed: SchoolChanged = SchoolChanged(
            schoolID: school.school, version: version, name: "Набережная", timeZone: "Europe/Moscow", modules: modules, contacts: [])
        try await school.database.transaction { try Directory.apply([Told(changed)], in: $0) }
    }

    private func dropTimetable(weekdays: [Int] = [1, 2, 3, 4, 5], start: TimeOfDay? = nil, version: Int64 = 1) async throws {
        let calendar: SchoolDaysChanged = SchoolDaysChanged(
            schoolID: school.school, version: version, terms: [],
            routines: [ClassRoutine(classID: school.schoolClass, weekdays: weekdays, start: start)])
        try await school.database.transaction { tx in
            try tx.script("delete from class_day; delete from lesson_record; delete from homework_task")
            try Directory.apply([Told(calendar)], in: tx)
        }
    }

    /// Returns the words of a page's main part.
    private func page(_ path: String = "/notifier/home", at now: Date, for reader: UUID? = nil) async throws -> String {
        let html: String = try await school.withClient(at: now) { [school] in try await school.get($0, path, reader ?? school.mother).1 }
        let main: Substring = try #require(html.firstMatch(of: /(?s)<main.*<\/main>/)).output
        return String(main.replacing(/<[^>]*>/, with: " ")).unbound
    }

    private func gradebookWords(in text: String) -> [String] { Self.gradebookWords.filter { text.lowercased().contains($0) } }

    @Test("BS-2, BS-5: pages and digests lose marks and homework, keep remarks, and get everything back") func hidden() async throws {
        try await week.tell(isImported: false)
        try await week.play()
        try await keepMarks(false, version: 2)
        var texts: [String] = [
            try await page(at: school.at(12)), try await page(at: school.at(19)),
            try await page("/notifier/subscription", at: school.at(19)),
        ]
        texts += try #require(try await week.letter(.daily, to: school.mother)).forms
        let weekly: [String] = try #require(try await week.letter(.weekly, to: school.mother)).forms
        for text in texts + weekly { #expect(gradebookWords(in: text).isEmpty, "\(text)") }
        for text in weekly { #expect(text.contains("Забыл сменную обувь") && text.contains("5 дней в школе"), "\(text)") }

        try await keepMarks(true, version: 3)
        let again: String = try #require(try await week.letter(.weekly, to: school.mother)).text.unbound
        #expect(again.contains("Оценки и темы") && again.contains("№ 240"), "\(again)")
    }

    @Test("BS-2: a mark is not alerted to a parent who had chosen marks") func alerts() async throws {
        let mail: FamilyMail = FamilyMail(school: school)
        try await mail.open([school.day])
        try await school.database.transaction { [school] in
            try AlertChoices.choose([(child: school.masha, kind: .marks, channel: .email, isOn: true)], for: school.mother, in: $0)
        }
        for (index, keepsMarks) in [false, true].enumerated() {
            try await keepMarks(keepsMarks, version: Int64(index + 2))
            let now: Date = school.at(10 + index)
            let mark: MarkChanged = school.mark("5")
            try await school.database.transaction { tx in
                try NotifierHearings.tell([Received(mark)], at: now, in: tx) {
                    WhenSomethingHappens.notice(of: $0.event, version: $0.version)
                }
            }
            expectEqual(try await mail.alerts(at: now + 1800).count, keepsMarks ? 1 : 0)
        }
    }

    @Test("BS-3: a class without a timetable is expected on its weekdays") func expected() async throws {
        try await week.tell(only: [], balance: Money(roubles: 5000))
        try await dropTimetable()
        for reader in [school.mother, school.masha] {
            let text: String = try await page(at: week.at(1, 10), for: reader)
            #expect(text.contains("вход не отмечен") && !text.contains("нет уроков"), "\(text)")
        }
        let evening: String = try await page(at: week.at(1, 19))
        #expect(evening.contains("Завтра") && evening.contains("Учебный день"), "\(evening)")
        let saturday: String = try await page(at: week.at(5, 10))
        #expect(!saturday.contains("вход не отмечен"), "\(saturday)")

        try await dropTimetable(weekdays: [1, 2, 3, 4, 5, 6], start: TimeOfDay("08:30"), version: 2)
        let sixthDay: String = try await page(at: week.at(5, 10))
        #expect(sixthDay.contains("вход не отмечен"), "\(sixthDay)")
        let friday: String = try await page(at: week.at(4, 19))
        #expect(friday.contains("Завтра") && friday.contains("Уроки с 8:30"), "\(friday)")
    }

    @Test("BS-2, BS-3: the weekly letter counts days and lunches, as far as its reader may know them") func tally() async throws {
        try await week.tell(isImported: false)
        try await week.play()
        try await school.database.execute("delete from notice where kind not in ('entered', 'left', 'purchase')")
        try await school.database.execute("update child_account set balance_kopecks = 500000")
        try await dropTimetable()
        try await keepMarks(false, version: 2)
        for text in try #require(try await week.letter(.weekly, to: school.mother)).forms {
            #expect(text.contains("5 дней в школе и 5 обедов"), "\(text)")
            #expect(text.contains("4 дня в школе и 1 день отсутствия с ведома школы"), "\(text)")
            #expect(!text.contains("нет уроков") && !text.contains("Полоска"), "\(text)")
        }
        let ofAunt: String = try #require(try await week.letter(.weekly, to: school.aunt)).text.unbound
        #expect(ofAunt.contains("5 дней в школе") && !ofAunt.contains("обед"), "\(ofAunt)")
        let tuesday: String = try await page(at: week.at(1, 10))
        #expect(tuesday.contains("отсутствует, школа знает"), "\(tuesday)")

        // Lunches alone do not say on how many days a child came.
        try await school.database.execute("delete from notice where kind <> 'purchase' or day = \(school.day)")
        let withoutGates: String = try #require(try await week.letter(.weekly, to: school.mother)).text.unbound
        #expect(withoutGates.contains("4 обеда") && !withoutGates.contains("дня в школе"), "\(withoutGates)")
    }

    @Test("BS-2: a child whose only news is an absence note is in the digests that go anyway") func onlyNote() async throws {
        try await week.tell(only: [], balance: Money(roubles: 5000))
        try await dropTimetable()
        try await keepMarks(false, version: 2)
        let note: AbsenceNoteChanged = AbsenceNoteChanged(
            noteID: .v7(), version: 1, personID: school.egor, schoolID: school.school, classID: school.schoolClass, from: school.day,
            until: school.day, reason: .illness, state: .confirmed, at: week.at(4, 7))
        let entry: Notice = Notice(
            id: .v7(), childID: school.masha, schoolID: school.school, day: school.day, at: week.at(4, 8, 10), audience: .family,
            topic: .attendance, facts: .entered(place: "Вход"), version: 1)
        try await school.database.transaction { tx in
            try WhenAbsenceIsTold.remember([Received(note)], in: tx)
            try Notice.tell([entry], in: tx)
        }
        try await week.play()
        let weekly: String = try #require(try await week.letter(.weekly, to: school.mother)).text.unbound
        expect(weekly.contains("Егор") && weekly.contains("1 день отсутствия с ведома школы"), "\(weekly)")
        let daily: String = try #require(try await week.letter(.daily, to: school.mother)).text.unbound
        expect(daily.contains("Егор") && daily.contains("отсутствует, школа знает"), "\(daily)")
    }

    /// Lets Masha alone enter on some days of the week, in a class that is expected at 8:30 at working gates.
    private func enter(on days: [Int]) async throws {
        try await week.tell(only: [], balance: Money(roubles: 5000))
        try await dropTimetable(start: TimeOfDay("08:30"))
        let entries: [Notice] = days.map { day in
            Notice(
                id: .v7(), childID: school.masha, schoolID: school.school, day: school.day - 4 + day, at: week.at(day, 8, 10),
                audience: .family, topic: .attendance, facts: .entered(place: "Вход"), version: 1)
        }
        let gates: PassagesConfirmed = PassagesConfirmed(
            schoolID: school.school, checkedAt: school.at(23), day: school.day, passageCount: 0,
            buildings: [.init(buildingID: school.school, completeUntil: school.at(23))])
        try await school.database.transaction { tx in
            try Notice.tell(entries, in: tx)
            try GateHorizon.store([gates], in: tx)
        }
        try await week.play()
    }

    @Test("BS-3: days before the gates are no missed days, and a missing entry at working gates leads") func missing() async throws {
        try await enter(on: [4])
        let weekly: QueuedLetter = try #require(try await week.letter(.weekly, to: school.mother))
        expect(weekly.subject.unbound.hasPrefix("Егор: вход не отмечен"), "\(weekly.subject)")
        let text: String = weekly.text.unbound
        expect(!text.contains("1 день в школе") && text.ranges(of: "учебный день").count == 8, "\(text)")
        let daily: QueuedLetter = try #require(try await week.letter(.daily, to: school.mother))
        expect(daily.subject.hasPrefix("Егор: ") && daily.subject.unbound.contains("вход не отмечен"), "\(daily.subject)")
        let tuesday: String = try await page(at: week.at(1, 10))
        expect(!tuesday.contains("вход не отмечен"), "\(tuesday)")
    }

    @Test("BS-3: in the evening the status no longer announces the start of lessons") func evening() async throws {
        try await week.tell(isImported: false)
        try await dropTimetable(start: TimeOfDay("08:30"))
        let words: Words = Words(catalogue: try await school.parts.pages.catalogue, language: .russian, zone: .moscow)
        let told: [String] = try await school.database.read { [school] tx in
            let child: ChildRecord = try #require(try Directory.child(school.egor, in: tx))
            return try [7, 20].map { hour in
                words.status(of: try ChildDay(child, on: school.day, for: Sharing(guardianWith: []), at: school.at(hour), in: tx))
            }
        }
        expectEqual(told, [words.tr("lessons from %@", "8:30"), words.tr("lessons are over")])
    }

    @Test("BS-3: a trip earlier in the week is no missing entry") func pastTrip() async throws {
        try await enter(on: [0, 1, 2, 3, 4])
        let trip: UUID = .v7()
        let monday: Day = school.day - 4
        try await school.database.transaction { [school, week] tx in
            try Announcement(
                id: trip, schoolID: school.school, writtenBy: .v7(), title: "В мире звёзд", text: "", audiences: [],
                asksConfirmation: false, publishedAt: week.at(0, 6), lastDay: monday + 3, isWithdrawn: false, readAt: nil, confirmedAt: nil
            ).publish(in: tx)
            try tx.execute(
                """
                insert into trip (announcement_id, destination, from_on, until_on, leaves_at, returns_at, begins_at, price_kopecks,
                    cancels_meals, asks_contact, notes, consent, terms)
                values (\(trip), 'Планетарий', \(monday), \(monday + 3), '8:00', '18:00', \(week.at(0, 8)), 0, false, false, '', '', 1)
                """)
            try tx.execute(
                """
                insert into trip_place (id, trip_id, child_id, version, goes, owed_kopecks, changed_at)
                values (\(UUID.v7()), \(trip), \(school.egor), 1, true, 0, now())
                """)
        }
        let text: String = try #require(try await week.letter(.weekly, to: school.mother)).text.unbound
        expectEqual(text.ranges(of: "учебный день").count, 4)
        expect(!text.contains("Планетарий"), "\(text)")
    }

    @Test("BS-3: a day before a child's first card is no missed day") func beforeCard() async throws {
        try await enter(on: [0, 1, 2, 3, 4])
        try await school.database.execute(
            """
            insert into known_card (id, person_id, status, changed_at, version)
            values (\(UUID.v7()), \(school.egor), 'active', \(week.at(4, 7)), 1)
            """)
        let text: String = try #require(try await week.letter(.weekly, to: school.mother)).text.unbound
        expectEqual(text.ranges(of: "учебный день").count, 4)
    }
}
