import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

@Suite("Sums of schools' attendance") struct AttendanceSumTests {
    @Test("CT-2: a school without data is in no share") func unknown() {
        let known: AttendanceCount = AttendanceCount(pupils: 400, expected: 400, recorded: 400, present: 372, ill: 20)
        let sum: AttendanceSum = AttendanceSum([known, AttendanceCount(pupils: 250, expected: 250), nil, AttendanceCount()])
        expectEqual([sum.presentShare, sum.illShare], [930, 50])
        expectEqual([sum.expected, sum.unrecorded, sum.withAttendance], [650, 0, 1])
        let withFreeSchool: AttendanceSum = AttendanceSum([AttendanceCount(pupils: 0), nil])
        expect(!withFreeSchool.hasAttendance && !withFreeSchool.hasIllness && !withFreeSchool.isFree)
    }

    @Test("CT-2: a sick note does not bring a school without attendance into the share of the ill") func loneNote() {
        let noted: AttendanceCount = AttendanceCount(pupils: 15, expected: 15, ill: 1)
        expectEqual(AttendanceSum([noted, AttendanceCount(pupils: 845, expected: 845)]).illShare, nil)
        let known: AttendanceCount = AttendanceCount(pupils: 400, expected: 400, recorded: 400, present: 372, ill: 20)
        expectEqual(AttendanceSum([noted, known]).illShare, 50)
    }

    @Test("CT-2: a day is partial if some, but less than 90 %, of the expected pupils are recorded") func partial() {
        expectEqual(
            [0, 200, 719, 720].map { AttendanceCount(pupils: 800, expected: 800, recorded: $0).isPartial }, [false, true, true, false])
    }

    @Test("CT-1: a sum is the same whichever hidden number a school has") func hidden() {
        func sum(_ ill: Int) -> AttendanceSum {
            AttendanceSum([46, ill].map { AttendanceCount(pupils: 400, expected: 400, recorded: 400, present: 350, ill: $0) })
        }
        for ill in 2...4 { expectEqual(sum(ill), sum(1)) }
        expectEqual([0, 1, 5].map { [sum($0).leastIll, sum($0).mostIll] }, [[46, 46], [47, 50], [51, 51]])
    }
}

@Suite("The education officer's first page", .serialized, .database(JournalService.migrations))
struct DepartmentTests: ClassChangeSuite {
    let school: School = School()
    let otherClass: UUID = .v7()
    let lyceum: UUID = .v7()
    let theirClass: UUID = .v7()
    private let town: UUID = .v7()

    private var address: String { "/journal/municipalities/\(town.text)/today" }

    private func member(_ id: UUID, _ name: String, zone: String = "Europe/Moscow") -> Told<SchoolChanged> {
        Told(SchoolChanged(schoolID: id, version: 2, name: name, timeZone: zone, modules: [], contacts: [], municipalityID: town))
    }

    /// Puts the school, a lyceum without pupils and a provider without classes into a town, whose officer the stranger becomes.
    private func openTown() async throws {
        try await open()
        let named: SchoolChanged = SchoolChanged(
            schoolID: town, version: 1, name: "Округ", timeZone: "Europe/Moscow", modules: [], contacts: [], isMunicipality: true)
        let all: [Told<SchoolChanged>] = [
            Told(named), member(school.school, "Набережная"), member(lyceum, "Лицей"), member(.v7(), "Дом творчества"),
        ]
        try await school.database.transaction { try Directory.apply(all, in: $0) }
        try await school.setOnlyRole(.educationOfficer, of: school.stranger, at: town)
    }

    @discardableResult private func count(at now: Date = School.noon, on date: Int = 20) async throws -> AttendanceCount? {
        try await CountAttendance(context: JobContext(school.database, school.outbox)).round(at: now)
        let wanted: Day = try day(date)
        let rows: [StoredAttendance] = try await school.database.read { [school] in
            try StoredAttendance.all(of: [school.school], from: wanted, in: $0)
        }
        return rows.first { $0.day == wanted }?.count
    }

    /// Lets a school's till see a pupil in the morning.
    private func buy(_ pupil: UUID, at place: UUID) async throws {
        let purchase = WhenSomebodyBuys.Purchase(id: .v7(), school: place, buyer: pupil, day: School.today, at: School.noon - 3600)
        try await school.database.transaction { try WhenSomebodyBuys.store([purchase], areUndone: false, now: School.noon, in: $0) }
    }

    @Test("CT-1, CT-2: a row has no zero for what is unknown, hides a few ill pupils and names nobody") func morning() async throws {
        try await openTown()
        try await expectEqual(count(), AttendanceCount(pupils: 2, expected: 2))
        try await school.serve { [self] client in
            let officer: Browser = try await school.reader(school.stranger, client)
            try await expectEqual(officer.get("/journal/department").location, address)
            let early: String = try await School.opened(address, by: officer)
            expect(early.contains("Нет данных о посещаемости и болеющих: Набережная.") && !early.contains("0 из 2"))

            try await write([school.masha: "н", school.egor: "5"], on: 20, number: 3)
            let tick: [String: String] = ["from": "2026-11-20", "reason": "illness", "pupil": school.masha.text]
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            try await expectEqual(teacher.post("/journal/classes/\(school.schoolClass.text)/reasons", tick).status, .seeOther)
            try await expectEqual(count(), AttendanceCount(pupils: 2, expected: 2, recorded: 2, present: 1, ill: 1))
            let page: String = try await School.opened(address, by: officer)
            for words in ["1 из 2, 50,0 %; нет данных по одной школе", "меньше 5 из 2", "не входят: Лицей.", "Заболеваемость"] {
                expect(page.contains(words), "\(words)")
            }
            expect(page.contains(try Regex(#"Посещаемость за (\d+–)?20\sноября"#)), "the title names the counted days")
            expect(page.contains("data-counted-at") && page.contains("данные на 12:47"), "the page names the count's time")
            for words in ["Белова", "7 «Б»", "Дом творчества"] { expect(!page.contains(words), "\(words)") }
            try await expectEqual(officer.get(address + ".xlsx").status, .ok)
            try await expect(officer.get("/journal/classes/\(school.schoolClass.text)/today").status != .ok)
            try await expect(school.reader(school.director, client).get(address).status != .ok)
        }
    }

    @Test("CT-2: a school that has moved or closed today stays in yesterday's figures", arguments: [true, false])
    func yesterday(isClosed: Bool) async throws {
        try await openTown()
        let moved: [SchoolPlacement] = [SchoolPlacement(municipalityID: town, last: School.today - 1)]
        let gone: SchoolChanged = SchoolChanged(
            schoolID: lyceum, version: 3, name: "Лицей", timeZone: "Europe/Moscow", modules: [], contacts: [],
            municipalityID: isClosed ? town : nil, closedOn: isClosed ? School.today : nil, placements: isClosed ? nil : moved)
        try await school.database.transaction { [self] tx in
            try Directory.apply([Told(gone)], in: tx)
            for (place, pupils, present) in [(school.school, 200, 200), (lyceum, 100, 0)] {
                let count: AttendanceCount = AttendanceCount(pupils: pupils, expected: pupils, recorded: pupils, present: present)
                try StoredAttendance(school: place, day: School.today - 1, count: count, countedAt: School.noon).save(in: tx)
            }
        }
        try await school.serve { [self] client in
            let page: String = try await School.opened(address, by: school.reader(school.stranger, client))
            expect(page.contains("66,7") && !page.contains("Лицей"))

            let last: SchoolChanged = SchoolChanged(
                schoolID: school.school, version: 3, name: "Набережная", timeZone: "Europe/Moscow", modules: [], contacts: [],
                municipalityID: isClosed ? town : nil, closedOn: isClosed ? School.today : nil, placements: isClosed ? nil : moved)
            try await school.database.transaction { try Directory.apply([Told(last)], in: $0) }
            let emptied: String = try await School.opened(address, by: school.reader(school.stranger, client))
            for words in ["нет работающих школ", "66,7", address + ".xlsx"] { expect(emptied.contains(words), "\(words)") }
        }
    }

    @Test("CT-1, CT-2: the API hides a few ill pupils, has no zero for what is unknown, and no other town's school")
    func api() async throws {
        try await openTown()
        let known: AttendanceCount = AttendanceCount(pupils: 40, expected: 40, recorded: 40, present: 30, ill: 3)
        let counts: [(school: UUID, date: Int, count: AttendanceCount)] = [
            (school.school, 16, known), (school.school, 17, known), (lyceum, 18, AttendanceCount(pupils: 9, expected: 9, ill: 1)),
            (lyceum, 19, AttendanceCount()), (.v7(), 19, known), (school.school, 20, known),
        ]
        try await school.database.transaction { [self] tx in
            for one in counts {
                try StoredAttendance(school: one.school, day: day(one.date), count: one.count, countedAt: School.noon).save(in: tx)
            }
        }
        try await school.serve { [self] client in
            struct Listed: Decodable, Equatable {
                let expected: Int
                let present: Int?
                let illAtLeast: Int?
                let illAtMost: Int?
            }
            let program: APIProgram = try await APIProgram(client, school.database, scopes: ["town"], at: [town])
            let rows: [Listed] = try await program.rows("/journal/api/v1/municipalities/\(town.text)/attendance", during: day(17)...day(19))
            expectEqual(rows.map { [$0.expected, $0.present, $0.illAtLeast, $0.illAtMost] }, [[40, 30, 1, 4], [9, nil, nil, nil]])
        }
    }

    @Test("CT-2: a note makes the day known to neither the head nor the officer, unless everybody has one") func notes() async throws {
        try await openTown()
        try await school.serve { [self] client in
            let officer: Browser = try await school.reader(school.stranger, client)
            let head: Browser = try await school.reader(school.director, client)
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            let root: String = "/journal/schools/\(school.school.text)"
            let absences: String = "/journal/classes/\(school.schoolClass.text)/reasons"
            func tick(_ pupil: UUID) -> [String: String] { ["from": "2026-11-20", "reason": "illness", "pupil": pupil.text] }

            try await expectEqual(teacher.post(absences, tick(school.masha)).status, .seeOther)
            try await expectEqual(count(), AttendanceCount(pupils: 2, expected: 2, ill: 1))
            let page: String = try await School.opened(address, by: officer)
            expect(page.contains("Нет данных о посещаемости и болеющих: Набережная.") && !page.contains("меньше 5 из 2"))
            for name in ["/today", "/absent"] {
                let own: String = try await head.plainPage(root + name)
                expect(own.contains("В школе сейчас: нет данных") && !own.contains("В школе 0 из 2"), "\(name)")
            }
            try await expect(head.plainPage(root + "/absent").contains("Белова Маша"))

            try await expectEqual(teacher.post(absences, tick(school.egor)).status, .seeOther)
            try await expectEqual(count(), AttendanceCount(pupils: 2, expected: 2, recorded: 2, ill: 2))
            try await expect(head.plainPage(root + "/today").contains("В школе 0 из 2"))
        }
    }

    @Test("CT-2: a school without a timetable has figures only on the days that its calendar covers") func withoutTerms() async throws {
        try await openTown()
        try await school.database.transaction { tx in _ = try tx.execute("delete from timetable_line") }
        try await expectEqual(count(), AttendanceCount(pupils: 2, expected: 2))
        try await school.database.transaction { tx in
            try tx.execute("delete from term")
            try tx.execute("delete from unusual_day")
        }
        try await expectEqual(count(), AttendanceCount())
    }

    @Test("CT-2: a pupil counts at his new school from his first day, even before the transfer is carried out") func moved() async throws {
        try await openTown()
        try await tell(school.masha, coming: [ComingMove(day: day(23), schoolID: lyceum, classID: theirClass)])
        try await expectEqual(count()?.pupils, 2)
        try await tell(school.masha, version: 3, coming: [ComingMove(day: day(20), schoolID: lyceum, classID: theirClass)])
        try await expectEqual(count(), AttendanceCount(pupils: 1, expected: 1))
    }

    @Test("CT-2: a pupil who changes school after he has come counts at exactly one school") func movedDuringDay() async throws {
        try await openTown()
        for pupil in [school.masha, school.egor] { try await buy(pupil, at: school.school) }
        let today: Day = try day(20)
        let moved: PupilChanged = PupilChanged(
            personID: school.masha, version: 2, schoolID: lyceum, classID: theirClass, accountNumber: school.masha.text,
            pupilCode: school.masha.text, since: today,
            pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, until: today - 1)],
            begunDays: [BegunDay(day: today, schoolID: school.school, classID: school.schoolClass)])
        try await school.database.transaction { try Directory.apply([Told(moved)], in: $0) }
        func presentAtLyceum() async throws -> [Int] {
            try await school.database.read { [lyceum] in try StoredAttendance.all(of: [lyceum], from: today, in: $0) }.map(\.count.present)
        }
        try await expectEqual(count(), AttendanceCount(pupils: 2, expected: 2, recorded: 2, present: 2))
        try await expectEqual(presentAtLyceum(), [0])

        try await buy(school.masha, at: lyceum)
        try await write([school.masha: "оп"], on: 20, in: theirClass, subject: "Химия")
        let later: Date = School.noon + CountAttendance.idlePause
        try await expectEqual(count(at: later), AttendanceCount(pupils: 1, expected: 1, recorded: 1, present: 1))
        try await expectEqual(presentAtLyceum(), [1])
    }

    @Test("CT-2: a pupil who changes school before anything has seen him is expected at exactly one school")
    func movedUnseen() async throws {
        try await openTown()
        let today: Day = try day(20)
        let moved: PupilChanged = PupilChanged(
            personID: school.masha, version: 2, schoolID: lyceum, classID: theirClass, accountNumber: school.masha.text,
            pupilCode: school.masha.text, since: today,
            pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, until: today - 1)],
            begunDays: [BegunDay(day: today, schoolID: school.school, classID: school.schoolClass)])
        try await school.database.transaction { try Directory.apply([Told(moved)], in: $0) }
        func expected(at now: Date) async throws -> [Int?] {
            let own: AttendanceCount? = try await count(at: now)
            let rows: [StoredAttendance] = try await school.database.read { [lyceum] in
                try StoredAttendance.all(of: [lyceum], from: today, in: $0)
            }
            return [own?.expected, rows.first?.count.expected]
        }
        try await expectEqual(expected(at: School.noon), [1, 1])
        try await buy(school.masha, at: school.school)
        try await expectEqual(expected(at: School.noon + CountAttendance.idlePause), [2, 0])
    }

    @Test("CT-2: a pupil who is withdrawn after he has come still counts on that day") func withdrawnDuringDay() async throws {
        try await openTown()
        for pupil in [school.masha, school.egor] { try await buy(pupil, at: school.school) }
        try await tell(school.masha, since: 20, begun: [BegunDay(day: try day(20), schoolID: school.school, classID: school.schoolClass)])
        try await expectEqual(count(), AttendanceCount(pupils: 2, expected: 2, recorded: 2, present: 2))
    }

    @Test("CT-8: a school outside a municipality is not counted") func outside() async throws {
        try await open()
        try await expectEqual(count(), nil)
    }

    @Test("CT-8: a late entry reaches its day on the next one, and a pupil who has left since still counts") func lateEntry() async throws {
        try await openTown()
        try await expectEqual(count(on: 18)?.recorded, 0)
        try await write([school.masha: "н", school.egor: "5"], on: 18)
        let final: AttendanceCount = AttendanceCount(pupils: 2, expected: 2, recorded: 2, present: 1)
        try await expectEqual(count(at: School.noon + 86_400, on: 18), final)
        try await expectEqual(count(at: School.noon + 86_400, on: 21), AttendanceCount(pupils: 0))
        try await tell(school.masha, since: 20)
        try await expectEqual(count(at: School.noon + 2 * 86_400, on: 18), final)
    }

    @Test("CT-8: a hundred schools need as many statements as two, and each has the day of its own zone") func many() async throws {
        try await openTown()
        // At 21:47 in Moscow it is Saturday in Kamchatka.
        let evening: Date = School.noon + 9 * 3600
        try await school.serve(at: evening) { [self] client in
            let officer: Browser = try await school.reader(school.stranger, client)
            let few: Int = try await School.countStatements(of: address, by: officer)
            let saturday: Day = try day(21)
            try await school.database.transaction { [self] tx in
                for number in 1...98 {
                    let id: UUID = .v7()
                    try Directory.apply([member(id, "Школа \(number)", zone: "Asia/Kamchatka")], in: tx)
                    try Directory.apply([Told(ClassChanged(classID: .v7(), schoolID: id, version: 1, grade: 1, letter: "А"))], in: tx)
                    let count = AttendanceCount(pupils: 10, expected: 10, recorded: 10, present: 9, classesAtHome: 1)
                    try StoredAttendance(school: id, day: saturday, count: count, countedAt: evening).save(in: tx)
                }
            }
            try await expectEqual(School.countStatements(of: address, by: officer), few)
            try await expect(School.opened(address, by: officer).contains("882 из 980, 90,0 %; нет данных по 2 школам"))
        }
    }
}
