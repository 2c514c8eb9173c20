import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore

/// 7 «Б» learns in the second shift, and 5 «А» in the first.
@Suite("The second shift", .database(JournalService.migrations)) struct SecondShiftTests {
    private let school = School()
    private let early: UUID = .v7()
    private let friday: Day = SchoolZone.moscow.day(of: School.noon)

    private func open() async throws {
        try await school.open()
        try await school.database.transaction { [school, early] tx in
            try Directory.apply([Told(ClassChanged(classID: early, schoolID: school.school, version: 1, grade: 5, letter: "А"))], in: tx)
            let bells: [Int: SchoolBells.Bell] = Dictionary(
                uniqueKeysWithValues: [(1, 12), (2, 14), (3, 15), (4, 16)].map { number, hour in
                    let starts: TimeOfDay = TimeOfDay.midnight.adding(minutes: hour * 60 + 30)
                    return (number, SchoolBells.Bell(starts: starts, ends: starts.adding(minutes: 45)))
                })
            try SchoolBells.replace(.init(shift: 2), with: bells, school: school.school, in: tx)
            try tx.execute("insert into class_shift (school_id, class_id, shift) values (\(school.school), \(school.schoolClass), 2)")
        }
    }

    @Test("the head's page has each shift's attendance of the day, and apart from it who is inside") func presence() async throws {
        try await open()
        let younger: UUID = .v7()
        try await school.database.transaction { [school, early] tx in
            let pupil = PupilChanged(
                personID: younger, version: 1, schoolID: school.school, classID: early, accountNumber: "0270000003", pupilCode: "I44F2EUE3")
            try Directory.apply([Told(pupil)], in: tx)
            let week = try NamedRows(text: School.timetable + "\n5А,fri,4,Музыка,S3,3")
            try expectEqual(ImportTimetable(table: week).run(school: school.school, at: School.noon, in: tx).bad, [])
        }
        // The pupil of the first shift goes home after his lesson, and Masha comes early for the second.
        try await school.database.execute(
            """
            insert into gate_passage (id, school_id, person_id, day, is_entering, passed_at)
            values (\(UUID.v7()), \(school.school), \(school.masha), \(friday), true, \(School.noon - 600)),
                (\(UUID.v7()), \(school.school), \(younger), \(friday), true, \(School.noon - 7200)),
                (\(UUID.v7()), \(school.school), \(younger), \(friday), false, \(School.noon + 3000))
            """)
        let egor: String = "<a href=\"/identity/people/\(school.egor.text)\">Агапов Егор</a>"
        let sentences: [(hours: Double, page: String, said: [String])] = [
            (0, "today", ["Сейчас в школе: 2", "1-я смена: пришли 1 из 1", "2-я смена не началась", "в другую смену: 2"]),
            (0, "absent", ["2-я смена не началась", "ещё не началась"]),
            (1, "absent", ["2-я смена: пришли 1 из 2", "нет сведений:</span> " + egor]),
            (1, "today", ["Сейчас в школе: 1", "1-я смена: пришли 1 из 1", "2-я смена: пришли 1 из 2", "5-е классы: 1 из 1"]),
            (9, "today", ["Сегодня пришли 2 из 3", "1-я смена: пришли 1 из 1", "2-я смена: пришли 1 из 2"]),
        ]
        for (hours, name, said) in sentences {
            try await school.serve(at: School.noon + hours * 3600) { [school] client in
                let page = try await school.reader(school.director, client).plainPage("/journal/schools/\(school.school.text)/\(name)")
                expectEqual(said.filter { !page.contains($0) }, [], "\(name) after \(hours) hours")
            }
        }
    }

    @Test("LS-8, LS-12: imported records, clashes and a day's lesson numbers go by the class's own bells") func bells() async throws {
        try await open()
        try await school.database.read { [school, early, friday] tx in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, in: tx)
            let time = try ListedTime(School.noon, timetable, in: tx)
            let ends: [String] = [school.schoolClass, early].map {
                SchoolZone.moscow.timeOfDay(of: time.of(3, of: $0, on: friday - 7)).text
            }
            expect(ends == ["16:15", "11:15"] && timetable.numbers == [1, 2, 3, 4])
            #expect(!timetable.overlap((3, [early]), (3, [school.schoolClass]), onEvery: 5, from: friday))
            #expect(timetable.overlap((4, [early]), (1, [school.schoolClass]), onEvery: 5, from: friday))
        }
    }

    @Test("LS-5, LS-13: lessons of one teacher, room and number are one meeting and one paid hour only at one time", arguments: [1, 2])
    func meetings(shifts: Int) async throws {
        try await open()
        if shifts == 1 { try await school.database.execute("delete from class_shift") }
        let stored = try await school.database.read { [school] in try SchoolTimetable.of(school: school.school, in: $0) }
        let classes = [early, school.schoolClass]
        func timetable(of groups: [UUID], parts: [UUID: SchoolTimetable.Part] = [:]) -> SchoolTimetable {
            let lines = groups.map {
                TimetableLine(id: .v7(), group: $0, weekday: 5, number: 3, subject: "Биология", rooms: ["12"], teachers: [school.biologist])
            }
            return SchoolTimetable(school: school.school, stored.calendar, stored.ringing, lines: lines, changes: [], parts: parts)
        }
        let apart = timetable(of: classes)
        let meetings = apart.meetings(on: friday, order: classes)
        expectEqual(meetings.map(\.classes), shifts == 1 ? [classes] : [[early], [school.schoolClass]])
        let changes = meetings.flatMap { meeting in meeting.changes(on: friday) { $0.replace(school.biologist, by: school.stranger) } }
        expectEqual(changes.map(\.lesson), classes.map { LessonKey(classID: $0, day: friday, number: 3).lessonID })
        let hours = SubstitutionHours(changes, in: apart) { _ in true }
        expectEqual(hours.given, [school.stranger: .init(substituted: shifts)])

        let group = SchoolTimetable.Part(id: .v7(), title: "Поток", classIDs: classes, isWhole: true)
        expectEqual(timetable(of: [group.id], parts: [group.id: group]).meetings(on: friday, order: classes).map(\.classes), [classes])
    }

    @Test("LS-8: a short day is published for the classes whose bells it moves, until it is over") func shortDay() async throws {
        try await open()
        let short = SchoolBells.Bell(starts: TimeOfDay.midnight.adding(minutes: 840), ends: TimeOfDay.midnight.adding(minutes: 870))
        try await school.database.transaction { [school, friday] tx in
            let variant: UUID = try BellVariant.found("Короткий день", [2: [3: short]], school: school.school, in: tx)
            try tx.execute("insert into short_day (school_id, day, variant_id) values (\(school.school), \(friday), \(variant))")
        }
        let told = ChangedBells(day: friday, name: "Короткий день", classIDs: [school.schoolClass])
        for (days, expected) in [(0, [told]), (1, nil)] as [(Double, [ChangedBells]?)] {
            let hours: [SchoolHoursChanged] = try await school.database.transaction { [school] tx in
                try AnnounceClassDays(school: school.school).run(at: School.noon + days * 86_400, in: tx, outbox: school.outbox)
                return try PublishSchoolHours.page(KeysetPage(limit: 2), in: tx)
            }
            expectEqual(hours.map(\.changedBells), [expected])
        }
    }
}
