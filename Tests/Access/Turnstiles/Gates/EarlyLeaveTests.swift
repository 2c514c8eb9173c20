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

@Suite("Leaving before lessons end", .database(AccessService.migrations)) struct EarlyLeaveTests {
    private typealias Site = SchoolWithOnlineGate

    private let site = Site()
    private var school: SchoolWithLibrary { site.school }
    private var childPath: String { "/access/children/\(school.masha.text)/early-leave" }
    private var classPath: String { "/access/classes/\(school.schoolClass.text)/early-leave" }
    private var schoolPath: String { "/access/schools/\(school.school.text)/early-leave" }

    private func isHeld(at time: String) async throws -> Bool { try await site.verdict("out", at: time) == .refused(.earlyLeave) }

    /// The rule applies to Masha, whose lessons are from 9:00 to 12:45.
    private func useRule() async throws {
        try await site.equip()
        try await site.setRule(lastGrade: 7)
        try await site.publish([1: (1...4).map { Site.lesson($0) }])
    }

    private func permission(in body: String) throws -> String {
        String(try #require(body.firstMatch(of: /name="permission" value="([^"]+)"/)).1)
    }

    private func storeTeachersPermission(for pupils: [UUID]) async throws {
        try await site.database.execute(
            """
            insert into leave_permission (id, person_id, school_id, class_id, day, from_time, is_by_teacher, given_by, given_at)
            select \(UUID.v7()), pupil, \(school.school), \(school.schoolClass), \(school.today), '10:00', true, \(school.teacher), now()
            from unnest(\(pupils)) as pupil
            """)
    }

    @Test("Who is let go shows at the guard's without the rule, with the time and the giver; a restricted parent's note does not")
    func guardsList() async throws {
        try await school.story { [self] client in
            try await useRule()
            try await site.setRule(lastGrade: nil)
            let nurse: UUID = .v7()
            let named: PersonChanged = PersonChanged(
                personID: nurse, version: 1, name: PersonName(surname: "Зайцева", given: "Вера"), gender: .female, accent: .sea,
                isPupil: false)
            let mother: PersonChanged = PersonChanged(
                personID: school.mother, version: 9, name: PersonName(surname: "Белова", given: "Ольга"), gender: .female, accent: .sea,
                isPupil: false)
            try await site.database.transaction { try Directory.apply([Told(named), Told(mother)], in: $0) }
            let id: UUID = .v7()
            func hear(_ version: Int64, by writer: UUID, leavesAt: String?) async throws -> String {
                let note: AbsenceNoteChanged = AbsenceNoteChanged(
                    noteID: id, version: version, personID: school.masha, schoolID: school.school, classID: school.schoolClass,
                    from: school.today, until: school.today, firstLesson: 3, reason: .doctor, state: .confirmed, at: school.now,
                    leavesAt: leavesAt.map(Site.time), writtenBy: writer, isByStaff: leavesAt != nil)
                try await site.database.transaction { try WhenHoursChange.store([Received(note)], in: $0) }
                return try await school.browser(client, school.gateGuard).get("/access/schools/\(school.school.text)/inside").body
            }
            let desk: String = try await hear(1, by: nurse, leavesAt: "11:20")
            for text in ["Белова Маша", "сегодня с 11:20", "разрешила школа: В.\u{a0}Зайцева"] { expect(desk.contains(text), "\(text)") }
            expect(!desk.contains("врач"))
            try await expect(!isHeld(at: "11:00"))
            try await site.setRule(lastGrade: 7)
            try await expectEqual([isHeld(at: "11:19"), isHeld(at: "11:20")], [true, false])

            try await expect(hear(2, by: school.mother, leavesAt: nil).contains("(11:00)"))
            let restricted: RightsChanged = RightsChanged(
                personID: school.mother, version: 9, roles: [],
                children: [Guardianship(childID: school.masha, topics: Topic.allCases, isPrimary: true, until: nil)],
                pickupRestrictions: [PickupRestriction(childID: school.masha, from: school.today)])
            try await site.database.transaction { try Directory.apply([Told(restricted)], in: $0) }
            try await expect(!hear(3, by: school.mother, leavesAt: nil).contains("id=\"leaving\""))
            try await expect(isHeld(at: "11:20"))
            try await expect(hear(4, by: nurse, leavesAt: "11:20").contains("Кому нельзя отдавать ребёнка"))

            let others: [AbsenceNoteChanged] = school.pupils.filter { $0 != school.masha }.map { pupil in
                AbsenceNoteChanged(
                    noteID: .v7(), version: 1, personID: pupil, schoolID: school.school, classID: school.schoolClass, from: school.today,
                    until: school.today, firstLesson: 3, reason: .other, state: .confirmed, at: school.now, leavesAt: Site.time("11:20"),
                    writtenBy: nurse, isByStaff: true)
            }
            try await site.database.transaction { try WhenHoursChange.store(others.map { Received($0) }, in: $0) }
            let together: String = try await hear(5, by: nurse, leavesAt: "11:20")
            expect(together.contains("4 ученика, 7\u{a0}«Б»") && together.contains("Кому нельзя отдавать ребёнка"))
        }
    }

    @Test("A note lets a pupil who is inside out only if the guard sees him; a staff entry of missed lessons does neither")
    func oneRule() async throws {
        try await school.story { [self] client in
            try await useRule()
            try await site.setInside(true, school.masha)
            let keeper: Browser = try await school.browser(client, school.gateGuard)
            let id: UUID = .v7()
            let kinds: [(last: Int?, isByStaff: Bool, letsOut: Bool)] = [(2, true, false), (2, false, true), (nil, true, true)]
            for (index, kind) in kinds.enumerated() {
                let note: AbsenceNoteChanged = AbsenceNoteChanged(
                    noteID: id, version: Int64(index + 1), personID: school.masha, schoolID: school.school, classID: school.schoolClass,
                    from: school.today, until: school.today, lastLesson: kind.last, reason: .illness, state: .confirmed, at: school.now,
                    writtenBy: kind.isByStaff ? school.teacher : school.mother, isByStaff: kind.isByStaff)
                try await site.database.transaction { try WhenHoursChange.store([Received(note)], in: $0) }
                try await expectEqual(isHeld(at: "10:10"), !kind.letsOut, "\(kind)")
                try await expectEqual(keeper.get(schoolPath).body.contains("Белова Маша"), kind.letsOut, "\(kind)")
            }
            try await expect(!keeper.get(schoolPath).body.contains("уже не в школе"))
            try await site.setInside(false, school.masha)
            try await expect(keeper.get(schoolPath).body.contains("уже не в школе"))
        }
    }

    @Test("Only known lessons of his own hold a pupil, and only in the grades that the school has chosen") func hours() async throws {
        try await school.open()
        try await site.equip()
        try await site.setRule(lastGrade: 7)
        try await expect(!isHeld(at: "10:00"), "nothing is known of the day")
        let own = UUID.v7()
        let other = UUID.v7()
        let lessons = [
            Site.lesson(1), Site.lesson(2), Site.lesson(3, group: own), Site.lesson(4, group: other), Site.lesson(5, isCancelled: true),
            Site.lesson(6, isClub: true),
        ]
        try await site.publish([1: [], 3: lessons, 2: []])
        try await site.publish([2: []])
        // Until she is in a subgroup, the lessons of both hold her.
        try await expectEqual(
            [isHeld(at: "7:59"), isHeld(at: "8:00"), isHeld(at: "12:44"), isHeld(at: "12:45")], [false, true, true, false])
        let groups = [(own, school.masha), (other, school.pupils[1])].map { id, member in
            GroupChanged(
                groupID: id, schoolID: school.school, version: 1, kind: .subgroup, title: "Группа", subject: "Чтение",
                classIDs: [school.schoolClass], members: [GroupMember(personID: member)])
        }
        try await site.database.transaction { try Directory.apply(groups.map { Told($0) }, in: $0) }
        try await expectEqual([isHeld(at: "11:44"), isHeld(at: "11:45")], [true, false])

        try await expectEqual(site.verdict("in", at: "10:00"), .admitted)
        try await expectEqual(site.verdict(nil, at: "10:00"), .admitted, "she comes late")
        try await site.setInside(true, school.masha)
        try await expectEqual(site.verdict(nil, at: "10:00"), .refused(.earlyLeave))
        try await site.blockMashasCard()
        try await expect(isHeld(at: "10:00"), "a blocked card is no way around the rule")
        for lastGrade in [6, nil] {
            try await site.setRule(lastGrade: lastGrade)
            try await expect(!isHeld(at: "10:00"))
        }
        try await site.setRule(lastGrade: 11)
        try await site.publish([4: []])
        try await expect(!isHeld(at: "10:00"), "the day has become a holiday")
    }

    @Test("AF-7: afternoon groups hold their members until a pickup, an absence or the hour from which a parent lets them go alone")
    func afternoon() async throws {
        try await school.open()
        try await useRule()
        let group: UUID = .v7()
        let meeting: LessonSlot = Site.lesson(8, group: group, isClub: true)
        try await site.publish([1: [meeting]], of: group)
        try await expect(!isHeld(at: "16:10"), "she is no member")
        let joined: GroupChanged = GroupChanged(
            groupID: group, schoolID: school.school, version: 1, kind: .club, title: "ГПД", subject: "ГПД", classIDs: [],
            members: [GroupMember(personID: school.masha)])
        try await site.database.transaction { try Directory.apply([Told(joined)], in: $0) }
        try await expectEqual(
            [isHeld(at: "14:59"), isHeld(at: "15:00"), isHeld(at: "16:44"), isHeld(at: "16:45")], [false, true, true, false])

        let id: UUID = .v7()
        for (version, isOut, lastMinute) in [(Int64(1), true, "16:10"), (2, false, "17:00"), (1, false, "17:00")] {
            let pickup: PickupChanged = PickupChanged(
                pickupID: id, version: version, personID: school.masha, schoolID: school.school, lessonID: meeting.lessonID,
                day: school.today, leftAt: site.at("16:10"), changedAt: school.now, ended: version == 2)
            let expected: Range<Date>? = try await site.database.transaction { tx in
                try WhenPickupsChange.store(Received(pickup), in: tx)
                return try Directory.school(school.school, in: tx).flatMap {
                    try ExpectedByLessons(at: $0, site.at("16:00"), in: tx).people[school.school]?[school.masha]?.hours.last
                }
            }
            try await expectEqual(isHeld(at: "16:12"), !isOut)
            expectEqual(expected, site.at("15:45")..<site.at(lastMinute), "the roll call looks for her")
        }

        let alone: PickupPermissionChanged = PickupPermissionChanged(
            permissionID: id, version: 1, personID: school.masha, schoolID: school.school, givenBy: school.mother,
            aloneFrom: Site.time("10:00"), changedAt: school.now)
        try await site.database.transaction { try WhenPickupsChange.store(Received(alone), in: $0) }
        try await expectEqual([isHeld(at: "10:30"), isHeld(at: "16:30")], [true, false], "it does not let her out of lessons")
        let ended: RightsChanged = RightsChanged(
            personID: school.mother, version: 9, roles: [], children: [],
            formerChildren: [FormerGuardianship(childID: school.masha, until: school.today - 1)])
        try await site.database.transaction { try Directory.apply([Told(ended)], in: $0) }
        try await expect(isHeld(at: "16:30"))
        let absence: AttendanceChanged = AttendanceChanged(
            attendanceID: id, version: 1, personID: school.masha, classID: group, lessonID: meeting.lessonID, day: school.today,
            lessonNumber: 15, subject: "ГПД", state: .absent, at: school.now)
        try await site.database.transaction { try WhenHoursChange.store([Received(absence)], now: school.now, in: $0) }
        try await expect(!isHeld(at: "16:30"))
    }

    @Test("JR-17: a parent's note lets the child out for its lessons, until it is withdrawn") func notes() async throws {
        try await school.story { [self] client in
            try await useRule()
            let note = UUID.v7()
            try await site.publishNote(note, version: 1, first: 3, last: 3)
            try await expectEqual(
                [isHeld(at: "10:44"), isHeld(at: "10:45"), isHeld(at: "11:44"), isHeld(at: "11:45")],
                [
                    true, false, false, true,
                ])
            let seen = try await school.browser(client, school.gateGuard).get(schoolPath).body
            #expect(seen.contains("Белова Маша") && seen.contains("на время 3-го урока"))
            try await site.publishNote(note, version: 3, first: 3, last: 3, isWithdrawn: true)
            try await site.publishNote(note, version: 2, first: 2, last: nil)
            try await expect(isHeld(at: "11:00"))
            try await site.publishNote(.v7(), version: 1, first: nil, last: nil)
            try await expectEqual(site.verdict("out", at: "9:10"), .permitted)
        }
    }

    @Test("A trip lets its pupils out at its hours while they go, and the guard sees why") func trips() async throws {
        try await school.story { [self] client in
            try await useRule()
            let id: UUID = .v7()
            let leaves: TimeOfDay = try #require(TimeOfDay("10:00"))
            func hear(_ version: Int64, from: Day, ended: Bool = false) async throws {
                let place = TripPlaceChanged(
                    placeID: id, version: version, tripID: id, schoolID: school.school, personID: school.masha,
                    title: "Планетарий", destination: "", from: from, until: school.today, leavesAt: leaves,
                    returnsAt: leaves.adding(minutes: 90), owed: .zero, cancelsMeals: false, leaderID: id, at: Date(),
                    ended: ended)
                try await site.database.transaction { try TripPlace.store(Received(place), in: $0) }
            }
            try await hear(1, from: school.today)
            var held: [Bool] = []
            for time in ["9:44", "9:45", "11:30", "11:31"] { held.append(try await isHeld(at: time)) }
            expectEqual(held, [true, false, false, true])
            try await hear(3, from: school.today, ended: true)
            try await hear(2, from: school.today)
            try await expect(isHeld(at: "10:00"))
            try await hear(4, from: school.today - 1)
            try await expectEqual(site.verdict("out", at: "9:10"), .permitted)
            try await site.setRule(lastGrade: nil)
            let seen: String = try await school.browser(client, school.gateGuard).get(schoolPath).body
            #expect(seen.contains("Белова Маша") && seen.contains("«Планетарий», с согласия родителей"))
        }
    }

    @Test("The head chooses the grades; the pages name the gates that do not check, and list permissions without the rule too")
    func rule() async throws {
        try await school.story { [self] client in
            try await site.equip()
            try await site.addGate("yard", place: "Двор")
            try await site.addGate("lobby", place: "Только вход", direction: .entered)
            let head = try await school.browser(client, site.head)
            let mother = try await school.browser(client, school.mother)
            let keeper = try await school.browser(client, school.gateGuard)
            let form = ["day": school.today.iso, "from": "11:00"]
            try await expect(!mother.get("/access/attendance").body.contains(childPath))
            try await expect(mother.get(childPath).body.contains("турникеты не задерживают"))
            try await expectEqual(mother.post(childPath, form).status, .seeOther)
            try await expect(keeper.get(schoolPath).body.contains("сегодня с 11:00"))
            try await expectEqual(keeper.post(schoolPath, ["grade": "7"]).status, .notFound)
            try await expectEqual(head.post(schoolPath, ["grade": "12"]).status, .unprocessableContent)

            let saved = try await head.visit(try #require(try await head.post(schoolPath, ["grade": "7"]).location)).body
            #expect(saved.contains("По 7-й класс включительно") && saved.contains(#"value="7" selected"#))
            try await expect(!keeper.visit("/access/early-leave").body.contains(#"name="grade""#))
            try await expect(mother.get("/access/attendance").body.contains(childPath))
            for body in [saved, try await mother.get(childPath).body] {
                #expect(body.contains("выпустят и без разрешения: «Двор».") && !body.contains("Только вход"))
            }
            try await site.database.execute("update device set ended = true where name = 'gate-1'")
            try await expect(mother.get(childPath).body.contains("Ни один турникет школы не проверяет разрешения"))
            _ = try await head.post(schoolPath, ["grade": ""])
            try await expectEqual(site.count("early_leave_rule"), 0)
        }
    }

    @Test("ID-30: a parent gives, changes and withdraws a permission; the pupil and the aunt only read it") func family() async throws {
        try await school.story { [self] client in
            try await useRule()
            let mother = try await school.browser(client, school.mother)
            func form(_ from: String, in days: Int = 0) -> [String: String] { ["day": (school.today + days).iso, "from": from] }
            for wrong in [form("11:00", in: -1), form("11:00", in: 32), form("25:00"), form("")] {
                try await expectEqual(mother.post(childPath, wrong).status, .unprocessableContent)
            }
            _ = try await mother.post(childPath, form("9:00", in: 1))
            try await expect(isHeld(at: "11:00"), "it is for tomorrow")
            _ = try await mother.post(childPath, form("10:00"))
            let replaced = try permission(in: try await mother.get(childPath).body)
            for _ in 1...2 { _ = try await mother.post(childPath, form("11:00")) }
            // PR-1: each new permission is reported once.
            let reports: [String] = try await school.database.weakenings(of: school.masha, by: school.mother)
            expect(reports.count == 3 && reports.last == "earlyLeavePermitted \(school.today.iso) 11:00", "\(reports)")
            try await expect(isHeld(at: "10:59"))
            try await expectEqual(site.verdict("out", at: "11:00"), .permitted)
            try await expect(mother.get("/access/attendance").body.contains("разрешён сегодня с 11:00"))
            let guardsPage = try await school.browser(client, school.gateGuard).get(schoolPath).body
            let linked: String = "<a href=\"/identity/people/\(school.masha.text)\"><b>Белова Маша, 7\u{a0}«Б»</b></a>"
            expect(guardsPage.contains("\(linked): сегодня с 11:00") && !guardsPage.contains("с 9:00"))

            let given = try permission(in: try await mother.get(childPath).body)
            for person in [school.masha, site.aunt, school.otherMother, school.gateGuard] {
                let other = try await school.browser(client, person)
                try await expectEqual(other.post(childPath, form("9:00")).status, .notFound)
                try await expectEqual(other.post("\(childPath)/withdrawal", ["permission": given]).status, .notFound)
                let seen = try await other.get(childPath).body
                expect(seen.contains("сегодня с 11:00") == [school.masha, site.aunt].contains(person) && !seen.contains(#"name="from""#))
            }
            let ofHerSon = "/access/children/\(school.pupils[1].text)/early-leave/withdrawal"
            try await expectEqual(
                school.browser(client, school.otherMother).post(ofHerSon, ["permission": given]).status, .unprocessableContent)
            try await expect(mother.post("\(childPath)/withdrawal", ["permission": replaced]).body.contains("уже отозвали или заменили"))
            try await expect(!isHeld(at: "11:00"))
            try await expectEqual(mother.post("\(childPath)/withdrawal", ["permission": given]).status, .seeOther)
            try await expect(isHeld(at: "11:00"))
            try await expectEqual(site.count("leave_permission where withdrawn_by is not null"), 3)
        }
    }

    @Test("SC-01: a class teacher's stored permission holds until it is withdrawn; a pupil who moves takes none along") func teacher()
        async throws
    {
        try await school.story { [self] client in
            try await useRule()
            let teacher = try await school.browser(client, school.teacher)
            let mother = try await school.browser(client, school.mother)
            try await expect(teacher.visit("/access/early-leave").body.contains("/journal/classes/\(school.schoolClass.text)/release"))
            try await expectEqual(teacher.post(childPath, ["day": school.today.iso, "from": "9:00"]).status, .notFound)
            try await expect(isHeld(at: "10:00"))
            try await storeTeachersPermission(for: school.pupils)
            let page = try await teacher.get(classPath).body
            #expect(page.contains("5 учеников, 7\u{a0}«Б»") && !page.contains("с 9:00"))
            try await expect(!isHeld(at: "10:00"))
            let named = PersonChanged(
                personID: school.mother, version: 1, name: PersonName(surname: "Белова", given: "Ольга", patronymic: nil), gender: .female,
                accent: .sea, rosterNumber: nil, schoolID: nil, classID: nil, isPupil: false, ended: false)
            try await site.database.transaction { try Directory.apply([Told(named)], in: $0) }
            let excursion = try permission(in: page)
            _ = try await mother.post("\(childPath)/withdrawal", ["permission": excursion])
            try await expect(isHeld(at: "10:00"))
            try await expect(teacher.get(classPath).body.contains("4 ученика, 7\u{a0}«Б»"))
            let overruled = "Белова Маша: разрешение уйти сегодня с 10:00 отозвано (О.\u{a0}Белова)"
            try await expect(teacher.get(classPath).body.contains(overruled))
            _ = try await teacher.post("\(classPath)/withdrawal", ["permission": excursion])
            try await expectEqual(teacher.get(classPath).body.ranges(of: "разрешение уйти").count, 1, "her own withdrawal is no news")
            try await expect(mother.get(childPath).body.contains(overruled))
            try await expectEqual(site.count("leave_permission where withdrawn_at is null"), 0)

            try await storeTeachersPermission(for: [school.masha])
            _ = try await mother.post(childPath, ["day": school.today.iso, "from": "11:00"])
            try await expect(!isHeld(at: "10:00"), "the earlier of the two counts")
            try await expect(!mother.get(childPath).body.contains(overruled), "the teacher has given another")
            let next = ClassChanged(classID: .v7(), schoolID: school.school, version: 1, grade: 7, letter: "А", ended: false)
            let moved = PupilChanged(
                personID: school.masha, version: 2, schoolID: school.school, classID: next.classID, accountNumber: "0270000000",
                pupilCode: "I44F2EUE0", rosterNumber: nil, ended: false)
            try await site.database.transaction { tx in
                try Directory.apply([Told(next)], in: tx)
                try Directory.apply([Told(moved)], in: tx)
            }
            try await site.publish([1: (1...4).map { Site.lesson($0) }], of: next.classID)
            try await expect(isHeld(at: "11:00"))
            try await expect(mother.get(childPath).body.contains("Разрешений на ранний уход нет"))

            try await site.publishNote(.v7(), version: 1, first: nil, last: nil)
            let sweeper = SweepEarlyLeave(try await AccessService.parts(database: site.database))
            try await expectEqual(sweeper.round(at: school.now + 8 * 86_400), 0)
            try await expectEqual(sweeper.round(at: school.now + 90 * 86_400), 3, "two days of classes and the note")
            _ = try await sweeper.round(at: school.now + 91 * 86_400)
            try await expectEqual(site.count("leave_permission"), 0)
        }
    }
}
