import Directory
import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Access
@testable import Canteen
@testable import Identity
@testable import Journal
@testable import JournalSupplementary
@testable import Ledger
@testable import Messaging
@testable import Notifier

/// Every consumer of every message that carries a version gets the catalogue's example under different epochs and versions.
@Suite("Every consumer follows the owner's epoch") struct EpochTests {
    /// Consumers that keep no version of the example, so that no epoch can matter; with the reason.
    private static let keepNoVersion: [String: String] = [
        "access.transfers identity.transfer.changed.v1": "answers each message",
        "canteen.transfers identity.transfer.changed.v1": "answers each message",
        "journal.transfers identity.transfer.changed.v1": "answers each message",
        "ledger.transfers identity.transfer.changed.v1": "answers each message",
        "identity.categories canteen.meal-entitlement.changed.v1": "logs each edit once",
        "identity.opening-balances ledger.opening-review.changed.v1": "logs the sending and each decision once",
        "ledger.opening-balances canteen.opening-list.sent.v1": "keeps each list once, and a sent list never changes",
        "journal.pupils identity.pupil.changed.v1": "only releases lines that wait for the pupil",
        "ledger.programmes journal.enrolment.changed.v1": "notes the first choice, which nothing takes back",
        "ledger.certificate-claims journal.certificate.typed.v1": "keeps every number, and orders requests by their moments",
        "ledger.certificate-claims identity.certificate.printed.v1": "keeps every number",
        "ledger.cash-sales canteen.cash-sale.changed.v1": "books a sale and its undoing once each",
        "ledger.cash-sales canteen.cash-share.changed.v1": "books the cash and its return once each",
        "journal.purchases canteen.cash-sale.changed.v1": "notes a sale and its undoing once each",
        "ledger.charges ledger.charge.v1": "decides a charge and books the cash in it once",
        "notifier.pickups journal.pickup-permission.changed.v1": "tells of a permission and of its withdrawal once each",
        "ledger.erasures identity.person.erased.v1": "deletes",
        "access.erasures identity.person.erased.v1": "deletes",
        "canteen.erasures identity.person.erased.v1": "deletes",
        "journal.erasures identity.person.erased.v1": "deletes",
        "notifier.erasures identity.person.erased.v1": "deletes",
        "notifier.feed ledger.balance.low.v1": "tells the fact, and leaves the account in it aside",
        "canteen.ledger ledger.meals.recounted.v1": "keeps each correction once, and leaves the account in it aside",
        "canteen.ledger ledger.meal-recharge.confirmed.v1": "sells each meal anew once, and a confirmation never changes",
        "notifier.feed ledger.meals.recounted.v1": "tells the fact, and leaves the account in it aside",
        "notifier.feed ledger.money.moved.v1": "tells the fact, and leaves the account in it aside",
        "notifier.feed ledger.service.charged.v1": "tells the fact, and leaves the account in it aside",
        "notifier.feed ledger.service.declined.v1": "tells the fact, and leaves the account in it aside",
        "notifier.feed ledger.service.refunded.v1": "tells the fact, and leaves the account in it aside",
    ]

    /// What is replaced in an example that its consumer would pass over or put off.
    private static let adjustments: [String: (from: String, to: String)] = [
        "access.hours journal.attendance.changed.v1": (AttendanceChanged.example.day.iso, SchoolZone.moscow.day(of: Date()).iso),
        "canteen.consents identity.consent.changed.v1": (ConsentKind.personalData.rawValue, ConsentKind.health.rawValue),
        "journal.passages access.passage.changed.v1": (PassageChanged.example.day.iso, SchoolZone.moscow.day(of: Date()).iso),
        "ledger.funding journal.funding.requested.v1": ("\"ended\":false", "\"ended\":true"),
        "notifier.feed canteen.menu.published.v1": (MenuPublished.example.day.iso, SchoolZone.moscow.day(of: Date()).iso),
        "notifier.feed identity.transfer.changed.v1": (TransferChanged.example.toClassID.text, ClassChanged.example.classID.text),
    ]

    @Test(.database(IdentityService.migrations)) func identity() async throws { try await hold(IdentityService.self) }
    @Test(.database(LedgerService.migrations)) func ledger() async throws { try await hold(LedgerService.self) }
    @Test(.database(CanteenService.migrations)) func canteen() async throws { try await hold(CanteenService.self) }
    @Test(.database(AccessService.migrations)) func access() async throws { try await hold(AccessService.self) }
    @Test(.database(JournalService.migrations)) func journal() async throws { try await hold(JournalService.self) }
    @Test(.database(NotifierService.migrations)) func notifier() async throws { try await hold(NotifierService.self) }

    /// Which of the messages changed the database; thrown, so that the transaction is rolled back.
    private struct Changes: Error {
        let changed: [Bool]
    }

    private func hold<S: SchoolService>(_ service: S.Type) async throws {
        let parts = try await S.parts(database: TestDatabase.current.database)
        let steps: [(epoch: Int64, version: Int)] = [(1, 1000), (1, 1001), (2, 5), (1, 2000)]
        var withoutVersion: Set<String> = []
        for hearing in S.hearings(parts) {
            for subscription in hearing.subscriptions {
                guard let type = EventCatalogue.all.first(where: { $0.name == subscription.name }) else { continue }
                let consumer = "\(hearing.queue) \(subscription.name)"
                let bodies = try steps.compactMap { try Self.message(type, for: consumer, epoch: $0.epoch, version: $0.version) }
                guard !bodies.isEmpty else {
                    #expect(!(type is any VersionedEvent.Type), "\(consumer): the test finds no version in this state")
                    continue
                }
                do {
                    try await parts.database.transaction { tx in
                        if hearing.queue == "notifier.feed" {
                            try Directory.apply([Told(SchoolChanged.example)], in: tx)
                            try Directory.apply([Told(ClassChanged.example)], in: tx)
                        }
                        if hearing.queue.hasSuffix(".passages") { try Directory.apply([Told(PupilChanged.example)], in: tx) }
                        if hearing.queue == "identity.certificates" {
                            try tx.execute(
                                """
                                insert into person (id, kind, surname, given_name, gender, accent)
                                values (\(CertificateAccountChanged.example.personID), 'pupil', 'Ветрова', 'Анна', 'female', 'sea')
                                """)
                        }
                        if hearing.queue == "identity.years" {
                            let results = YearResultsChanged.example
                            try tx.execute("insert into school (id, code, name) values (\(results.schoolID), 'demo', 'Школа')")
                            try tx.execute(
                                "insert into year_change (id, school_id, year) values (\(results.changeID), \(results.schoolID), 2026)")
                        }
                        if hearing.queue == "canteen.years" {
                            let change = YearChangeChanged.example
                            for id in change.classes.compactMap(\.toClassID) {
                                let next = ClassChanged(classID: id, schoolID: change.schoolID, version: 1, grade: 8, letter: "Б")
                                try Directory.apply([Told(next)], in: tx)
                            }
                        }
                        if hearing.queue == "journal.meals" {
                            let note = AbsenceNoteChanged.example
                            try tx.execute(
                                """
                                insert into absence_note (id, school_id, class_id, person_id, from_on, until_on, reason, written_by, written_at)
                                values (\(note.noteID), \(note.schoolID), \(note.classID), \(note.personID), \(note.from), \(note.until), 'other',
                                    \(note.personID), \(note.at))
                                """)
                        }
                        if hearing.queue == "canteen.opening-balances" { try Self.loadList(of: OpeningReviewChanged.example, in: tx) }
                        if hearing.queue == "journal.funding" { try Self.makeContract(of: FundingChanged.example, in: tx) }
                        if ["ledger.charges", "ledger.cash-sales"].contains(hearing.queue) { try Self.openAccount(parts, in: tx) }
                        var snapshots = [try Snapshot(without: ["outbox"], in: tx)]
                        for body in bodies {
                            try subscription.deliver(body, in: tx, parts.outbox)
                            snapshots.append(try Snapshot(without: ["outbox"], in: tx))
                        }
                        throw Changes(changed: zip(snapshots, snapshots.dropFirst()).map { $0 != $1 })
                    }
                } catch let changes as Changes {
                    if changes.changed[1] {
                        #expect(changes.changed[2], "\(consumer) ignores a lower version of a higher epoch")
                    } else {
                        withoutVersion.insert(consumer)
                    }
                    #expect(!changes.changed[3], "\(consumer) takes a higher version of a lower epoch")
                } catch {
                    Issue.record("\(consumer) does not take the example: \(error)")
                }
            }
        }
        expectEqual(withoutVersion.sorted(), Self.keepNoVersion.keys.filter { $0.hasPrefix(S.name + ".") }.sorted())
    }

    /// Ledger books cash only for a pupil of whom it has heard.
    private static func openAccount(_ parts: Parts, in tx: borrowing Transaction) throws {
        let types: [any Event.Type] = [SchoolChanged.self, ClassChanged.self, PupilChanged.self]
        for type in types {
            guard let body = try message(type, for: "", epoch: 1, version: 1) else { continue }
            for subscription in LedgerService.hearings(parts).flatMap(\.subscriptions) where subscription.name == type.name {
                try subscription.deliver(body, in: tx, parts.outbox)
            }
        }
    }

    /// Canteen keeps Ledger's reviews only of lists that it has.
    private static func loadList(of review: OpeningReviewChanged, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into opening_list (id, school_id, loaded_by, loaded_at)
            values (\(review.listID), \(review.schoolID), \(review.sentBy), \(review.sentAt))
            """)
    }

    /// Journal keeps Ledger's answers only about contracts that it has.
    private static func makeContract(of answer: FundingChanged, in tx: borrowing Transaction) throws {
        let id = answer.contractID
        let organisation = answer.organisationID
        let day = Day(daysSince1970: 20_000)
        try tx.execute("insert into organisation (id) values (\(organisation))")
        try tx.execute(
            """
            insert into programme (id, organisation_id, title, direction, from_age, until_age, payment)
            values (\(id), \(organisation), \(answer.programme), 'technical', 7, 9, 'certificate')
            """)
        try tx.execute(
            """
            insert into programme_group (id, programme_id, title, starts_on, ends_on, places)
            values (\(id), \(id), 'А', \(day), \(day + 9), 1)
            """)
        try EnrolChild(
            contract: id, group: try AppliedGroup.one(id, in: tx), child: answer.personID, certificate: "", fullName: "Белова Маша",
            term: StudyTerm(starts: day, ends: day + 9), by: organisation
        ).run(at: Date(), in: tx)
    }

    /// The example with another version, its own or that of the account in it; nil when it has none.
    private static func message<E: Event>(_ type: E.Type, for consumer: String, epoch: Int64, version: Int) throws -> [UInt8]? {
        var example = String(decoding: try EventCoding.encoder.encode(type.example), as: UTF8.self)
        if let (from, to) = adjustments[consumer] { example = example.replacing(from, with: to) }
        let field = #/"version":\d+/#
        guard example.contains(field) else { return nil }
        let event = try EventCoding.decoder.decode(type, from: Data(example.replacing(field, with: "\"version\":\(version)").utf8))
        return try Envelope.encode(
            event, id: .v7(), service: "test", epoch: epoch, at: Date(), cause: nil, isRepublished: false, with: EventCoding.encoder)
    }
}
