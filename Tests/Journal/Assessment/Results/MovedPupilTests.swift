import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing
import Web

@testable import Journal
@testable import JournalCore

/// A pupil who learned English in one group, then in the other, then at another school. Today is Friday, 20 November 2026.
@Suite("A pupil who has moved", .serialized, .database(JournalService.migrations)) struct MovedPupilTests {
    @Test("LS-2, FM-8, JR-07: all marks are one subject with one average, in a file that other programs read") func card() async throws {
        let divided = DividedClass()
        let school = divided.school
        try await divided.open()
        let groups = try await divided.groups()
        let first = try #require(groups["1 группа"])
        let second = try #require(groups["2 группа"])
        let other = UUID.v7()
        let otherClass = UUID.v7()
        try await school.serve { client in
            let cell = "cell-\(school.masha.text)"
            let petrova = try await school.reader(divided.petrova, client)
            try await expectEqual(petrova.post("/journal/groups/\(second.text)/lessons/2026-11-03/3", [cell: "5"]).status, .seeOther)

            let monday = try #require(Day("2026-11-09"))
            let placing = PlacePupils(
                schoolClass: school.schoolClass, subject: DividedClass.english, places: [school.masha: first], teachers: [:], from: monday)
            try await school.database.transaction { try placing.run(in: $0) }
            let ivanova = try await school.reader(divided.ivanova, client)
            let control = [cell: "3", "work": "Контрольная", "weight": "1"]
            try await expectEqual(ivanova.post("/journal/groups/\(first.text)/lessons/2026-11-10/3", control).status, .seeOther)

            // On the 16th she begins at another school.
            let transfer = TransferChanged(
                transferID: .v7(), version: 3, personID: school.masha, fromSchoolID: school.school, fromClassID: school.schoolClass,
                toSchoolID: other, toClassID: otherClass, state: .confirmed, movedOn: monday + 7, placeVersion: 2)
            let lesson = RecordLesson(
                slot: LessonKey(classID: otherClass, day: monday + 8, number: 2), school: other, subject: DividedClass.english, topic: nil,
                homework: nil, works: [LessonWork.first: .init(cells: [school.masha: try CellEntry("5")])], teacher: nil,
                teacherName: "О. П. Далёкая")
            try await school.database.transaction { tx in
                let lyceum = SchoolChanged(
                    schoolID: other, version: 1, name: "Лицей", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
                try Directory.apply([Told(lyceum)], in: tx)
                try Directory.apply(
                    [Told(ClassChanged(classID: otherClass, schoolID: other, version: 1, grade: 7, letter: "А", ended: false))], in: tx)
                let moved = PupilChanged(
                    personID: school.masha, version: 2, schoolID: other, classID: otherClass, accountNumber: "0270000001",
                    pupilCode: "I44F2EUE1", rosterNumber: "P1", ended: false)
                try Directory.apply([Told(moved)], in: tx)
                _ = try ImportTerms(table: NamedRows(text: "name,starts,ends\n2 четверть,2026-11-02,2026-12-28\n")).run(
                    school: other, in: tx)
                try WhenPupilIsTransferred.react(to: Received(transfer), in: tx, school.outbox)
                try lesson.run(at: School.noon, in: tx, outbox: school.outbox)
            }

            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let card = "/journal/children/\(school.masha.text)/results"
            let page = try await mother.get(card + "?open=all").body
            #expect(page.contains("(5 + 3 + 5) : 3 = 13 : 3 = 4,33") && page.contains("другая школа"))
            let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).xlsx")
            defer { try? FileManager.default.removeItem(at: file) }
            try await mother.bytes(card + ".xlsx").write(to: file)
            let said = try await ChildProcess.run(try TestServers.python, ["-c", ResultPagesTests.reader, file.path])
                .replacing("\u{A0}", with: " ")
            for line in [
                "Английский язык|4.33||5 3 5", "Английский язык|2026-11-03|5|1||другая школа|",
                "Английский язык|2026-11-10|3|1|Контрольная|другая школа|", "Английский язык|2026-11-17|5|1|||О. П. Далёкая",
            ] {
                #expect(said.contains(line), "\(line) in \(said)")
            }
        }
    }
}
