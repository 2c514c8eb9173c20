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

@testable import Journal
@testable import JournalCore

@Suite("The extended-day group", .serialized, .database(JournalService.migrations)) struct ExtendedDayTests {
    private struct Sheet: Decodable {
        let totals: [String]
    }

    private let group: CareGroup = CareGroup()
    private let granny: [String: String] = ["name": "Нина Петровна", "relation": "бабушка", "phone": "8 (916) 123-45-67"]
    private var school: School { group.school }

    private func totals(_ teacher: Browser) async throws -> [String] {
        let body: String = try await teacher.get(group.sheet + ".json").body
        return try JSONDecoder().decode(Sheet.self, from: Data(body.utf8)).totals.suffix(3)
    }

    @Test("AF-5, AF-7, AF-8, AF-9: an afternoon of 25 children, from the notes to the month's sheet")
    func example() async throws {
        try await group.open()
        try await group.at("13:10") { teacher, client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            for ill in group.others.prefix(2) {
                _ = try await mother.post("/journal/children/\(ill.text)/absence", ["reason": "illness", "from": School.today.iso])
            }
            _ = try await mother.post(group.pickup(school.masha) + "/collectors", granny)
            _ = try await mother.post(group.pickup(school.egor) + "/alone", ["from": "17.00"])
            try await expect(mother.get(school.diary).body.contains(group.pickup(school.masha)))
            try await expect(teacher.get("/journal/gradebook").body.contains(group.meeting))
            try await expectEqual(group.list(teacher).counts, ["expected": 23, "here": 0, "gone": 0, "away": 2])
            try await expect(teacher.get(group.page).body.contains("Записать: в группе 23, нет по записке 2"))
            let away: [String] = group.others.prefix(2).map(\.text)
            let came: [String] = group.children.map(\.text).filter { !away.contains($0) }
            _ = try await teacher.postJSON(group.meeting, #"{"key": "roll", "came": \#(came), "away": \#(away)}"#)
            try await expectEqual(group.list(teacher).counts, ["expected": 0, "here": 23, "gone": 0, "away": 2])
            try await expectEqual(school.outgoing(AttendanceChanged.self).map(\.state), [.excused, .excused])
        }
        try await group.pass(school.egor, .left, at: "15:10")
        try await expectEqual(school.outgoing(ExitAlarmChanged.self).map(\.teacherIDs), [[group.carer]])
        try await group.at("16:50") { teacher, _ in
            let list: CareGroup.List = try await group.list(teacher)
            expect(list.alarms.map(\.standing) == ["выход из школы в 15:10"] && list.uncollected.isEmpty)
            let key: CareGroup.List.Key = try #require(list[school.masha]?.ways.first { $0.title == "бабушка" })
            // The press has waited for the network, and its first answer is lost.
            let press: [String: String] = ["collector": key.value, "press": UUID.v7().text, "time": "16:42"]
            for _ in 1...2 { try await expectEqual(group.press(teacher, school.masha, press), .seeOther) }
            let told: [PickupChanged] = try await school.outgoing(PickupChanged.self)
            expect(told.map(\.collector) == ["Нина Петровна (бабушка)"] && told.map(\.leftAt) == [CareGroup.moment("16:42")])
        }
        try await group.pass(school.masha, .left, at: "16:51")
        try await group.pass(school.egor, .entered, at: "16:55")
        try await group.pass(school.egor, .left, at: "17:05")
        try await expectEqual(school.outgoing(ExitAlarmChanged.self).map(\.ended), [false, true])
        try await group.at("18:00") { teacher, client in
            let list: CareGroup.List = try await group.list(teacher)
            expect(list.uncollected.count == 21 && list[school.egor]?.state == "gone" && list.alarms.isEmpty)
            try await expectEqual(totals(teacher), ["23", "2", "2"])
            let keypad: String = "/journal/groups/\(group.id.text)/lessons/\(School.today)/15/keypad"
            _ = try await teacher.post(keypad, ["key": "н", "pupil": group.others[5].text])
            try await expectEqual(totals(teacher), ["22", "3", "2"], "the journal owns attendance")
            try await expectEqual(group.list(teacher)[group.others[5]]?.state, "away")
            let printed: [String] = try await PrintedText.pages(of: teacher.bytes(group.sheet + ".pdf"))
            #expect(printed.joined().contains("«А»") && !printed.joined().contains(/0\s+0\s+0\s+0/))
            expect(printed.count == 1 && printed.joined().contains("Белова Маша") && printed.joined().contains("Чужих"))
            let book: [String] = try await PrintedText.pages(of: teacher.bytes("/journal/groups/\(group.id.text)/journal.pdf"))
            #expect(book.joined().contains("1А") && book.joined().contains("2А"), "a mixed group's journal names the classes")
            try await expect(group.fallIll(on: School.today + 6, client).contains("Продлёнка"))
            let head: Browser = try await school.reader(school.director, client)
            let another: [String: String] = ["kind": "extendedDay", "title": "ГПД 2"]
            try await expectEqual(head.post("/journal/schools/\(school.school.text)/groups", another).status, .seeOther)
        }
    }

    @Test("AF-7: somebody who is not on the list needs a reason, an undo restores the day, and a late fact needs its time")
    func mistakes() async throws {
        try await group.open(hours: "чт 13:00-18:00, пт 8:00-10:00, пт 14:00-18:00")
        try await group.at("9:00") { teacher, _ in
            let token: String = UUID.v7().text
            let masha: UUID = school.masha
            let refused: Browser.Seen = try await teacher.post(group.meeting, ["pupil": masha.text, "name": "Соседка"])
            expect(refused.status == .unprocessableContent && refused.body.contains("value=\"Соседка\""))
            for form in [["key": "alone"], ["collector": school.otherMother.text], ["collector": school.mother.text, "time": "9:30"]] {
                try await expectEqual(group.press(teacher, masha, form), .unprocessableContent)
            }
            try await expectEqual(group.press(teacher, .v7(), ["key": "here"]), .notFound)
            try await group.press(teacher, masha, ["key": "absent"])
            let unlisted: [String: String] = ["name": "Соседка", "reason": "Мама позвонила", "press": token]
            try await group.press(teacher, masha, unlisted)
            try await expectEqual(group.press(teacher, masha, ["collector": school.mother.text]), .conflict)
            try await expectEqual(totals(teacher), ["1", "", ""], "nobody else has been seen")
            for form in [["key": "undo", "undone": token], unlisted, ["key": "undo", "undone": token]] {
                try await expectEqual(group.press(teacher, masha, form), .seeOther)
            }
            try await expectEqual(school.outgoing(PickupChanged.self).map(\.ended), [false, true])
            try await expectEqual(totals(teacher), ["", "1", ""])

            try await group.press(teacher, masha, ["collector": school.mother.text])
            try await group.press(teacher, masha, ["key": "here"])
            try await group.press(teacher, masha, ["key": "lessons"])
            try await expectEqual(school.outgoing(PickupChanged.self).map(\.hasReturned), [false, false, false, true])
            try await expectEqual(group.list(teacher)[masha]?.standing, "9:00, на уроки")
            let late: [String: String] = ["pupil": masha.text, "collector": group.father.text]
            let timed: [String: String] = late.merging(["time": "17:30"]) { $1 }
            try await expectEqual(teacher.post("\(group.page)/\(School.today - 1)/15", late).status, .unprocessableContent)
            try await expectEqual(teacher.post("\(group.page)/\(School.today - 1)/15", timed).status, .seeOther)
            try await expectEqual(teacher.post("\(group.page)/\(School.today + 6)/15", timed).status, .conflict)
            for day in ["1900-01-01", "2199-12-31"] {
                for path in ["\(group.page)?day=", "\(group.sheet)?month="] { try await expectEqual(teacher.get(path + day).status, .ok) }
            }
        }
        try await group.at("14:00") { teacher, _ in try await expectEqual(group.list(teacher).counts["expected"], 25) }
    }

    @Test("AF-2: the teacher is not reminded of a day on which the group had nobody") func emptyDays() async throws {
        try await group.open()
        try await school.database.transaction { tx in
            _ = try tx.execute("update study_group_member set from_on = \(School.today - 1) where group_id = \(group.id)")
        }
        try await group.at("15:00") { teacher, _ in
            let first: String = try await teacher.get("/journal/gradebook").body
            expectEqual([1, 2].map { first.contains("\(group.page)/\(School.today - $0)/15") }, [true, false])
            #expect(first.contains("день ГПД без записи"))
        }
        let planned: Day? = try await school.database.read { tx in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, in: tx)
            return try PlanYear(
                of: [group.id], timetable, with: School.today, subject: "Продлёнка", withUnplanned: true, today: School.today, in: tx
            ).lessons(of: PlanYear.Book(classID: group.id, groupID: nil, subject: "Продлёнка")).first?.day
        }
        expectEqual(planned, School.today - 1)
    }

    @Test("AF-6: a parent who loses his rights leaves the list with all that he allowed, until that order is cancelled")
    func rights() async throws {
        try await group.open()
        try await group.at("15:00") { teacher, client in
            let father: Browser = try await school.reader(group.father, client, kids: [school.masha])
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let page: String = group.pickup(school.masha)
            let refused: Browser.Seen = try await father.post(page + "/collectors", granny.merging(["phone": "12"]) { $1 })
            expect(refused.status == .unprocessableContent && refused.body.contains("value=\"Нина Петровна\""))
            for _ in 1...2 { _ = try await father.post(page + "/collectors", granny) }
            _ = try await father.post(page + "/alone", ["from": "14:00"])
            let told: [PickupPermissionChanged] = try await school.outgoing(PickupPermissionChanged.self)
            expectEqual(told.map(\.changedBy), [group.father, group.father])
            let named: String = try #require(told.first).permissionID.text

            try await school.setRights(of: group.father, lastDay: -1, version: 2)
            try await expectEqual(group.list(teacher)[school.masha]?.ways.map(\.title), ["Ким Ольга"])
            try await expect(!mother.get(page).body.contains("Нина Петровна"))
            for form in [["collector": named], ["collector": group.father.text], ["key": "alone"]] {
                try await expectEqual(group.press(teacher, school.masha, form), .unprocessableContent)
            }
            let stale: Browser.Seen = try await teacher.post(group.meeting, ["pupil": school.masha.text, "collector": named])
            #expect(stale.body.contains("больше нельзя забирать") && stale.body.contains("data-collector=\"Ким Ольга\""))
            let heading: String = "<h2><a href=\"/identity/people/\(school.masha.text)\">Белова Маша</a>, 7"
            #expect(stale.body.contains("</b> ждём") && stale.body.contains(heading))
            try await expect(teacher.get("\(group.page)?day=\(School.today - 1)").body.contains("</b> без записи"))
            try await school.setRights(of: group.father, lastDay: nil, version: 3)
            _ = try await mother.post(group.pickup(school.egor) + "/withdrawal", ["permission": named])
            try await expectEqual(group.list(teacher)[school.masha]?.ways.count, 4)
            _ = try await mother.post(page + "/withdrawal", ["permission": named])
            try await expectEqual(group.list(teacher)[school.masha]?.ways.count, 3)
        }
    }

    @Test("AF-6, AF-8: no stranger sees a child or a telephone, and a substitute has only his day", arguments: Seeds.of(0..<8))
    func strangers(seed: Int) async throws {
        try await group.open()
        try await group.at("18:05") { _, client in
            var dice: SeededGenerator = SeededGenerator(seed: seed)
            let aunt: UUID = dice.uuid()
            let foreigner: UUID = dice.uuid()
            let invited: Guardianship = Guardianship(childID: school.masha, topics: Topic.allCases, isPrimary: false, until: nil)
            let roles: [Role] = Role.ofSchools.filter { ![.director, .deputyHead].contains($0) }
            let staff: [RightsChanged] = dice.some(of: roles, percent: 30).map {
                RightsChanged(personID: .v7(), version: 1, roles: [RoleHeld(schoolID: school.school, role: $0)], children: [])
            }
            let rights: [RightsChanged] = [
                RightsChanged(personID: aunt, version: 1, roles: [], children: [invited]),
                RightsChanged(personID: foreigner, version: 1, roles: [RoleHeld(schoolID: .v7(), role: .director)], children: []),
            ]
            try await school.database.transaction { try Directory.apply((staff + rights).map { Told($0) }, in: $0) }
            let family: String = group.pickup(school.masha)
            let giver: UUID = dice.chance(50) ? group.father : school.mother
            _ = try await school.reader(giver, client).post(family + "/collectors", granny)
            let hasLostRights: Bool = dice.chance(50)
            if hasLostRights { try await school.setRights(of: group.father, lastDay: -1, version: 2) }
            let covered: Day = School.today - seed % 2
            try await group.fallIll(on: covered, substitute: school.biologist, client)
            try await group.pass(school.egor, .left, at: "15:10")
            try await expectEqual(
                school.outgoing(ExitAlarmChanged.self).first?.teacherIDs, [seed % 2 == 0 ? school.biologist : group.carer])

            let own: [UUID] = [group.carer, school.director]
            let parents: [UUID] = hasLostRights ? [school.mother] : [school.mother, group.father]
            var allowed: [String: [UUID]] = [family: parents, group.sheet: own, group.sheet + ".xlsx": own]
            for day in [School.today, School.today - 1] {
                for path in ["\(group.page)/\(day)/15", "\(group.page).json?day=\(day)"] {
                    allowed[path] = own + (day == covered ? [school.biologist] : [])
                }
            }
            let people: [UUID] = [school.mother, group.father, school.masha, school.biologist, school.classTeacher, school.otherMother]
            for person in own + people + (staff + rights).map(\.personID) {
                let reader: Browser = try await school.reader(person, client, isPupil: person == school.masha)
                for (path, readers) in allowed {
                    let seen: Browser.Seen = try await reader.get(path)
                    let isReader: Bool = readers.contains(person)
                    let hasPhone: Bool = isReader && parents.contains(giver) && (path == family || path.contains(School.today.iso))
                    expect((seen.status == .ok) == isReader && seen.body.contains("123-45-67") == hasPhone, "\(path)")
                    expect(isReader || !seen.body.contains("Белова") && !seen.body.contains("Нина"), "\(path)")
                }
                let status: HTTPResponse.Status = try await group.press(reader, school.masha, ["key": "here"])
                expectEqual(status == .seeOther, allowed[group.meeting]?.contains(person))
            }
            let leaks: SQL = "select count(*) from outbox where convert_from(body, 'UTF8') like '%9161234567%'"
            try await expectEqual(school.database.rows(leaks, as: Int.self), [0])
        }
    }

    @Test("AF-6, AF-8: a walk's alarms end one by one; a substitute has the telephones for his day, and the keys for a week")
    func walkWithSubstitute() async throws {
        try await group.open()
        try await group.at("13:00") { _, client in
            _ = try await school.reader(school.mother, client).post(group.pickup(school.masha) + "/collectors", granny)
            try await group.fallIll(on: School.today, substitute: school.biologist, client)
        }
        for child in group.children.prefix(3) { try await group.pass(child, .left, at: "14:00") }
        for child in group.children.prefix(2) { try await group.pass(child, .entered, at: "15:00") }
        try await expectEqual(school.database.rows("select person_id from exit_alarm where not ended", as: UUID.self), [group.others[0]])
        for days in [0, 1, 8] {
            try await school.serve(at: CareGroup.moment("16:00") + Double(days) * 86_400) { client in
                let substitute: Browser = try await school.reader(school.biologist, client)
                let page: String = try await substitute.get(group.meeting, accept: "application/json").body
                expect(page.contains("123-45-67") == (days == 0) && page.contains("Нина Петровна") == (days < 8))
                try await expectEqual(substitute.get(group.page).status, days == 0 ? .ok : .notFound)
                try await expectEqual(group.press(substitute, group.others[days], ["key": "absent"]), days < 8 ? .seeOther : .conflict)
            }
        }
    }

    @Test("AF-8, ID-11: the door falls back to the telephone that the school holds, on today's list only")
    func listedPhone() async throws {
        try await group.open()
        let merged = ListedPhoneChanged(accountID: .v7(), version: 9, personID: school.mother, phone: "+79160000003")
        let own: [ListedPhoneChanged] = [(2, "+79160000002"), (1, "+79160000001")].map {
            ListedPhoneChanged(accountID: school.mother, version: $0, personID: school.mother, phone: $1)
        }
        for event in own + [merged] { try await school.database.transaction { try ListedPhones.remember([Received(event)], in: $0) } }
        try await group.at("13:10") { teacher, client in
            let page: String = try await teacher.get(group.page).body
            expect(page.contains("tel:+79160000002") && !page.contains("000-00-01") && !page.contains("000-00-03"))
            try await expect(!teacher.get(group.page + "?day=\((School.today - 1).iso)").body.contains("000-00-02"))
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            _ = try await mother.post(group.pickup(school.masha) + "/phone", ["own-phone": "+79167777777"])
            try await expect(teacher.get(group.page).body.contains("tel:+79167777777"))
        }
    }

    @Test("AF-8: without the gates' data a child is neither recorded as present nor forgotten at closing time") func gateGap() async throws
    {
        let (masha, egor): (UUID, UUID) = (group.school.masha, group.school.egor)
        try await group.open()
        try await group.pass(egor, .entered, at: "8:00")
        for (until, isMissing) in [("8:05", true), ("18:04", false)] {
            let confirmed: PassagesConfirmed = PassagesConfirmed(
                schoolID: group.school.school, checkedAt: CareGroup.moment(until), day: School.today, passageCount: 1,
                buildings: [.init(buildingID: group.school.school, completeUntil: CareGroup.moment(until))])
            try await group.school.database.transaction { try GateCoverage.remember(confirmed, .moscow, in: $0) }
            try await group.at("18:05") { teacher, _ in
                try await expectEqual(group.list(teacher).uncollected.contains { $0.id == masha }, isMissing)
                let page: String = try await teacher.get(group.page).body
                expectEqual(page.contains("<b>Нет данных турникетов с 8:05."), isMissing)
                expectEqual([egor, masha].map { page.contains("name=\"came\" value=\"\($0.text)") }, [true, false])
            }
        }
    }
}
