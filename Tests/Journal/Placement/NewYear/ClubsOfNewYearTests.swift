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

extension TurningSchool {
    /// Schedules the change with its coming places, as Identity does.
    func scheduleWithPlaces(on day: Day, version: Int64) async throws {
        var pupils: [ComingPlaces.Place] = [school.masha, school.egor].map { .init(personID: $0, classID: eighth) }
        pupils += younger.map { ComingPlaces.Place(personID: $0, classID: seventh) }
        pupils += graduates.map { ComingPlaces.Place(personID: $0, classID: nil) }
        let event = YearChangeChanged(
            changeID: change, version: version, schoolID: school.school, year: 2025, state: .scheduled, day: day,
            coming: ComingPlaces(pupils: pupils, teachers: []))
        try await school.database.transaction {
            try WhenYearChanges.react(to: Received(event), at: Self.noon(day - 20), in: $0, school.outbox)
        }
    }
}

@Suite("Clubs of a new year", .serialized, .database(JournalService.migrations)) struct ClubsOfNewYearTests {
    private let turning = TurningSchool()
    private let chess: UUID = .v7()
    private let choir: UUID = .v7()
    /// For the pupils of 7Б alone.
    private let theatre: UUID = .v7()
    private let day: Day = TurningSchool.day("2026-09-01")

    private var school: School { turning.school }
    private var list: String { turning.page + "/clubs" }

    private func page(of club: UUID) -> String { "/journal/groups/\(club.text)/next-year" }

    private func open() async throws {
        try await turning.open()
        let begin: Day = TurningSchool.day("2025-09-01")
        let clubs: [(UUID, String, [UUID])] = [
            (chess, "Шахматы", []), (choir, "Хор", []), (theatre, "Театр", [turning.seventh]),
        ]
        try await school.database.transaction { tx in
            for (id, title, classes) in clubs {
                _ = try StudyGroups.found(id, .club, title, title, classes: classes, school: school.school, in: tx)
                _ = try GroupPeople.appoint(school.biologist, id, teaching: title, from: begin, in: tx)
                for pupil in [school.masha, school.egor] { _ = try GroupPeople.join(pupil, id, from: begin, in: tx) }
            }
            try GroupPurpose.extracurricular.set(for: chess, in: tx)
            try tx.execute(
                "insert into lesson_plan values (\(chess), \(school.school), 2025, 0, 'Шахматы', 1, \(school.biologist), '', now())")
            try tx.execute("insert into plan_use values (\(chess), 2025, 'Шахматы', \(chess), \(school.school), \(chess))")
            try GroupStates.changed([chess, choir, theatre], in: tx)
        }
    }

    /// A club's pupils and teachers on a day, as all services know them; none once it is closed.
    private func people(of club: UUID, on day: Day) async throws -> Set<UUID> {
        try await school.database.read { tx in
            guard try Directory.group(club, in: tx) != nil else { return [] }
            let teachers: [UUID] = try Directory.teachers(ofPlace: club, on: day, in: tx).map(\.personID)
            return Set(try Directory.members(of: club, on: day, in: tx).map(\.id) + teachers)
        }
    }

    private func unanswered(on day: Day) async throws -> Int {
        try await school.database.read { try ClubsOfNewYear.unanswered(at: school.school, today: day, in: $0) }
    }

    @Test("answers wait for the change, follow its day, and an undo takes them back") func answeredAhead() async throws {
        try await open()
        let all: Set<UUID> = [school.masha, school.egor, school.biologist]
        try await expectEqual(unanswered(on: day - 20), 0)
        try await turning.scheduleWithPlaces(on: day - 3, version: 1)
        try await expectEqual(unanswered(on: day - 20), 3)
        try await school.serve(at: TurningSchool.noon(day - 20)) { client in
            let head = try await school.reader(school.director, client)
            try await expect(head.get(list).body.contains("3 кружка ждут ответа"))
            try await expect(head.get(page(of: chess)).body.contains("8Б"))
            try await expectEqual(
                head.post(page(of: chess), ["teacher": school.mother.text]).status, .unprocessableContent)
            let answer: [String: String] = ["teacher": turning.linguist.text, "listed": school.egor.text]
            for _ in 1...2 { try await expectEqual(head.post(page(of: chess), answer).status, .seeOther) }
            try await expectEqual(head.post(page(of: choir), ["closes": "yes"]).status, .seeOther)
            try await expectEqual(head.post(list, [:]).status, .seeOther)
        }
        try await expectEqual(unanswered(on: day - 20), 0)
        try await expectEqual(people(of: chess, on: day + 7), all)

        for (version, times) in [(Int64(2), 1), (4, 2)] {
            try await turning.move(on: day, version: version)
            try await turning.hear(.applied, version: version, times: times, on: day)
            try await expectEqual(people(of: chess, on: day - 1), all)
            try await expectEqual(people(of: chess, on: day), [school.masha, turning.linguist])
            try await expectEqual(people(of: choir, on: day), [])
            try await expectEqual(school.database.read { try GroupPurpose.of(chess, in: $0) }, .extracurricular)
            try await expectEqual(school.database.rows("select year from lesson_plan where copy_of = \(chess)", as: Int.self), [2026])
            try await expectEqual(people(of: theatre, on: day), all)

            try await turning.move(on: nil, version: version + 1)
            try await turning.hear(.undone, version: version + 1, times: times, on: day)
            for club in [chess, choir, theatre] { try await expectEqual(people(of: club, on: day + 7), all) }
        }
    }

    @Test("a club without an answer stays and is asked about until November; a late answer holds from its day")
    func answeredLate() async throws {
        try await open()
        let all: Set<UUID> = [school.masha, school.egor, school.biologist]
        try await turning.move(on: day, version: 2)
        try await turning.hear(.applied, version: 2, times: 1, on: day)
        try await expectEqual(people(of: chess, on: day), all)
        try await school.serve(at: TurningSchool.noon(day + 10)) { client in
            let head = try await school.reader(school.director, client)
            try await expectEqual(head.post(page(of: chess), ["listed": school.egor.text]).status, .seeOther)
            try await expectEqual(head.post(page(of: theatre), [:]).status, .seeOther)
        }
        try await expectEqual(people(of: chess, on: day + 9), all)
        try await expectEqual(people(of: chess, on: day + 10), [school.masha, school.biologist])
        try await expectEqual(people(of: theatre, on: day + 10), all)
        try await expectEqual(unanswered(on: day + 60), 1)
        try await expectEqual(unanswered(on: day + 61), 0)
    }

    @Test("HM-7: an individual subject ends with the change of year, one entered ahead goes to the new class, and an undo restores both")
    func ownCurriculum() async throws {
        try await turning.open()
        let turn: Day = TurningSchool.day("2026-06-20")
        try await school.serve(at: TurningSchool.noon(turn - 30)) { client in
            let head: Browser = try await school.reader(school.director, client)
            for first in ["2026-04-01", "2026-09-01"] {
                let form: [String: String] = [
                    "subject": "Биология", "way": "individually", "teacher": school.stranger.text, "times": "вт 17:00-17:45", "from": first,
                ]
                let path: String = "/journal/schools/\(school.school.text)/curricula/\(school.masha.text)/subject"
                try await expectEqual(head.post(path, form).status, .seeOther)
            }
        }
        for (version, isApplied) in [(Int64(2), true), (3, false)] {
            try await turning.move(on: isApplied ? turn : nil, version: version)
            try await turning.hear(isApplied ? .applied : .prepared, version: version, times: 1, on: turn)
            let own: [OwnSubject] = try await school.database.read { try Curricula.of([school.masha], in: $0).all }
            expectEqual(own.map(\.last.iso), [isApplied ? "2026-06-19" : "2026-06-30", "2027-06-30"])
            expectEqual(own.map(\.classID), [turning.seventh, isApplied ? turning.eighth : turning.seventh])
            for one in own {
                let group: UUID = try #require(one.groupID)
                try await expectEqual(people(of: group, on: one.last), [school.masha, school.stranger])
                try await expect(!people(of: group, on: one.last + 1).contains(school.masha))
            }
            try await expectEqual(unanswered(on: turn), 0)
        }
    }
}
