import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Ledger

/// A school on 1 September 2027: Masha finishes 11А, Egor goes from 4А to 5А and Timur from 7Б to 8Б.
private struct ChangingSchool: Sendable {
    let school: SchoolOfTests
    let change = UUID.v7()
    let classes = Dictionary(uniqueKeysWithValues: [4, 5, 7, 8, 11].map { ($0, UUID.v7()) })
    /// For everybody, for grades 1 to 4, for 7Б and for 11А.
    let services = (0..<4).map { _ in UUID.v7() }

    static func noon(_ iso: String) throws -> Date { SchoolZone.moscow.start(of: try #require(Day(iso))) + 43_200 }

    var moves: [(child: UUID, from: UUID?, to: UUID?)] {
        [(school.masha, classes[11], nil), (school.egor, classes[4], classes[5]), (school.timur, classes[7], classes[8])]
    }

    /// Everybody has money, a daily subsidy and every service that is for him; August is paid.
    func open() async throws {
        try await school.open()
        let august = try Self.noon("2027-08-20")
        let first = try #require(Day("2027-01-01"))
        let last = try #require(Day("2028-05-31"))
        try await school.database.transaction { tx in
            let itself = SchoolChanged(
                schoolID: school.school, version: 1, name: "Школа", timeZone: "Europe/Moscow", modules: [], contacts: [])
            try Directory.apply([Told(itself)], in: tx)
            try Directory.apply(
                classes.map { Told(ClassChanged(classID: $0.value, schoolID: school.school, version: 1, grade: $0.key, letter: "А")) },
                in: tx)
            // The school feeds its pupils at the end of August, so that subsidies accrue before the change of year.
            let camp: [String] = [20, 23, 24, 25, 26, 27, 30, 31].map { "2027-08-\($0),mon,Лагерь" }
            _ = try tx.remember(calendar: NamedRows(text: (["date,works_as,name"] + camp).joined(separator: "\n")), of: school.school)
        }
        for pupil in try places(version: 2, isApplied: false) { try await place(pupil, at: august) }
        for child in school.children { try await school.topUp(child, 5_000, at: august) }
        let audiences = [
            ServiceAudience(grades: [], classes: []), ServiceAudience(grades: [1, 2, 3, 4], classes: []),
            ServiceAudience(grades: [], classes: [classes[7]].compactMap(\.self)),
            ServiceAudience(grades: [], classes: [classes[11]].compactMap(\.self)),
        ]
        try await school.database.transaction { tx in
            for (place, id) in services.enumerated() {
                try OfferService(
                    id: id, school: school.school, provider: "Школа", title: "Услуга \(place)", about: "",
                    terms: .init(rhythm: .month, from: first, until: nil, holidaysPaidFrom: first),
                    price: .roubles(310), places: nil, audience: audiences[place],
                    by: school.accountant
                ).run(in: tx, at: august)
            }
            for (child, own) in [(school.masha, 3), (school.egor, 1), (school.timur, 2)] {
                for service in [services[0], services[own]] {
                    try SubscribeChild(id: .v7(), service: service, child: child, agreed: nil, by: school.mother)
                        .run(in: tx, school.outbox, at: august)
                }
                try GrantSubsidy(
                    id: .v7(), child: child, title: "Дотация", certificate: "1", issuer: "Соцзащита", validFrom: first, validUntil: last,
                    purpose: .any, amount: .roubles(10), rhythm: .schoolDay, by: nil
                ).run(in: tx, at: august)
            }
        }
    }

    func places(version: Int64, isApplied: Bool) throws -> [PupilChanged] {
        let day = try #require(Day("2027-09-01"))
        return moves.enumerated().map { place, move in
            PupilChanged(
                personID: move.child, version: version, schoolID: school.school, classID: isApplied ? move.to : move.from,
                accountNumber: "027000000\(place + 1)", pupilCode: "I44F2EUE\(place + 1)", since: isApplied && move.to != nil ? day : nil,
                pastClasses: isApplied
                    ? [move.from].compactMap(\.self).map { PastClass(schoolID: school.school, classID: $0, until: day - 1) } : [],
                ended: isApplied && move.to == nil)
        }
    }

    func event(version: Int64, _ state: YearChangeState, times: Int) -> YearChangeChanged {
        YearChangeChanged(
            changeID: change, version: version, schoolID: school.school, year: 2026, state: state, timesApplied: times,
            day: Day("2027-09-01"),
            classes: moves.map { ClassStep(fromClassID: $0.from, toClassID: $0.to) },
            pupils: times == 0
                ? [] : moves.map { PupilStep(personID: $0.child, fromClassID: $0.from, toClassID: $0.to, placeVersion: version) })
    }

    func place(_ pupil: PupilChanged, inDirectory: Bool = true, inBooks: Bool = true, at now: Date) async throws {
        try await school.database.transaction { tx in
            if inDirectory { try Directory.apply([Told(pupil)], in: tx) }
            if inBooks { try WhenPupilAppears(pupil: pupil, version: Received(pupil).version).react(in: tx, school.outbox, at: now) }
        }
    }

    func hear(_ event: YearChangeChanged, at now: Date) async throws {
        try await school.database.transaction { try WhenYearChanges.react(to: Received(event, time: now), in: $0, school.outbox, at: now) }
    }

    func turn(version: Int64, _ state: YearChangeState, times: Int, at now: Date) async throws {
        for pupil in try places(version: version, isApplied: state == .applied) { try await place(pupil, at: now) }
        try await hear(event(version: version, state, times: times), at: now)
    }

    func rounds(at now: Date) async throws {
        _ = try await ChargeSubscriptions.bringUpToDate(school.database, school.outbox, at: now)
        _ = try await AccrueSubsidies.bringUpToDate(school.database, at: now)
    }

    /// Accounts, services and who is subscribed, without identifiers.
    func state() async throws -> [String] {
        let ids = classes.map(\.value)
        let grades = classes.map(\.key)
        let lines: [String] = try await school.database.rows(
            """
            select right(number, 1) || ' ' || is_open || ' ' || coalesce(left_on::text, '') as line from meals_account where school_id = \(school.school)
            union all
            select title || ' ' || array(select g from unnest(\(ids), \(grades)) as c (id, g) where c.id = any(s.classes))::text || ' '
                || coalesce(offered_until::text, '') || ' ' || array(
                    select right(m.number, 1) from subscription u join meals_account m on m.id = u.account_id
                    where u.service_id = s.id and u.ends_on is null order by 1)::text
            from paid_service s where school_id = \(school.school)
            """, as: String.self)
        return lines.sorted()
    }

    func movements() async throws -> [Int] { try await school.database.rows("select count(*) from movement", as: Int.self) }

    /// In roubles, by account number.
    func balances(of table: SQL) async throws -> [Int] {
        try await school.database.rows(
            "select t.balance / 100 from \(table) where m.school_id = \(school.school) order by m.number", as: Int.self)
    }

    func money() async throws -> [Int] { try await balances(of: "meals_account t join meals_account m on m.id = t.id") }
    func subsidies() async throws -> [Int] { try await balances(of: "subsidy t join meals_account m on m.id = t.meals_id") }

    static let before = [
        "1 true ", "2 true ", "3 true ", "Услуга 0 {}  {1,2,3}", "Услуга 1 {}  {2}", "Услуга 2 {7}  {3}", "Услуга 3 {11}  {1}",
    ]
    static let after = [
        "1 false 2027-09-01", "2 true ", "3 true ", "Услуга 0 {}  {2,3}", "Услуга 1 {}  {}", "Услуга 2 {8}  {3}",
        "Услуга 3 {11} 2027-08-31 {}",
    ]
}

@Suite("The change of year", .database(LedgerService.migrations)) struct YearChangeTests {
    private let year = ChangingSchool(school: SchoolOfTests())

    @Test(
        "MV-12, MV-13: repeated, reordered, undone and applied again is as applied once, undone is as before, and the books do not move",
        arguments: UInt64(1)...8)
    func inAnyOrder(_ seed: UInt64) async throws {
        enum Message { case directory(PupilChanged), books(PupilChanged), change(YearChangeChanged) }
        var dice = SeededGenerator(seed: seed)
        try await year.open()
        let now = try ChangingSchool.noon("2027-09-01")
        let books = try await year.movements()
        let turns = 1 + Int(seed % 4)
        var queue: [Message] = []
        for turn in 1...turns {
            let version = Int64(turn + 2)
            let isApplied = turn % 2 == 1
            let pupils = try year.places(version: version, isApplied: isApplied)
            var own = pupils.map(Message.directory) + pupils.map(Message.books)
            own.append(.change(year.event(version: version, isApplied ? .applied : .undone, times: (turn + 1) / 2)))
            queue += own + dice.some(of: own, percent: 30)
        }
        // Half of the runs get each step whole before the next.
        if seed > 4 { queue.shuffle(using: &dice) }
        while let message = queue.first {
            queue.removeFirst()
            do {
                switch message {
                case .directory(let pupil): try await year.place(pupil, inBooks: false, at: now)
                case .books(let pupil): try await year.place(pupil, inDirectory: false, at: now)
                case .change(let event): try await year.hear(event, at: now)
                }
            } catch is NotYet { queue.append(message) }
        }
        try await expectEqual(year.state(), turns % 2 == 1 ? ChangingSchool.after : ChangingSchool.before, "seed \(seed)")
        try await expectEqual(year.movements(), books, "seed \(seed)")
        try await expect(year.school.said().contains(LedgerFollowedYear.name))
        try await expect(year.school.firstDifference() == nil)
    }

    @Test("MV-13: what will end and what goes on is said ahead, once, and the day changes nothing of it")
    func toldAhead() async throws {
        try await year.open()
        let school: SchoolOfTests = year.school
        let first: Date = try ChangingSchool.noon("2027-09-01")
        let round = PublishNewYearServices(context: JobContext(school.database, school.outbox))
        func told() async throws -> Set<ChildServicesChange> {
            try await Set(
                school.database.read { try PublishNewYearServices.told(KeysetPage(limit: 9), in: $0) }
                    .flatMap(\.children))
        }
        let scheduled = YearChangeChanged(
            changeID: year.change, version: 2, schoolID: school.school, year: 2026, state: .scheduled,
            day: Day("2027-09-01"), classes: year.moves.map { ClassStep(fromClassID: $0.from, toClassID: $0.to) },
            coming: ComingPlaces(pupils: year.moves.map { ComingPlaces.Place(personID: $0.child, classID: $0.to) }))
        let expected: Set<ChildServicesChange> = [
            ChildServicesChange(personID: school.egor, ending: ["Услуга 1"], continuing: ["Услуга 0"]),
            ChildServicesChange(personID: school.timur, continuing: ["Услуга 0", "Услуга 2"]),
        ]
        try await year.hear(scheduled, at: first - 86_400)
        try await expectEqual(round.round(at: first - 86_400), 1)
        try await expectEqual(round.round(at: first - 3_600), 0)
        try await expectEqual(told(), expected)
        let readings: [ServicesReading] = try await school.database.read {
            try $0.servicesReadings(of: [school.egor, school.timur], at: first - 3_600 * 20)
        }
        let ending: [[String]] = readings.map { reading in
            reading.services.filter { reading.comingEnd.changeEnds($0, by: SchoolZone.moscow.day(of: first)) }.map(\.title)
        }
        expectEqual(ending, [["Услуга 1"], []])
        try await year.turn(version: 3, .applied, times: 1, at: first)
        try await expectEqual(round.round(at: first), 1)
        try await expectEqual(told(), expected)
    }

    @Test("ID-35: a month without school days is not charged, and ticking it begins with the next month")
    func holidays() async throws {
        try await year.open()
        let school: SchoolOfTests = year.school
        func set(_ isPaid: Bool, on day: String) async throws {
            let now: Date = try ChangingSchool.noon(day)
            let terms = ChangeTerms(
                service: year.services[0], school: school.school, about: "", until: nil, places: nil,
                audience: ServiceAudience(grades: [], classes: []), isPaidInHolidays: isPaid)
            try await school.database.transaction { try terms.run(in: $0, at: now) }
        }
        func charge(on days: String...) async throws {
            for day in days {
                _ = try await ChargeSubscriptions.bringUpToDate(
                    school.database, school.outbox, at: ChangingSchool.noon(day))
            }
        }
        try await set(false, on: "2028-05-01")
        try await charge(on: "2028-05-02", "2028-06-01", "2028-07-03")
        try await set(true, on: "2028-07-04")
        try await charge(on: "2028-07-05", "2028-08-01")
        let months: [String] = try await school.database.rows(
            "select distinct period from service_due where service_id = \(year.services[0]) order by 1",
            as: String.self)
        expectEqual(months, ["2027-08", "2028-05", "2028-08"])
    }

    @Test("MV-13: September waits for the change, and a graduate pays and gets nothing, also if it is undone for an hour")
    func september() async throws {
        try await year.open()
        let first = try ChangingSchool.noon("2027-09-01")
        try await year.rounds(at: ChangingSchool.noon("2027-08-31"))
        try await year.hear(year.event(version: 2, .scheduled, times: 0), at: first - 86_400)
        _ = try await ChargeSubscriptions.bringUpToDate(year.school.database, year.school.outbox, at: first)
        try await expectEqual(year.money(), [4_760, 4_760, 4_760])
        try await year.turn(version: 3, .applied, times: 1, at: first)
        try await year.rounds(at: first)
        try await expectEqual(year.money(), [4_760, 4_450, 4_140])
        try await expectEqual(year.subsidies(), [80, 90, 90])
        let later = try ChangingSchool.noon("2027-09-10")
        try await year.turn(version: 4, .undone, times: 1, at: later)
        _ = try await ChargeSubscriptions.bringUpToDate(year.school.database, year.school.outbox, at: later + 3_600)
        try await year.turn(version: 5, .applied, times: 2, at: later + 7_200)
        try await year.rounds(at: ChangingSchool.noon("2027-10-29"))
        try await expectEqual(year.money(), [4_760, 4_140, 3_520])
        try await expectEqual(year.subsidies().first, 80)
        try await year.rounds(at: ChangingSchool.noon("2027-11-01"))
        try await expectEqual(year.subsidies().first, 0)
        try await expect(year.school.firstDifference() == nil)
    }

    @Test("MV-13: a leaving that is taken back costs nothing; who is enrolled again gets no subsidy for his days away, and subscribes anew")
    func singleLeaver() async throws {
        try await year.open()
        let school = year.school
        let left = try #require(Day("2027-08-24"))
        let back = try #require(Day("2027-08-30"))
        let stay = PastClass(schoolID: school.school, classID: try #require(year.classes[7]), until: left - 1)
        func pupil(_ child: UUID, _ number: Int, version: Int64, since: Day? = nil, past: [PastClass], ended: Bool) -> PupilChanged {
            PupilChanged(
                personID: child, version: version, schoolID: school.school, classID: stay.classID, accountNumber: "027000000\(number)",
                pupilCode: "I44F2EUE\(number)", since: since, pastClasses: past, ended: ended)
        }
        let away = try ChangingSchool.noon("2027-08-24")
        let again = try ChangingSchool.noon("2027-08-30")
        for (child, number) in [(school.egor, 2), (school.timur, 3)] {
            try await year.place(pupil(child, number, version: 3, past: [stay], ended: true), at: away)
        }
        try await year.rounds(at: ChangingSchool.noon("2027-08-27"))
        try await expectEqual(year.subsidies(), [60, 20, 20])
        try await year.place(pupil(school.egor, 2, version: 4, past: [], ended: false), at: again)
        try await year.place(pupil(school.timur, 3, version: 4, since: back, past: [stay], ended: false), at: again)
        try await year.rounds(at: again)
        try await expectEqual(year.subsidies(), [70, 70, 30])
        try await year.rounds(at: ChangingSchool.noon("2027-09-08"))
        try await expectEqual(year.money(), [4_140, 4_140, 4_760])
    }

    @Test("MV-12: an undo leaves the classes that staff have named since, and the next application does not move them again")
    func changedSince() async throws {
        try await year.open()
        let now = try ChangingSchool.noon("2027-09-01")
        let school = year.school
        try await year.turn(version: 3, .applied, times: 1, at: now)
        let terms = ChangeTerms(
            service: year.services[2], school: school.school, about: "", until: nil, places: nil,
            audience: ServiceAudience(grades: [], classes: [year.classes[4]].compactMap(\.self)))
        try await school.database.transaction { try terms.run(in: $0, at: now) }
        try await year.turn(version: 4, .undone, times: 1, at: now)
        try await year.turn(version: 5, .applied, times: 2, at: now)
        try await expect(year.state().contains { $0.hasPrefix("Услуга 2 {4} ") })
    }

    @Test("BY-04, D-05, EX-3: the accountant finds a graduate's money, moves and pays it once, takes a debt, and exports the books")
    func settling() async throws {
        try await Cabinet.story(year.school) { cabinet in
            let school = cabinet.school
            let now = SchoolOfTests.noon
            let head = UUID.v7()
            let itself = SchoolChanged(
                schoolID: school.school, version: 1, name: "Школа", timeZone: "Europe/Moscow", modules: [], contacts: [])
            let rights = RightsChanged(
                personID: head, version: 1, roles: [RoleHeld(schoolID: school.school, role: .director, classID: nil)], children: [])
            try await school.database.transaction { tx in
                try Directory.apply([Told(itself)], in: tx)
                try Directory.apply([Told(rights)], in: tx)
            }
            try await school.topUp(school.masha, 500)
            try await school.decide([school.charge(school.timur, 70, offline: school.today)])
            let accountant = try await cabinet.accountant()
            let path = "/ledger/schools/\(school.school.text)"
            let payout = ["id": UUID.v7().text, "code": "0270000001", "amount": "300", "way": "cashDesk", "paper": "РКО-1"]
            try await expect(accountant.post(path + "/leavers/payouts", payout).body.contains("снова числится в школе"))
            for (child, number) in [(school.masha, 1), (school.timur, 3)] {
                try await year.place(school.pupil(child, number: number, version: 2, ended: true), at: now)
            }
            try await expect(cabinet.mother().get("/ledger/money").body.contains("Остаток можно вернуть"))
            try await expect(accountant.get("/ledger/desk").body.contains("href=\"/ledger/leavers\""))
            let page = try await accountant.get("/ledger/leavers?code=0270000001").body
            expect(
                page.contains("0270\u{a0}000\u{a0}003") && page.contains(school.egor.text) && !page.contains("Маша") && !page.contains("[[")
            )
            try await expect(accountant.bytes("/ledger/leavers.xlsx").starts(with: Data("PK".utf8)))
            let line = try await cabinet.reader(head).get(path + "/year-change/line").body.withoutRandomDigits
            expect(line.contains("500") && line.contains("70") && !line.contains("0270") && !line.contains("<html"))

            var transfer = ["id": UUID.v7().text, "code": "0270000001", "amount": "200", "to": school.timur.text]
            try await expectEqual(accountant.post(path + "/leavers/transfers", transfer).status, .unprocessableContent)
            transfer["to"] = school.egor.text
            var debt = ["id": UUID.v7().text, "code": "0270000003", "amount": "71", "receipt": "ПКО-9"]
            try await expect(accountant.post(path + "/leavers/top-ups", debt).body.contains("не больше его долга"))
            debt["amount"] = "70"
            for (action, form) in [("transfers", transfer), ("payouts", payout), ("top-ups", debt)] {
                for _ in 1...2 { try await expectEqual(accountant.post(path + "/leavers/" + action, form).status, .seeOther, "\(action)") }
            }
            try await expectEqual(year.money(), [0, 200, 0])
            try await expect(school.firstDifference() == nil)

            let zip = try #require(Archive(try await accountant.bytes(path + "/export.zip")))
            let accounts = String(decoding: try zip.content(of: "accounts.csv") ?? Data(), as: UTF8.self)
            let entries = String(decoding: try zip.content(of: "entries.csv") ?? Data(), as: UTF8.self)
            #expect(accounts.contains("0270000002;I44F2EUE2;;открыт;\"0,00\";\"200,00\";\"200,00\";"))
            #expect(accounts.contains(";\(school.egor.text)\r\n") && zip.contains("accounts.xlsx"))
            #expect(zip.contains("subscriptions.csv") && zip.contains("supplier-payments.csv"))
            expect(entries.contains("выплата;;;РКО-1;\"-300,00\";\"0,00\"") && entries.split(whereSeparator: \.isNewline).count == 7)
            try await expectEqual(school.said().filter { $0 == RecordExport.name }.count, 1)
            try await expect(accountant.get("/ledger/export").body.contains("export.zip?year=2026"))
            try await expectEqual(cabinet.reader(head).get(path + "/export.zip").status, .notFound)
        }
    }

    @Test("AC-12: a tutor of the whole school decides the refund of a pupil who has left")
    func refund() async throws {
        try await Cabinet.story(year.school) { cabinet in
            let school = cabinet.school
            let tutor = UUID.v7()
            let itself = SchoolChanged(
                schoolID: school.school, version: 1, name: "Школа", timeZone: "Europe/Moscow", modules: [], contacts: [])
            let rights = RightsChanged(
                personID: tutor, version: 1, roles: [RoleHeld(schoolID: school.school, role: .tutor, classID: nil)], children: [])
            try await school.topUp(school.masha, 100)
            let charge = school.charge(school.masha, 40)
            let request = UUID.v7()
            try await school.decide([charge])
            try await school.database.transaction { tx in
                try Directory.apply([Told(itself)], in: tx)
                try Directory.apply([Told(rights)], in: tx)
                try tx.execute(
                    """
                    insert into refund_request (id, charge_id, account_id, school_id, amount, reason, asked_by, asked_at)
                    values (\(request), \(charge.chargeID), \(Account.id(of: school.masha)), \(school.school), 4000, 'Не ела', \(school.mother), \(school.now))
                    """)
            }
            let reader = try await cabinet.reader(tutor)
            let path = "/ledger/schools/\(school.school.text)/refunds/\(request.text)/confirmation"
            try await expectEqual(reader.post(path).status, .notFound)
            try await year.place(school.pupil(school.masha, number: 1, version: 2, ended: true), at: school.now)
            try await expect(reader.get("/ledger/refunds").body.contains(path))
            try await expectEqual(reader.post(path).status, .seeOther)
            try await expectEqual(year.money().first, 100)
        }
    }
}
