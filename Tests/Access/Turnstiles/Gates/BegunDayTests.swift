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

@Suite("Orders about a pupil at the gate", .database(AccessService.migrations)) struct BegunDayTests {
    private let site: SchoolWithOnlineGate = SchoolWithOnlineGate()
    private let otherSchool: UUID = .v7()
    private let otherClass: UUID = .v7()
    private var school: SchoolWithLibrary { site.school }
    private var here: String { "/access/schools/\(school.school.text)" }
    private var leavePath: String { "/access/children/\(school.masha.text)/early-leave" }

    private func open() async throws {
        try await site.equip()
        let record: SchoolChanged = SchoolChanged(
            schoolID: otherSchool, version: 1, name: "Заречная", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
        let home: ClassChanged = ClassChanged(classID: otherClass, schoolID: otherSchool, version: 1, grade: 7, letter: "В")
        try await site.database.transaction { tx in
            try Directory.apply([Told(record)], in: tx)
            try Directory.apply([Told(home)], in: tx)
        }
    }

    /// Publishes Masha's place. With `away`, an order that is entered today takes her from her school from that day on.
    private func place(version: Int64, away: Day? = nil, isTransfer: Bool = false, coming: [ComingMove] = []) async throws {
        let isGone: Bool = away != nil && !isTransfer
        let pupil: PupilChanged = PupilChanged(
            personID: school.masha, version: version, schoolID: isTransfer ? otherSchool : school.school,
            classID: isTransfer ? otherClass : isGone ? nil : school.schoolClass, accountNumber: "0270000000", pupilCode: "I44F2EUE0",
            since: isTransfer ? away : nil,
            pastClasses: away.map { [PastClass(schoolID: school.school, classID: school.schoolClass, until: $0 - 1)] } ?? [],
            comingMoves: coming,
            begunDays: away == nil ? [] : [BegunDay(day: school.today, schoolID: school.school, classID: school.schoolClass)], ended: isGone
        )
        try await site.database.transaction { tx in
            try Directory.apply([Told(pupil)], in: tx)
            try WhenPupilsLeave.react([pupil.personID], in: tx, outbox: school.outbox)
        }
    }

    private func pass(_ way: String, at time: Date) async throws {
        let body: String = #"{"at":"\#(time.iso8601)","card":"\#(SchoolWithLibrary.card)","direction":"\#(way)"}"#
        let message: RawMessage = RawMessage(routingKey: "device.gate-1.reading", body: Array(body.utf8), receivedAt: time)
        try await site.database.transaction { try WhenReadingArrives.react(to: [message], in: $0, outbox: school.outbox) }
    }

    /// The last days of the entries in the gate's list, after the round of a moment.
    private func listed(at moment: Date) async throws -> [Day?] {
        for due in try await DueLists.schools(at: moment, in: site.database) {
            _ = try await site.database.transaction { try DueLists.letters(of: due, at: moment, in: $0) }
        }
        return try await site.database.rows("select until_on from allow_list_entry where not is_removed", as: Day?.self)
    }

    private func night(after days: Int) async throws {
        _ = try await EndLeaversCards(context: JobContext(site.database, school.outbox)).round(at: school.now + Double(days) * 86_400)
    }

    private func cards() async throws -> [String] {
        try await site.database.rows(
            "select concat_ws(' ', kind, status, case when blocked_by_holder_in = version then 'own' end) from card order by kind",
            as: String.self)
    }

    @Test("a pupil who is moved at noon finishes her day at the old school, and is off its lists at night", arguments: [false, true])
    func noon(isTransfer: Bool) async throws {
        try await school.story { [self] client in
            try await open()
            try await pass("in", at: site.at("0:00"))
            try await expectEqual(listed(at: school.now), [nil])
            try await place(version: 2, away: school.today - 3, isTransfer: isTransfer)
            try await night(after: 0)
            try await expectEqual(listed(at: school.now), [school.today])
            try await expectEqual(site.verdict("out", at: "14:00"), .admitted)

            let keeper = try await school.browser(client, school.gateGuard)
            let desk: String = try await keeper.get("\(here)/inside?who=белова").body
            expect(desk.contains("Белова Маша") && !desk.contains("больше не учится") && !desk.contains("other-pupils"))
            for who in ["белова", "7Б", SchoolWithLibrary.card] {
                let found: String = try await keeper.get("\(here)/by-hand?who=\(who)").body
                #expect(found.contains(school.masha.text) && !found.contains("/access/children/\(school.masha.text)"), "\(who)")
            }
            _ = try await keeper.post("\(here)/wardrobe", ["who": SchoolWithLibrary.card])
            try await expectEqual(site.count("wardrobe_coat where hook is not null"), 1)
            let teacher = try await school.browser(client, school.teacher)
            try await expect(teacher.get("/access/roll-call?school=\(school.school.text)").status == .ok)
            let viewer: Viewer = Viewer(personID: school.teacher, sessionID: .v7(), rightsNumber: 1, name: "")
            let sight: RollSight = try await site.database.read {
                try RollSight(of: viewer, at: school.school, on: school.today, isAlarm: false, in: $0)
            }
            #expect(sight.includes(school.masha))
            for (place, expected) in [(school.school, 0), (otherSchool, 1)] {
                let query: SQL = Attending.begunElsewhere([school.masha], than: place, on: school.today)
                try await expectEqual(site.database.rows(query, as: UUID.self).count, expected)
            }

            try await pass("out", at: site.at("23:58"))
            try await expectEqual(site.count("passage"), 2)
            try await expectEqual(site.count("presence where is_inside"), 0)
            try await expect(school.browser(client, school.mother).get("/access/attendance").body.contains("23:58"))

            try await night(after: 1)
            try await expectEqual(cards(), [isTransfer ? "serviceCard active" : "serviceCard ended"])
            try await expectEqual(listed(at: site.at("0:00") + 86_400), [])
            let tomorrow: Admission = try await site.database.read {
                try Admission.of(CardNumber(SchoolWithLibrary.card), at: school.school, on: school.today + 1, in: $0)
            }
            expectEqual(tomorrow.reason, isTransfer ? .notOfThisSchool : .unknownCard)
        }
    }

    @Test("a cancelled order leaves a temporary card open, and a card that the pupil has blocked her own to unblock")
    func cancelledLeaving() async throws {
        try await school.open()
        try await site.database.transaction { tx in
            _ = try AddSpareCard(school: school.school, number: CardNumber("0007000001"), written: "0007000001").run(in: tx)
            let own: Card = try #require(try Card.all(of: school.masha, in: tx).first)
            try ChangeCard(card: own.id, status: .blocked, isByFamily: true, pupil: school.masha).run(in: tx, outbox: school.outbox)
            for spare in try SpareCard.all(of: school.school, in: tx) {
                try GiveTemporaryCard(
                    person: school.masha, school: school.school, spare: spare.id, until: school.today + 9, today: school.today
                ).run(in: tx, outbox: school.outbox)
            }
        }
        let before: [String] = ["serviceCard blocked own", "temporary active"]
        try await place(version: 2, away: school.today)
        try await expectEqual(cards(), before)
        try await night(after: 1)
        try await expectEqual(site.count("card where status <> 'ended'"), 0)
        try await place(version: 3)
        try await expectEqual(cards(), before)
    }

    @Test("a leaver whose order is dated back is on the roll only if she has come", arguments: [0, 3])
    func roll(daysBack: Int) async throws {
        try await school.story { [self] client in
            try await open()
            try await place(version: 2, away: school.today - daysBack)
            let keeper = try await school.browser(client, school.gateGuard)
            try await expectEqual(keeper.get("/access/roll-call/list").body.contains("Белова"), daysBack == 0)
            try await pass("in", at: site.at("0:00"))
            try await expect(keeper.get("/access/roll-call/list").body.contains("Белова"))
        }
    }

    @Test("JR-17: on the day of a move a note lets her out by its hours", arguments: [false, true])
    func noteOnDayOfMove(isMoved: Bool) async throws {
        try await school.story { [self] client in
            try await open()
            try await site.setRule(lastGrade: 7)
            try await site.publish([1: (1...4).map { SchoolWithOnlineGate.lesson($0) }])
            let next: ClassChanged = ClassChanged(classID: .v7(), schoolID: school.school, version: 1, grade: 7, letter: "Я")
            let moved: PupilChanged = PupilChanged(
                personID: school.masha, version: 2, schoolID: school.school, classID: next.classID, accountNumber: "0270000000",
                pupilCode: "I44F2EUE0", since: school.today,
                pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, until: school.today - 1)],
                begunDays: [BegunDay(day: school.today, schoolID: school.school, classID: school.schoolClass)])
            // The new class's second lesson begins with the former class's fourth.
            let note: AbsenceNoteChanged = AbsenceNoteChanged(
                noteID: .v7(), version: 1, personID: school.masha, schoolID: school.school,
                classID: isMoved ? next.classID : school.schoolClass,
                from: school.today, until: school.today, firstLesson: 2, awayFrom: SchoolWithOnlineGate.time("12:00"), reason: .doctor,
                state: .sent, at: school.now)
            try await site.database.transaction { tx in
                try Directory.apply([Told(next)], in: tx)
                if isMoved { try Directory.apply([Told(moved)], in: tx) }
                try WhenHoursChange.store([Received(note, ownersVersion: 1)], in: tx)
            }
            let early: GateVerdict = isMoved ? .refused(.earlyLeave) : .permitted
            try await expectEqual(site.verdict("out", at: "10:30"), early)
            try await expectEqual(site.verdict("out", at: "11:50"), .permitted)
            let keeper = try await school.browser(client, school.gateGuard)
            let list: String = try await keeper.get("\(here)/early-leave").body
            #expect(list.contains(isMoved ? "сегодня с 12:00" : "сегодня со 2-го урока"))
        }
    }

    @Test("JR-17: a note that names another class's lessons lets her out by its hours")
    func noteOfOtherClass() async throws {
        try await school.story { [self] client in
            try await open()
            try await site.setRule(lastGrade: 7)
            try await site.publish([1: (1...4).map { SchoolWithOnlineGate.lesson($0) }])
            let keeper = try await school.browser(client, school.gateGuard)
            let (id, cancelled): (UUID, UUID) = (.v7(), .v7())
            func tell(_ version: Int64, of schoolClass: UUID) async throws {
                let note: AbsenceNoteChanged = AbsenceNoteChanged(
                    noteID: id, version: version, personID: school.masha, schoolID: school.school, classID: schoolClass, from: school.today,
                    until: school.today, firstLesson: 2, awayFrom: SchoolWithOnlineGate.time("12:00"), reason: .doctor, state: .sent,
                    at: school.now)
                try await site.database.transaction { try WhenHoursChange.store([Received(note, ownersVersion: version)], in: $0) }
            }
            // The order is cancelled. That class's second lesson begins with her own class's fourth.
            try await tell(1, of: cancelled)
            try await expectEqual(site.verdict("out", at: "10:30"), .refused(.earlyLeave))
            try await expectEqual(site.verdict("out", at: "11:50"), .permitted)
            try await expect(keeper.get("\(here)/early-leave").body.contains("сегодня с 12:00"))
            let hours: [Range<Date>]? = try await site.database.read { tx in
                try Directory.school(school.school, in: tx).flatMap {
                    try ExpectedByLessons(at: $0, site.at("10:30"), in: tx).people[school.school]?[school.masha]?.hours
                }
            }
            let expected: [Range<Date>] = [site.at("8:45")..<site.at("11:45")]
            expectEqual(hours, expected)

            // A note of her own class goes by its numbers, and so does one whose class is unknown.
            try await tell(2, of: school.schoolClass)
            try await expectEqual(site.verdict("out", at: "10:30"), .permitted)
            try await site.database.execute("update noted_absence set class_id = null")
            try await expectEqual(site.verdict("out", at: "10:30"), .permitted)
        }
    }

    @Test("on the day of a move to a later shift each shift holds and expects her, and the gap does not", arguments: [1, 2])
    func laterShift(shift: Int) async throws {
        try await school.open()
        try await open()
        try await site.setRule(lastGrade: 7)
        let next: ClassChanged = ClassChanged(classID: .v7(), schoolID: school.school, version: 1, grade: 7, letter: "Я")
        let moved: PupilChanged = PupilChanged(
            personID: school.masha, version: 2, schoolID: school.school, classID: next.classID, accountNumber: "0270000000",
            pupilCode: "I44F2EUE0", since: school.today,
            pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, until: school.today - 1)],
            begunDays: [BegunDay(day: school.today, schoolID: school.school, classID: school.schoolClass)])
        let days: SchoolDaysChanged = SchoolDaysChanged(
            schoolID: school.school, version: 1, terms: [], workingDays: [school.today],
            shifts: [ShiftOfClasses(classIDs: [next.classID], shift: shift)])
        let morning: [LessonSlot] = (1...2).map { SchoolWithOnlineGate.lesson($0) }
        let afternoon: LessonSlot = LessonSlot(
            lessonID: .v7(), number: 2, startsAt: SchoolWithOnlineGate.time("15:00"), endsAt: SchoolWithOnlineGate.time("15:45"),
            subject: "Чтение", isCancelled: false, isClub: false, groupID: nil)
        let mark: AttendanceChanged = AttendanceChanged(
            attendanceID: .v7(), version: 1, personID: school.masha, classID: school.schoolClass, lessonID: morning[1].lessonID,
            day: school.today, lessonNumber: 2, subject: "Чтение", state: .absent, at: school.now)
        try await site.publish([1: morning])
        try await site.publish([1: [afternoon]], of: next.classID)
        try await site.database.transaction { tx in
            try Directory.apply([Told(next)], in: tx)
            try Directory.apply([Told(moved)], in: tx)
            try Directory.apply([Told(days)], in: tx)
            try WhenHoursChange.store([Received(mark, ownersVersion: 1)], now: school.now, in: tx)
        }
        // An order of 1 September is no move during a day.
        let isInBoth: Bool = shift == 2 && (school.today - 1).month != 8
        for (time, isHeld) in [("9:30", true), ("13:59", false), ("14:00", isInBoth), ("15:44", isInBoth), ("15:45", false)] {
            let verdict: GateVerdict = try await site.verdict("out", at: time)
            expectEqual(verdict, isHeld ? GateVerdict.refused(.earlyLeave) : GateVerdict.admitted, "\(time)")
        }
        let hours: [Range<Date>]? = try await site.database.read { tx in
            try Directory.school(school.school, in: tx).flatMap {
                try ExpectedByLessons(at: $0, site.at("15:00"), in: tx).people[school.school]?[school.masha]?.hours
            }
        }
        var expected: [Range<Date>] = [site.at("8:45")..<site.at("9:45")]
        if isInBoth { expected.append(site.at("14:45")..<site.at("16:00")) }
        expectEqual(hours, expected)
    }

    @Test("a parent has no say about the days after his last")
    func lastDay() async throws {
        try await school.story { [self] client in
            try await open()
            try await site.setRule(lastGrade: 7)
            let mother = try await school.browser(client, school.mother)
            for days in [1, 5] { _ = try await mother.post(leavePath, ["day": (school.today + days).iso, "from": "10:00"]) }
            let grant: Guardianship = Guardianship(childID: school.masha, topics: Topic.allCases, isPrimary: true, until: school.today + 2)
            let rights: RightsChanged = RightsChanged(personID: .v7(), version: 1, roles: [], children: [grant])
            try await site.database.transaction { try Directory.apply([Told(rights)], in: $0) }
            let father = try await school.browser(client, rights.personID)
            let page: String = try await father.get(leavePath).body
            expect(page.ranges(of: "early-leave/withdrawal").count == 1 && page.contains("последнего дня вашего доступа"))
            let later: [UUID] = try await site.database.rows(
                "select id from leave_permission where day = \(school.today + 5)", as: UUID.self)
            let answer: Browser.Seen = try await father.post("\(leavePath)/withdrawal", ["permission": try #require(later.first).text])
            #expect(answer.body.contains("Ваш доступ закончится"))
            try await expectEqual(site.count("leave_permission where withdrawn_at is null"), 2)
        }
    }

    @Test("a permission holds while its giver's rights and the pupil's stay hold on its day, and again after a cancellation")
    func permissions() async throws {
        try await school.story { [self] client in
            try await open()
            try await site.setRule(lastGrade: 7)
            try await site.publish([1: (1...4).map { SchoolWithOnlineGate.lesson($0) }])
            let mother = try await school.browser(client, school.mother)
            let father: UUID = .v7()
            func rights(_ version: Int64, until: Day?) async throws {
                let own: Guardianship = Guardianship(childID: school.masha, topics: Topic.allCases, isPrimary: true, until: nil)
                let event: RightsChanged = RightsChanged(
                    personID: father, version: version, roles: [], children: until == nil ? [own] : [],
                    formerChildren: until.map { [FormerGuardianship(childID: school.masha, until: $0)] } ?? [])
                try await site.database.transaction { try Directory.apply([Told(event)], in: $0) }
            }
            func shown() async throws -> Int { try await mother.get(leavePath).body.ranges(of: "early-leave/withdrawal").count }
            try await rights(1, until: nil)
            let giver = try await school.browser(client, father)
            for day in [school.today, school.today + 5] { _ = try await giver.post(leavePath, ["day": day.iso, "from": "10:00"]) }
            try await expectEqual(shown(), 2)

            try await rights(2, until: school.today - 1)
            try await expectEqual(site.verdict("out", at: "10:30"), .refused(.earlyLeave))
            try await expectEqual(shown(), 0)
            let keeper = try await school.browser(client, school.gateGuard)
            let list: String = try await keeper.get("\(here)/early-leave").body
            #expect(list.contains("<del>сегодня с 10:00</del>") && list.contains("права этого человека прекращены"))
            let gate: Device = try await site.gate()
            try await site.database.transaction {
                try Refusal.record(
                    question: "1", at: gate, card: SchoolWithLibrary.card, number: nil, person: school.masha, reason: "earlyLeave",
                    direction: .left, time: school.now, day: school.today, in: $0)
            }
            try await expect(keeper.get("\(here)/inside").body.contains("чьи права прекращены"))
            try await rights(3, until: nil)
            try await expectEqual(site.verdict("out", at: "10:30"), .permitted)

            try await place(version: 2, coming: [ComingMove(day: school.today + 2, schoolID: school.school)])
            try await expectEqual(shown(), 1)
            try await expect(mother.post(leavePath, ["day": (school.today + 4).iso, "from": "10:00"]).body.contains("По приказу"))
            try await place(version: 3)
            try await expectEqual(shown(), 2)

            try await place(version: 4, away: school.today, isTransfer: true)
            try await expectEqual(site.verdict("out", at: "9:30"), .refused(.earlyLeave))
            try await expectEqual(site.verdict("out", at: "10:30"), .permitted)
            _ = try await mother.post(leavePath, ["day": school.today.iso, "from": "09:00"])
            try await expectEqual(site.verdict("out", at: "9:30"), .permitted)
            let teacher = try await school.browser(client, school.teacher)
            try await expect(teacher.get("/access/classes/\(school.schoolClass.text)/early-leave").body.contains("сегодня с 9:00"))
        }
    }
}
