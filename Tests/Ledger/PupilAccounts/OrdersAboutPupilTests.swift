import Directory
import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

/// The school's now is a Friday, 20 November 2026.
@Suite("Orders about a pupil and his parents in the books", .database(LedgerService.migrations)) struct OrdersAboutPupilTests {
    enum Order: CaseIterable, Sendable { case leaving, transfer, rights }

    private let family: PayingFamily = PayingFamily()
    private let home: UUID = .v7()
    private let otherSchool: UUID = .v7()
    private let otherClass: UUID = .v7()
    private let service: UUID = .v7()
    private var school: SchoolOfTests { family.school }

    private func open() async throws {
        try await family.open()
        try await school.database.transaction { tx in
            try Directory.apply([Told(ClassChanged(classID: home, schoolID: school.school, version: 1, grade: 3, letter: "А"))], in: tx)
            try tx.openBooks(of: otherSchool, version: 1, zone: .moscow, at: school.now)
            try tx.set(CardTerms(fee: 150), of: otherSchool, at: school.now)
        }
        try await place(version: 2)
    }

    /// Publishes Masha's place. With `away`, an order that is entered today takes her from her school from that day on.
    private func place(version: Int64, away: Day? = nil, isTransfer: Bool = false, coming: Day? = nil, back: Day? = nil) async throws {
        let isGone: Bool = away != nil && !isTransfer && back == nil
        let pupil: PupilChanged = PupilChanged(
            personID: school.masha, version: version, schoolID: isTransfer ? otherSchool : school.school,
            classID: isTransfer ? otherClass : isGone ? nil : home, accountNumber: "0270000001", pupilCode: "I44F2EUE1",
            since: isTransfer ? away : back,
            pastClasses: away.map { [PastClass(schoolID: school.school, classID: home, until: $0 - 1)] } ?? [],
            comingMoves: coming.map { [ComingMove(day: $0, schoolID: school.school)] } ?? [],
            begunDays: away == nil ? [] : [BegunDay(day: school.today, schoolID: school.school, classID: home)], ended: isGone)
        try await school.database.transaction { tx in
            try Directory.apply([Told(pupil)], in: tx)
            try WhenPupilAppears(pupil: pupil, version: version).react(in: tx, school.outbox, at: school.now)
        }
    }

    private func enter(_ order: Order) async throws {
        guard order == .rights else { return try await place(version: 3, away: school.today, isTransfer: order == .transfer) }
        let rights: RightsChanged = RightsChanged(
            personID: school.mother, version: 3, roles: [], children: [],
            formerChildren: [FormerGuardianship(childID: school.masha, until: school.today - 1)])
        try await school.database.transaction { tx in
            try Directory.apply([Told(rights)], in: tx)
            try ReviewAutoTopUps.request(forPayers: [school.mother], in: tx)
        }
    }

    private func cancel(_ order: Order) async throws {
        if order == .rights { try await family.give(school.mother, [school.masha], version: 4) } else { try await place(version: 4) }
    }

    /// Subscribes Masha to 300 ₽ a month, and leaves 890 ₽ on her account.
    private func subscribe() async throws {
        try await school.topUp(school.masha, 1_000)
        try await school.database.transaction { tx in
            try OfferService(
                id: service, school: school.school, provider: "Школа", title: "Шахматы", about: "",
                terms: ServiceTerms(rhythm: .month, from: school.today - 50, until: nil), price: .roubles(300), places: nil,
                audience: ServiceAudience(grades: [], classes: []), by: school.accountant
            ).run(in: tx, at: school.now)
            try SubscribeChild(id: .v7(), service: service, child: school.masha, agreed: nil, by: school.mother)
                .run(in: tx, school.outbox, at: school.now)
        }
    }

    private func chargeServices(day: Int) async throws {
        _ = try await ChargeSubscriptions.bringUpToDate(school.database, school.outbox, at: family.moment(Double(day) * 24))
    }

    @Test("an automatic top-up debits nothing while an order stands, and works again when it is cancelled", arguments: Order.allCases)
    func topUp(_ order: Order) async throws {
        try await open()
        try await family.agree(school.mother)
        try await family.round(at: 0)
        try await enter(order)
        for day in 0...1 { try await family.live(day: day) }
        await expectEqual(family.debits, 0)
        try await cancel(order)
        try await family.live(day: 2)
        let cause: String = order == .leaving ? "accountClosed" : order == .transfer ? "termsChanged" : "guardianshipEnded"
        try await expectEqual(family.told(), ["warning", "paused \(cause)", "warning", "debited"])
        try await expectEqual(family.balance(), .roubles(500))
    }

    @Test("a suspended top-up ends with a new enrolment, or after five months", arguments: [false, true])
    func topUpEnds(isEnrolledAgain: Bool) async throws {
        try await open()
        try await family.agree(school.mother)
        try await enter(.leaving)
        try await family.round(at: 0)
        if isEnrolledAgain { try await place(version: 4, away: school.today, back: school.today + 3) }
        try await family.live(day: isEnrolledAgain ? 3 : 154)
        try await expectEqual(family.told(), ["paused accountClosed", "ended accountClosed"])
        try await expectEqual(school.database.rows("select count(method) from auto_top_up", as: Int.self), [0])
    }

    @Test("nobody is warned in the evening of a debit on the day on which the pupil will have left") func lastEvening() async throws {
        try await open()
        try await place(version: 3, coming: school.today + 1)
        try await family.agree(school.mother, at: 9)
        try await family.round(at: 9)
        try await expectEqual(family.told(), [])
    }

    @Test("a subscription is not charged while an order stands, and is as before when it is cancelled", arguments: Order.allCases)
    func subscription(_ order: Order) async throws {
        try await open()
        try await subscribe()
        try await enter(order)
        try await chargeServices(day: 11)
        try await expectEqual(family.balance(), .roubles(890))
        try await cancel(order)
        for _ in 0..<2 { try await chargeServices(day: 12) }
        try await expectEqual(family.balance(), .roubles(590))
        try await expect(school.firstDifference() == nil)
    }

    @Test("a leaver's seat is kept for seven days, and not until his paid month ends", arguments: Order.allCases)
    func seat(_ order: Order) async throws {
        try await open()
        try await subscribe()
        try await enter(order)
        try await chargeServices(day: 0)
        let taken: [Int?] = try await school.database.read { tx in
            try [0, 6, 7].map { try tx.paidService(service, on: school.today + $0)?.subscribers }
        }
        expectEqual(taken, [1, 1, order == .rights ? 1 : 0])
    }

    @Test("an excursion that waited for money is owed again when a leaving is cancelled, and paid once") func once() async throws {
        try await open()
        try await school.database.transaction { tx in
            try OfferService(
                id: service, school: school.school, provider: "Школа", title: "Экскурсия", about: "",
                terms: ServiceTerms(rhythm: .once, from: school.today + 1, until: nil), price: .roubles(300), places: nil,
                audience: ServiceAudience(grades: [], classes: []), by: school.accountant
            ).run(in: tx, at: school.now)
            try SubscribeChild(id: .v7(), service: service, child: school.masha, agreed: nil, by: school.mother)
                .run(in: tx, school.outbox, at: school.now)
        }
        try await chargeServices(day: 1)
        try await enter(.leaving)
        try await chargeServices(day: 2)
        try await cancel(.leaving)
        try await school.topUp(school.masha, 1_000)
        for day in 3...4 { try await chargeServices(day: day) }
        try await expectEqual(family.balance(), .roubles(700))
        try await expectEqual(school.database.rows("select count(*) from subscription where ends_on is null", as: Int.self), [1])
    }

    @Test("a month that begins after a departure that is ordered ahead is neither expected nor charged") func orderedAhead() async throws {
        try await open()
        try await subscribe()
        func attends(on day: Day) async throws -> Bool? {
            let reading: ServicesReading? = try await school.database.read { try $0.servicesReading(of: school.masha, at: school.now) }
            return reading?.service(service).flatMap { reading?.attends($0, on: day) }
        }
        try await place(version: 3, coming: school.today + 11)
        try await expectEqual([attends(on: school.today + 10), attends(on: school.today + 11)], [true, false])
        try await chargeServices(day: 11)
        try await expectEqual(family.balance(), .roubles(890))
        try await place(version: 4)
        try await expectEqual(attends(on: school.today + 11), true)
        try await chargeServices(day: 11)
        try await expectEqual(family.balance(), .roubles(590))
    }

    private func dues() async throws -> [String] {
        try await school.database.rows(
            "select first_on || ' ' || last_on || ' ' || amount || ' ' || state from service_due order by first_on, last_on",
            as: String.self)
    }

    @Test("the month of a known departure is charged up to the last day, and its rest once if the pupil stays", arguments: [false, true])
    func lastMonth(stays: Bool) async throws {
        try await open()
        try await subscribe()
        try await place(version: 3, coming: school.today + 12)
        try await chargeServices(day: 11)
        if stays { try await place(version: 4) }
        for day in [11, 12, 12, 13] { try await chargeServices(day: day) }
        let rest: [String] = stays ? ["2026-12-02 2026-12-31 29032 paid"] : []
        try await expectEqual(dues(), ["2026-11-20 2026-11-30 11000 paid", "2026-12-01 2026-12-01 967 paid"] + rest)
        try await expect(school.firstDifference() == nil)
    }

    /// Leaves December's 300 ₽ unpaid, with 50 ₽ on the account.
    private func oweDecember() async throws {
        try await open()
        try await subscribe()
        try await school.decide([school.charge(school.masha, 840, .personal)])
        try await chargeServices(day: 11)
    }

    @Test("an unpaid month shrinks to a last day that is entered meanwhile", arguments: [false, true], [50, 1_000] as [Int64])
    func shortened(isOfService: Bool, topUp: Int64) async throws {
        try await oweDecember()
        if isOfService {
            try await school.database.execute("update paid_service set offered_until = '2026-12-10'")
        } else {
            try await place(version: 3, coming: school.today + 21)
        }
        try await school.topUp(school.masha, topUp)
        for _ in 1...2 { try await chargeServices(day: 15) }
        try await expectEqual(
            dues(), ["2026-11-20 2026-11-30 11000 paid", "2026-12-01 2026-12-10 9677 paid", "2026-12-01 2026-12-31 30000 lapsed"])
        try await expect(school.firstDifference() == nil)
    }

    @Test("an unpaid month follows a departure that is moved, cancelled and entered again") func shortenedAgain() async throws {
        try await oweDecember()
        func owed(day: Int) async throws -> [String] {
            for _ in 1...2 { try await chargeServices(day: day) }
            return try await dues().filter { $0.hasSuffix("due") }
        }
        try await place(version: 3, coming: school.today + 31)
        try await expectEqual(owed(day: 12), ["2026-12-01 2026-12-20 19354 due"])
        try await place(version: 4, coming: school.today + 21)
        try await expectEqual(owed(day: 13), ["2026-12-01 2026-12-10 9677 due"])
        try await place(version: 5)
        try await expectEqual(owed(day: 21), ["2026-12-01 2026-12-31 30000 due"])
        try await place(version: 6, coming: school.today + 31)
        try await expectEqual(owed(day: 22), ["2026-12-01 2026-12-20 19354 due"])
        try await expect(school.firstDifference() == nil)
    }

    @Test("who subscribes before a known departure pays up to his last day") func subscribesBeforeLeaving() async throws {
        try await open()
        try await place(version: 3, coming: school.today + 5)
        try await subscribe()
        try await expectEqual(dues(), ["2026-11-20 2026-11-24 5000 paid"])
    }

    @Test("a leaver's subscription ends on his last day, although the month is paid and the job comes late", arguments: Order.allCases)
    func lastDay(_ order: Order) async throws {
        try await open()
        try await subscribe()
        try await enter(order)
        try await chargeServices(day: 2)
        let last: Day = order == .rights ? school.today + 10 : school.today - 1
        try await expectEqual(school.database.rows("select ends_on from subscription", as: Day.self), [last])
    }

    @Test("AC-12: after a transfer, the school that was paid decides on the refund of a service, a meal or a purchase at the buffet")
    func refundAfterTransfer() async throws {
        try await open()
        try await subscribe()
        try await school.decide([school.charge(school.masha, 100, .collective), school.charge(school.masha, 50, .personal)])
        try await enter(.transfer)
        try await school.database.transaction { tx in
            for charge in try tx.rows("select id from charge where state = 'posted'", as: UUID.self) {
                try AskRefund(id: .v7(), chargeID: charge, child: school.masha, amount: .roubles(10), reason: "Ошибка", by: school.mother)
                    .run(in: tx, at: school.now)
            }
        }
        let deciding: [UUID] = try await school.database.rows("select school_id from refund_request", as: UUID.self)
        expectEqual(deciding, [school.school, school.school, school.school])
    }

    @Test("a pupil who is moved at noon by an order dated back eats at the old school on that day", arguments: [false, true])
    func lunch(isTransfer: Bool) async throws {
        try await open()
        try await school.topUp(school.masha, 500)
        try await school.limit(school.masha, 150)
        try await place(version: 3, away: school.today - 4, isTransfer: isTransfer)
        func lunch(at moment: Date) async throws -> NaiveBooks.Answer? {
            let charge: Charge = Charge(
                chargeID: .v7(), saleID: .v7(), attempt: 1, personID: school.masha, amount: .roubles(100), kind: .personal, what: "Обед",
                soldAt: moment, schoolID: school.school)
            return try await school.decide([charge], at: moment).first??.answer
        }
        try await expectEqual(lunch(at: school.now), .ended(.posted, nil))
        try await expectEqual(lunch(at: school.now), .ended(.declined, .dailyLimit))
        let suppliers: [UUID] = try await school.database.rows("select supplier_id from meal_line", as: UUID.self)
        expectEqual(suppliers, [OrganisationAccount.supplier.id(of: school.school)])
        let rights: Entitlements = try await school.database.read { try Entitlements(of: [school.masha], at: school.school, in: $0) }
        expectEqual([-1, 0, 1].map { rights.grade(of: school.masha, on: school.today + $0) }, [nil, 3, nil])
        if !isTransfer { try await expectEqual(lunch(at: family.moment(24)), .ended(.declined, .accountClosed)) }
        try await expect(school.firstDifference() == nil)
    }
}
