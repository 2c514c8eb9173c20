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

@testable import Access

@Suite("Buildings and days at home", .database(AccessService.migrations)) struct BuildingTests {
    private let site: SchoolWithOnlineGate = SchoolWithOnlineGate()
    private let annex: UUID = .v7()
    private var school: SchoolWithLibrary { site.school }
    private var here: String { "/access/schools/\(school.school.text)" }
    /// The start of the day, which is before any moment of a test.
    private var early: Date { site.at("0:00") }

    /// Gives the school a second building, in which its class learns.
    private func build() async throws {
        let buildings: [SchoolBuilding] = [
            SchoolBuilding(id: school.school, name: "Основное"), SchoolBuilding(id: annex, name: "Филиал", classIDs: [school.schoolClass]),
        ]
        let record: SchoolChanged = SchoolChanged(
            schoolID: school.school, version: 2, name: "Набережная", timeZone: "Europe/Moscow", modules: [], contacts: [],
            buildings: buildings)
        try await site.database.transaction { try Directory.apply([Told(record)], in: $0) }
    }

    /// Gives the class one lesson that lasts all day, and its teacher a name.
    private func teach() async throws {
        let teacher: PersonChanged = PersonChanged(
            personID: school.teacher, version: 1, name: PersonName(surname: "Ветрова", given: "Анна"), gender: .female, accent: .sea,
            rosterNumber: nil, schoolID: nil, classID: nil, isPupil: false, ended: false)
        try await site.database.transaction { try Directory.apply([Told(teacher)], in: $0) }
        let lesson: LessonSlot = LessonSlot(
            lessonID: .v7(), number: 1, startsAt: .midnight, endsAt: SchoolWithOnlineGate.time("23:59"), subject: "Чтение",
            teacher: "И. Орлов, \(teacher.name.initials)", isCancelled: false, isClub: false)
        try await site.publish([1: [lesson]])
    }

    /// Makes every day near today a school day, and keeps the class at home on some of them.
    private func stayHome(_ kind: HomePeriodKind, version: Int64 = 1, days: ClosedRange<Int> = 0...0) async throws {
        let today: Day = school.today
        let period: HomePeriod = HomePeriod(
            id: .v7(), kind: kind, first: today + days.lowerBound, last: today + days.upperBound, classIDs: [school.schoolClass])
        let event: SchoolDaysChanged = SchoolDaysChanged(
            schoolID: school.school, version: version, terms: [], workingDays: (-8...30).map { today + $0 }, homePeriods: [period])
        try await site.database.transaction { tx in
            try WhenSchoolDaysChange.react(Directory.apply([Told(event)], in: tx), at: school.now, in: tx, outbox: school.outbox)
        }
    }

    private func begin(in building: UUID, by keeper: Browser) async throws -> String {
        try #require(try await keeper.post("/access/roll-calls?building=\(building.text)").location)
    }

    private func missing(_ call: String, _ keeper: Browser) async throws -> [String] {
        struct Somebody: Decodable {
            let name: String
            let note: String
        }
        struct Group: Decodable { let people: [Somebody] }
        struct Result: Decodable { let missing: [Group] }
        let body: String = try await keeper.get(call, accept: "application/json").body
        return try JSONDecoder().decode(Result.self, from: Data(body.utf8)).missing.flatMap(\.people).map { "\($0.name): \($0.note)" }
    }

    private func told() async throws -> [PassageRecorded] {
        struct Envelope: Decodable { let data: PassageRecorded }
        let bodies: [Data] = try await site.database.rows("select body from outbox where type = \(PassageRecorded.name)", as: Data.self)
        return try bodies.map { try EventCoding.decoder.decode(Envelope.self, from: $0).data }
    }

    @Test("a gate's form takes a building, and passages name it, also those that a guard writes down")
    func gates() async throws {
        try await school.story { [self] client in
            let gate: Device = try #require(try await school.openGate())
            let rights: RightsChanged = RightsChanged(
                personID: site.head, version: 1, roles: [RoleHeld(schoolID: school.school, role: .curator)], children: [])
            try await site.database.transaction { try Directory.apply([Told(rights)], in: $0) }
            let curator: Browser = try await school.browser(client, site.head)
            let path: String = "/access/devices/\(gate.id.text)"
            try await expect(!curator.get(path).body.contains("name=\"building\""))
            try await build()
            try await expect(curator.get(path).body.contains("Филиал"))
            try await expect(school.browser(client, school.mother).get("/access/attendance").body.contains("в здании нет турникета"))
            let form: [String: String] = ["name": "gate-1", "place": "Вход"]
            try await expect(curator.post(path, form.merging(["building": UUID.v7().text]) { $1 }).body.contains("нет такого здания"))
            _ = try await curator.post(path, form.merging(["building": annex.text]) { $1 })
            try await expectEqual(curator.post(path, form).status, .seeOther)
            try await expectEqual(site.gate().buildingID, annex)

            try await school.pass(0, .entered, at: early)
            let keeper: Browser = try await school.browser(client, school.gateGuard)
            _ = try await keeper.post("\(here)/by-hand", ["person": school.pupils[1].text, "way": "entered"])
            _ = try await keeper.post(
                "\(here)/by-hand", ["person": school.pupils[2].text, "way": "entered", "building": school.school.text])
            let passages: [PassageRecorded] = try await told()
            let own: [PassageRecorded?] = school.pupils.prefix(3).map { pupil in passages.first { $0.personID == pupil } }
            expect(own.map { $0?.buildingID } == [annex, annex, nil] && own.map { $0?.byHand } == [nil, true, true])
            let desk: String = try await keeper.get("\(here)/inside").body
            expect(desk.ranges(of: ", Филиал</td>").count == 2 && desk.ranges(of: ", Основное</td>").count == 1)
            #expect(!desk.contains("в здании нет турникета"))
        }
    }

    @Test("without a gate, a group's teacher is expected at its meeting unless somebody else holds it, even a namesake")
    func groupsTeacher() async throws {
        try await school.open()
        try await teach()
        try await site.publish([2: []])
        let group: GroupChanged = GroupChanged(
            groupID: .v7(), schoolID: school.school, version: 1, kind: .club, title: "ГПД", subject: "ГПД", classIDs: [],
            members: [GroupMember(personID: school.masha)], teachers: [GroupTeacher(personID: school.teacher, subject: "ГПД")])
        try await site.database.transaction { try Directory.apply([Told(group)], in: $0) }
        let cases: [(Int64, String?, Bool)] = [(1, nil, true), (2, "Ветрова Алла", false), (3, "Ветрова Анна", true)]
        for (version, substitute, isExpected) in cases {
            let meeting: LessonSlot = LessonSlot(
                lessonID: .v7(), number: 15, startsAt: SchoolWithOnlineGate.time("15:00"), endsAt: SchoolWithOnlineGate.time("17:00"),
                subject: "ГПД", teacher: substitute, isCancelled: false, isClub: true, groupID: group.groupID)
            try await site.publish([version: [meeting]], of: group.groupID)
            let expected: ExpectedByLessons? = try await site.database.read { tx in
                try Directory.school(school.school, in: tx).map { try ExpectedByLessons(at: $0, site.at("16:00"), in: tx) }
            }
            expectEqual(expected?.people[school.school]?[school.teacher] != nil, isExpected, "\(version)")
            let taught: [TaughtGroup] = try await site.database.read { tx in
                let record: SchoolRecord = try #require(try Directory.school(school.school, in: tx))
                return try TaughtGroup.all(of: school.teacher, at: record, on: school.today, in: tx)
            }
            expectEqual(taught.map(\.pupils), isExpected ? [[school.masha]] : [], "\(version)")
        }
        // After closing time the group stays hers until her last child has gone.
        let records: [PresenceRecord] = [.init(kind: .doorList, second: 15 * 3600), .init(kind: .pickup, second: 19 * 3600)]
        let report = PresenceReported(
            schoolID: school.school, classID: nil, day: school.today, reportedAt: school.now,
            people: [PersonPresence(personID: school.teacher, records: records)])
        try await site.database.transaction { try WhenPresenceIsReported.store(report, in: $0) }
        for (moment, isHers) in [(site.at("18:00"), true), (site.at("19:30"), false)] {
            let taught: [TaughtGroup] = try await site.database.read { tx in
                let record: SchoolRecord = try #require(try Directory.school(school.school, in: tx))
                return try TaughtGroup.today(of: school.teacher, at: record, now: moment, in: tx)
            }
            expectEqual(taught.map { $0.hours.contains(moment) }, [isHers])
        }
    }

    @Test("each building has its own roll call, and one without a gate expects those who have lessons and are not absent")
    func withoutGate() async throws {
        try await school.story { [self] client in
            try await build()
            try await teach()
            try await school.openGate()
            try await school.pass(0, .entered, at: early)
            try await site.publishNote(.v7(), version: 1, first: nil, last: nil)
            let marks: [Received<AttendanceChanged>] = [(1, 0, .absent), (2, 0, .late), (3, 9, .absent)].map {
                (pupil: Int, daysAgo: Int, state: AttendanceState) in
                let mark: AttendanceChanged = AttendanceChanged(
                    attendanceID: .v7(), version: 1, personID: school.pupils[pupil], classID: school.schoolClass, lessonID: .v7(),
                    day: school.today - daysAgo, lessonNumber: 1, subject: "Чтение", state: state, at: school.now)
                return Received(mark, ownersVersion: 1)
            }
            try await site.database.transaction { try WhenHoursChange.store(marks, now: school.now, in: $0) }
            try await expectEqual(site.count("noted_attendance"), 2)

            let teacher: Browser = try await school.browser(client, school.teacher)
            let kept: RollCallList = try JSONDecoder().decode(
                RollCallList.self, from: Data(try await teacher.get("/access/roll-call/list").body.utf8))
            expect(kept.buildingName == "Филиал" && kept.isByLessons == true && kept.otherBuildings?.map(\.buildingName) == ["Основное"])
            expectEqual(kept.groups.first?.people.map { $0.hours != nil }, [false, false, true, true, true])
            expectEqual(kept.taught?.map(\.group), ["class-7Б"])
            expectNil(kept.otherBuildings?.first?.taught)

            let keeper: Browser = try await school.browser(client, school.gateGuard)
            try await expect(keeper.get("\(here)/inside").body.contains("в здании нет турникета"))
            let (main, other) = try await (begin(in: school.school, by: keeper), begin(in: annex, by: keeper))
            try await expectEqual(missing(main, keeper), ["Белова Маша: вход в 0:00"])
            let expected: [String] = ["Гусева Анна", "Дятлов Пётр", "Ежова Нина", "Ветрова Анна"].map {
                "\($0): по расписанию"
            }
            try await expectEqual(missing(other, keeper), expected)
            _ = try await keeper.post("\(other)/end")
            try await expect(keeper.get(main).body.contains("\(main)/end"))
            try await site.database.execute("delete from class_hours")
            try await expectEqual(missing(other, keeper), expected)
            try await expectEqual(keeper.post("/access/roll-calls?building=\(UUID.v7().text)").status, .notFound)
        }
    }

    @Test("HM-5: a working gate alone says who is expected, except for those without a card", arguments: [false, true])
    func withGate(isRemote: Bool) async throws {
        try await school.story { [self] client in
            try await teach()
            try await school.openGate()
            try await school.pass(0, .entered, at: early)
            try await site.database.execute("update card set status = 'blocked' where person_id = \(school.pupils[1])")
            if isRemote { try await stayHome(.remote) }
            let keeper: Browser = try await school.browser(client, school.gateGuard)
            let cardless: [String] = ["Волков Егор", "Ветрова Анна"].map { "\($0): по расписанию: нет карты" }
            let expected: [String] = ["Белова Маша: вход в 0:00"] + (isRemote ? [] : cardless)
            try await expectEqual(missing(begin(in: school.school, by: keeper), keeper), expected)
            try await expect(keeper.get("\(here)/inside").body.contains(isRemote ? "1 из 1" : "1 из 5"))
            try await stayHome(.mayStayHome, version: 2)
            try await expect(keeper.get("\(here)/inside").body.contains("1 из 1, могут быть дома: 4"))

            let (gate, now) = (try await site.gate(), school.now)
            try await site.database.execute("insert into device_silence (device_id, id, since) values (\(gate.id), \(UUID.v7()), now())")
            let unwatched: [UUID: ExpectedByLessons.Reason] = try await site.database.read { tx in
                try ExpectedByLessons.unwatchedBuildings(of: try #require(try Directory.school(gate.schoolID, in: tx)), at: now, in: tx)
            }
            expectEqual(unwatched, [school.school: .silentGate])
        }
    }

    @Test("while the gates' data are missing, the guard is told so and the roll call goes by the timetable")
    func missingData() async throws {
        try await school.story { [self] client in
            try await teach()
            try await school.openGate()
            try await school.pass(0, .entered, at: early)
            let keeper: Browser = try await school.browser(client, school.gateGuard)
            let (id, now): (UUID, Date) = (school.school, school.now)
            for isMissing in [true, false] {
                let event: PassagesConfirmed = PassagesConfirmed(
                    schoolID: id, checkedAt: .distantFuture, day: Day(daysSince1970: 0), passageCount: 1,
                    buildings: [.init(buildingID: id, completeUntil: isMissing ? now - 600 : .distantFuture)])
                let unwatched: [UUID: ExpectedByLessons.Reason] = try await site.database.transaction { tx in
                    try GateGaps.store([event], in: tx)
                    return try ExpectedByLessons.unwatchedBuildings(of: try #require(try Directory.school(id, in: tx)), at: now, in: tx)
                }
                expectEqual(unwatched, isMissing ? [id: .silentGate] : [:])
                try await expectEqual(keeper.get("\(here)/inside").body.contains("Нет данных турникетов с"), isMissing)
            }
        }
    }

    @Test("lessons place a pupil at school with their breaks, but not during a note, a trip or a marked absence")
    func minutes() {
        let lessons: [PupilsDay.Lesson] = (1...4).map {
            PupilsDay.Lesson(number: $0, starts: .midnight.adding(minutes: $0 * 60), ends: .midnight.adding(minutes: $0 * 60 + 45))
        }
        let day: PupilsDay = PupilsDay(lessons: lessons)
        expectEqual(day.minutesAtSchool(), [45..<300])
        expectEqual(day.minutesAtSchool(marks: [1: true]), [165..<300])
        expectEqual(day.minutesAtSchool(marks: [1: true, 2: false]), [105..<300])
        expectEqual(PupilsDay(lessons: lessons, absences: [ExcusedHours(first: 2, last: 3)]).minutesAtSchool(), [45..<105, 225..<300])
        let hours: MissedHours? = MissedHours(firstLesson: 2, from: lessons[3].starts, lastLesson: nil, until: nil)
        expectEqual(PupilsDay(lessons: lessons, absences: [ExcusedHours(first: 2, hours: hours)]).minutesAtSchool(), [45..<225])
        let trip: PupilsDay.Trip = PupilsDay.Trip(leaves: .midnight.adding(minutes: 100), returns: nil)
        expectEqual(PupilsDay(lessons: lessons, trips: [trip]).minutesAtSchool(), [45..<100])
    }

    @Test("HM-2: days at home are labelled, hold nobody at the gate, and have no book due")
    func atHome() async throws {
        try await school.story { [self] client in
            try await site.equip()
            try await site.setRule(lastGrade: 7)
            try await site.publish([1: (1...4).map { SchoolWithOnlineGate.lesson($0) }])
            _ = try await school.lend(.book(school.book("Алгебра", .textbook, copies: 1)), to: school.masha, until: school.today + 3)
            try await stayHome(.mayStayHome)
            try await expectEqual(site.verdict("out", at: "10:30"), .refused(.earlyLeave))
            try await stayHome(.remote, version: 2, days: 0...5)
            try await expectEqual(site.verdict("out", at: "10:30"), .admitted)
            try await expectEqual(school.open(of: school.masha).map(\.dueOn), [school.today + 6])
            let mother: Browser = try await school.browser(client, school.mother)
            let page: String = try await mother.get("/access/attendance").body
            expect(page.contains("сегодня уроки дистанционные") && page.contains(">дома</b>") && !page.contains("вход не отмечен"))
            try await expect(school.browser(client, school.gateGuard).get("\(here)/inside").body.contains("<span>дома</span>"))
        }
    }

    @Test("HM-2: a gate is not silent while all classes of its building stay at home")
    func silence() async throws {
        try await school.open()
        try await build()
        let gate: Device = try #require(try await school.openGate())
        let noon: Date = site.at("12:00")
        let then: Date = noon - 7 * 86_400 - 600
        try await site.database.execute("update device set building_id = \(annex), last_seen_at = \(noon - 86_400)")
        try await site.database.execute(
            """
            insert into passage (id, school_id, device_id, person_id, direction, occurred_at, received_at, day, repaired)
            select gen_random_uuid(), \(school.school), \(gate.id), gen_random_uuid(), 'entered', \(then), \(then), \(school.today - 7), false
            from generate_series(1, 20)
            """)
        for (version, days, expected) in [(1, 0...0, 0), (2, 1...1, 1)] as [(Int64, ClosedRange<Int>, Int)] {
            try await stayHome(.suspended, version: version, days: days)
            try await expectEqual(site.database.transaction { try Silence.begin(at: noon, in: $0, outbox: school.outbox) }, expected)
        }
    }
}
