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

@testable import Access

@Suite("Cards and books at a change of year", .database(AccessService.migrations)) struct YearChangeTests {
    private let school = SchoolWithLibrary()
    private let change = UUID.v7()
    private let nextClass = UUID.v7()
    private let firstClass = UUID.v7()
    private let newcomer = UUID.v7()

    /// Masha finishes school, the second pupil repeats the year, the others go on, and a first-grader comes.
    private func steps(_ version: Int64) -> [PupilStep] {
        zip(school.pupils, [nil, school.schoolClass, nextClass, nextClass, nextClass]).map {
            PupilStep(personID: $0, fromClassID: school.schoolClass, toClassID: $1, placeVersion: version)
        } + [PupilStep(personID: newcomer, fromClassID: nil, toClassID: firstClass, placeVersion: version)]
    }

    /// Even versions apply the change, odd ones undo it.
    private func event(_ version: Int64) -> YearChangeChanged {
        YearChangeChanged(
            changeID: change, version: version, schoolID: school.school, year: 2026, state: version.isMultiple(of: 2) ? .applied : .undone,
            timesApplied: Int(version / 2), day: school.today, pupils: steps(version))
    }

    private func place(_ step: PupilStep) async throws {
        let isApplied = step.placeVersion.isMultiple(of: 2)
        let school = school
        let home = isApplied ? step.toClassID : step.fromClassID
        let left = isApplied && step.fromClassID != home ? step.fromClassID : nil
        let pupil = PupilChanged(
            personID: step.personID, version: step.placeVersion, schoolID: school.school, classID: home, accountNumber: step.personID.text,
            pupilCode: "I1", since: left == nil || home == nil ? nil : school.today,
            pastClasses: left.map { [PastClass(schoolID: school.school, classID: $0, until: school.today - 1)] } ?? [], ended: home == nil)
        try await school.database.transaction { tx in
            try Directory.apply([Told(pupil)], in: tx)
            try WhenPupilsLeave.react([pupil.personID], in: tx, outbox: school.outbox)
        }
    }

    /// - Returns: false when the message has to wait.
    private func hear(_ version: Int64) async throws -> Bool {
        let heard = Received(event(version))
        let outbox = school.outbox
        do {
            try await school.database.transaction { try WhenYearChanges.react(to: heard, in: $0, outbox) }
            return true
        } catch is NotYet {
            return false
        }
    }

    private func openClasses() async throws {
        let classes = [(nextClass, 8), (firstClass, 1)].map {
            Told(ClassChanged(classID: $0.0, schoolID: school.school, version: 1, grade: $0.1, letter: "Б"))
        }
        try await school.database.transaction { try Directory.apply(classes, in: $0) }
    }

    private func give(_ number: String, to person: UUID) async throws {
        let outbox = school.outbox
        _ = try await school.database.transaction {
            try AssignCard(person: person, number: CardNumber(number), written: number, kind: .serviceCard).run(in: $0, outbox: outbox)
        }
    }

    private func opens(_ number: String) async throws -> UUID? {
        let school = school
        let admission = try await school.database.read { try Admission.of(CardNumber(number), at: school.school, on: school.today, in: $0) }
        return admission.reason == nil ? admission.person : nil
    }

    @Test(
        "MV-12, MV-13: applied, repeated, reordered and undone, cards and permissions are as after the last state alone",
        arguments: Seeds.of(0..<4))
    func anyOrder(seed: Int) async throws {
        try await school.open()
        try await openClasses()
        try await give("0007654321", to: school.pupils[2])
        let school = school
        try await school.database.transaction { tx in
            guard let record = try Directory.schoolClass(school.schoolClass, in: tx) else { return }
            for pupil in school.pupils {
                try PermitEarlyLeave(pupil: pupil, schoolClass: record, day: school.today + 3, from: .midnight, giver: school.mother)
                    .run(at: school.now, in: tx)
            }
        }
        var dice = SeededGenerator(seed: seed)
        let last = Int64(4 + seed % 2)
        let messages: [(version: Int64, step: PupilStep?)] = (2...last).flatMap { version -> [(version: Int64, step: PupilStep?)] in
            steps(version).map { (version, $0) } + [(version, nil), (version, nil)]
        }
        var waiting: [Int64] = []
        for message in messages.shuffled(using: &dice) {
            if let step = message.step {
                try await place(step)
            } else if try await !hear(message.version) {
                waiting.append(message.version)
            }
        }
        for version in waiting { try await expect(hear(version)) }
        let isApplied = last.isMultiple(of: 2)
        try await expectEqual(opens(SchoolWithLibrary.card), isApplied ? nil : school.masha)
        try await expectEqual(opens("0007654321"), school.pupils[2])
        try await expectEqual(school.database.read { try Admission.cards(of: school.school, in: $0) }.count, isApplied ? 1 : 2)
        let permitted = try await school.database.read { try LeavePermission.of(school: school.school, on: school.today + 3, in: $0) }
        expectEqual(Set(permitted.map(\.personID)), Set(school.pupils.dropFirst(isApplied ? 1 : 0)))
        let answers = try await school.database.rows("select count(*) from outbox where type = \(AccessFollowedYear.name)", as: Int.self)
        expect((answers.first ?? 0) >= 2)
    }

    @Test("MV-13: a graduate's card that went to a first-grader never opens for the graduate again", arguments: [false, true])
    func handedOn(newcomerFirst: Bool) async throws {
        try await school.open()
        try await openClasses()
        for step in steps(2) { try await place(step) }
        try await give(SchoolWithLibrary.card, to: newcomer)
        for step in newcomerFirst ? steps(3).reversed() : steps(3) { try await place(step) }
        try await expect(opens(SchoolWithLibrary.card) == nil)
        for step in steps(4) { try await place(step) }
        try await expectEqual(opens(SchoolWithLibrary.card), newcomer)
    }

    @Test("MV-13: the guard of her own school, and no other, reads a graduate's card as hers until it is handed on")
    func leaversCard() async throws {
        try await school.story { client in
            let school = school
            try await openClasses()
            try await school.openGate()
            for step in steps(2) { try await place(step) }
            try await school.pass(0, .entered, at: Date() + 5)
            let keeper = try await school.browser(client, school.gateGuard)
            let here = "/access/schools/\(school.school.text)"
            let log = try await keeper.get("\(here)/log").body
            #expect(log.contains("Белова Маша") && log.contains("Карта выбывшего ученика"))
            try await expectEqual(school.database.rows("select count(*) from passage", as: Int.self), [0])
            let card = SchoolWithLibrary.gateCard(0)
            try await expect(keeper.get("\(here)/by-hand?who=\(card)").body.contains("выбыл из школы: Белова Маша"))
            let desk = try await keeper.get("\(here)/inside?who=\(card)").body
            #expect(desk.contains("больше не учится") && !desk.contains("незнакомая карта"))
            let (other, otherGuard) = try await school.neighbour()
            let next = try await school.browser(client, otherGuard)
            for page in ["by-hand", "inside", "log"] {
                let seen = try await next.get("/access/schools/\(other.text)/\(page)?who=\(card)").body
                #expect(!seen.contains("Белова"))
            }
            try await give(card, to: newcomer)
            try await expect(!keeper.get("\(here)/by-hand?who=\(card)").body.contains("Белова"))
        }
    }

    @Test("MV-13: in summer a coming class gets its textbooks before the day, and gives back last year's alone")
    func textbooksAhead() async throws {
        try await school.story { client in
            let school = school
            let nextClass = nextClass
            try await openClasses()
            let algebra = try await school.book("Алгебра", .textbook, copies: 5, grades: Grades(7, 7))
            let physics = try await school.book("Физика", .textbook, copies: 5, grades: Grades(8, 8))
            let year = SchoolYear.administrative(on: school.today)
            let places = steps(0).map { ComingPlaces.Place(personID: $0.personID, classID: $0.toClassID) }
            let scheduled = YearChangeChanged(
                changeID: change, version: 1, schoolID: school.school, year: year.number - 1, state: .scheduled,
                day: school.today + 5, coming: ComingPlaces(pupils: places))
            let given = try await school.database.transaction { tx in
                _ = try school.counter.lend([algebra], toClass: school.schoolClass, in: tx)
                try tx.execute("update library_loan set lent_on = \(year.administrativeStart - 300), due_on = \(year.administrativeStart)")
                try WhenYearChanges.react(to: Received(scheduled), in: tx, school.outbox)
                return try school.counter.lend([physics], toClass: nextClass, in: tx)
            }
            expectEqual(given, 3)
            try await expectEqual(school.open(of: school.pupils[1]).map(\.title), ["Алгебра"])
            let librarian = try await school.browser(client, school.librarian)
            let page = try await librarian.get("/access/classes/\(nextClass.text)/textbooks").body
            expect(page.contains("уже новые составы") && page.contains("Гусева Анна") && !page.contains("Белова"))
            expectEqual(page.matches(of: /name="loan" value="[^"]+" checked/).count, 3)
            let list = try await librarian.get("/access/schools/\(school.school.text)/library/last-year").body
            #expect(list.contains(/(?s)Выпускники и выбывшие.*Белова Маша.*Волков Егор.*8\u{a0}«Б».*Гусева Анна/))
        }
    }

    @Test("MV-13: a graduate's family sees her book and cannot prolong it") func noProlongation() async throws {
        try await school.story { client in
            try await openClasses()
            let loan = try await school.lend(.book(school.book("Каштанка", copies: 1)), to: school.masha)
            for step in steps(2) { try await place(step) }
            let mother = try await school.browser(client, school.mother)
            let page = try await mother.get("/access/library").body
            #expect(page.contains("Каштанка") && !page.contains("/prolongation"))
            try await expectEqual(mother.post("/access/library-loans/\(loan.id.text)/prolongation").location, "/access/library")
            try await expectEqual(school.open(of: school.masha).map(\.dueOn), [loan.dueOn])
        }
    }

    @Test("MV-13, EX-3: the librarian finds what is not back and gives the new set; the director counts it and takes the data away")
    func booksAndExport() async throws {
        try await school.story { client in
            let school = school
            let director = UUID.v7()
            try await openClasses()
            let rights = RightsChanged(
                personID: director, version: 1, roles: [RoleHeld(schoolID: school.school, role: .director)], children: [])
            let algebra = try await school.book("Алгебра", .textbook, copies: 5, numbered: 100, grades: Grades(7, 7))
            let geometry = try await school.book("Геометрия", .textbook, copies: 5, grades: Grades(7, 9))
            let physics = try await school.book("Физика", .textbook, copies: 5, grades: Grades(8, 8))
            let begin = SchoolYear.administrative(on: school.today).administrativeStart
            try await school.database.transaction { tx in
                try Directory.apply([Told(rights)], in: tx)
                _ = try school.counter.lend([algebra, geometry], toClass: school.schoolClass, in: tx)
                try tx.execute("update library_loan set lent_on = \(begin - 300), due_on = \(begin - 31)")
                let moment = school.now.addingTimeInterval(-2 * 86_400)
                _ = try EnterByHand(person: school.pupils[2], school: school.school, direction: .entered, place: "Пост")
                    .run(at: moment, writtenAt: moment, in: tx, outbox: school.outbox)
            }
            for step in steps(2) { try await place(step) }
            let librarian = try await school.browser(client, school.librarian)
            let head = try await school.browser(client, director)
            let here = "/access/schools/\(school.school.text)"
            let counter = try await librarian.get("\(here)/library").body
            #expect(counter.contains("У выпускников и выбывших 2 книги.") && counter.contains("Не сдано 8 учебников прошлого года."))
            let list = try await librarian.get("\(here)/library/last-year").body
            #expect(list.contains(/(?s)Выпускники и выбывшие.*Белова Маша.*7\u{a0}«Б».*Волков Егор.*8\u{a0}«Б».*Гусева Анна/))
            let found = try await librarian.get("\(here)/library?reader=%D0%91%D0%B5%D0%BB%D0%BE%D0%B2%D0%B0").body
            #expect(found.contains("Алгебра"))

            let nextClass = nextClass
            let counterOfBooks = school.counter
            let given = try await school.database.transaction { try counterOfBooks.lend([geometry, physics], toClass: nextClass, in: $0) }
            expectEqual(given, 6)
            let page = try await librarian.get("/access/classes/\(nextClass.text)/textbooks").body
            expect(
                page.matches(of: /name="loan" value="[^"]+" checked/).count == 3 && page.contains("Отмечены только учебники прошлого года"))
            let line = try await head.get("\(here)/year-change/line").body
            expect(
                line.contains("без карты: 5, из них первоклассников: 1") && line.contains("Не сдано 5 учебников")
                    && !line.contains("Белова"))

            let files = try Self.files(of: try await head.bytes("\(here)/export.zip"))
            expect(
                files.count == 6 && files["cards.xlsx"] != nil && files["README.txt"]?.contains("loans.csv") == true)
            expectEqual(files["catalogue.csv"]?.split(whereSeparator: \.isNewline).count, 16)
            expectEqual(files["loans.csv"]?.split(whereSeparator: \.isNewline).count, 14)
            expectEqual(files.first { $0.key.hasPrefix("passages-") }?.value.contains("Гусева Анна;7Б;вход"), true)
            try await expectEqual(school.database.rows("select count(*) from outbox where type = \(RecordExport.name)", as: Int.self), [1])
            for path in ["export.zip", "year-change/line"] { try await expectEqual(librarian.get("\(here)/\(path)").status, .notFound) }
            try await expectEqual(school.browser(client, school.teacher).get("\(here)/library/last-year").status, .notFound)
        }
    }

    private static func files(of bytes: Data) throws -> [String: String] {
        guard let zip = Archive(bytes) else { return [:] }
        return try zip.names.reduce(into: [:]) { $0[$1] = String(decoding: try zip.content(of: $1) ?? Data(), as: UTF8.self) }
    }
}
