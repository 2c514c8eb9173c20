import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Directory
@testable import Journal
@testable import JournalCore

@Suite("Hours of substitution") struct SubstitutionHoursTests {
    @Test("LS-13: 14 lessons, 9 replaced, 3 joined, 2 cancelled: 12 hours to others, the plan is short by 2") func example() throws {
        let ivanova = UUID.v7()
        let petrova = UUID.v7()
        let sidorova = UUID.v7()
        let monday = try #require(Day("2026-12-21"))
        let changes = (0..<14).map { index -> LessonChange in
            let place = LessonChange.Place(day: monday + index / 5, number: index % 5 + 1)
            let was = LessonChange.Content(subject: "Английский язык", teachers: [ivanova], rooms: ["214"])
            var change = LessonChange(lesson: .v7(), group: .v7(), home: place, held: place, was: was, now: was)
            switch index {
            case 0..<9: change.now.teachers = [petrova]
            case 9..<12: (change.now.teachers, change.joined) = ([sidorova], .v7())
            default: change.cancel()
            }
            return change
        }
        let hours = SubstitutionHours(changes) { _ in true }
        expectEqual(hours.given, [petrova: .init(substituted: 9), sidorova: .init(together: 3)])
        expectEqual(hours.given.values.map(\.all).reduce(0, +), 12)
        expect(hours.missed == [ivanova: .init(substituted: 9, together: 3, cancelled: 2)] && hours.missed[ivanova]?.short == 2)
        expect(hours.allGiven.all == 12 && hours.allMissed.all == 14)
    }

    @Test("LS-6: of several teachers only the one who is ill is replaced, or the others do it without him") func several() throws {
        let ill = UUID.v7()
        let colleague = UUID.v7()
        let other = UUID.v7()
        let place = LessonChange.Place(day: try #require(Day("2026-12-21")), number: 2)
        let was = LessonChange.Content(subject: "Труд", teachers: [ill, colleague], rooms: [])
        var change = LessonChange(lesson: .v7(), group: .v7(), home: place, held: place, was: was, now: was)
        change.replace(ill, by: other)
        expect(change.now.teachers == [other, colleague] && change.substitute(of: ill) == other)
        let hours = SubstitutionHours([change]) { _ in true }
        expect(hours.given == [other: .init(substituted: 1)] && hours.missed == [ill: .init(substituted: 1)])
        change.replace(colleague, by: nil)
        expectEqual(change.now.teachers, [other])
        change.giveBack(to: colleague)
        change.giveBack(to: ill)
        #expect(change.isNothing)
        change.cancel()
        change.replace(ill, by: nil)
        expect(!change.isCancelled && change.now.teachers == [colleague])
        change.giveBack(to: ill)
        #expect(change.isNothing)
    }

    @Test("Two classes that learn together are one hour, in a room or in none") func together() throws {
        let absent = UUID.v7()
        let substitute = UUID.v7()
        let place = LessonChange.Place(day: try #require(Day("2026-12-21")), number: 2)
        for rooms in [["Зал"], []] {
            let was = LessonChange.Content(subject: "Физкультура", teachers: [absent], rooms: rooms)
            let changes = (1...2).map { _ -> LessonChange in
                var change = LessonChange(lesson: .v7(), group: .v7(), home: place, held: place, was: was, now: was)
                change.now.teachers = [substitute]
                return change
            }
            let hours = SubstitutionHours(changes) { _ in true }
            expect(hours.given == [substitute: .init(substituted: 1)] && hours.missed == [absent: .init(substituted: 1)])
        }
    }
}

@Suite("Substitutions", .serialized, .database(JournalService.migrations)) struct SubstitutionTests {
    private let divided = DividedClass()
    private var school: School { divided.school }
    private var root: String { "/journal/schools/\(school.school.text)" }

    private func story(_ tell: @escaping @Sendable (TestClient) async throws -> Void) async throws {
        try await divided.open()
        try await school.serve(tell)
    }

    private func matches(_ pattern: Regex<(Substring, Substring)>, in text: String) -> [String] {
        text.matches(of: pattern).map { String($0.output.1) }
    }

    /// The lessons of days as they were last told, `3 Английский язык −`.
    private func told(_ day: String) async throws -> [String] {
        (try await published(day)?.lessons ?? []).map {
            "\($0.number) \($0.subject) \($0.isCancelled ? "−" : $0.teacher ?? "")".replacing("\u{A0}", with: " ")
        }
    }

    /// The moves of a day as they were last told, `Биология 2026-11-27 3 → 2026-11-26 4`.
    private func moves(_ day: String) async throws -> [String] {
        (try await published(day)?.moves ?? []).map { "\($0.subject) \($0.from.day) \($0.from.number) → \($0.to.day) \($0.to.number)" }
            .sorted()
    }

    private func published(_ day: String) async throws -> ClassDayChanged? {
        let bodies = try await school.database.rows(
            """
            select (convert_from(body, 'UTF8')::jsonb -> 'data')::text from outbox
            where type = 'journal.class-day.changed.v1' and convert_from(body, 'UTF8')::jsonb -> 'data' ->> 'day' = \(day) order by seq
            """, as: String.self)
        return try bodies.last.map { try EventCoding.decoder.decode(ClassDayChanged.self, from: Data($0.utf8)) }
    }

    @Test("A teacher is ill: her lessons are listed with who could take them; one is joined, one replaced, one cancelled, and all see it")
    func ill() async throws {
        try await story { [self, school, root, divided] client in
            let deputy = try await school.reader(school.director, client)
            let egor = try await school.reader(school.egor, client, isPupil: true)
            let diary = "/journal/children/\(school.egor.text)/diary.json?week="
            let before = try await egor.get(diary + "2026-11-16").body

            let absent = ["teacher": divided.ivanova.text, "from": "2026-11-24", "until": "2026-11-27"]
            try await expectEqual(
                deputy.post("\(root)/absent-teachers", absent.merging(["until": "2026-11-23"]) { $1 }).status,
                .unprocessableContent)
            let list = try #require(try await deputy.post("\(root)/absent-teachers", absent).location)
            try await expectEqual(deputy.post("\(root)/absent-teachers", absent).location, list)
            let page = try await deputy.get(list).body
            let lessons = matches(/name="do-([0-9a-f-]+)"/, in: page)
            expect(lessons.count == 3 && page.contains("3 урока без замены") && !page.contains("[["))
            let together = try #require(matches(/value="(together-[0-9a-f-]+)"/, in: page).first)
            let decisions = [together, "teacher-\(school.stranger.text)", "cancelled"]
            let form = Dictionary(uniqueKeysWithValues: zip(lessons, decisions).map { ("do-\($0)", $1) })
            for _ in 1...2 { try await expectEqual(deputy.post(list, form).location, list + "?saved=1") }
            try await expect(!deputy.get(list).body.contains(/\d урок\w* без замены/))

            try await expectEqual(
                told("2026-11-24"),
                [
                    "3 Английский язык И. П. Громова", "3 Английский язык И. П. Громова", "4 Информатика И. П. Чужих",
                ])
            try await expectEqual(told("2026-11-25"), ["2 Биология И. П. Чужих"])
            try await expectEqual(told("2026-11-27"), ["3 Биология −", "4 История И. П. Громова"])
            let week = try await egor.get(diary.replacing(".json", with: "") + "2026-11-23").body
            for part in ["группы вместе", "замена", "<del>Биология</del>", "отменён"] { #expect(week.contains(part), "\(part)") }
            try await expectEqual(egor.get(diary + "2026-11-16").body, before, "nothing of the week before is otherwise")
            let masha = try await school.reader(school.masha, client, isPupil: true)
            try await expect(!masha.get("\(school.diary)?week=2026-11-23").body.contains("группы вместе"))

            let hall = try await deputy.get("\(root)/substitutions?day=2026-11-27").body
            expect(hall.contains("отменён") && hall.contains("data-print") && !hall.contains("[["))
            let hours = try await deputy.get("\(root)/substitution-hours?month=2026-11-01").body
            #expect(
                hours.contains("заменено 0, группы вместе 0, отменён 0, впереди или не записано 3")
                    && !hours.contains("[["))
            let sheet = try await deputy.bytes("\(root)/substitution-hours.xlsx?month=2026-11-01")
            #expect(sheet.starts(with: Data("PK".utf8)))
            for stranger in [school.mother, school.stranger, school.classTeacher] {
                try await expectEqual(school.reader(stranger, client).get("\(root)/substitutions").status, .notFound)
            }
        }
    }

    @Test("The substitute writes in that lesson and in no other; a lesson with marks cannot be cancelled (LS-14)")
    func substitute() async throws {
        try await story { [school, root] client in
            let deputy = try await school.reader(school.director, client)
            let substitute = try await school.reader(school.stranger, client)
            // Biology on Wednesday, 25 November.
            let lesson = LessonKey(classID: school.schoolClass, day: try #require(Day("2026-11-25")), number: 2).lessonID
            let own = "/journal/lessons/\(lesson.text)"
            let change = "\(root)/substitutions/2026-11-25/\(lesson.text)"
            try await expectEqual(substitute.get(own).status, .notFound)
            var form = ["teacher": school.stranger.text, "subject": "Биология", "room": "12", "day": "2026-11-25", "number": "2"]
            try await expectEqual(deputy.post(change, form).status, .seeOther)
            let today = try await substitute.get("/journal/gradebook?day=2026-11-25").body
            #expect(today.contains(own) && today.contains("замена"))
            let written = ["topic": "Корень", "weight": "1", "cell-\(school.masha.text)": "5"]
            try await expectEqual(substitute.post(own, written).location, own + "?saved=1")
            let page = try await substitute.get(own + "?saved=1").body
            #expect(page.contains("Корень") && page.contains("href=\"\(own)/homework\""))
            // Homework with files and for some he gives as whoever teaches always does.
            let sheet = Data("Лист".utf8)
            let given = try await substitute.post(
                "\(own)/homework", ["text": "Зарисовать корень", "pupil": school.masha.text], file: "files", named: "лист.txt", sheet)
            expect(given.status == .seeOther && given.location == "\(own)/homework?saved=1")
            try await expect(substitute.get("\(own)/homework").body.contains("Зарисовать корень"))
            try await expectEqual(school.reader(school.classTeacher, client).get("\(own)/homework").status, .notFound)
            let diary = "/diary?week=2026-11-23"
            for (pupil, isHis) in [(school.masha, true), (school.egor, false)] {
                let seen = try await school.reader(pupil, client, isPupil: true).get("/journal/children/\(pupil.text)\(diary)").body
                expectEqual(seen.contains("Зарисовать корень"), isHis)
            }
            try await expectEqual(substitute.get(school.gradebook + School.biology).status, .notFound)
            try await expectEqual(substitute.post(school.lesson, written).status, .notFound)
            // Whoever teaches the class always reads and adds.
            try await expect(
                school.reader(school.biologist, client).get(school.gradebook + School.biology + "&day=2026-11-25").body.contains(
                    "Корень"))

            for address in ["\(change)/cancellation", "\(change)/return"] {
                let refused = try await deputy.post(address)
                expect(refused.status == .unprocessableContent || address.hasSuffix("return"), "\(address)")
            }
            form["number"] = "4"
            let moved = try await deputy.post(change, form)
            expect(
                moved.status == .unprocessableContent && moved.body.contains("уже стоят оценки") && !moved.body.contains("name=\"anyway\""))
            try await expectEqual(school.database.rows("select value from mark where not ended", as: String.self), ["5"])
        }
    }

    @Test("A lesson moves with its topic, swaps with another, and clashes of teacher, room and pupils are named (LS-12)")
    func moves() async throws {
        try await story { [self, school, root, divided] client in
            let deputy = try await school.reader(school.director, client)
            let friday = try #require(Day("2026-11-27"))
            let biology = 3
            let history = 4
            let lesson = { (number: Int) in LessonKey(classID: school.schoolClass, day: friday, number: number).lessonID }
            let change = "\(root)/substitutions/2026-11-27/\(lesson(biology).text)"
            let teacher = try await school.reader(school.biologist, client)
            let written = school.lesson.replacing("2026-11-20/3", with: "2026-11-27/3")
            try await expectEqual(teacher.post(written, ["topic": "Корень", "weight": "1"]).status, .seeOther)
            var form = ["teacher": school.biologist.text, "subject": "Биология", "room": "12", "day": "2026-11-27", "number": "\(history)"]
            let clash = try await deputy.post(change, form)
            expect(clash.status == .unprocessableContent && clash.body.contains("другой урок") && clash.body.contains("name=\"swap\""))
            form["swap"] = "yes"
            try await expectEqual(deputy.post(change, form).status, .seeOther)
            try await expectEqual(told("2026-11-27"), ["3 История И. П. Громова", "4 Биология А. П. Ветрова"])
            try await expectEqual(moves("2026-11-27"), ["Биология 2026-11-27 3 → 2026-11-27 4", "История 2026-11-27 4 → 2026-11-27 3"])
            try await expectEqual(school.database.rows("select topic || number from lesson", as: String.self), ["Корень4"])
            try await expect(teacher.get(school.gradebook + School.biology + "&day=2026-11-27").body.contains("Корень"))

            // Another subject is another lesson; topic and homework stay with the first.
            let instead = [
                "teacher": divided.petrova.text, "subject": "История", "room": "14", "day": "2026-11-27", "number": "\(history)",
                "anyway": "yes",
            ]
            try await expectEqual(deputy.post(change, instead).status, .seeOther)
            let diary = try await school.reader(school.mother, client, kids: [school.masha]).get(school.diary + "?week=2026-11-23").body
            #expect(diary.contains("<del>Биология</del> История"))
            try await expectEqual(deputy.post(change + "/return").status, .seeOther)
            try await expectEqual(deputy.post("\(root)/substitutions/2026-11-27/\(lesson(history).text)/return").status, .seeOther)
            try await expectEqual(told("2026-11-27"), ["3 Биология А. П. Ветрова", "4 История И. П. Громова"])
            try await expectEqual(school.database.rows("select count(*) from lesson_change", as: Int.self), [0])

            try await expectEqual(moves("2026-11-27"), [])

            // A move to another day is published with both days, and is no news in the next round.
            (form["day"], form["swap"]) = ("2026-11-26", nil)
            try await expectEqual(deputy.post(change, form).status, .seeOther)
            for day in ["2026-11-26", "2026-11-27"] { try await expectEqual(moves(day), ["Биология 2026-11-27 3 → 2026-11-26 4"]) }
            let again = try await school.database.transaction { tx in
                try AnnounceClassDays(school: school.school).run(at: School.noon, in: tx, outbox: Outbox(service: "journal"))
            }
            expectEqual(again, 0)
            try await expectEqual(deputy.post(change + "/return").status, .seeOther)
            for day in ["2026-11-26", "2026-11-27"] { try await expectEqual(moves(day), []) }

            // An additional lesson, once however often the form is sent; taken back it has never been.
            let added = [
                "id": UUID.v7().text, "group": school.schoolClass.text, "teacher": school.biologist.text, "subject": "Биология",
                "room": "12",
                "day": "2026-11-26", "number": "3", "remark": "вместо вторника",
            ]
            for _ in 1...2 { try await expectEqual(deputy.post("\(root)/substitutions", added).status, .seeOther) }
            try await expectEqual(told("2026-11-26"), ["3 Биология А. П. Ветрова"])
            let lessons = try await school.database.rows("select lesson_id from lesson_change", as: UUID.self)
            expectEqual(lessons.count, 1)
            try await expectEqual(deputy.post("\(root)/substitutions/2026-11-26/\(lessons.first?.text ?? "")/return").status, .seeOther)
            try await expectEqual(told("2026-11-26"), [])
        }
    }
}
