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

@Suite("Trips and parents' evenings follow dated orders", .database(NotifierService.migrations)) struct DatedOrderTests {
    /// Tells the orders ahead of the first class's first pupil; none cancels them.
    private func order(_ moves: [ComingMove], _ school: TalkingSchool, version: Int64) async throws {
        let pupil: PupilChanged = PupilChanged(
            personID: school.pupil(0).id, version: version, schoolID: school.schools[0], classID: school.classes[0].id,
            accountNumber: "4079000000", pupilCode: "I99", pastClasses: [], comingMoves: moves)
        try await school.database.transaction { try Directory.apply([Told(pupil)], in: $0) }
    }

    /// Gives an adult the rights of that pupil's parent through a day.
    private func rights(of adult: UUID, until: Day?, _ school: TalkingSchool, version: Int64) async throws {
        let held: Guardianship = Guardianship(
            childID: school.pupil(0).id, topics: Topic.allCases, isPrimary: true, until: until, isLegal: true)
        let rights: RightsChanged = RightsChanged(personID: adult, version: version, roles: [], children: [held])
        try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
    }

    private func roles(_ roles: [RoleHeld], of person: UUID, _ school: TalkingSchool, version: Int64) async throws {
        let rights: RightsChanged = RightsChanged(personID: person, version: version, roles: roles, children: [])
        try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
    }

    /// An evening in three weeks with one slot, which the first pupil's mother has booked with the teacher of algebra.
    private struct Booking {
        let school: TalkingSchool
        let page: String
        let mother: Browser
        let teacher: Browser

        init(_ browsers: Browsers, ends: String = "18:10") async throws {
            school = browsers.school
            let made = try await browsers.of(school.person(.classTeacher))
                .post("/notifier/evenings", [("day", (school.today + 21).iso), ("ends", ends)])
            page = String(made.location.prefix { $0 != "?" })
            mother = try await browsers.of(school.mother(0))
            teacher = try await browsers.of(school.person(.subjectTeacher))
            try await mother.post("\(page)/proposal", [wish(about: school.pupil(0).id)])
            try await mother.post("\(page)/confirmation", meetings("held", mother).map { ("meeting", $0) })
        }

        func wish(about child: UUID) -> (String, String) {
            ("with", MeetingPair(child: child, teacher: school.person(.subjectTeacher).id).key)
        }

        func meetings(_ list: String, _ reader: Browser) async throws -> [String] {
            let booking: [String: Any]? = try await reader.json(page)["booking"] as? [String: Any]
            return (booking?[list] as? [[String: Any]] ?? []).compactMap { $0["id"] as? String }
        }

        func isExpected() async throws -> Bool { try await teacher.get("\(page)/list").body.contains(school.pupil(0).name.listed) }

        func isRemindedOf() async throws -> Bool {
            try await school.database.read { [school] tx in
                let children: [ChildRecord] = try Directory.children([school.pupil(0).id], in: tx)
                return try !LessonMaterial(of: children, on: school.today + 20, in: tx).outings(of: children[0]).isEmpty
            }
        }

        @discardableResult
        func settle(inDays days: Double = 0) async throws -> Int {
            try await SettleEvenings(school.parts()).round(at: Date() + days * 86_400)
        }

        func messages(to person: UUID) async throws -> [String] {
            try await school.database.rows(
                """
                select m.subject from message m join message_copy c on c.message_id = m.id where c.person_id = \(person) order by m.sent_at
                """, as: String.self)
        }
    }

    @Test("PO-3: a trip follows the place and the rights of its own day, and a cancelled order brings the place back")
    func trip() async throws {
        try await TalkingSchool(seed: 8501).story { browsers in
            let trip: TripClass = try await TripClass(browsers)
            let school: TalkingSchool = trip.school
            let child: UUID = school.pupil(0).id
            let mother: TripClass.Adult = try await trip.adult(of: child)
            func owed() async throws -> Money? {
                try await trip.follow()
                return try await trip.places()[child]?.owed
            }
            func isAsked() async throws -> Bool { try await mother.browser.get("/notifier/home").body.contains("ответьте не позже") }
            let leaving: ComingMove = ComingMove(day: school.today + 10, schoolID: school.schools[0])
            try await expect(isAsked())
            try await order([leaving], school, version: 2)
            try await expect(!isAsked())
            try await expectEqual(mother.say(true), .notFound)
            try await order([ComingMove(day: school.today + 11, schoolID: school.schools[0])], school, version: 3)
            try await mother.say(true)
            try await expectEqual(owed(), Money(roubles: 450))

            try await order([leaving], school, version: 4)
            try await expectEqual(owed(), .zero)
            try await expectEqual(trip.counts(), [0, 0, 2])
            let page: String = try await mother.browser.get(trip.address).body
            expect(page.contains("уже не будет учиться") && !page.contains("спишется") && !page.contains("/answer"))
            try await order([], school, version: 5)
            try await expect(!mother.browser.get(trip.address).body.contains("Ответа пока нет"))
            try await expectEqual(trip.counts(), [1, 0, 2])
            try await expectEqual(owed(), Money(roubles: 450))
            try await expectEqual(trip.counts(), [1, 0, 2])

            try await rights(of: mother.id, until: school.today + 9, school, version: 2)
            try await expectEqual(owed(), .zero)
            try await expect(!isAsked())
            try await expectEqual(mother.say(true), .unprocessableContent)
            try await rights(of: mother.id, until: school.today + 10, school, version: 3)
            try await expectEqual(owed(), Money(roubles: 450))

            // A change of year takes the trip along with the class.
            let change: YearChangeChanged = YearChangeChanged(
                changeID: .v7(), version: 1, schoolID: school.schools[0], year: 2025, state: .scheduled, day: school.today + 5,
                coming: ComingPlaces(pupils: [.init(personID: child, classID: school.classes[1].id)]))
            try await school.database.transaction { try Directory.noteComingYear(Received(change), in: $0) }
            try await expectEqual(owed(), Money(roubles: 450))
            try await expectEqual(trip.counts(), [1, 0, 2])
        }
    }

    @Test("No letter invites a family whose child will have left by the day") func invitations() async throws {
        try await TalkingSchool(seed: 8506).story { browsers in
            let school: TalkingSchool = browsers.school
            let mothers: [UUID] = school.people.filter { $0.name.given == "Мама" }.prefix(2).map(\.id)
            try await school.database.execute(
                """
                insert into contact (person_id, email, email_confirmed, language, version)
                select id, id || '@example.org', true, 'ru', 1 from unnest(\(mothers)::uuid[]) as id
                """)
            try await order([ComingMove(day: school.today + 2, schoolID: school.schools[0])], school, version: 2)
            try await TripClass(browsers).teacher.post("/notifier/evenings", [("day", (school.today + 7).iso)])
            try await expectEqual(school.database.rows("select person_id from letter", as: UUID.self), [mothers[1], mothers[1]])
        }
    }

    @Test("A future stay in a class opens neither its trip to the family nor the pupil to its teacher") func newcomer() async throws {
        try await TalkingSchool(seed: 8502).story { browsers in
            let school: TalkingSchool = browsers.school
            try await order(
                [ComingMove(day: school.today + 2, schoolID: school.schools[1], classID: school.classes[2].id)], school, version: 2)
            let teacher: Browser = try await browsers.of(school.person(.classTeacher, of: 1))
            let address: String = String(try await teacher.post("/notifier/trips", TripClass.form()).location.prefix { $0 != "?" })
            let page = try await teacher.get(address)
            expect(page.status == .ok && !page.body.contains(school.pupil(0).name.listed))
            try await expectEqual(browsers.of(school.mother(0)).get(address).status, .notFound)
        }
    }

    @Test("A pupil whom an order brings from another class of the school is asked at once") func orderedIn() async throws {
        try await TalkingSchool(seed: 8507).story { browsers in
            let school: TalkingSchool = browsers.school
            let child: UUID = school.pupil(0).id
            let teacher: Browser = try await browsers.of(school.people.filter { $0.name.given == "Классная" }[1])
            let address: String = String(try await teacher.post("/notifier/trips", TripClass.form()).location.prefix { $0 != "?" })
            let mother: Browser = try await browsers.of(school.mother(0))
            try await expectEqual(mother.get(address).status, .notFound)
            try await order(
                [ComingMove(day: school.today + 9, schoolID: school.schools[0], classID: school.classes[1].id)], school, version: 2)
            try await expect(mother.get("/notifier/home").body.contains(address))
            let form: [(String, String)] = [("answer", "yes"), ("terms", "1"), ("phone", "+7 916 000-11-22")]
            try await expectEqual(
                mother.post("/notifier/children/\(child.text)/trips/\(address.suffix(36))/answer", form).status, .seeOther)
            try await expectEqual(school.database.rows("select child_id from trip_place where goes", as: UUID.self), [child])
            try await expect(teacher.get(address).body.contains(school.pupil(0).name.listed))
            try await order([], school, version: 3)
            try await expect(!teacher.get(address).body.contains(school.pupil(0).name.listed))
            try await expect(mother.get(address).body.contains("Не участвует"))
        }
    }

    @Test("A withdrawn pupil's family reads what became of its trip and its meeting") func withdrawn() async throws {
        try await TalkingSchool(seed: 8508).story { browsers in
            let trip: TripClass = try await TripClass(browsers)
            let booking: Booking = try await Booking(browsers)
            let school: TalkingSchool = trip.school
            let father: TripClass.Adult = try await trip.adult(of: school.pupil(0).id)
            try await father.say(true)
            func outings() async throws -> Int {
                try await school.database.read { tx in
                    let child: ChildRecord = try #require(try Directory.child(father.child, in: tx))
                    return try LessonMaterial(of: [child], on: school.today + 8, in: tx).outings(of: child).count {
                        $0.isOpen(to: father.id)
                    }
                }
            }
            try await expectEqual(outings(), 1)
            try await rights(of: father.id, until: school.today + 9, school, version: 2)
            try await expectEqual(outings(), 0)
            let left: PupilChanged = PupilChanged(
                personID: father.child, version: 2, schoolID: school.schools[0], classID: school.classes[0].id,
                accountNumber: "4079000000", pupilCode: "I99", ended: true)
            try await school.database.transaction { try Directory.apply([Told(left)], in: $0) }
            try await expect(booking.mother.get(trip.address).body.contains("больше не учится в классе"))
            try await expect(booking.mother.get(booking.page).body.contains("запись к учителям не действует"))
        }
    }

    @Test("PO-5: an order suspends a meeting, its cancellation restores it, and a late one names what was lost")
    func meeting() async throws {
        try await TalkingSchool(seed: 8503).story { browsers in
            let booking: Booking = try await Booking(browsers)
            let school: TalkingSchool = booking.school
            let booked: [String] = try await booking.meetings("booked", booking.mother)
            let other: TalkingSchool.Person = school.people.filter { $0.name.given == "Мама" }[1]
            let rival: Browser = try await browsers.of(other)
            let leaving: ComingMove = ComingMove(day: school.today + 14, schoolID: school.schools[0])
            try await order([leaving], school, version: 2)
            try await expect(!booking.isExpected())
            try await expect(!booking.isRemindedOf())
            try await expect(
                rival.post("\(booking.page)/proposal", [booking.wish(about: other.children[0].id)]).location.hasSuffix("partly"))
            try await rival.post("\(booking.page)/waiting", [booking.wish(about: other.children[0].id)])
            try await expectEqual(booking.settle(inDays: 6.9), 0)

            try await order([], school, version: 3)
            try await expectEqual(booking.meetings("booked", booking.mother), booked)
            try await expect(booking.isExpected())
            try await expect(booking.isRemindedOf())
            try await booking.settle()
            try await expectEqual(booking.messages(to: school.mother(0).id), [])

            try await order([leaving], school, version: 4)
            try await booking.settle()
            try await expectEqual(booking.settle(inDays: 7.1), 2)
            try await expectEqual(booking.meetings("booked", rival).count, 1)
            try await order([], school, version: 5)
            for _ in 1...2 { try await booking.settle(inDays: 8) }
            try await expectEqual(booking.messages(to: school.mother(0).id), ["Ваша запись к учителям не сохранилась"])
        }
    }

    @Test("PO-5: a move to another class is one message for all meetings, and so is its cancellation") func oneMessage() async throws {
        try await TalkingSchool(seed: 8504).story { browsers in
            let booking: Booking = try await Booking(browsers, ends: "19:00")
            let school: TalkingSchool = booking.school
            let second: MeetingPair = MeetingPair(child: school.pupil(0).id, teacher: school.person(.classTeacher).id)
            try await booking.mother.post("\(booking.page)/proposal", [("with", second.key)])
            let held: [(String, String)] = try await booking.meetings("held", booking.mother).map { ("meeting", $0) }
            try await booking.mother.post("\(booking.page)/confirmation", held)
            try await expectEqual(booking.meetings("booked", booking.mother).count, 2)
            try await order(
                [ComingMove(day: school.today + 9, schoolID: school.schools[0], classID: school.classes[1].id)], school, version: 2)
            try await booking.settle()
            try await order([], school, version: 3)
            try await booking.settle()
            try await expectEqual(
                booking.messages(to: school.mother(0).id),
                ["Ваша запись к учителям приостановлена", "Ваши встречи с учителями снова в силе"])
        }
    }

    @Test("PO-5: a meeting rests on the teacher's role and the booking parent's rights, and the other parent can keep it")
    func giver() async throws {
        try await TalkingSchool(seed: 8504).story { browsers in
            let booking: Booking = try await Booking(browsers)
            let school: TalkingSchool = booking.school
            let teacher: TalkingSchool.Person = school.person(.subjectTeacher)
            try await roles([], of: teacher.id, school, version: 2)
            try await booking.settle()
            try await expectEqual(booking.meetings("booked", booking.mother), [])
            let organiser: Browser = try await browsers.of(school.person(.classTeacher))
            let families: String = try await organiser.get("\(booking.page)/families").body
            #expect(families.contains(school.pupil(0).name.listed) && !families.contains("Не будут записываться"))
            try await expect(organiser.post("\(booking.page)/reminder").location.hasSuffix("reminded=3"))
            try await roles(teacher.roles, of: teacher.id, school, version: 3)
            try await booking.settle()
            try await expectEqual(
                booking.messages(to: school.mother(0).id),
                ["Ваша запись к учителю приостановлена", "Ваша встреча с учителем снова в силе"])

            try await rights(of: school.mother(1).id, until: nil, school, version: 2)
            try await rights(of: school.mother(0).id, until: school.today + 20, school, version: 2)
            try await booking.settle()
            try await expect(!booking.isExpected())
            let father: Browser = try await browsers.of(school.mother(1))
            let form: [(String, String)] = try await booking.meetings("suspended", father).map { ("meeting", $0) }
            try await expect(father.get(booking.page).body.contains("Оставить за собой"))
            try await expectEqual(booking.mother.post("\(booking.page)/confirmation", form).status, .notFound)
            try await expectEqual(father.post("\(booking.page)/confirmation", form).status, .seeOther)
            try await booking.settle(inDays: 8)
            try await expect(booking.isExpected())
            try await expectEqual(booking.messages(to: school.mother(1).id), ["Ваша запись к учителю приостановлена"])
        }
    }

    @Test("A trip and an evening whose leader has left wait for a head, who names another") func leader() async throws {
        try await TalkingSchool(seed: 8505).story { browsers in
            let trip: TripClass = try await TripClass(browsers)
            let evening: String = try await Booking(browsers).page
            let school: TalkingSchool = trip.school
            try await trip.adult(of: school.pupil(0).id).say(true)
            let head: Browser = try await browsers.of(school.person(.director))
            let heir: TalkingSchool.Person = school.people.filter { $0.name.given == "Классная" }[1]
            func vacancies() async throws -> Int {
                try await head.get("/notifier/decisions").body.components(separatedBy: "#leader\"").count - 1
            }
            try await expectEqual(vacancies(), 0)
            try await expectEqual(trip.teacher.post("\(trip.address)/leader", [("leader", heir.id.text)]).status, .notFound)
            try await roles([], of: school.person(.classTeacher).id, school, version: 2)
            try await expectEqual(vacancies(), 2)
            let stranger: TalkingSchool.Person = school.person(.director, of: 1)
            for (address, page) in [(trip.address, trip.address), (evening, "\(evening)/families")] {
                try await expect(head.get(page).body.contains("больше не работает в школе"))
                try await expectEqual(browsers.of(stranger).post("\(address)/leader", [("leader", heir.id.text)]).status, .notFound)
                try await expectEqual(head.post("\(address)/leader", [("leader", stranger.id.text)]).status, .unprocessableContent)
                try await expectEqual(browsers.of(heir).get(page).status, .notFound)
                try await expectEqual(head.post("\(address)/leader", [("leader", heir.id.text)]).status, .seeOther)
                try await expectEqual(browsers.of(heir).get(page).status, .ok)
                try await expect(browsers.of(heir).get("/notifier/announcements").body.contains(address))
            }
            try await expectEqual(vacancies(), 0)
            let place: TripPlaceChanged? = try await trip.places()[school.pupil(0).id]
            expect(place?.leaderID == heir.id && place?.owed == Money(roubles: 450))
        }
    }
}
