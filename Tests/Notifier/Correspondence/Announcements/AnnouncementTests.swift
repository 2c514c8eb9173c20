import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Notifier

@Suite("Announcements", .database(NotifierService.migrations)) struct AnnouncementTests {
    private func form(_ title: String, _ more: [(String, String)] = [("people", "guardians")]) -> [(String, String)] {
        [("headline", title), ("text", "Сегодня уроков нет:\nотключили воду."), ("until", (SchoolZone.moscow.day(of: Date()) + 3).iso)]
            + more
    }

    @Test("MS-09, MS-10: the director closes the school; a mother finds it on her home page, reads it, and the director sees that she has")
    func closedSchool() async throws {
        let school = TalkingSchool(seed: 1)
        try await school.story { browsers in
            let director = try await browsers.of(school.person(.director))
            let mother = try await browsers.of(school.mother(0))
            let other = try await browsers.of(school.mother(2))
            let published = try await director.post(
                "/notifier/announcements", form("Школа закрыта", [("people", "guardians"), ("confirm", "yes")]))
            expectEqual(published.status, .seeOther)
            let address = String(published.location.prefix { $0 != "?" })
            try await expect(mother.get("/notifier/home").body.contains("Школа закрыта"))
            try await expect(mother.get("/notifier/home").body.contains(/data-unread="announcements"[^>]*>1</))
            try await expect(mother.get("/notifier/unread", accept: "application/json").body.contains("\"count\":1"))
            let read = try await mother.get(address)
            expect(read.status == .ok && read.body.contains("отключили воду") && read.body.contains(">Прочитала<"))
            // MS-11: its day and time; midnight may just have passed.
            #expect(read.body.contains(/(сегодня|вчера), \d?\d:\d\d/))
            // Opened is not confirmed: it still waits.
            try await expect(mother.get("/notifier/unread", accept: "application/json").body.contains("\"count\":1"))
            try await expectEqual(director.json("\(address)/readers")["read"] as? Int, 0)
            for _ in 1...2 { try await expectEqual(mother.post("\(address)/confirmation").status, .seeOther) }
            try await expect(mother.get("/notifier/unread", accept: "application/json").body.contains("\"count\":0"))
            try await expect(!mother.get("/notifier/home").body.contains("Школа закрыта"))
            let readers = try await director.json("\(address)/readers")
            expect(readers["read"] as? Int == 1 && (readers["all"] as? Int ?? 0) >= 6)
            // Another school's family finds nothing, and neither does a pupil of this one.
            try await expectEqual(other.get(address).status, .notFound)
            try await expectEqual(browsers.of(school.pupil(0)).get(address).status, .notFound)
            try await expectEqual(mother.get("\(address)/readers").status, .notFound)
            // Taken back, it is gone for her.
            try await expectEqual(director.post("\(address)/end").status, .seeOther)
            try await expectEqual(mother.get(address).status, .notFound)
            try await expect(director.get(address).body.contains("отозвано"))
        }
    }

    @Test("The class's page opens the form with its class ticked") func chosenClass() async throws {
        let school: TalkingSchool = TalkingSchool(seed: 2)
        try await school.story { browsers in
            let director = try await browsers.of(school.person(.director))
            let own: String = try #require(school.person(.classTeacher).roles[0].classID).text
            let page: String = try await director.get("/notifier/announcements/new?class=\(own)").body
            expectEqual(page.matches(of: /name="class" value="([^"]+)" checked/).map { String($0.output.1) }, [own])
        }
    }

    @Test("A class teacher announces to his class alone; what is wrong stands beside its field, and what was typed stays")
    func classTeacher() async throws {
        let school = TalkingSchool(seed: 2)
        try await school.story { browsers in
            let teacher = try await browsers.of(school.person(.classTeacher))
            let own = school.person(.classTeacher).roles[0].classID
            let page = try await teacher.get("/notifier/announcements/new")
            expect(page.status == .ok && page.body.contains("7\u{a0}«А»") && !page.body.contains("name=\"class\""))
            let refused = try await teacher.post(
                "/notifier/announcements", [("headline", ""), ("text", "Собрание в среду"), ("until", "2020-01-01")])
            expect(refused.status == .unprocessableContent && refused.body.contains("Собрание в среду"))
            for words in ["о чём объявление", "кому это объявление", "не раньше сегодняшнего"] {
                #expect(refused.body.contains(words), "\(words)")
            }
            let published = try await teacher.post(
                "/notifier/announcements", form("Собрание", [("people", "guardians"), ("people", "pupils")]))
            let address = String(published.location.prefix { $0 != "?" })
            for person in school.people where person.isPupil || !person.children.isEmpty {
                let homes =
                    person.home.map { [$0.schoolClass] }
                    ?? person.children.filter { $0.hasMessages && !$0.isOver }.compactMap { child in
                        school.people.first { $0.id == child.id }?.home?.schoolClass
                    }
                let status = try await browsers.of(person).get(address).status
                expectEqual(status, homes.contains { $0 == own } ? .ok : .notFound, "\(person.name.full)")
            }
            // Nobody speaks to a class that is not his, or to the whole school.
            let foreign = form("Чужой класс", [("people", "guardians"), ("class", school.classes[1].id.text)])
            try await expectEqual(teacher.post("/notifier/announcements", foreign).status, .badRequest)
            let whole = form("Вся школа", [("people", "guardians"), ("school", school.schools[0].text)])
            try await expectEqual(teacher.post("/notifier/announcements", whole).status, .badRequest)
            try await expectEqual(browsers.of(school.person(.subjectTeacher)).get("/notifier/announcements/new").status, .notFound)
        }
    }

    @Test("MS-09: whoever is said to reads it, and nobody else, whomever the deputy head speaks to", arguments: Seeds.of(0..<4))
    func audiences(seed: Int) async throws {
        let school = TalkingSchool(seed: 100 + seed)
        var dice = SeededGenerator(seed: seed)
        let kinds = dice.some(of: Audience.announced) + [.classTeachers]
        let classes = dice.some(of: [0, 1], percent: 40).map { school.classes[$0].id }
        let deputy = school.person(.deputyHead)
        try await school.story { browsers in
            let written = form("Новость", kinds.map { ("people", $0.rawValue) } + classes.map { ("class", $0.text) })
            let published = try await browsers.of(deputy).post("/notifier/announcements", written)
            let address = String(published.location.prefix { $0 != "?" })
            func isIn(_ place: UUID?) -> Bool { classes.isEmpty || place.map(classes.contains) ?? false }
            for person in school.people where person.id != deputy.id {
                var isTold = person.home.map { $0.school == school.schools[0] && isIn($0.schoolClass) && kinds.contains(.pupils) } ?? false
                for child in person.children where child.hasMessages && !child.isOver {
                    let home = school.people.first { $0.id == child.id }?.home
                    isTold = isTold || home?.school == school.schools[0] && isIn(home?.schoolClass) && kinds.contains(.guardians)
                }
                for role in person.roles where role.schoolID == school.schools[0] {
                    let taught = school.lessons.filter { group in group.teachers.contains { $0.personID == person.id } }.map(\.groupID)
                    switch role.role {
                    case .classTeacher: isTold = isTold || kinds.contains(.classTeachers) && isIn(role.classID)
                    case .subjectTeacher:
                        isTold = isTold || kinds.contains(.subjectTeachers) && (classes.isEmpty || taught.contains(where: classes.contains))
                    default: isTold = isTold || kinds.contains(.staff) && classes.isEmpty
                    }
                }
                let mayManage = person.roles.contains {
                    $0.schoolID == school.schools[0] && [.director, .deputyHead, .secretary].contains($0.role)
                }
                let seen = try await browsers.of(person).get(address)
                expectEqual(seen.status, isTold || mayManage ? .ok : .notFound, "seed \(seed): \(person.name.given)")
                let counted = try await browsers.of(person).get("/notifier/announcements")
                expectEqual(counted.body.contains("Новость"), isTold || mayManage, "seed \(seed): \(person.name.given)")
            }
        }
    }
}
