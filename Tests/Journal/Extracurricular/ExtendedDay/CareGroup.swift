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

/// An extended-day group of 25 children of three classes, which meets on weekdays from 13:00 to 18:00.
///
/// Masha and Egor are among them. The mother is the guardian of the first four, and the father of Masha.
struct CareGroup: Sendable {
    /// The group's list as a program reads it.
    struct List: Decodable {
        struct Key: Decodable {
            let value: String
            let title: String
        }
        struct Row: Decodable {
            let id: UUID
            let state: String
            let standing: String
            let ways: [Key]
        }
        let counts: [String: Int]
        let pupils: [Row]
        let alarms: [Row]
        let uncollected: [Row]

        subscript(child: UUID) -> Row? { pupils.first { $0.id == child } }
    }

    let school: School = School()
    let id: UUID = .v7()
    let father: UUID = .v7()
    let others: [UUID] = (0..<23).map { _ in .v7() }

    var carer: UUID { school.stranger }
    var children: [UUID] { [school.masha, school.egor] + others }
    var page: String { "/journal/groups/\(id.text)/extended-day" }
    var meeting: String { "\(page)/\(School.today)/15" }
    var sheet: String { "/journal/groups/\(id.text)/month-sheet" }

    func pickup(_ child: UUID) -> String { "/journal/children/\(child.text)/pickup" }

    static func moment(_ time: String) -> Date { SchoolZone.moscow.date(School.today, TimeOfDay(time) ?? .midnight) }

    func open(hours: String = "пн 13:00-18:00, вт 13:00-18:00, ср 13:00-18:00, чт 13:00-18:00, пт 13:00-18:00") async throws {
        try await school.open()
        try await school.setRights(of: father, lastDay: nil, version: 1)
        try await school.database.transaction { tx in
            let classes: [UUID] = [school.schoolClass, .v7(), .v7()]
            for grade in 1...2 {
                let added: ClassChanged = ClassChanged(
                    classID: classes[grade], schoolID: school.school, version: 1, grade: grade, letter: "А", ended: false)
                try Directory.apply([Told(added)], in: tx)
            }
            let names: [(UUID, String)] = [(school.mother, "Ольга"), (father, "Олег")] + others.map { ($0, "Саша") }
            let people: [PersonChanged] = names.map { person, name in
                PersonChanged(
                    personID: person, version: 1, name: PersonName(surname: "Ким", given: name), gender: .male, accent: .sea,
                    isPupil: others.contains(person))
            }
            let pupils: [PupilChanged] = others.enumerated().map { place, child in
                PupilChanged(
                    personID: child, version: 1, schoolID: school.school, classID: classes[place / 8],
                    accountNumber: "02700001\(place + 10)",
                    pupilCode: "I44F2EU\(place + 10)", rosterNumber: "P\(place + 10)", ended: false)
            }
            let own: [Guardianship] = children.prefix(4).map {
                Guardianship(childID: $0, topics: Topic.allCases, isPrimary: true, until: nil)
            }
            try Directory.apply(people.map { Told($0) }, in: tx)
            try Directory.apply(pupils.map { Told($0) }, in: tx)
            try Directory.apply([Told(RightsChanged(personID: school.mother, version: 2, roles: [], children: own))], in: tx)
            _ = try StudyGroups.found(id, .club, "Продлёнка", "Продлёнка", classes: [], school: school.school, in: tx)
            try GroupPurpose.extendedDay.set(for: id, in: tx)
            _ = try GroupPeople.appoint(carer, id, teaching: "Продлёнка", from: nil, in: tx)
            for child in children { _ = try GroupPeople.join(child, id, from: School.today - 4, in: tx) }
            try GroupStates.changed([id], in: tx)
            try ClubTimetable.set(WeeklyTime.read(hours) ?? [], room: nil, of: id, from: School.today - 4, in: tx)
        }
    }

    /// Serves Journal at a time of the Friday, with the group's teacher signed in.
    func at(_ time: String, _ tell: @escaping @Sendable (Browser, TestClient) async throws -> Void) async throws {
        try await school.serve(at: Self.moment(time)) { try await tell(school.reader(carer, $0), $0) }
    }

    func list(_ reader: Browser) async throws -> List {
        try JSONDecoder().decode(List.self, from: Data(try await reader.get(page, accept: "application/json").body.utf8))
    }

    @discardableResult
    func press(_ teacher: Browser, _ child: UUID, _ form: [String: String]) async throws -> HTTPResponse.Status {
        try await teacher.post(meeting, form.merging(["pupil": child.text]) { $1 }).status
    }

    /// Tells Journal twice of a passage.
    func pass(_ child: UUID, _ direction: PassageDirection, at time: String) async throws {
        let moment: Date = Self.moment(time)
        let passage: PassageRecorded = PassageRecorded(
            passageID: .v7(), personID: child, schoolID: school.school, deviceID: id, place: "Вход", direction: direction,
            occurredAt: moment, receivedAt: moment, day: School.today, repaired: false)
        try await school.database.transaction { tx in
            for _ in 1...2 {
                try WhenSomebodyPasses.remember([passage], in: tx)
                try ExitAlarms.react(toPassagesOf: [child], at: moment, in: tx, school.outbox)
            }
        }
    }

    /// The director says that the group's teacher is ill on a day, and may name a substitute. Returns that day's page of substitutions.
    @discardableResult
    func fallIll(on day: Day, substitute: UUID? = nil, _ client: TestClient) async throws -> String {
        let director: Browser = try await school.reader(school.director, client)
        let base: String = "/journal/schools/\(school.school.text)"
        let form: [String: String] = ["teacher": carer.text, "from": day.iso, "until": day.iso]
        let absence: String = try #require(try await director.post("\(base)/absent-teachers", form).location)
        if let substitute {
            let decision: [String: String] = ["do-\(ClubLessons.key(id, day).lessonID.text)": "teacher-\(substitute.text)"]
            try await expectEqual(director.post(absence, decision).status, .seeOther)
        }
        return try await director.get("\(base)/substitutions?day=\(day)").body
    }
}
