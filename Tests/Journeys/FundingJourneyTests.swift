import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Journal
@testable import JournalSupplementary
@testable import Ledger

/// From an organisation's confirmation through the broker into Ledger's books, and back to the child's place in the group.
@Suite("Journey of a contract's money") struct FundingJourneyTests {
    /// A child whose certificate has 10,000 roubles next year, and a group of that year which costs 10,800.
    private struct Story: Sendable {
        let six: SixServices
        let school = UUID.v7()
        let palace = UUID.v7()
        let child = UUID.v7()
        let mother = UUID.v7()
        let group = UUID.v7()
        let today = SchoolZone.moscow.day(of: Date())
        var journal: SixServices.Member { six.member("journal") }
        var ledger: SixServices.Member { six.member("ledger") }

        func open() async throws {
            let places = [school, palace].map {
                Told(
                    SchoolChanged(schoolID: $0, version: 1, name: "Дом", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
                )
            }
            let pupil = PupilChanged(
                personID: child, version: 1, schoolID: school, accountNumber: "0270000001", pupilCode: "I44F2EUE1", ended: false)
            let activation = RegisterCertificate(commandID: .v7(), personID: child, registerID: school, action: .activate, by: .v7())
            try await ledger.database.transaction { tx in
                try Directory.apply(places, in: tx)
                try tx.openBooks(of: school, version: 1, zone: .moscow, at: Date())
                try WhenPupilAppears(pupil: pupil, version: 1).react(in: tx, ledger.outbox, at: Date())
                try tx.execute("insert into certificate_terms (register_id, year, nominal) values (\(school), \(today.year + 1), 1000000)")
                try WhenKeeperDecides(command: activation, now: Date()).react(in: tx, ledger.outbox)
            }
            let programme = UUID.v7()
            let first = try #require(Day(year: today.year + 1, month: 2, day: 1))
            try await journal.database.transaction { tx in
                try Directory.apply(places, in: tx)
                try tx.execute("insert into organisation (id, is_open) values (\(palace), true)")
                try tx.execute(
                    """
                    insert into programme (id, organisation_id, title, direction, from_age, until_age, payment, price)
                    values (\(programme), \(palace), 'Робототехника', 'technical', 10, 14, 'certificate', 1080000)
                    """)
                try tx.execute(
                    """
                    insert into programme_group (id, programme_id, title, starts_on, ends_on, places)
                    values (\(group), \(programme), 'Первая', \(first), \(first + 100), 1)
                    """)
            }
        }

        func confirm(agreed: Money) async throws -> UUID {
            let id = UUID.v7()
            try await journal.database.transaction { tx in
                let group = try AppliedGroup.one(group, in: tx)
                try EnrolChild(
                    contract: id, group: group, child: child, certificate: "", fullName: "Белова Маша",
                    term: StudyTerm(starts: group.starts, ends: group.ends), by: palace, agreedPart: agreed
                ).run(at: Date(), in: tx)
                try EnrolmentStates.tell(in: tx, outbox: journal.outbox)
            }
            return id
        }

        /// The mother does something about a contract.
        func change(_ id: UUID, _ act: @escaping @Sendable (StudyContract, borrowing Transaction) throws -> Bool) async throws {
            let isDone = try await journal.database.transaction { tx -> Bool in
                guard let contract = try StudyContract.locked(id, in: tx), try act(contract, tx) else { return false }
                try FundingRequests.tell([id], in: tx, outbox: journal.outbox)
                try EnrolmentStates.tell(in: tx, outbox: journal.outbox)
                return true
            }
            #expect(isDone)
        }

        func refuse(_ id: UUID) async throws {
            try await change(id) { try CloseContract(contract: $0, by: mother, isByFamily: true).run(on: today, at: Date(), in: $1) != nil }
        }

        func contract(_ id: UUID) async throws -> StudyContract? {
            try await journal.database.read { try StudyContract.one(id, of: child, in: $0) }
        }

        func members() async throws -> [UUID] { try await journal.database.rows("select person_id from study_group_member", as: UUID.self) }

        func stateAtLedger(_ id: UUID) async throws -> [String] {
            try await ledger.database.rows("select state from funding where contract_id = \(id)", as: String.self)
        }

        /// What Journal's copy of the certificate says is reserved.
        func reserved() async throws -> Money {
            try await journal.database.read { try CertificateCopy.of(child, in: $0).balance(of: today.year + 1, on: today).reserved }
        }
    }

    @Test("CE-7, CE-12: the place waits while Ledger or Journal is away; a yes enrols, and a refusal overtakes a reserve")
    func eachAway() async throws {
        try await SixServices.with(hears: { ["ledger.funding", "journal.funding", "journal.certificates"].contains($0) }) { six in
            let story = Story(six: six)
            let part = Money(roubles: 800)
            try await story.open()

            // Journal goes away after it has asked, and the family withdraws before Journal hears that the money is reserved.
            await six.stop("ledger")
            let withdrawn = try await story.confirm(agreed: part)
            try await eventually(within: .seconds(30), "the request is at the broker") {
                try await story.journal.database.rows("select count(*) from outbox", as: Int.self) == [0]
            }
            try await expectEqual(story.contract(withdrawn)?.term.waitsFor, .ledger)
            await six.stop("journal")
            await six.start("ledger")
            try await eventually(within: .seconds(30), "it is reserved") { try await story.stateAtLedger(withdrawn) == ["reserved"] }
            try await story.refuse(withdrawn)
            await six.start("journal")
            try await eventually(within: .seconds(30), "it has gone back") {
                try await story.contract(withdrawn)?.funding?.answer?.returned == Money(roubles: 10_000)
            }
            try await expect(story.members().isEmpty)

            // The one place is free again. This time nobody has agreed to the parents' part, and the yes comes while Ledger is away.
            let id = try await story.confirm(agreed: .zero)
            try await eventually(within: .seconds(30), "the parent is asked") { try await story.contract(id)?.term.waitsFor == .parent }
            await six.stop("ledger")
            try await story.change(id) { try AgreeToSplit.run($0, part: part, by: story.mother, on: story.today, in: $1) }
            try await expect(story.members().isEmpty)
            await six.start("ledger")
            try await eventually(within: .seconds(30), "he is enrolled") { try await story.members() == [story.child] }
            try await eventually(within: .seconds(30), "the copy has the reserve") { try await story.reserved() == Money(roubles: 10_000) }
            try await expect(story.ledger.database.read { try VerifyBooks.firstDifference(in: $0) } == nil)
        }
    }
}
