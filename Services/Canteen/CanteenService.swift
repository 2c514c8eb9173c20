import ArgumentParser
import Directory
import Events
import Foundation
import Kernel
import Lists
import Messaging
import Postgres
import Service
import ServiceLifecycle
import Web

/// Menus and sales: what there is to eat, what was sold to whom.
///
/// Hears of people from Identity, of cards from Access and of money from Ledger; asks Ledger for the price of every sale; serves the
/// family's menu and purchases, the till, and the kitchen.
@main struct CanteenService: SchoolService {
    static let name = "canteen"
    static let bundle = Bundle.module

    static let settings = [SweepMealDocuments.term.setting, SweepSetAsideNames.term.setting]

    static let borrowedMigrations = [ListTables.migrations]

    static func main() async { await run() }

    static func hearings(_ parts: Parts) -> [Hearing] {
        let outbox: Outbox = parts.outbox
        return [
            WhenMealDaysChange.hearing(
                schoolsChanged: { schools, tx, outbox in
                    try SaveTownCategory.followPlacements(of: schools, in: tx, outbox)
                    try FollowAdmissions.run(at: schools, now: Date(), in: tx, outbox)
                },
                placed: { try WhenRightsOrPlacesChange.follow(pupils: $0, at: Date(), in: $1, outbox) },
                rightsChanged: { try WhenRightsOrPlacesChange.follow(rightsOf: $0, at: Date(), in: $1, $2) },
                homeChanged: { try NotedMeals.retell(at: $0, on: $1, now: Date(), in: $2, outbox) }),
            WhenPupilIsTransferred.hearing, WhatIsKept.hearing,
            WhenMonthIsBooked.hearing, MissedDays.hearing, OpeningList.hearing,
            HealthConsent.hearing, CompareSales.hearing, GateDays.hearing, WhenYearChanges.hearing,
            Hearing(
                queue: "canteen.subsidies",
                [.each(SubsidyChanged.self) { heard, tx, _ in try KnownSubsidy.remember(heard, in: tx) }.kept(in: "known_subsidy")]),
            Hearing(
                queue: "canteen.absences", afterBatch: { await CanteenNews.ordersChanged.tell($0) },
                [
                    .each(AbsenceNoteChanged.self) { try WhenChildIsAway.react(to: $0, in: $1, $2) },
                    WhenChildIsAway.trips,
                ]),
            Hearing(
                queue: "canteen.cards",
                [.batch(CardChanged.self) { changes, tx, _ in try KnownCard.remember(changes, in: tx) }.kept(in: "known_card")]),
            Hearing(
                queue: "canteen.ledger",
                afterBatch: { await CanteenNews.salesEnded.tell($0) },
                [
                    .batch(ChargeAccepted.self) { answers, tx, outbox in
                        try WhenLedgerAnswers.accepted(answers, in: tx, outbox: outbox)
                        try WhenLedgerAnswers.remember(answers.map { ($0.event.account, $0.epoch) }, in: tx)
                    },
                    .each(ChargeDeclined.self) { answer, tx, outbox in
                        try WhenLedgerAnswers.declined(answer, in: tx, outbox: outbox)
                    },
                    .each(ChargeWithdrawn.self) { answer, tx, outbox in
                        try WhenLedgerAnswers.withdrawn(answer, in: tx, outbox: outbox)
                        if let account = answer.event.account { try WhenLedgerAnswers.remember([(account, answer.epoch)], in: tx) }
                    },
                    .batch(AccountChanged.self) { changes, tx, _ in
                        try WhenLedgerAnswers.remember(changes.map { ($0.event.account, $0.epoch) }, rule: VersionRule(for: changes), in: tx)
                    }.kept(in: "account_hint").needing(revision: 3),
                    .batch(RefundPosted.self) { refunds, tx, _ in
                        try WhenLedgerAnswers.remember(refunds.map { ($0.event.account, $0.epoch) }, in: tx)
                        try KnownCharges.remember(refunds, in: tx)
                    },
                    .each(MealsRecounted.self) { heard, tx, _ in try BudgetParts.remember(heard.event, in: tx) },
                    .each(MealRechargeConfirmed.self) { try SellRefundedMeal(confirmed: $0.event).run(in: $1, $2) },
                    .each(DayBooked.self) { heard, tx, _ in try BookedDay.remember(heard, in: tx) }.kept(in: "booked_day"),
                    .each(BooksRewound.self) { heard, tx, _ in try CompareSales.react(to: heard.event, in: tx) },
                    .batch(ChargesBooked.self) { heard, tx, _ in try BookedCharges.remember(heard, in: tx) },
                    .each(AllowanceChanged.self) { heard, tx, _ in try KnownAllowance.remember(heard, in: tx) }.kept(in: "known_allowance"),
                    .batch(TopUpPosted.self) { topUps, tx, _ in
                        try WhenLedgerAnswers.remember(topUps.map { ($0.event.account, $0.epoch) }, in: tx)
                    },
                ]),
        ]
    }

    static func routes(_ parts: Parts) -> RouteBook {
        warning(.nurse, in: CanteenRoutes(database: parts.database, outbox: parts.outbox, pages: parts.pages).book, parts)
    }

    static let republications: [Republication] = [
        .of(MenuPublished.self, revision: 2, MenuOfDay.published),
        .of(MenuDue.self, RemindOfMenu.told),
        .of(TillChanged.self, Till.told),
        .of(CashSaleChanged.self, revision: 2, CashSale.told),
        .of(CashShareChanged.self, CashShare.told),
        .of(MealCategoryChanged.self, revision: 4, MealCategory.told),
        .of(MealEntitlementChanged.self, revision: 2, MealEntitlement.told),
        .of(CompensationChanged.self, revision: 2, CompensationDue.told),
        .of(OpeningListSent.self, revision: 2, OpeningList.told),
        .of(NewYearMealsChanged.self, PublishNewYearMeals.told),
        .of(BansChanged.self, ChangeBans.published),
        .of(ComingMealsChanged.self, PublishComingMeals.told),
    ]

    static func afterLosing(_ period: DateInterval, in transaction: borrowing Transaction, outbox: Outbox) throws {
        try SalesComparison.plan(afterLosing: period, isOwn: true, in: transaction)
    }

    static func work(_ parts: Parts) -> [any ServiceLifecycle.Service] {
        let context = JobContext(parts)
        return [
            ListenForChanges(CanteenNews.salesEnded, parts.database), ListenForChanges(CanteenNews.ordersChanged, parts.database),
            MeasureSales(context: context), GivingUpForgotten(context: context), ReturnDoubleCharges(context: context),
            ChargeFreedMeals(context: context), WarnOfEndingDocuments(context: context), SweepMealDocuments(parts),
            PublishNewYearMeals(context: context), CompareSales(context: context, zone: parts.zone), RemindOfMenu(context: context),
            DeleteOldLists(context: context), OwedCompensation(context: context), CountPortions(context: context),
            SweepSetAsideNames(parts), PublishComingMeals(context: context), FollowAdmissions(context: context),
        ]
    }

    static let commands: [any AsyncParsableCommand.Type] = [
        ImportMenuCommand.self, ImportProductsCommand.self, RegisterTillCommand.self, TillsCommand.self, CompareSalesCommand.self,
        CopyMenuCommand.self,
    ]
}
