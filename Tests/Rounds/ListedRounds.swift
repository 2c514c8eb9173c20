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
@testable import Ledger
@testable import Notifier

/// Every `RepeatedWork`: how it is run over its seed, or why it has none.
enum ListedRounds {
    /// Noon in Moscow on a Friday, in the last week of a month.
    static let now = Date(timeIntervalSince1970: 1_795_770_000)

    static let services: [any SchoolService.Type] = [
        AccessService.self, CanteenService.self, IdentityService.self, JournalService.self, LedgerService.self, NotifierService.self,
    ]

    /// The rounds without a seed, by the reason.
    static let unseeded: [String: [String]] = [
        "poisoned at their own servers, by OutsideRoundTests": ["BrokerUsers", "CollectReturned"],
        "goes over kinds of states, and is poisoned by UpgradingTests": ["CatchUpRound"],
        "goes over acts, each of which fails by itself, as RestoredProtectionTests shows": ["RetryProtections"],
        "goes over devices, and is poisoned by LongBatchTests": ["RecordWaitingBatches"],
        "goes over shops, and is poisoned by CardComparisonTests": ["CompareWithAcquirer"],
        "only measure": [
            "BackupMetrics", "MeasureDevices", "MeasureLetters", "MeasureMachines", "MeasureReadiness", "MeasureSales", "WatchStandbys",
        ],
        "only keeps what the acquirer says of each shop, with no rule of a school": ["WatchShops"],
        "one piece of work for the whole service": [
            "CompareSales", "DatabaseWatch", "NoteUptime", "ReportMailSetting", "RepublishStates", "RollUpOrganisations", "SendCheckpoints",
            "VerifyNightly",
        ],
        "delete by age, with no rule of a school": [
            "DeleteOldLists", "SweepEarlyLeave", "SweepInbox", "SweepLetters", "SweepMealDocuments", "SweepNotices", "SweepRollCalls",
            "SweepPolls", "SweepSetAsideNames", "SweepWaitingCards", "TendBridge", "TendRegisters",
        ],
        "pass stored rows on as they are, with no rule of a school": [
            "EraseMergedAccounts", "LettersOfBefore", "PublishPersonalFiles", "PublishStoredCertificates", "TypedCertificateRound",
        ],
        "a failed message is dropped, or waits by itself in the queue of letters": ["ModeReplies", "UrgentLetters"],
    ]

    /// The jobs whose seeds are written for ``now``; the other seeds follow the clock.
    private static let seededForNow: Set<String> = [
        "RemindOfBooks", "RemindOfMenu", "WarnOfEndingDocuments", "DueOrders", "DueYearChanges", "ContractRound", "CourseRound",
        "DueTransfers",
        "ExportRound", "PublishYearResults", "AccrueSubsidies", "ChargeSubscriptions", "PayContracts", "PublishBookedDays",
        "PublishMealMonths", "TellOfUnusualDays", "SettleEvenings", "CountDownNominals", "CountDownProlongations",
    ]

    /// Runs one round of the work that the service itself starts.
    static func run(_ name: String, of service: any SchoolService.Type, _ parts: Parts) async throws -> Int {
        let started: [Any] = service.work(parts).map { ($0 as? AfterBacklog)?.work ?? $0 }
        let work: Any? = try started.first { "\(type(of: $0))" == name } ?? unconfigured(name, parts)
        return switch work {
        case is SendGateModes: try await SendGateModes(context: JobContext(parts)) { _ in }.round()
        case is NoticeSilentDevices:
            try await NoticeSilentDevices(context: JobContext(parts), startedAt: .distantPast).round()
        case let job as any ScheduledJob where seededForNow.contains(name): try await job.round(at: now)
        case let work as any RepeatedWork: try await work.round()
        default: throw NotReady("\(service.name) does not start \(name)")
        }
    }

    /// Work that is started only with an acquirer or a mail server. Here neither answers.
    private static func unconfigured(_ name: String, _ parts: Parts) throws -> (any RepeatedWork)? {
        let nobody = "127.0.0.1:\(try freePorts(1)[0])"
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
            return OffsetAdvances(context: JobContext(parts), shops: CardShops(only: acquirer))
        case "DigestWorker":
            let mailer = Mailer(MailRelay(url: "smtp://\(nobody)", requiresTLS: false, connections: 1), logger: parts.logger)
            let delivery = LetterDelivery(
                database: parts.database, outbox: parts.outbox, mailer: mailer, from: MailAddress("zvonok@school.test"),
                publicAddress: site,
                logger: parts.logger)
            return DigestWorker(digests: Digests(pages: parts.pages, publicAddress: site), delivery: delivery)
        case "SendAlerts": return SendAlerts(context: JobContext(parts), pages: parts.pages, publicAddress: site)
        default: return nil
        }
    }
}
