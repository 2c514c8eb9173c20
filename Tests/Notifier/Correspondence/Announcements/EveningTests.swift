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

@testable import Notifier

@Suite("Parents' evenings", .database(NotifierService.migrations)) struct EveningTests {
    private typealias Fields = [(String, String)]

    /// Announces an evening in a week, and returns its address.
    private func announce(by browser: Browser, _ school: TalkingSchool, _ more: Fields = []) async throws -> String {
        let sent = try await browser.post("/notifier/evenings", [("day", (school.today + 7).iso)] + more)
        try #require(sent.status == .seeOther)
        return String(sent.location.prefix { $0 != "?" })
    }

    private func with(_ teacher: TalkingSchool.Person, about child: UUID) -> (String, String) {
        ("with", MeetingPair(child: child, teacher: teacher.id).key)
    }

    /// One field of each of a family's meetings that are `held` or `booked`.
    private func values(_ field: String, _ list: String, _ browser: Browser, _ page: String) async throws -> [String] {
        let booking: [String: Any]? = try await browser.json(page)["booking"] as? [String: Any]
        return (booking?[list] as? [[String: Any]] ?? []).compactMap { $0[field] as? String }
    }

    private func shownRound(_ browser: Browser, _ page: String) async throws -> Fields {
        try await values("id", "held", browser, page).map { ("meeting", $0) }
    }

    private func subjects(_ school: TalkingSchool, to person: TalkingSchool.Person) async throws -> [String] {
        try await school.database.read { tx in
            try Mailbox(owner: person.id).messages(sent: false, order: .date, limit: 10, in: tx).map(\.subject)
        }
    }

    private func family(_ school: TalkingSchool, _ id: UUID, of children: [UUID], isLegal: Bool = true) async throws {
        let rights = RightsChanged(
            personID: id, version: 2, roles: [],
            children: children.map {
                Guardianship(childID: $0, topics: Topic.allCases, isPrimary: false, until: nil, isLegal: isLegal)
            })
        try await school.database.transaction { _ = try Directory.apply([Told(rights)], in: $0) }
    }

    @Test("PO-5, PO-6: a mother of two gets one round over two classes' evenings, shares it, moves it and loses a slot")
    func motherOfTwo() async throws {
        let school = TalkingSchool(seed: 6401)
        try await school.story { browsers in
            let children: [UUID] = [school.pupil(0).id, school.pupil(1).id]
            try await family(school, school.mother(0).id, of: children)
            try await family(school, school.mother(2).id, of: children, isLegal: false)
            let leader: TalkingSchool.Person = school.person(.classTeacher)
            let algebra: [TalkingSchool.Person] = school.people.filter { $0.name.given == "Учитель" }
            let mother: Browser = try await browsers.of(school.mother(0))
            let father: Browser = try await browsers.of(school.mother(1))
            let organiser: Browser = try await browsers.of(leader)
            let teacher: Browser = try await browsers.of(algebra[0])
            let page: String = try await announce(by: organiser, school)
            let second: String = try await announce(
                by: browsers.of(school.person(.director)), school, [("class", school.classes[1].id.text)])

            let log = StatementLog()
            _ = try await mother.get("/notifier/unread")
            let opened: String = try await log.noting { try await mother.get(page).body }
            #expect(log.statements.count <= 15)
            #expect(opened.contains(algebra[1].name.full) && !opened.contains("Тренер"))
            let wanted: Fields = [
                with(leader, about: children[0]), with(algebra[0], about: children[0]),
                with(algebra[1], about: children[1]),
            ]
            // An adult who was only let in reads; a pupil and another school's family do not even that.
            let aunt: Browser = try await browsers.of(school.mother(2))
            try await expectEqual(aunt.get(page).status, .ok)
            for person in [school.mother(2), school.pupil(0), school.mother(3)] {
                try await expectEqual(browsers.of(person).post("\(page)/proposal", wanted).status, .notFound)
            }
            try await expectEqual(mother.post("\(page)/proposal").status, .unprocessableContent)

            try await mother.post("\(page)/proposal", wanted)
            let late: Fields = try await shownRound(mother, page)
            try await school.database.execute("update evening_meeting set held_until = now() - interval '1 second'")
            try await expectEqual(mother.post("\(page)/confirmation", late).status, .unprocessableContent)
            try await mother.post("\(page)/proposal", wanted)
            let round: Fields = try await shownRound(mother, page)
            for _ in 1...2 { try await expectEqual(mother.post("\(page)/confirmation", round).status, .seeOther) }
            try await expectEqual(values("time", "booked", mother, page), ["18:00", "18:20", "18:40"])

            // The other parent of the second child sees that child's meeting, and cannot move it onto the sibling's.
            try await expectEqual(values("time", "booked", father, second), ["18:40"])
            let clash = try await father.post("\(second)/move", [wanted[2], ("time", "18:30")])
            expectEqual(clash.status, .unprocessableContent)
            try await father.post("\(second)/move", [wanted[2], ("time", "19:00")])
            let changes: String = try await mother.get(FamilyChanges.address).body
            #expect(changes.contains("перенесена с 18:40 на 19:00 (\(algebra[1].name.surname)") && !changes.contains("назначена"))
            try await expectEqual(father.get(FamilyChanges.address).body.ranges(of: "назначена встреча").count, 1)
            try await expect(teacher.get("\(page)/list").body.contains(school.pupil(0).name.listed))
            try await expectEqual(mother.get("\(page)/list").status, .notFound)
            try await expectEqual(organiser.json("\(page)/families")["booked"] as? Int, 1)
            try await expect(organiser.post("\(page)/reminder").location.hasSuffix("reminded=2"))
            try await expectEqual((organiser.json("\(page)/families")["unreached"] as? String)?.split(separator: ";").count, 2)

            try await teacher.post("\(page)/offer", [("room", "21"), ("slot", "19:40")])
            try await expectEqual(values("time", "booked", mother, page), ["18:00", "19:00"])
            try await expectEqual(subjects(school, to: school.mother(0)), ["Ваша встреча с учителем отменена"])
            try await expect(subjects(school, to: school.mother(2)).isEmpty)
            try await organiser.post("\(page)/end")
            try await expect(mother.get(page).body.contains("Все встречи этого вечера отменены"))
            try await expectEqual(mother.json(page)["remaining"] as? String, second)
            try await expectEqual(values("time", "booked", mother, second), ["19:00"])
        }
    }

    @Test("PO-5: an absence, a lesson, a trip and the organiser close a teacher's slots until they are undone; a past evening stays")
    func obstacles() async throws {
        let school: TalkingSchool = TalkingSchool(seed: 6405)
        try await school.story { browsers in
            let leader: TalkingSchool.Person = school.person(.classTeacher)
            let teacher: Browser = try await browsers.of(leader)
            let head: Browser = try await browsers.of(school.person(.director))
            let mother: Browser = try await browsers.of(school.mother(0))
            let page: String = try await announce(by: head, school, [("ends", "18:30")])
            let wish: Fields = [with(leader, about: school.pupil(0).id)]
            let day: Day = school.today + 7
            let job: SettleEvenings = try await SettleEvenings(school.parts())
            func hear(_ version: Int64, minutes: Range<Double>?, isAbsence: Bool = true) async throws {
                let start: Date = SchoolZone.moscow.start(of: day)
                let times: [BusyTime] = [minutes].compactMap(\.self).map { minutes in
                    let ends: Date = start + minutes.upperBound * 60
                    return BusyTime(teacherID: leader.id, startsAt: start + minutes.lowerBound * 60, endsAt: ends, isAbsence: isAbsence)
                }
                let heard: Received<BusyTimesChanged> = Received(.init(schoolID: school.schools[0], version: version, times: times))
                try await school.database.transaction { try WhenTeachersAreBusy(messages: job.messages).follow(heard, at: Date(), in: $0) }
            }
            func state() async throws -> String {
                let times: [String] = try await values("time", "booked", mother, page)
                return try await "\(times.joined()), told \(subjects(school, to: school.mother(0)).count)"
            }
            try await hear(1, minutes: 0..<1440)
            try await expectEqual(mother.post("\(page)/proposal", wish).status, .unprocessableContent)
            try await hear(3, minutes: 1040..<1085, isAbsence: false)
            try await hear(2, minutes: 0..<1440)
            try await mother.post("\(page)/proposal", wish)
            try await mother.post("\(page)/confirmation", shownRound(mother, page))
            try await expectEqual(state(), "18:10, told 0")
            try await hear(4, minutes: 1055..<1100, isAbsence: false)
            try await expectEqual(state(), ", told 1")
            try await expect(mother.get(page).body.contains("value=\"18:20\""))
            try await mother.post("\(page)/move", wish + [("time", "18:20")])
            try await expectEqual(state(), "18:20, told 1")

            // Saving her room during an absence loses no booking, and she can say that she comes.
            try await hear(5, minutes: 0..<1440)
            try await expect(head.get("\(page)/families").body.contains("отмечено отсутствие"))
            try await expect(!mother.get(page).body.contains("отмечено отсутствие"))
            try await teacher.post("\(page)/offer", [("slot", "18:20"), ("room", "21")])
            try await expectEqual(state(), ", told 2")
            try await teacher.post("\(page)/offer", [("slot", "18:20"), ("comes", "yes")])
            try await expectEqual(state(), "18:20, told 3")

            let back: Fields = [("teacher", leader.id.text)]
            let off: Fields = back + [("removed", "yes")]
            for _ in 1...2 { try await head.post("\(page)/teachers", off) }
            try await expectEqual(teacher.post("\(page)/teachers", back).status, .notFound)
            try await expectEqual(head.post("\(page)/teachers", [("teacher", school.mother(3).id.text)]).status, .notFound)
            try await teacher.post("\(page)/offer", [("slot", "18:20"), ("comes", "yes")])
            try await expectEqual(state(), ", told 4")
            try await expectEqual(subjects(school, to: leader), ["Запись родителей к вам закрыта"])
            try await head.post("\(page)/teachers", back)
            try await expectEqual(state(), "18:20, told 5")

            let made: String = try await teacher.post("/notifier/trips", TripClass.form(["from": day.iso, "returns": "19:00"])).location
            try await job.round(at: Date())
            try await expectEqual(state(), ", told 6")
            try await teacher.post("/notifier/announcements/\(made.prefix { $0 != "?" }.suffix(36))/end")
            try await hear(6, minutes: nil)
            try await expectEqual(state(), "18:20, told 7")

            try await school.database.execute("update evening set starts_at = now() - interval '2h', ends_at = now() - interval '1h'")
            for path in ["\(page)/teachers", "\(page)/end", "/notifier/announcements/\(page.suffix(36))/end"] {
                try await expectEqual(head.post(path, off).status, .conflict)
            }
            try await expectEqual(mother.post("\(page)/release", wish).status, .unprocessableContent)
            try await expect(teacher.post("\(page)/offer", [("slot", "18:20")]).body.contains("Запись закончилась"))
        }
    }

    @Test("PO-5: booked and waiting families hear of a removal and its undoing, and only the last news is mailed and shown on home")
    func lastNews() async throws {
        let school: TalkingSchool = TalkingSchool(seed: 6406)
        try await school.story { browsers in
            let leader: TalkingSchool.Person = school.person(.classTeacher)
            let head: Browser = try await browsers.of(school.person(.director))
            let page: String = try await announce(by: head, school, [("ends", "18:10")])
            let parents: [TalkingSchool.Person] = school.people.filter { $0.name.given == "Мама" }
            let booked: Browser = try await browsers.of(parents[0])
            try await booked.post("\(page)/proposal", [with(leader, about: parents[0].children[0].id)])
            try await booked.post("\(page)/confirmation", shownRound(booked, page))
            try await browsers.of(parents[1]).post("\(page)/waiting", [with(leader, about: parents[1].children[0].id)])
            try await school.database.execute(
                """
                insert into contact (person_id, email, email_confirmed, language, version)
                select id, id || '@example.org', true, 'ru', 1 from unnest(\([parents[0].id, parents[1].id])::uuid[]) as id
                """)
            func unsent() async throws -> [String] {
                try await school.database.rows(
                    "select split_part(subject, ': ', 2) from letter where state = 'waiting' order by 1", as: String.self)
            }
            try await school.database.execute("update question set led_by = \(leader.id)")
            let missed: String = "Учителя не будет на встречах с родителями"
            let restored: String = "Ваша встреча с учителем снова в силе"
            try await head.post("\(page)/teachers", [("teacher", leader.id.text), ("removed", "yes")])
            try await SettleEvenings(school.parts()).round(at: Date())
            try await expectEqual(subjects(school, to: parents[1]), [missed])
            try await expectEqual(unsent(), ["Ваша запись к учителю приостановлена", missed])
            try await head.post("\(page)/teachers", [("teacher", leader.id.text)])
            try await expectEqual(unsent(), [restored, "Вы снова в листе ожидания"])
            let home: String = try await booked.get("/notifier/home").body
            #expect(home.contains(restored) && !home.contains("приостановлена"))
            try await expectEqual(
                school.database.rows("select distinct written_by from message", as: UUID.self), [school.person(.director).id])
            try await school.database.execute("update question set led_by = null")
            try await browsers.of(leader).post("\(page)/offer", [("away", "yes")])
            try await expectEqual(unsent(), ["Ваша встреча с учителем отменена", missed])
            try await head.post("\(page)/end")
            try await expect(!unsent().contains(missed))
        }
    }

    @Test("PO-5: a teacher of two classes has one room, one set of breaks and one list; a class is invited once")
    func sameHours() async throws {
        let school = TalkingSchool(seed: 6403)
        try await school.story { browsers in
            var leader: TalkingSchool.Person = school.person(.classTeacher)
            leader.roles.append(RoleHeld(schoolID: school.schools[0], role: .classTeacher, classID: school.classes[1].id))
            let rights = RightsChanged(personID: leader.id, version: 2, roles: leader.roles, children: [])
            try await school.database.transaction { _ = try Directory.apply([Told(rights)], in: $0) }
            let teacher: Browser = try await browsers.of(leader)
            let head: Browser = try await browsers.of(school.person(.director))
            let mother: Browser = try await browsers.of(school.mother(1))
            let first: String = try await announce(by: head, school, [("class", school.classes[0].id.text)])
            let twice = try await head.post("/notifier/evenings", [("day", (school.today + 7).iso)])
            expect(twice.status == .unprocessableContent && twice.body.contains("уже объявлены"))

            let hours: Fields = [("room", "каб. 21"), ("slot", "19:00"), ("slot", "19:10")]
            try await teacher.post("\(first)/offer", hours)
            let second: String = try await announce(
                by: head, school, [("class", school.classes[1].id.text), ("slot", "15")])
            try await mother.post("\(second)/proposal", [with(leader, about: school.pupil(1).id)])
            try await mother.post("\(second)/confirmation", shownRound(mother, second))
            try await expectEqual(values("time", "booked", mother, second), ["19:00"])
            let seen: String = try await mother.get(second).body
            #expect(seen.contains("каб. 21") && !seen.contains("кабинет: каб"))
            try await expect(teacher.get("\(first)/list").body.contains("(19:00–19:15)"))

            // Saving the longer slots as they stand does not widen the break among the shorter ones.
            try await teacher.post("\(second)/offer", [("slot", "19:00")])
            let slots: [[String: Any]] = try await teacher.json("\(first)/list")["slots"] as? [[String: Any]] ?? []
            expectEqual(slots.count { $0["isOffered"] as? Bool == true }, 2)
            try await teacher.post("\(first)/offer", hours + [("away", "yes")])
            try await expect(values("time", "booked", mother, second).isEmpty)
            try await expectEqual(subjects(school, to: school.mother(1)), ["Ваша встреча с учителем отменена"])
        }
    }

    @Test("PO-5: the form's day skips the holidays, and a family hears that a change of class has ended its meeting")
    func holidaysAndMove() async throws {
        let school = TalkingSchool(seed: 6404)
        try await school.story { browsers in
            let monday: Day = school.today + (22 - school.today.weekday)
            let days = SchoolDaysChanged(
                schoolID: school.schools[0], version: 1,
                terms: [TermDays(first: monday - 60, last: school.today), TermDays(first: monday, last: monday + 60)])
            try await school.database.transaction { _ = try Directory.apply([Told(days)], in: $0) }
            let leader: TalkingSchool.Person = school.person(.classTeacher)
            let teacher: Browser = try await browsers.of(leader)
            try await expect(teacher.get("/notifier/evenings/new").body.contains("value=\"\(monday.iso)\""))

            let page: String = try await announce(by: teacher, school)
            let mother: Browser = try await browsers.of(school.mother(0))
            try await mother.post("\(page)/proposal", [with(leader, about: school.pupil(0).id)])
            try await mother.post("\(page)/confirmation", shownRound(mother, page))
            let moved = PupilChanged(
                personID: school.pupil(0).id, version: 2, schoolID: school.schools[0], classID: school.classes[1].id,
                accountNumber: "4079000000", pupilCode: "I99")
            try await school.database.transaction { _ = try Directory.apply([Told(moved)], in: $0) }
            try await school.database.execute(
                """
                insert into contact (person_id, email, email_confirmed, language, version)
                values (\(school.mother(0).id), 'mother@example.org', true, 'ru', 1)
                """)
            try await expectEqual(SettleEvenings(school.parts()).round(at: Date()), 1)
            let letters: [String] = try await school.database.rows("select body_text from letter", as: String.self)
            expectEqual(letters.count { $0.contains("в другом классе") }, 1)
            try await expect(mother.get(page).body.contains("запись к учителям не действует"))
            #expect(!letters.contains { $0.contains("в другом классе") && $0.contains(page) })
            try await expectEqual(subjects(school, to: school.mother(0)), ["Ваша запись к учителю приостановлена"])
        }
    }

    @Test("PO-5, PO-6: two families take the last slot at once; the other waits, and gets it a week after the pupil leaves")
    func lastSlot() async throws {
        let school = TalkingSchool(seed: 6402)
        try await school.story { browsers in
            let leader: TalkingSchool.Person = school.person(.classTeacher)
            let organiser: Browser = try await browsers.of(leader)
            let page: String = try await announce(by: organiser, school, [("ends", "18:10"), ("limit", "1")])
            let parents: [TalkingSchool.Person] = school.people.filter { $0.name.given == "Мама" }
            let both: [Browser] = [try await browsers.of(parents[0]), try await browsers.of(parents[1])]
            let children: [UUID] = [parents[0].children[0].id, parents[1].children[0].id]
            let wishes: Fields = children.map { with(leader, about: $0) }
            let tooMany: Fields = [wishes[0], with(school.person(.subjectTeacher), about: children[0])]
            try await expectEqual(both[0].post("\(page)/proposal", tooMany).status, .unprocessableContent)
            async let first = both[0].post("\(page)/proposal", [wishes[0]])
            async let second = both[1].post("\(page)/proposal", [wishes[1]])
            let lost: [Bool] = try await [first, second].map { $0.location.hasSuffix("partly") }
            try #require(lost[0] != lost[1])
            let winner: Int = lost[0] ? 1 : 0
            let loser: Int = 1 - winner
            try await both[winner].post("\(page)/confirmation", shownRound(both[winner], page))
            try await both[loser].post("\(page)/waiting", [wishes[loser]])
            let seen: String = try await both[loser].get(page).body
            #expect(seen.contains("вы в листе ожидания") && !seen.contains(children[winner].text))

            // The database refuses the teacher's time by itself, also to another evening with other slots.
            let other: String = try await announce(
                by: browsers.of(school.person(.director)), school,
                [("slot", "15"), ("class", school.classes[1].id.text)])
            let id: UUID = try #require(UUID(uuidString: String(other.suffix(36))))
            let isTaken: Bool = try await school.database.transaction { tx in
                try EveningMeeting(
                    id: .v7(), eveningID: id, pair: MeetingPair(child: children[loser], teacher: leader.id),
                    slot: Evening.one(id, in: tx).slots[0]
                ).take(in: tx)
            }
            #expect(!isTaken)

            let left = PupilChanged(
                personID: children[winner], version: 2, schoolID: school.schools[1], classID: school.classes[2].id,
                accountNumber: "4079000000", pupilCode: "I99")
            try await school.database.transaction { _ = try Directory.apply([Told(left)], in: $0) }
            let round = SettleEvenings(try await school.parts())
            try await expectEqual(round.round(at: Date() - SuspendMeetings.grace), 1)
            try await expectEqual(round.round(at: Date()), 2)
            try await expectEqual(round.round(at: Date()), 0)
            try await expectEqual(values("time", "booked", both[loser], page), ["18:00"])
            try await expectEqual(subjects(school, to: parents[loser]), ["У учителя освободилось время"])
            let told: [String] = try await school.database.rows("select body from message", as: String.self)
            #expect(told.contains { $0.hasSuffix(page) })
            try await both[loser].post("\(page)/release", [wishes[loser]])
            try await expect(values("time", "booked", both[loser], page).isEmpty)
        }
    }
}
