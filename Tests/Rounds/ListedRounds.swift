import Foundation
import Kernel
import Logging
import Mail
import RabbitMQ
import Service
import Support

@testable import Access
@testable import Canteen
@testable import Identity
@testable import Journal
@testable import JournalCore
@testable import JournalCourses
@testable import JournalSupplementary
@testable import Ledger
@testable import Notifier

/// Every `RepeatedWork`: how it is run over its seed, or why it has none.
enum ListedRounds {
    /// Noon in Moscow on a Friday, in the last week of a month.
    static let now: Date = Date(timeIntervalSince1970: 1_795_770_000)

    static let services: [any SchoolService.Type] = [
        AccessService.self, CanteenService.self, IdentityService.self, JournalService.self, LedgerService.self, NotifierService.self,
    ]

    /// The rounds without a seed, by the reason.
    static let unseeded: [String: [String]] = [
        "poisoned at their own servers, by OutsideRoundTests": ["BrokerUsers", "CollectReturned"],
        "goes over kinds of states, and is poisoned by UpgradingTests": ["CatchUpRound"],
        "goes over shops, and is poisoned by CardComparisonTests": ["CompareWithAcquirer"],
        "only measure": ["BackupMetrics", "MeasureDevices", "MeasureLetters", "MeasureReadiness", "MeasureSales", "WatchStandbys"],
        "only keeps what the acquirer says of each shop, with no rule of a school": ["WatchShops"],
        "one piece of work for the whole service": [
            "CompareSales", "DatabaseWatch", "NoteUptime", "RepublishStates", "RollUpOrganisations", "VerifyNightly",
        ],
        "delete by age, with no rule of a school": [
            "DeleteOldLists", "SweepEarlyLeave", "SweepInbox", "SweepLetters", "SweepMealDocuments", "SweepNotices", "SweepRollCalls",
            "SweepPolls", "SweepWaitingCards", "TendBridge", "TendRegisters",
        ],
        "pass stored rows on as they are, with no rule of a school": [
            "LettersOfBefore", "PublishPersonalFiles", "PublishStoredCertificates", "TypedCertificateRound",
        ],
        "a failed message is dropped, or waits by itself in the queue of letters": ["ModeReplies", "UrgentLetters"],
    ]

    /// Runs one round of the work that the service itself starts, at ``now`` if it takes a time.
    static func run(_ name: String, of service: any SchoolService.Type, _ parts: Parts) async throws -> Int {
        let database = parts.database
        let work: Any? = try service.work(parts).first { "\(type(of: $0))" == name } ?? unconfigured(name, parts)
        return switch work {
        case is SendGateModes: try await SendGateModes(database: database, logger: parts.logger) { _ in }.round()
        case is NoticeSilentDevices:
            try await NoticeSilentDevices(database: database, outbox: parts.outbox, logger: parts.logger, startedAt: .distantPast).round()
        case let work as RemindOfBooks: try await work.remind(at: now)
        case let work as RemindOfMenu: try await work.remind(at: now)
        case let work as WarnOfEndingDocuments: try await work.warn(at: now)
        case let work as DueOrders: try await work.round(now: now)
        case let work as DueYearChanges: try await work.run(at: now)
        case let work as ContractRound: try await work.round(at: now)
        case let work as CourseRound: try await work.round(at: now)
        case let work as ExportRound: try await work.round(at: now)
        case let work as PublishYearResults: try await work.round(at: now)
        case is AccrueSubsidies: try await AccrueSubsidies.bringUpToDate(database, at: now)
        case is ChargeSubscriptions: try await ChargeSubscriptions.bringUpToDate(database, parts.outbox, at: now)
        case is PayContracts: try await PayContracts.bringUpToDate(database, parts.outbox, at: now)
        case let work as PublishBookedDays: try await work.tell(at: now)
        case let work as PublishMealMonths: try await work.tell(at: now)
        case let work as TellOfUnusualDays: try await work.tell(at: now)
        case let work as SettleEvenings: try await work.settle(at: now)
        case let work as CountDownNominals: try await work.tell(at: now)
        case let work as CountDownProlongations: try await work.remind(at: now)
        case let work as any RepeatedWork: try await work.round()
        default: throw NotReady("\(service.name) does not start \(name)")
        }
    }

    /// Work that is started only with an acquirer or a mail server. Here neither answers.
    private static func unconfigured(_ name: String, _ parts: Parts) throws -> (any RepeatedWork)? {
        let nobody: String = "127.0.0.1:\(try freePorts(1)[0])"
        let site: String = parts.publicAddress
        switch name {
        case "AskAboutPayments", "TopUpAutomatically":
            let acquirer = YooKassa(address: "http://\(nobody)", shop: "1", secret: "x", capturesAtOnce: true, timeout: .seconds(5))
            let settle = SettleCardPayment(
                database: parts.database, outbox: parts.outbox, acquirer: acquirer, publicAddress: site, logger: parts.logger)
            if name == "TopUpAutomatically" { return TopUpAutomatically(settle: settle, logger: parts.logger) }
            return AskAboutPayments(settle: settle, logger: parts.logger)
        case "OffsetAdvances":
            let acquirer = YooKassa(address: "http://\(nobody)", shop: "1", secret: "x")
            return OffsetAdvances(database: parts.database, shops: CardShops(only: acquirer), logger: parts.logger)
        case "DigestWorker":
            let mailer = Mailer(MailRelay(url: "smtp://\(nobody)", requiresTLS: false, connections: 1), logger: parts.logger)
            let delivery = LetterDelivery(
                database: parts.database, outbox: parts.outbox, mailer: mailer, from: MailAddress("zvonok@school.test"),
                publicAddress: site,
                logger: parts.logger)
            return DigestWorker(digests: Digests(pages: parts.pages, publicAddress: site), delivery: delivery)
        case "SendAlerts": return SendAlerts(database: parts.database, pages: parts.pages, publicAddress: site, logger: parts.logger)
        default: return nil
        }
    }
}
