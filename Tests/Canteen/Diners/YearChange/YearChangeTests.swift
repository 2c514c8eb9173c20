import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Canteen

/// A school of one pupil in each of the grades 1 to 7, whose year changes today: everybody moves up, the last leaves, and one comes.
private struct ChangingCanteen: Sendable {
    let canteen: CanteenOfTests
    let change = UUID.v7()
    /// By grade, from the first.
    let classes = (1...7).map { _ in UUID.v7() }
    /// The newcomer, and then by their old grade.
    let pupils = (0...7).map { _ in UUID.v7() }

    var day: Day { canteen.today }

    private func home(_ grade: Int) -> UUID? { classes.indices.contains(grade - 1) ? classes[grade - 1] : nil }

    /// Lunch is free up to grade 4, and every class has ordered it for good.
    func open(rations: [Int: ServedRation], own: [Int: String]) async throws {
        try await canteen.open()
        let school = canteen.school
        let teacher = canteen.classTeacher
        let may = canteen.now - 100 * 86_400
        try await canteen.database.transaction { tx in
            try Directory.apply(
                classes.enumerated().map { Told(ClassChanged(classID: $1, schoolID: school, version: 1, grade: $0 + 1, letter: "В")) },
                in: tx)
            try Directory.apply(places(version: 1, isApplied: false).dropFirst().map { Told($0) }, in: tx)
            let free = MealCategory(
                id: .v7(), schoolID: school, title: "Начальная школа", kind: .grade, grades: 1...4, meals: [.lunch], budget: .federal,
                rates: [MealRate(from: day - 200, amount: Money(roubles: 70))])
            try SaveCategory(category: free).run(in: tx, outbox: canteen.outbox)
            let choices = pupils.dropFirst().map { OrderMeals.Choice(child: $0, meal: .lunch, isWanted: true) }
            try OrderMeals(school: school, day: day - 90, isStanding: true, side: .schoolClass, choices: Set(choices), by: teacher).run(
                in: tx, at: may)
            for grade in 1...7 {
                try ChooseRations(
                    schoolClass: classes[grade - 1], school: school, ofClass: rations[grade], ofChildren: [pupils[grade]: own[grade]],
                    by: teacher
                ).run(in: tx, at: may)
            }
        }
    }

    func places(version: Int64, isApplied: Bool) -> [PupilChanged] {
        pupils.enumerated().map { grade, child in
            let now = home(isApplied ? grade + 1 : grade)
            let past = [home(grade)].compactMap(\.self).map { PastClass(schoolID: canteen.school, classID: $0, until: day - 1) }
            return PupilChanged(
                personID: child, version: version, schoolID: canteen.school, classID: now, accountNumber: "028000000\(grade)",
                pupilCode: "J44F2EUE\(grade)", since: isApplied && now != nil ? day : nil, pastClasses: isApplied ? past : [],
                ended: now == nil)
        }
    }

    /// Odd turns apply it, even ones undo it.
    func event(turn: Int) -> YearChangeChanged {
        YearChangeChanged(
            changeID: change, version: Int64(turn), schoolID: canteen.school, year: 2025, state: turn % 2 == 1 ? .applied : .undone,
            timesApplied: (turn + 1) / 2, day: day, classes: (0...7).map { ClassStep(fromClassID: home($0), toClassID: home($0 + 1)) },
            pupils: pupils.enumerated().map {
                PupilStep(personID: $1, fromClassID: home($0), toClassID: home($0 + 1), placeVersion: Int64(turn + 1))
            })
    }

    func move(turn: Int) async throws {
        try await canteen.database.transaction {
            try Directory.apply(places(version: Int64(turn + 1), isApplied: turn % 2 == 1).map { Told($0) }, in: $0)
        }
    }

    func hear(turn: Int) async throws {
        let heard = Received(event(turn: turn), time: canteen.now)
        try await canteen.database.transaction { try WhenYearChanges.react(to: heard, in: $0, canteen.outbox, at: canteen.now) }
    }

    func turn(_ turn: Int) async throws {
        try await move(turn: turn)
        try await hear(turn: turn)
    }

    /// The classes' rations, the children's own, and who has lunch today.
    func state() async throws -> [String] {
        try await canteen.database.read { tx in
            let orders = try MealOrders(of: pupils, at: [canteen.school], on: day, in: tx)
            let own = try Dictionary(
                tx.rows("select person_id, ration from child_ration", as: UUID.self, String.self), uniquingKeysWith: { $1 })
            return try [
                classes.map { try ServedRation.chosen(for: $0, in: tx)?.key ?? "" }.joined(separator: ";"),
                pupils.map { own[$0] ?? "" }.joined(separator: ";"),
                pupils.map { orders[$0, .lunch, at: canteen.school].isWanted ? "+" : "-" }.joined(),
            ]
        }
    }
}

@Suite("The change of year", .database(CanteenService.migrations)) struct YearChangeTests {
    private let year = ChangingCanteen(canteen: CanteenOfTests())

    private func open() async throws {
        try await year.open(
            rations: [
                2: ServedRation(ration: "ОВЗ", shift: "2"), 4: ServedRation(ration: "ОВЗ, 1-4 классы", shift: ""),
                6: ServedRation(ration: "5-11 классы", shift: "2"),
            ], own: [3: "Диета, 1-4 классы", 4: "Диета, 1-4 классы", 5: "Диета 5"])
    }

    @Test("MV-13: free meals and their requests go by grade; a ration goes with the children or stays with the grade")
    func applied() async throws {
        try await open()
        try await year.turn(1)
        try await expectEqual(year.state(), [";|2;ОВЗ|;;;5-11 классы|2;", ";;;Диета, 1-4 классы;;Диета 5;;", "++++-+++"])
        let free = try await year.canteen.database.read { [year] tx in
            try [year.day - 1, year.day].map { day in
                let covered = try Coverage.of(year.pupils, at: year.canteen.school, on: day, in: tx)
                return year.pupils.map { covered[$0]?.grade ?? 0 }
            }
        }
        expectEqual(free, [[0, 1, 2, 3, 4, 0, 0, 0], [1, 2, 3, 4, 0, 0, 0, 0]])
    }

    @Test(
        "MV-12: repeated, reordered, undone and applied again is as applied once, and undone is as before",
        arguments: Seeds.of(UInt64(1)...6, atLeast: 3))
    func inAnyOrder(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: seed)
        let names = ["ОВЗ", "ОВЗ, 1-4 классы", "1-4 классы", "Кадеты"]
        var rations: [Int: ServedRation] = [:]
        var own: [Int: String] = [:]
        for grade in 1...7 {
            if dice.chance(70) { rations[grade] = ServedRation(ration: names[dice.below(4)], shift: dice.chance(50) ? "2" : "") }
            if dice.chance(60) { own[grade] = names[dice.below(4)] }
        }
        try await year.open(rations: rations, own: own)
        let before = try await year.state()
        try await year.turn(1)
        let once = try await year.state()
        let last = 3 + Int(seed % 3)
        var queue = (Array(2...last) + dice.some(of: Array(1...last))).flatMap {
            [(turn: $0, isChange: true), (turn: $0, isChange: false)]
        }
        queue.shuffle(using: &dice)
        while let message = queue.first {
            queue.removeFirst()
            do {
                if message.isChange { try await year.hear(turn: message.turn) } else { try await year.move(turn: message.turn) }
            } catch is NotYet { queue.append(message) }
        }
        #expect(once != before)
        try await expectEqual(year.state(), last % 2 == 1 ? once : before, "seed \(seed)")
        let said = try await year.canteen.database.rows("select type from outbox", as: String.self)
        #expect(said.contains(CanteenFollowedYear.name) && !said.contains(Charge.name))
    }

    @Test("MV-12: an undo leaves what people have chosen since")
    func changedSince() async throws {
        try await open()
        try await year.turn(1)
        try await year.canteen.database.transaction { [year] tx in
            let school = year.canteen.school
            let teacher = year.canteen.classTeacher
            try ChooseRations(
                schoolClass: year.classes[2], school: school, ofClass: ServedRation(ration: "Кадеты", shift: ""), ofChildren: [:],
                by: teacher
            ).run(in: tx, at: year.canteen.now + 60)
            try OrderMeals(
                school: school, day: year.day, isStanding: true, side: .schoolClass,
                choices: [.init(child: year.pupils[4], meal: .lunch, isWanted: true)], by: teacher
            ).run(in: tx, at: year.canteen.now - 86_400)
        }
        try await year.turn(2)
        try await expectEqual(year.state().first, ";ОВЗ|2;Кадеты|;ОВЗ, 1-4 классы|;;5-11 классы|2;")
        try await year.turn(3)
        let state = try await year.state()
        expect(state.first == ";|2;Кадеты|;;;5-11 классы|2;" && state.last == "++++++++")
    }

    @Test(
        "MV-13, EX-3: the kitchen is led to what it should check; a class's new teacher reads nothing of its former pupils; the head exports"
    )
    func pages() async throws {
        try await open()
        try await year.turn(1)
        try await Counter.story(year.canteen) { counter in
            let canteen = counter.canteen
            let head = UUID.v7()
            let teacher = UUID.v7()
            let rights = [(head, Role.director, nil), (teacher, .classTeacher, year.classes[4])].map {
                (person: UUID, role: Role, own: UUID?) in
                Told(
                    RightsChanged(
                        personID: person, version: 1, roles: [RoleHeld(schoolID: canteen.school, role: role, classID: own)], children: []))
            }
            try await canteen.database.transaction { try Directory.apply(rights, in: $0) }
            let cook = try await counter.reader(canteen.cook)
            let director = try await counter.reader(head)
            let path = "/canteen/schools/\(canteen.school.text)"
            try await expect(cook.get("/canteen/kitchen/portions").body.contains(path + "/year-change"))
            let review = try await cook.get(path + "/year-change")
            PagesTests.isWhole(review)
            for words in [
                "Рацион «ОВЗ» перешёл", "был у прежних учеников", "на него снята (детей: 1)", "Добавлена постоянная", "Снят личный",
            ] {
                #expect(review.body.contains(words), "\(words)")
            }
            try await expect(director.get(path + "/year-change/line").body.contains("Кухне осталось проверить"))
            try await expectEqual(cook.post(path + "/year-change").status, .seeOther)
            try await expect(!cook.get("/canteen/kitchen/portions").body.contains(path + "/year-change"))

            let own = year.classes[4].text
            let reader = try await counter.reader(teacher)
            let sheet = path + "/meal-sheet?class=\(own)&month="
            for past in [
                "/canteen/classes/\(own)/meals?day=\(year.day - 1)", "/canteen/classes/\(own)/eaten?day=\(year.day - 1)", sheet + "2026-10",
            ] {
                try await expectEqual(reader.get(past).status, .notFound, "\(past)")
            }
            try await expectEqual(reader.get("/canteen/classes/\(own)/meals?day=\(year.day)").status, .ok)
            try await expectEqual(reader.get(sheet + "2026-11").status, .ok)
            try await expectEqual(director.get(sheet + "2026-10").status, .ok)

            let poor: MealCategory = try await canteen.category("Малоимущие", .document, 1...11, [.lunch], roubles: 82)
            try await canteen.give(poor, to: canteen.masha, from: canteen.today, until: nil)
            try await expectEqual(director.get(path + "/diets.zip").status, .notFound)
            let zip = try #require(Archive(try await director.bytes(path + "/export.zip")))
            let documents = String(decoding: try zip.content(of: "free-meals.csv") ?? Data(), as: UTF8.self)
            #expect(documents.contains(";Малоимущие;") && documents.contains(canteen.masha.text))
            let texts = try zip.names.map { String(decoding: try zip.content(of: $0) ?? Data(), as: UTF8.self) }.joined()
            expect(zip.names.count == 7 && texts.contains("Булочка;Выпечка;\"32,50\""))
            #expect(texts.contains("Начальная школа;по классу;1;4;обед"))
            #expect(!texts.contains("Диета") && !texts.contains("44F2EUE"))
        }
    }
}
