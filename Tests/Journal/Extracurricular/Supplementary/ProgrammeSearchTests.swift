import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Directory
@testable import Journal
@testable import JournalCore
@testable import JournalSupplementary

@Suite("Search among programmes") struct ProgrammeSearchTests {
    /// Words in several of their forms.
    private static let words = [
        ["шахматы", "Шахматами", "шахмат"], ["Гитара", "гитары", "гитарой"], ["плавание", "плаванию", "Плаванием"],
        ["танцы", "танец", "танцами"], ["кружки", "Кружок", "кружке"],
        ["полёт", "полета", "Полёты"],
    ]
    private static let districts = ["Речной район", "Заречный район", "Лесной район"]

    /// A programme as the test remembers it.
    private struct Taught {
        let programme: Programme
        let words: Set<Int>
        let organisation: Organisation
        var groups: [ProgrammeGroup]
    }

    private static func time(_ hour: Int) throws -> TimeOfDay { try #require(TimeOfDay(hour: hour, minute: 0)) }

    /// A catalogue in the database, and what the test remembers of it.
    private func fill(_ database: Database, on today: Day, _ dice: inout SeededGenerator) async throws -> [Taught] {
        var schools: [SchoolChanged] = []
        var organisations: [Organisation] = []
        for number in 1...5 {
            let id = dice.uuid()
            schools.append(
                SchoolChanged(
                    schoolID: id, version: 1, name: "Дом \(number)", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false))
            let place = dice.chance(80) ? Coordinates(55.7 + Double(dice.below(200)) / 1000, 37.5 + Double(dice.below(200)) / 1000) : nil
            organisations.append(
                Organisation(id: id, place: place, municipality: Self.districts[dice.below(3)], isOpen: number == 1 || dice.chance(80)))
        }
        var all: [Taught] = []
        for number in 0..<40 {
            let organisation = organisations[dice.below(organisations.count)]
            let words = Set(dice.some(of: Array(Self.words.indices), percent: 30))
            let title = words.sorted().map { Self.words[$0][dice.below(3)] }.joined(separator: ", ")
            let youngest = 5 + dice.below(8)
            let payment = Programme.Payment.allCases[dice.below(3)]
            let programme = Programme(
                id: dice.uuid(), organisationID: organisation.id, title: "№ \(number) \(title)",
                direction: Programme.Direction.allCases[dice.below(6)],
                ages: youngest...(youngest + dice.below(4)), payment: payment, price: payment == .free ? .zero : Money(roubles: 900),
                isPublished: dice.chance(85), takesSpecialNeeds: dice.chance(30))
            var groups: [ProgrammeGroup] = []
            for _ in 0..<dice.below(4) {
                let starts = today + (dice.below(300) - 200)
                var times: [ProgrammeGroup.Time] = []
                for weekday in dice.some(of: Array(1...7), percent: 25) {
                    let hour = 9 + dice.below(9)
                    times.append(.init(weekday: weekday, starts: try Self.time(hour), ends: try Self.time(hour + 1 + dice.below(2))))
                }
                let places = 1 + dice.below(3)
                groups.append(
                    ProgrammeGroup(
                        id: dice.uuid(), programmeID: programme.id, title: "Группа", starts: starts, ends: starts + dice.below(300),
                        places: places,
                        isOpen: dice.chance(85), times: times, taken: dice.below(places + 1)))
            }
            all.append(Taught(programme: programme, words: words, organisation: organisation, groups: groups))
        }
        let told = schools
        let known = organisations
        let taught = all
        try await database.transaction { tx in
            try Directory.apply(told.map { Told($0) }, in: tx)
            for organisation in known { try organisation.save(in: tx) }
            for one in taught {
                try one.programme.save(in: tx)
                for group in one.groups {
                    try group.save(in: tx)
                    _ = try StudyGroups.found(
                        group.id, .supplementary, "Группа", "Группа", classes: [], school: one.organisation.id, in: tx)
                    for _ in 0..<group.taken { _ = try GroupPeople.join(UUID.v7(), group.id, from: group.starts, in: tx) }
                }
            }
        }
        return all
    }

    /// What a person would find by reading the whole catalogue.
    private func isFound(_ one: Taught, _ search: ProgrammeSearch, words: Set<Int>, on today: Day) -> Bool {
        guard one.programme.isPublished, one.organisation.isOpen, words.isSubset(of: one.words) else { return false }
        if let wanted = search.direction, wanted != one.programme.direction { return false }
        if let wanted = search.municipality, wanted != one.organisation.municipality { return false }
        if let wanted = search.payment, wanted != one.programme.payment { return false }
        if search.forSpecialNeeds, !one.programme.takesSpecialNeeds { return false }
        if let within = search.within {
            guard let near = search.near, let place = one.organisation.place, near.kilometres(to: place) <= Double(within) else {
                return false
            }
        }
        return one.groups.contains { group in
            guard group.isOffered(on: today), !search.hasFreePlaces || group.free > 0 else { return false }
            if let born = search.born, !one.programme.ages.contains(Programme.age(on: max(group.starts, today), born: born)) {
                return false
            }
            return group.times.contains { time in
                if let weekday = search.weekday, weekday != time.weekday { return false }
                if let from = search.from, time.starts < from { return false }
                if let until = search.until, time.ends > until { return false }
                return true
            }
        }
    }

    @Test(
        "DO-2: whatever a family looks for, it finds what reading the whole catalogue would have found",
        .database(JournalService.migrations), arguments: Seeds.of(0..<5))
    func search(seed: Int) async throws {
        var dice = SeededGenerator(seed: seed)
        let database = TestDatabase.current.database
        let today = try #require(Day("2026-11-20"))
        let all = try await fill(database, on: today, &dice)
        var found = 0
        for _ in 0..<40 {
            let wanted = dice.chance(40) ? Set(dice.some(of: Array(Self.words.indices), percent: 25)) : []
            var search = ProgrammeSearch()
            search.words = wanted.sorted().map { Self.words[$0][dice.below(3)] }.joined(separator: " ")
            if dice.chance(20) { search.direction = Programme.Direction.allCases[dice.below(6)] }
            if dice.chance(60) { search.born = today - (365 * (6 + dice.below(8)) + dice.below(365)) }
            if dice.chance(20) { search.municipality = Self.districts[dice.below(3)] }
            if dice.chance(60) { search.near = Coordinates(55.8, 37.6) }
            if search.near != nil, dice.chance(40) { search.within = 3 + dice.below(10) }
            if dice.chance(20) { search.weekday = 1 + dice.below(7) }
            if dice.chance(20) { search.from = try Self.time(10 + dice.below(6)) }
            if dice.chance(20) { search.until = try Self.time(13 + dice.below(7)) }
            if dice.chance(15) { search.payment = Programme.Payment.allCases[dice.below(3)] }
            search.hasFreePlaces = dice.chance(30)
            search.forSpecialNeeds = dice.chance(10)
            let asked = search
            let seen = try await database.read { try asked.run(on: today, limit: 100, in: $0) }
            let expected = Set(all.filter { isFound($0, search, words: wanted, on: today) }.map(\.programme.id))
            expectEqual(Set(seen.map(\.id)), expected, "\(search)")
            expectEqual(seen.count, expected.count)
            let ways = seen.map { $0.kilometres ?? .infinity }
            expectEqual(ways, ways.sorted(), "the nearest first")
            for one in seen {
                let place = all.first { $0.programme.id == one.id }?.organisation.place
                expectEqual(one.kilometres == nil, asked.near == nil || place == nil, "what lies nowhere is no distance away")
            }
            found += seen.count
        }
        #expect(found > 10, "the searches find something")
    }

    /// A programme for 7 to 9 years with one group, from the first of September 2026 on.
    private func teach(_ school: UUID, _ database: Database) async throws {
        let programme = Programme(id: .v7(), organisationID: school, title: "Робототехника", ages: 7...9, isPublished: true)
        let time = ProgrammeGroup.Time(weekday: 2, starts: try Self.time(16), ends: try Self.time(17))
        let group = ProgrammeGroup(
            id: .v7(), programmeID: programme.id, title: "Группа", starts: try #require(Day("2026-09-01")),
            ends: try #require(Day("2027-05-31")), times: [time])
        let itself = SchoolChanged(
            schoolID: school, version: 1, name: "Дворец «Маяк»", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
        try await database.transaction { tx in
            try Directory.apply([Told(itself)], in: tx)
            try Organisation(id: school, isOpen: true).save(in: tx)
            try programme.save(in: tx)
            try group.save(in: tx)
        }
    }

    @Test("a noun is found with and without its fleeting vowel, and finds no stranger", .database(JournalService.migrations))
    func fleetingVowels() async throws {
        let nouns = [
            ["танец", "танцы", "танцев"], ["кружок", "кружки", "кружком"], ["рисунок", "рисунки"], ["игрушек", "игрушка"],
            ["конёк", "коньки"], ["боец", "бойцы"], ["заяц", "зайцы"], ["кукол", "куклы"], ["песен", "песня"], ["огонь", "огни"],
            ["камень", "камни"], ["ветер", "ветра"], ["лёд", "льду", "льдом"], ["день", "дни"],
        ]
        var cases = nouns.flatMap { forms in forms.flatMap { typed in forms.map { (typed, $0, true) } } }
        cases += [("танец", "танцевальный", true), ("игры", "Игорь", false), ("карты", "карета", false), ("хор", "храм", false)]
        cases += [("набор", "наброски", false), ("танец", "танк", false)]
        for (typed, written, isFound) in cases {
            let query = try #require(SearchWords.query(typed))
            let found = try await TestDatabase.current.database.rows("select \(SearchWords.vector([written])) @@ (\(query))", as: Bool.self)
            expectEqual(found, [isFound], "«\(typed)» in «\(written)»")
        }
    }

    @Test("words find a programme by its organisation's name as well", .database(JournalService.migrations)) func names() async throws {
        let database = TestDatabase.current.database
        let school = UUID.v7()
        try await teach(school, database)
        let today = try #require(Day("2026-11-20"))
        for (words, count) in [("маяк", 1), ("робототехнику в Маяке", 1), ("робототехника маяк", 1), ("маяк шахматы", 0), ("!", 1)] {
            let found = try await database.read { try ProgrammeSearch(words: words).run(on: today, limit: 9, in: $0) }
            expectEqual(found.count, count, "\(words)")
        }
        let renamed = SchoolChanged(
            schoolID: school, version: 2, name: "Центр «Орлёнок-2»", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
        try await database.transaction { try Directory.apply([Told(renamed)], in: $0) }
        for (words, count) in [("маяк", 0), ("Орленок 2", 1), ("роботы в Орлёнке", 1)] {
            let found = try await database.read { try ProgrammeSearch(words: words).run(on: today, limit: 9, in: $0) }
            expectEqual(found.count, count, "\(words), after the renaming")
        }
    }

    @Test(
        "DO-3: born on 3 October 2019, he is six on the first of September; who comes after his birthday is seven on his first day",
        .database(JournalService.migrations))
    func firstDay() async throws {
        let database = TestDatabase.current.database
        try await teach(.v7(), database)
        let born = try #require(Day("2019-10-03"))
        for (day, count) in [("2026-08-20", 0), ("2026-10-02", 0), ("2026-10-03", 1)] {
            let today = try #require(Day(day))
            let found = try await database.read { try ProgrammeSearch(born: born).run(on: today, limit: 9, in: $0) }
            expectEqual(found.count, count, "\(day)")
        }
    }

    @Test("CE-4: a group's hours are the programme's, or what its weekly times add up to") func hours() throws {
        // Tuesdays and Fridays from Tuesday, 1 September to Tuesday, 15 September: three and two meetings.
        let times = [
            ProgrammeGroup.Time(weekday: 2, starts: try Self.time(16), ends: try Self.time(17).adding(minutes: 30)),
            ProgrammeGroup.Time(weekday: 5, starts: try Self.time(16), ends: try Self.time(17)),
        ]
        let first = try #require(Day("2026-09-01"))
        var group = ProgrammeGroup(id: .v7(), programmeID: .v7(), starts: first, ends: first + 14, times: times)
        expectEqual(group.hours, (3 * 90 + 2 * 60) / 45)
        group.ends = first + 2
        expectEqual(group.hours, 2)
        group.statedHours = 72
        expectEqual(group.hours, 72)
    }

    @Test("a way is as long as on a map; what is typed otherwise than maps write it is no place") func coordinates() throws {
        let moscow = try #require(Coordinates("55.7558, 37.6173"))
        let petersburg = try #require(Coordinates("59.9343 30.3351"))
        #expect((630...637).contains(moscow.kilometres(to: petersburg)))
        expectEqual(moscow.kilometres(to: moscow), 0)
        expectEqual(Coordinates(moscow.text), moscow)
        for wrong in ["", "55.7558", "91, 37", "55, 181", "55,7558, 37,6173", "дом 5", "nan, 1", "1e1, 2", "55.7.5, 37"] {
            expectNil(Coordinates(wrong), "\(wrong)")
        }
    }

    @Test("DO-3: years are whole on a birthday, and on the first of March for who was born on a leap day") func ages() throws {
        for (day, born, age) in [
            ("2026-09-01", "2019-10-03", 6), ("2026-10-02", "2019-10-03", 6), ("2026-10-03", "2019-10-03", 7),
            ("2027-02-28", "2020-02-29", 6),
            ("2027-03-01", "2020-02-29", 7),
        ] {
            let today = try #require(Day(day))
            let birthday = try #require(Day(born))
            expectEqual(Programme.age(on: today, born: birthday), age, "\(day)")
        }
    }
}
