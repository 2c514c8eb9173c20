import Directory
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

@testable import Journal
@testable import JournalCore

@Suite("Groups in the lessons' gradebook", .serialized, .database(JournalService.migrations)) struct GroupGradebookTests {
    private let palace: Palace = Palace()
    private var school: School { palace.school }
    private var masha: String { "cell-\(school.masha.text)" }
    private var egor: String { "cell-\(school.egor.text)" }

    private struct Book: Decodable {
        struct Row: Decodable {
            let name: String
            let average: String
        }
        let rows: [Row]
    }

    private func averages(_ reader: Browser, _ path: String) async throws -> [String: String] {
        let seen: Browser.Seen = try await reader.get(path, accept: "application/json")
        return try JSONDecoder().decode(Book.self, from: Data(seen.body.utf8)).rows.reduce(into: [:]) { $0[$1.name] = $1.average }
    }

    private func shows(_ reader: Browser, _ path: String, _ texts: String..., without absent: [String] = []) async throws {
        let seen: Browser.Seen = try await reader.get(path)
        Palace.isWhole(seen)
        let wrong: [String] = texts.filter { !seen.body.contains($0) } + absent.filter { seen.body.contains($0) }
        #expect(wrong.isEmpty, "\(path)")
    }

    /// A course in the class's own subject, for Masha and Egor, that meets twice on Fridays.
    private func story(_ tell: @escaping @Sendable (TestClient, _ teacher: Browser, _ group: String) async throws -> Void) async throws {
        try await school.story { [school] client in
            let head: Browser = try await school.reader(school.director, client)
            let form: [String: String] = ["kind": "course", "title": "Юный биолог", "subject": "Биология"]
            let group: String = try #require(try await head.post("/journal/schools/\(school.school.text)/groups", form).location)
            let steps: [(String, String, String)] = [
                ("teachers", "teacher", school.stranger.text), ("pupils", "pupil", school.masha.text),
                ("pupils", "pupil", school.egor.text), ("hours", "times", "пт 8:00–8:40, пт 11:30–12:10"),
            ]
            for (path, field, value) in steps {
                try await expectEqual(head.post("\(group)/\(path)", [field: value, "from": "2026-11-16"]).status, .seeOther)
            }
            try await tell(client, school.reader(school.stranger, client), group)
        }
    }

    @Test("AF-2, AF-3: two meetings of a day have the lessons' pages and stay out of the subject's average") func course() async throws {
        try await story { [self] client, teacher, group in
            let day: String = "\(group)/lessons/2026-11-20"
            try await shows(teacher, "/journal/gradebook", "\(day)/15/keypad", "\(day)/16/roll", "11:30–12:10")
            let preview: String = try #require(
                try await teacher.post("\(group)/plan/new", ["text": "№\tТема\n1\tМхи\n2\tЛишайники\n3\tГрибы"]).location)
            try await expectEqual(teacher.post("\(group)/plan/preview", ["plan": String(preview.suffix(36))]).status, .seeOther)
            try await shows(teacher, "\(day)/16/keypad", "Лишайники", "11:30–12:10")
            let saved: Browser.Seen = try await teacher.post("\(day)/15", [masha: "2", "topic": "Мхи", "homework": "Гербарий"])
            try await shows(teacher, saved.location ?? "", "Гербарий", "number=17", without: ["/journal/classes/", "Средний"])
            try await expectEqual(teacher.post("\(day)/16/keypad", ["key": "3", "pupil": school.masha.text]).status, .seeOther)
            try await expectEqual(teacher.post("\(day)/16/homework", ["text": "Принести лупу"]).status, .seeOther)
            try await expectEqual(teacher.post("\(day)/18", ["topic": "Поход"]).status, .notFound)
            try await expectEqual(teacher.post("\(day)/17", ["topic": "Поход"]).status, .seeOther)
            for path in ["2026-11-20/3", "2020-11-20/15", "2026-11-20/999999999"] {
                try await expectEqual(teacher.post("\(group)/lessons/\(path)", ["topic": "Поход"]).status, .notFound)
            }
            try await shows(teacher, "\(group)/register", "Мхи", "Поход", ">3</td>", without: ["/journal/classes/", "Средний"])
            try await shows(teacher, "\(group)/plan", "Грибы", without: ["/journal/classes/"])
            try await shows(teacher, "/journal/plans", "Юный биолог")
            try await shows(teacher, "\(school.remarks)?lesson=2026-11-20/16/\(group.suffix(36))", "\(day)/16/keypad")

            let biologist: Browser = try await school.reader(school.biologist, client)
            try await expectEqual(biologist.post(school.lesson, [masha: "5"]).status, .seeOther)
            try await expectEqual(averages(biologist, school.gradebook + School.biology)["Белова Маша"], "5,00")
            try await expectEqual(averages(teacher, "\(group)/gradebook")["Белова Маша"], "")
            try await expectEqual(biologist.get("\(day)/16/keypad").status, .notFound)
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            try await shows(mother, school.diary, "Мхи", "Поход", "11:30–12:10")
            try await shows(mother, "\(school.diary)?week=2026-11-23", "Принести лупу")
            try await shows(mother, "/journal/children/\(school.masha.text)/clubs", "Гербарий", "Поход")
        }
    }

    @Test("AF-1: a stored group changes its purpose, unless it is a pupil's subject; then its marks count for him alone")
    func purpose() async throws {
        try await story { [self] client, teacher, group in
            let head: Browser = try await school.reader(school.director, client)
            let id: UUID = try #require(UUID(uuidString: String(group.suffix(36))))
            for chosen in [GroupPurpose.extendedDay, .club, .extracurricular] {
                try await expectEqual(head.post("\(group)/purpose", ["purpose": chosen.rawValue]).status, .seeOther)
                let clubs: ClubTimetable = try await school.database.read { try ClubTimetable.of(school: school.school, in: $0) }
                expectEqual(clubs.group(id)?.purpose, chosen)
            }
            try await expectEqual(head.post("\(group)/purpose", ["purpose": "individual"]).status, .unprocessableContent)
            try await school.database.transaction { tx in
                _ = try tx.execute(
                    """
                    insert into own_subject (school_id, person_id, class_id, subject, way, group_id, from_on, until_on)
                    values (\(school.school), \(school.masha), \(school.schoolClass), 'Биология', 'inGroup', \(id),
                        '2026-11-19', '2027-05-31')
                    """)
            }
            try await expectEqual(head.post("\(group)/purpose", ["purpose": "club"]).status, .unprocessableContent)
            try await expectEqual(teacher.post("\(group)/lessons/2026-11-17/15", [masha: "2"]).status, .seeOther)
            try await expectEqual(teacher.post("\(group)/lessons/2026-11-20/15", [masha: "4", egor: "5"]).status, .seeOther)
            try await expectEqual(averages(teacher, "\(group)/gradebook"), ["Белова Маша": "4,00", "Агапов Егор": ""])
            try await expectEqual(averages(head, school.gradebook + School.biology), ["Агапов Егор": ""])
        }
    }

    @Test("A mixed group gives no mark to its first-grader, and a subject with зачёт to nobody") func limits() async throws {
        try await story { [self] client, teacher, group in
            let biologist: Browser = try await school.reader(school.biologist, client)
            try await expectEqual(biologist.post(school.lesson, [masha: "4"]).status, .seeOther)
            let first: UUID = .v7()
            let small: UUID = .v7()
            try await school.database.transaction { tx in
                let pupil: PupilChanged = PupilChanged(
                    personID: small, version: 1, schoolID: school.school, classID: first, accountNumber: "0270000003",
                    pupilCode: "I44F2EUE3", rosterNumber: "P3", ended: false)
                let home: ClassChanged = .init(classID: first, schoolID: school.school, version: 1, grade: 1, letter: "А", ended: false)
                try Directory.apply([Told(home)], in: tx)
                try Directory.apply([Told(pupil)], in: tx)
                try tx.execute("insert into subject_setting values (\(school.school), 'Биология', 7, 2026, 'pass', false)")
            }
            _ = try await school.reader(school.director, client).post("\(group)/pupils", ["pupil": small.text, "from": "2026-11-16"])
            let meeting: String = "\(group)/lessons/2026-11-20/15"
            let attempts: [(String, [String: String])] = [
                (meeting, ["cell-\(small.text)": "17/20"]), (meeting, ["cell-\(small.text)": "молодец"]),
                ("\(group)/journal/2026-11-19", ["cell-\(small.text)": "5"]), ("\(meeting)/keypad", ["key": "5", "pupil": small.text]),
            ]
            for (path, form) in attempts {
                let refused: Browser.Seen = try await teacher.post(path, form)
                expect(refused.status == .unprocessableContent && refused.body.contains("В первом классе оценок нет"), "\(form)")
            }
            try await expectEqual(teacher.post(meeting, [masha: "5", "cell-\(small.text)": "н"]).status, .seeOther)
            try await expectEqual(biologist.post(school.lesson, [egor: "5"]).status, .unprocessableContent)
            try await expectEqual(biologist.post(school.lesson, [egor: "зач", masha: "оп, 4"]).status, .seeOther)
            try await shows(biologist, "\(school.lesson)/keypad", "value=\"зач\"", without: ["name=\"key\" value=\"5\""])
        }
    }

    @Test("AF-2: an organisation without classes, terms or bells keeps the journal, and sees nothing of the child's school")
    func organisation() async throws {
        try await palace.open()
        let since: Day = try #require(Day("2026-07-01"))
        try await school.database.transaction { tx in
            _ = try StudyGroups.found(palace.group, .supplementary, "Юннаты", "Биология", classes: [], school: palace.id, in: tx)
            _ = try GroupPeople.join(school.masha, palace.group, from: since, in: tx)
            try GroupStates.changed([palace.group], in: tx)
        }
        try await school.serve { [self] client in
            let head: Browser = try await school.reader(palace.head, client)
            let group: String = "/journal/groups/\(palace.group.text)"
            try await expectEqual(school.reader(school.biologist, client).post(school.lesson, [masha: "2"]).status, .seeOther)
            for (day, topic) in [("2026-07-14", "Лагерь"), ("2026-11-17", "Микроскоп")] {
                try await expectEqual(head.post("\(group)/lessons/\(day)/15", [masha: "5", "topic": topic]).status, .seeOther)
            }
            let hidden: [String] = ["2,00", "3,50", "/journal/children/"]
            try await shows(head, "\(group)/journal", "Микроскоп", "16:00–17:30", without: hidden)
            try await shows(head, "\(group)/lessons/2026-11-17/15/keypad", "Белова", without: hidden)
            try await shows(head, "\(group)/register", "Микроскоп", "period=2025", without: hidden + ["Лагерь"])
            try await shows(head, "\(group)/register?period=2025", "Лагерь")
            try await shows(head, "\(group)/plan", "\(group)/plan/new")
            try await expectEqual(school.reader(palace.otherHead, client).get("\(group)/register").status, .notFound)
        }
    }
}
