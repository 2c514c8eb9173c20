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
@testable import Ledger
@testable import Messaging
@testable import Notifier

@Suite("Every state that a consumer needs can be had from its owner, with its new fields") struct RevisionTests {
    /// For each revised state, a field that a copy stored by an older version may lack.
    private static let newFields: [String: String] = [
        SchoolChanged.name: "placements", PersonChanged.name: "birthDate", PupilChanged.name: "comingMoves",
        RightsChanged.name: "pickupRestrictions", ContactChanged.name: "phone", AccountChanged.name: "held",
        BankDetailsChanged.name: "kbk", CompensationChanged.name: "owed",
        MenuPublished.name: "orderUntil", ClassDayChanged.name: "moves", LessonRecorded.name: "files", MarkChanged.name: "shown",
        SchoolHoursChanged.name: "changedBells", "journal.pupils \(SchoolChanged.name)": "letterhead",
        SchoolDaysChanged.name: "homePeriods", "access.hours \(ClassDayChanged.name)": "teacherIDs", CardChanged.name: "changedAt",
        OpeningListSent.name: "setAsideRows",
        ConsentChanged.name: "isGiven", MealCategoryChanged.name: "terms", AbsenceNoteChanged.name: "writtenBy",
    ]

    /// Their revision adds no field. It keeps them from asking an older owner, whose catalogue does not let them hear the state.
    private static let newListeners: Set<String> = [
        "journal.gates \(CardChanged.name)", "journal.gates \(SilenceChanged.name)",
        "notifier.feed \(MealEntitlementChanged.name)",
        "notifier.feed \(ListedPhoneChanged.name)", "journal.purchases \(CashSaleChanged.name)",
    ]

    private static let offered: [Republication] = [
        IdentityService.republications, LedgerService.republications, CanteenService.republications, AccessService.republications,
        JournalService.republications, NotifierService.republications,
    ].flatMap(\.self)

    @Test(.database(IdentityService.migrations)) func identity() async throws { try await hold(IdentityService.self) }
    @Test(.database(LedgerService.migrations)) func ledger() async throws { try await hold(LedgerService.self) }
    @Test(.database(CanteenService.migrations)) func canteen() async throws { try await hold(CanteenService.self) }
    @Test(.database(AccessService.migrations)) func access() async throws { try await hold(AccessService.self) }
    @Test(.database(JournalService.migrations)) func journal() async throws { try await hold(JournalService.self) }
    @Test(.database(NotifierService.migrations)) func notifier() async throws { try await hold(NotifierService.self) }

    private func hold<S: SchoolService>(_ service: S.Type) async throws {
        let parts = try await S.parts(database: TestDatabase.current.database)
        for hearing in S.hearings(parts) {
            for subscription in hearing.subscriptions {
                guard let revision = subscription.revision else { continue }
                let consumer = "\(hearing.queue) \(subscription.name)"
                let owners = Self.offered.first { $0.name == subscription.name && $0.sendPage != nil }
                #expect(owners?.revision ?? 0 >= revision, "\(consumer) would wait for ever")
                if Self.newListeners.contains(consumer) {
                    #expect(revision > 1, "\(consumer) would ask an owner that refuses it")
                    continue
                }
                guard revision > 1 else { continue }
                let type = try #require(EventCatalogue.all.first { $0.name == subscription.name })
                let field = try #require(Self.newFields[consumer] ?? Self.newFields[subscription.name])
                let old = try Self.message(type, without: field)
                let republished = try Self.message(type, without: nil)
                let isReplaced = try await parts.database.transaction { tx in
                    try subscription.deliver(old, in: tx, parts.outbox)
                    let before = try Snapshot(without: ["outbox"], in: tx)
                    try subscription.deliver(republished, in: tx, parts.outbox)
                    return try Snapshot(without: ["outbox"], in: tx) != before
                }
                #expect(isReplaced, "\(consumer) keeps its copy without \(field)")
            }
        }
    }

    /// Returns the example as an older owner published it a minute ago, or whole and republished.
    private static func message<E: Event>(_ type: E.Type, without field: String?) throws -> [UInt8] {
        var text = String(decoding: try EventCoding.encoder.encode(type.example), as: UTF8.self)
        if let field { text = text.replacing("\"\(field)\":", with: "\"unknown\":") }
        return try Envelope.encode(
            try EventCoding.decoder.decode(type, from: Data(text.utf8)), id: .v7(), service: "test", epoch: 1,
            at: Date() - (field == nil ? 0 : 60), cause: nil, isRepublished: field == nil, with: EventCoding.encoder)
    }
}
