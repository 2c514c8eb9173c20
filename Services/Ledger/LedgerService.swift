import ArgumentParser
import Events
import Foundation
import Kernel
import Lists
import Messaging
import Postgres
import Service
import ServiceLifecycle
import Web

/// Whose money is where. The only service that changes a balance.
///
/// Hears of pupils and schools from Identity and opens their accounts; is asked by Canteen for the price of sales and
/// answers each once; serves the family's pages of money and the accountant's cash desk.
@main struct LedgerService: SchoolService {
    static let name = "ledger"
    static let bundle = Bundle.module
    static let borrowedMigrations = [ListTables.migrations]

    static let settings = ConfiguredAcquirer.settings

    static func checks(_ parts: Parts) -> [ReadinessCheck] {
        [ConfiguredAcquirer.check(parts), watchShops(parts).check, WatchStandbys.check(parts.database)]
    }

    /// A faulty configuration is named by ``ConfiguredAcquirer/check(_:)`` and in the log.
    static func watchShops(_ parts: Parts) -> WatchShops {
        WatchShops(context: JobContext(parts), shops: try? ConfiguredAcquirer.shops(parts.configuration))
    }

    static func concerns(_ parts: Parts) -> [ReadinessCheck] { [WatchStandbys.check(parts.database)] }

    static func afterLosing(_ period: DateInterval, in transaction: borrowing Transaction, outbox: Outbox) throws {
        try PartnerNumbers.jump(in: transaction)
        try RecoverDebits.noteLoss(of: period, in: transaction)
        try outbox.publish(BooksRewound(rewindID: .v7(), from: period.start, until: period.end), in: transaction)
    }

    static func main() async { await run() }

    /// What brings card payments forward; nil where none is configured, or wrongly.
    static func settle(_ parts: Parts) -> SettleCardPayment? {
        guard let shops = ConfiguredAcquirer.shopsOrSay(parts) else { return nil }
        return SettleCardPayment(
            database: parts.database, outbox: parts.outbox, shops: shops, publicAddress: parts.publicAddress,
            logger: parts.logger)
    }

    static func hearings(_ parts: Parts) -> [Hearing] { LedgerHearings.all }

    static func routes(_ parts: Parts) -> RouteBook {
        let routes: LedgerRoutes = LedgerRoutes(
            database: parts.database, outbox: parts.outbox, logger: parts.logger, pages: parts.pages, settle: settle(parts))
        return warning(.accountant, in: routes.book, parts)
    }

    static let republications: [Republication] = [
        .of(AccountChanged.self, revision: 3) { page, tx in
            try tx.accounts(.page(page), at: Date()).map { AccountChanged(account: $0.state) }
        },
        .of(SubscriptionChanged.self) { page, tx in try tx.subscriptionsTold(page, at: Date()) },
        .of(SubsidyChanged.self) { page, tx in try tx.subsidiesTold(page) },
        .of(CertificateChanged.self, CertificateNews.nominalsTold),
        .of(CertificateAccountChanged.self, CertificateStates.told),
        .of(CertificateTermsChanged.self, RegisterTerms.told),
        .of(AllowanceChanged.self) { page, tx in
            try tx.allowances(
                tx.rows(
                    "select id from allowance where \(page.rows(by: "id"))",
                    as: UUID.self))
        },
        .of(MealMonthChanged.self, PublishMealMonths.told),
        .of(NewYearServicesChanged.self, PublishNewYearServices.told),
        .of(FundingChanged.self) { try Funding.page($0, in: $1).map(\.changed) },
        .of(BankDetailsChanged.self, revision: 3) { try $1.bankDetails($0) },
        .of(DayBooked.self, PublishBookedDays.told),
        .of(OpeningReviewChanged.self, OpeningList.told),
        .of(UnpaidDuesChanged.self, UnpaidDues.told),
        .of(AutoTopUpPauseChanged.self, PublishPauses.told),
        .of(TripPaymentChanged.self, TripPlace.payments),
        .of(MealRechargeConfirmed.self, Recharge.told),
        .facts(ChargesBooked.self, ListBookedCharges.told),
    ]

    static func work(_ parts: Parts) -> [any ServiceLifecycle.Service] {
        let context = JobContext(parts)
        let work: [any ServiceLifecycle.Service] = [
            RollUpOrganisations(context: context), AccrueSubsidies(context: context), ChargeSubscriptions(context: context),
            PublishNewYearServices(context: context), PublishCertificates(context: context), PayContracts(context: context),
            PublishBookedDays(context: context), PublishMealMonths(context: context), ListBookedCharges(context: context),
            TendRegisters(context: context), watchShops(parts), VerifyNightly(context: context, zone: parts.zone),
            WatchStandbys(context: context), DeleteOldLists(context: context), LapseCashOuts(context: context),
            CountSupplierBalances(context: context),
        ]
        return work + cardWork(parts)
    }

    private static func cardWork(_ parts: Parts) -> [any ServiceLifecycle.Service] {
        guard let settle = settle(parts) else { return [] }
        return [
            AskAboutPayments(settle: settle, logger: parts.logger),
            TopUpAutomatically(settle: settle, logger: parts.logger),
            CompareWithAcquirer(settle: settle, zone: parts.zone, logger: parts.logger),
            OffsetAdvances(context: JobContext(parts), shops: settle.shops),
        ]
    }

    static let commands: [any AsyncParsableCommand.Type] = [
        VerifyCommand.self, ImportSubsidiesCommand.self, ImportCalendarCommand.self, GrantAllowancesCommand.self,
        ReleaseAllowancesCommand.self, ResealSecretsCommand.self,
        PartnersCommand.self, SetCardTermsCommand.self, SetBankDetailsCommand.self, ImportRegisterCommand.self,
    ]
}
