import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Journal
@testable import JournalCore

/// Biology, the class's first lesson of the day, begins at 10:30. Both pupils have cards, and Egor has come in.
@Suite("What a lesson's presses say about who is there", .serialized, .database(JournalService.migrations)) struct WhoIsInLessonTests {
    private let school: School = School()
    private var keypad: String { school.lesson + "/keypad" }
    private var table: String { TeacherAddress.gradebook(school.schoolClass, "Биология", School.today, 3, group: nil) }

    private func open() async throws {
        try await school.open()
        for pupil in [school.masha, school.egor] { try await school.tellCard(of: pupil) }
        try await school.tellPassage(of: school.egor)
    }

    private func pass(isEntering: Bool, at time: String) async throws {
        try await school.database.execute(
            """
            insert into gate_passage (id, school_id, person_id, day, is_entering, passed_at)
            values (\(UUID.v7()), \(school.school), \(school.masha), \(School.today), \(isEntering), \(CareGroup.moment(time)))
            """)
    }

    private func post(_ form: [String: String], to path: String? = nil, at time: String) async throws {
        try await school.serve(at: CareGroup.moment(time)) { client in
            try await expectEqual(school.reader(school.biologist, client).post(path ?? keypad, form).status, .seeOther, "\(form)")
        }
    }

    private func expectBothPages(toShow texts: [String], at time: String) async throws {
        try await school.serve(at: CareGroup.moment(time)) { client in
            for path in [keypad, table] {
                let body: String = try await school.reader(school.biologist, client).get(path).body
                for text in texts { expect(body.contains(text), "\(path) \(text)") }
            }
        }
    }

    /// Returns Masha's place, her discrepancy, and «roll» if a roll call expects her.
    private func state(at time: String) async throws -> String {
        let moment: Date = CareGroup.moment(time)
        let found: PupilDay? = try await school.database.read { tx in
            let pupils: [ChildRecord] = try Directory.children([school.masha], in: tx)
            let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: school.school, in: tx)
            return try PupilDays(of: pupils, snapshot, on: School.today, .moscow).read(in: tx)[school.masha]
        }
        let day: PupilDay = try #require(found)
        let now: TimeOfDay = SchoolZone.moscow.timeOfDay(of: moment)
        let report: PersonPresence = day.presence(of: school.masha)
        let passed: [PresenceRecord] = day.passages.map { PresenceRecord($0.isEntering ? .entry : .exit, at: $0.time) }
        let roll: Sightings = Sightings(passed + report.records, dayEndsAt: report.dayEndsAt)
        let words: [String?] = [
            String("\(day.place(at: now))".prefix { $0 != "(" }), day.discrepancy(at: now)?.kind.rawValue,
            roll.expectation(at: PupilDay.second(at: now)).map { _ in "roll" },
        ]
        return words.compactMap(\.self).joined(separator: " ")
    }

    private func isCalled() async throws -> [Bool] {
        try await school.database.rows("select register_called_at is not null from lesson", as: Bool.self)
    }

    private func shown(_ time: String) -> String { "\(Int(CareGroup.moment(time).timeIntervalSince1970))" }

    @Test("BY-08: no press for several pupils brings back one who has gone out, and a press on her does") func goneOut() async throws {
        try await open()
        try await pass(isEntering: true, at: "08:20")
        try await pass(isEntering: false, at: "10:20")
        let her: String = school.masha.text
        for form in [["key": "present", "away": her], ["key": "here", "unseen": her], ["key": "н", "pupil": school.egor.text]] {
            try await post(form, at: "10:35")
            try await expectEqual(state(at: "10:45"), "left leftEarly", "\(form)")
            try await expectBothPages(toShow: ["Выход из школы:", "Белова (10:20)"], at: "10:45")
        }
        try await post(["key": "back", "pupil": her], at: "10:46")
        try await expectEqual(state(at: "10:47"), "here roll")
    }

    @Test("BY-08: a press that has waited offline does not overrule an exit that came after it") func offline() async throws {
        try await open()
        try await pass(isEntering: false, at: "10:40")
        try await post(["key": "back", "pupil": school.masha.text, "shown": shown("10:32")], at: "10:50")
        try await expectEqual(state(at: "10:51"), "left leftEarly")
    }

    @Test("BY-08, BY-09: «Все были» holds back the alert only about those whom its page named", arguments: 0..<3)
    func noEntry(way: Int) async throws {
        try await open()
        try await post(["topic": "Клетка"], to: school.lesson, at: "10:31")
        try await expectEqual(state(at: "10:45"), "missing absentWithoutReason")
        try await post(["key": "present"], at: "10:32")
        try await expectEqual(state(at: "10:45"), "missing absentWithoutReason roll")
        try await expectBothPages(toShow: ["Нет входа в школу:", "Она здесь", "Её нет", "name=\"unseen\""], at: "10:45")
        let her: String = school.masha.text
        let forms: [[String: String]] = [
            ["key": "here", "unseen": her], ["key": "present", "away": her], ["all-present": "1", "away": her],
        ]
        try await post(forms[way], to: way == 2 ? school.lesson : nil, at: "10:46")
        try await expectEqual(state(at: "10:47"), "here roll")
        try await school.serve(at: School.noon) { client in
            let next: String = try await school.reader(school.classTeacher, client).get(keypad.replacing("20/3", with: "20/4")).body
            expect(next.contains("В школу вошли все") && !next.contains("н?"))
        }
        try await post(["key": "н", "pupil": her], at: "10:48")
        try await expectEqual(state(at: "10:49"), "missing absentWithoutReason")
    }

    @Test("BY-08: «здесь» is confirmed and shown, and undoing or erasing takes it back", arguments: ["here", "back"], ["undo", "erase"])
    func takenBack(key: String, remedy: String) async throws {
        try await open()
        let (her, token) = (school.masha.text, UUID.v7().text)
        try await post(["key": key, "unseen": her, "pupil": her, "press": token], at: "10:41")
        try await expectEqual(state(at: "10:42"), "here roll")
        try await school.serve(at: CareGroup.moment("10:42")) { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            let (phone, desk) = try await (teacher.get(keypad).body, teacher.get(table).body)
            expect(phone.contains("Записано: Белова Маша, здесь") && phone.contains(">здесь</b>"), "\(phone)")
            expect(desk.contains("placeholder=\"здесь\"") && desk.contains("form=\"unseen\" name=\"pupil\" value=\"\(her)\""))
        }
        try await post(["key": remedy, "pupil": her, "undone": token], at: "10:43")
        try await expectEqual(state(at: "10:45"), "missing absentWithoutReason")
        try await expectBothPages(toShow: ["Нет входа в школу:"], at: "10:45")
    }

    @Test("BY-09: neither an erased mark nor an undone «н» takes «здесь» back") func sightingStays() async throws {
        try await open()
        let (her, token) = (school.masha.text, UUID.v7().text)
        for key in ["back", "5", "erase"] { try await post(["key": key, "pupil": her], at: "10:41") }
        try await expectEqual(state(at: "10:42"), "here roll")
        try await post(["key": "н", "pupil": her, "press": token], at: "10:43")
        try await post(["key": "undo", "undone": token], at: "10:44")
        try await expectEqual(state(at: "10:45"), "here roll")
    }

    @Test("BY-08: the teacher's day asks on after a topic, and answers «Все были» with whom the lesson names", arguments: [false, true])
    func dayList(hasEntered: Bool) async throws {
        try await open()
        if hasEntered { try await pass(isEntering: true, at: "08:20") }
        try await post(["topic": "Клетка"], to: school.lesson, at: "10:31")
        try await school.serve(at: CareGroup.moment("10:45")) { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            let roll: String = school.lesson + "/roll"
            try await expectEqual(teacher.get("/journal/gradebook").body.contains(roll), !hasEntered)
            let answer: String = try await teacher.get(try #require(try await teacher.post(roll).location)).body
            expectEqual(answer.contains("на уроке были все"), hasEntered)
            expectEqual(answer.contains("Нет входа в школу: <b>Белова Маша</b>"), !hasEntered)
            expect(!answer.contains(roll))
        }
    }

    @Test("the class's page goes on saying that there was no entry after an «н»") func noEntryWithAbsence() async throws {
        try await open()
        try await post(["key": "н", "pupil": school.masha.text], at: "10:35")
        try await school.serve(at: CareGroup.moment("10:45")) { client in
            let body: String = try await school.reader(school.classTeacher, client).get("/journal/classes/\(school.schoolClass.text)/today")
                .body
            expect(body.contains("входа в школу не было, пропущен урок 3"), "\(body)")
        }
    }

    @Test("BY-09: a note's sign that is saved with the topic calls no register, and erasing an «н» takes no call back")
    func call() async throws {
        try await open()
        try await school.serve(at: CareGroup.moment("08:00")) { client in
            _ = try await school.reader(school.mother, client, kids: [school.masha])
                .post("/journal/children/\(school.masha.text)/absence", ["reason": "illness", "from": School.today.iso])
        }
        try await post(["topic": "Клетка", "cell-\(school.masha.text)": "б"], to: school.lesson, at: "10:31")
        try await expectEqual(isCalled(), [false])
        for key in ["н", "erase"] {
            try await post(["key": key, "pupil": school.egor.text], at: "10:35")
            try await expectEqual(isCalled(), [true], "\(key)")
        }
    }

    @Test("one press turns the «н» of a pupil who has come in since into a lateness") func latecomer() async throws {
        try await open()
        try await post(["key": "absent", "away": school.masha.text], at: "10:32")
        try await pass(isEntering: true, at: "10:44")
        try await expectBothPages(toShow: ["Вход после звонка:", "Белова (10:44)", "name=\"came\""], at: "10:45")
        try await post(["key": "late", "came": school.masha.text], at: "10:45")
        try await expectEqual(school.database.rows("select state || ' ' || late_minutes from attendance", as: String.self), ["late 14"])
        try await expectEqual(state(at: "10:46"), "here roll")
    }

    @Test("BY-09: a teacher is seen by her first write while the lesson runs") func teacher() async throws {
        try await open()
        for time in ["10:20", "12:00", "10:40", "10:50"] { try await post(["topic": time], to: school.lesson, at: time) }
        try await expectEqual(school.database.rows("select seen_at from teacher_sighting", as: Date.self), [CareGroup.moment("10:40")])
    }

    @Test("the pupil's page says that she went out with a note, whatever is said of the class later") func leftWithNote() async throws {
        try await open()
        try await pass(isEntering: true, at: "08:20")
        try await pass(isEntering: false, at: "10:20")
        try await school.serve(at: CareGroup.moment("08:00")) { client in
            _ = try await school.reader(school.mother, client, kids: [school.masha])
                .post("/journal/children/\(school.masha.text)/absence", ["reason": "illness", "from": School.today.iso])
        }
        try await post(["key": "present"], at: "10:35")
        try await school.serve(at: CareGroup.moment("14:00")) { client in
            let body: String = try await school.reader(school.classTeacher, client).get("/journal/children/\(school.masha.text)/overview")
                .body
            expect(body.contains("Выход в 10:20 по записке"), "\(body)")
        }
    }
}
