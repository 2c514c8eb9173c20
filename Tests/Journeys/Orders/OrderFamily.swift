import Events
import Foundation
import Kernel
import Postgres
import Support
import Testing

@testable import JournalSupplementary
@testable import Ledger
@testable import Notifier

/// What the first pupil's family has booked, signed and paid before any order is entered.
struct OrderFamily: Sendable {
    private let school: OrderSchool
    private let evening: String
    private let contract: UUID = .v7()

    private var child: UUID { school.pupils[0] }

    init(in school: OrderSchool) async throws {
        self.school = school
        evening = try await school.post(as: "LEADER", "/notifier/evenings", ["day": (school.today + 5).iso])
        try await school.post(as: "MOTHER", "\(evening)/proposal", ["with": MeetingPair(child: child, teacher: school.id("LEADER")).key])
        try await school.post(as: "MOTHER", "\(evening)/confirmation", ["meeting": try #require(try await meetings("held").first)])
        try await school.post(as: "MOTHER", "/canteen/children/\(child.text)/diet", ["kind": "allergy", "what": "арахис"])
        let day: String = (school.today + OrderModel.fathersDay).iso
        try await school.post(
            as: "FATHER", "/canteen/children/\(child.text)/orders", ["day": day, "meal": "lunch", "until": "day", "wanted": "no"])
        try await school.post(as: "FATHER", "/access/children/\(child.text)/early-leave", ["day": day, "from": "08:40"])
        try await subscribe()
        try await signContract()
        try await school.carry()
    }

    /// The family's bookings, contracts and balances as lines of text.
    func belongings() async throws -> [String] {
        let ledger: Database = school.six.member("ledger").database
        try await expect(ledger.read { try VerifyBooks.firstDifference(in: $0) } == nil)
        let money: [String] = try await ledger.rows(
            """
            select concat_ws(' ', 'balance', balance, is_open) from meals_account where person_id = \(child)
            union all select concat_ws(' ', 'funding', state) from funding order by 1
            """, as: String.self)
        let services: [String: Any] = try await school.json(as: "MOTHER", "/ledger/children/\(child.text)/services")
        let term: String = try await school.six.member("journal").database.read {
            String(describing: try StudyContract.one(contract, of: child, in: $0)?.term)
        }
        let page: Data = try JSONSerialization.data(withJSONObject: services, options: .sortedKeys)
        return money + (try await meetings("booked")).map { "meeting \($0)" } + [term, String(decoding: page, as: UTF8.self)]
    }

    private func meetings(_ list: String) async throws -> [String] {
        let booking: [String: Any]? = try await school.json(as: "MOTHER", evening)["booking"] as? [String: Any]
        return (booking?[list] as? [[String: Any]] ?? []).compactMap { $0["id"] as? String }
    }

    private func subscribe() async throws {
        let topUp = TopUpAtDesk(id: .v7(), child: child, amount: Money(roubles: 5000), receipt: "1", by: school.id("HEAD"))
        try await school.at("ledger") { _ = try topUp.run(in: $0, $1, at: Date()) }
        let service: String = try await school.post(
            as: "HEAD", "/ledger/schools/\(school.school.text)/services",
            [
                "id": UUID.v7().text, "title": "Продлёнка", "provider": "Школа", "rhythm": "month", "price": "500",
                "from": (school.today - 20).iso,
            ])
        try await school.post(as: "MOTHER", "/ledger/children/\(child.text)/services/\(service.suffix(36))/subscription")
    }

    /// Enrols the child by his certificate in a programme of the other school that begins next year.
    private func signContract() async throws {
        let year: Int = school.today.year + 1
        let first: Day = try #require(Day(year: year, month: 2, day: 1))
        let activation = RegisterCertificate(commandID: .v7(), personID: child, registerID: school.school, action: .activate, by: .v7())
        try await school.at("ledger") { tx, outbox in
            try tx.execute("insert into certificate_terms (register_id, year, nominal) values (\(school.school), \(year), 1000000)")
            try WhenKeeperDecides(command: activation, now: Date()).react(in: tx, outbox)
        }
        try await school.carry()
        let organisation: UUID = school.id("other")
        try await school.at("journal") { tx, outbox in
            let programme: UUID = .v7()
            let id: UUID = .v7()
            try tx.pipeline([
                "insert into organisation (id, is_open) values (\(organisation), true)",
                """
                insert into programme (id, organisation_id, title, direction, from_age, until_age, payment, price)
                values (\(programme), \(organisation), 'Робототехника', 'technical', 10, 14, 'certificate', 800000)
                """,
                """
                insert into programme_group (id, programme_id, title, starts_on, ends_on, places)
                values (\(id), \(programme), 'Первая', \(first), \(first + 100), 1)
                """,
            ])
            let group: AppliedGroup = try AppliedGroup.one(id, in: tx)
            try EnrolChild(
                contract: contract, group: group, child: child, certificate: "", fullName: "Агеев Иван",
                term: StudyTerm(starts: group.starts, ends: group.ends), by: organisation, agreedPart: .zero
            ).run(at: Date(), in: tx)
            try EnrolmentStates.tell(in: tx, outbox: outbox)
        }
    }
}
