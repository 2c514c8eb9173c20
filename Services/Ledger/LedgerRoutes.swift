import Directory
import Events
import HTTPTypes
import Lists
import Logging
import Messaging
import Postgres
import Service
import Web

/// Every address of Ledger and who may use it. A pupil has only `SpendingForPupil` (AC-06).
struct LedgerRoutes {
    let database: Database
    let outbox: Outbox
    let logger: Logger
    let pages: Pages
    /// Nil where no acquirer is configured.
    var settle: SettleCardPayment?

    var book: RouteBook {
        let database = database
        let limits = LimitForm(database: database, outbox: outbox)
        let desk = DeskForm(database: database, outbox: outbox)
        var book = RouteBook(service: "/ledger", logFile: { [outbox] in try outbox.publish($0, in: $1) })
        book.page("/ledger/money", .seeMoney, about: .oneself) { try await PursePage(for: $0, database) }
        book.page(
            "/ledger/children/{child}/statement", .seeMoney, about: .child(parameter: "child"),
            inputs: StatementInputs.all.and(Input.saved)
        ) {
            try await StatementPage(for: $0, database)
        }
        book.file(
            "/ledger/children/{child}/statement.xlsx", .seeMoney, about: .child(parameter: "child"), holding: .noNames,
            inputs: StatementInputs.all
        ) {
            try await StatementSheet.answer($0, database)
        }
        let ofSchool = RouteSubject.school(parameter: "school")
        book.page("/ledger/schools/{school}/today", .seeSchoolToday, about: ofSchool) { try await SchoolMoneyPage(for: $0, database) }
        book.page("/ledger/schools/{school}/today/line", .seeSchoolToday, about: ofSchool) { try await SchoolMoneyLine(for: $0, database) }
        book.page("/ledger/children/{child}/balance", .seeMoney, about: .child(parameter: "child")) {
            try await BalancePage(for: $0, database)
        }
        book.page("/ledger/children/{child}/limit", .setLimit, about: .child(parameter: "child"), inputs: Input.saved) {
            try await LimitPage(for: $0, database)
        }
        book.post("/ledger/children/{child}/limit", .setLimit, about: .child(parameter: "child"), inputs: LimitForm.ofLimit) {
            try await limits.set($0)
        }
        book.form(
            "/ledger/children/{child}/low-balance", .setLimit, about: .child(parameter: "child"), inputs: LimitForm.below,
            again: { try await LimitPage(for: $0, database, wrong: $1) }
        ) { try await limits.setLow($0) }
        SpendingForPupil.add(to: &book, database, pages)
        book.page("/ledger/desk", .topUpAtDesk, about: .anySchool, inputs: DeskInputs.account.and(DeskInputs.done, DeskInputs.part)) {
            try await DeskPage.withWaiting(for: $0, database)
        }
        book.post("/ledger/children/{child}/top-ups", .topUpAtDesk, about: .child(parameter: "child"), inputs: DeskInputs.ofTopUp) {
            try await desk.topUp($0)
        }
        book.post("/ledger/schools/{school}/staff-accounts/{number}/top-ups", .topUpAtDesk, about: ofSchool, inputs: DeskInputs.ofTopUp) {
            try await desk.topUpStaff($0)
        }
        StaffAccountPage.addRoutes(to: &book, database)
        book.page("/ledger/desk/debts", .topUpAtDesk, about: .anySchool, inputs: AccountSearch.input.and(LatestRows.page)) {
            try await DebtsPage(for: $0, database)
        }
        book.page("/ledger/desk/schools", .topUpAtDesk, about: .anySchool) { try await AccountantsSchoolsPage(for: $0, database) }
        book.kiosk("/ledger/kiosk") { try await KioskBalancePage(for: $0, $1, database) }
        addMoneyBetweenPeople(to: &book)
        addPartners(to: &book)
        PaymentRoutes(database: database, outbox: outbox).add(to: &book)
        CatererBankRoutes(database: database, outbox: outbox).add(to: &book, pages)
        SupplierRoutes(database: database, outbox: outbox) { [database] in try await SupplierBalances.store(of: $0, at: $1, database) }
            .add(to: &book)
        ReconciliationRoutes(database: database).add(to: &book)
        CatererActRoutes(database: database).add(to: &book)
        HolderRoutes(database: database, outbox: outbox).add(to: &book)
        OpeningForm.add(to: &book, database, outbox)
        PayoutRoutes(database: database, outbox: outbox).add(to: &book)
        addCards(to: &book)
        PayingInRoutes(database: database, outbox: outbox, shops: settle?.shops).add(to: &book)
        AutoTopUpForms(database: database, outbox: outbox, settle: settle).add(to: &book)
        ConsentRoutes(database: database, outbox: outbox).add(to: &book)
        RecountRoutes(database: database, outbox: outbox).add(to: &book)
        MealMonthRoutes(database: database, outbox: outbox).add(to: &book)
        TownMonthRoutes(database: database).add(to: &book)
        MoneyAPI.add(to: &book)
        SchoolFreeMeals.add(to: &book)
        LostPaymentsForm.addRoutes(to: &book, database, outbox)
        FundingRoutes(database: database).add(to: &book)
        addDeskDays(to: &book)
        addReceipts(to: &book)
        addLeaversAndExport(to: &book)
        book.kept(WhatIsKept.book, of: "ledger", in: database, isAboutChildrenOnly: true)
        LedgerService.protections.add(to: &book, database, outbox)
        book.get("/ledger/kept", .seeOwnAccount, about: .anySchool) { try await WhatIsKept.file(ofStaff: $0, database) }
        book.askAgain(before: .get, "/ledger/schools/{school}/export.zip")
        book.askAgain(
            before: .post, "/ledger/schools/{school}/supplier/details", "/ledger/schools/{school}/supplier/payments",
            "/ledger/schools/{school}/cash-outs/{request}/payment", "/ledger/schools/{school}/card-payments/{payment}/refunds",
            "/ledger/schools/{school}/leavers/payouts", "/ledger/schools/{school}/leavers/transfers")
        return book
    }

    /// Where terminals and banks knock (AC-03); whoever knocks proves who he is by a password and his address.
    private func addPartners(to book: inout RouteBook) {
        let door = PartnerDoor(database: database, outbox: outbox, logger: logger)
        let fields: PartnerDoor.Fields = PartnerDoor.Fields()
        book.open(.get, "/ledger/partners/{partner}", inputs: fields) { try await door.answer($0) }
        book.open(.post, "/ledger/partners/{partner}", inputs: fields.and(fields.inQuery)) { try await door.answer($0) }
        book.promise(.get, ["/ledger/partners/{partner}": "Answers a payment partner's request, which is given in the query."])
        book.promise(.post, ["/ledger/partners/{partner}": "Answers a payment partner's request, which is given in the body."])
    }

    /// Receipts for cash, to print and to reverse (AC-04).
    private func addReceipts(to book: inout RouteBook) {
        let (database, outbox) = (database, outbox)
        let query = ReceiptsPage.number.and(ReceiptsPage.code).and(ReceiptsPage.day).and(LatestRows.page)
        book.page("/ledger/desk/receipts", .topUpAtDesk, about: .anySchool, inputs: query) {
            try await ReceiptsPage(for: $0, database)
        }
        book.page(
            "/ledger/schools/{school}/receipts/{receipt}", .topUpAtDesk, about: .school(parameter: "school"), inputs: Input.saved
        ) {
            try await ReceiptPage(for: $0, database)
        }
        book.form(
            "/ledger/schools/{school}/receipts/{receipt}/reversal", .topUpAtDesk, about: .school(parameter: "school"),
            again: { try await ReceiptPage(for: $0, database, errors: $1) }
        ) { try await ReverseCash.answer($0, database, outbox) }
        AllocationForm(database: database, outbox: outbox, kind: .cash)
            .add(at: "/ledger/schools/{school}/receipts/{receipt}/allocation", to: &book)
    }

    /// What the accountant closes and compares at the end of a day (AC-03, AC-04).
    private func addDeskDays(to book: inout RouteBook) {
        let database = database
        let days = DeskDayForm(database: database)
        book.page("/ledger/desk/day", .topUpAtDesk, about: .anySchool, inputs: DeskInputs.day) { try await DeskDayPage(for: $0, database) }
        book.post("/ledger/desk/day/{school}/{day}", .topUpAtDesk, about: .school(parameter: "school")) { try await days.close($0) }
        DepositForm.addRoutes(to: &book, database)
        let settle = settle
        book.page("/ledger/desk/cards", .topUpAtDesk, about: .anySchool, inputs: CardRefundInputs.account) {
            try await CardDeskPage(for: $0, database)
        }
        book.page(
            "/ledger/schools/{school}/card-payments/{payment}", .topUpAtDesk, about: .school(parameter: "school"), inputs: Input.saved
        ) {
            try await CardDeskPaymentPage(for: $0, database, settle)
        }
        let refunds = CardRefundForm(database: database, outbox: outbox, settle: settle)
        book.form(
            "/ledger/schools/{school}/card-payments/{payment}/refunds", .topUpAtDesk, about: .school(parameter: "school"),
            inputs: CardRefundInputs.ofRefund,
            again: { try await CardDeskPaymentPage(for: $0, database, settle, wrong: $1) }
        ) { try await refunds.giveBack($0) }
        AllocationForm(database: database, outbox: outbox, kind: .card)
            .add(at: "/ledger/schools/{school}/card-payments/{payment}/allocation", to: &book)
        let chargebacks = ChargebackForm(database: database, outbox: outbox, settle: settle)
        book.form(
            "/ledger/schools/{school}/card-payments/{payment}/chargebacks", .topUpAtDesk, about: .school(parameter: "school"),
            inputs: ChargebackForm.total.and(ChargebackForm.reason, FormKey.token),
            again: { try await CardDeskPaymentPage(for: $0, database, settle, wrong: $1) }
        ) { try await chargebacks.enter($0) }
        book.askAgain(before: .post, "/ledger/schools/{school}/card-payments/{payment}/chargebacks")
        let reversal = "/ledger/schools/{school}/card-payments/{payment}/chargebacks/{refund}/reversal"
        book.form(
            reversal, .topUpAtDesk, about: .school(parameter: "school"), inputs: UndoChargeback.reason,
            again: { try await CardDeskPaymentPage(for: $0, database, settle, wrong: $1) }
        ) { [outbox] in try await UndoChargeback.answer($0, database, outbox) }
        book.askAgain(before: .post, reversal)
        CardDifferenceRoutes(database: database, outbox: outbox, shops: settle?.shops).add(to: &book)
        let query = ReconciliationPage.lineCount.and(PaymentForms.credited)
        book.page("/ledger/desk/registers", .topUpAtDesk, about: .anySchool, inputs: query) {
            try await ReconciliationPage(for: $0, database)
        }
        ListDoor.registers { try MarkPaidOrders.run($0, in: $1, $2) }.add(to: &book, database, outbox, pages)
        let registers = ReconciliationForm(database: database, outbox: outbox)
        book.form(
            "/ledger/desk/registers", .topUpAtDesk, about: .anySchool, inputs: ReconciliationForm.inputs,
            again: { try await ReconciliationPage(for: $0, database, wrong: $1) }
        ) { try await registers.bring($0) }
        book.markImport(from: "/ledger/desk/registers", database)
        book.form(
            "/ledger/schools/{school}/registers/{number}/credit", .topUpAtDesk, about: .school(parameter: "school"),
            inputs: ReconciliationForm.inputs.partner, again: { try await ReconciliationPage(for: $0, database, wrong: $1) }
        ) { try await registers.credit($0) }
    }

    /// Topping up by bank card (AC-02).
    private func addCards(to book: inout RouteBook) {
        let database = database
        let shops: CardShops? = settle?.shops
        let cards = CardForm(database: database, settle: settle, logger: logger)
        book.page(
            "/ledger/children/{child}/top-up", .topUpByCard, about: .child(parameter: "child"),
            inputs: CardInputs.amount.and(CardInputs.share)
        ) {
            try await CardPage(for: $0, database, shops)
        }
        book.form(
            "/ledger/children/{child}/top-up", .topUpByCard, about: .child(parameter: "child"), inputs: CardInputs.ofPayment,
            again: { try await CardPage(for: $0, database, shops, wrong: $1) }
        ) { try await cards.pay($0) }
        book.file(
            "/ledger/children/{child}/top-up/code.png", .topUpByCard, about: .child(parameter: "child"), holding: .noNames,
            inputs: CardInputs.amount
        ) { try await TransferCodePicture(database: database).download($0) }
        book.get(
            "/ledger/children/{child}/payments/{payment}", .topUpByCard, about: .child(parameter: "child"), inputs: CardInputs.isJustMade
        ) {
            try await cards.show($0)
        }
        book.open(.post, "/ledger/acquiring/notifications") { try await cards.hear($0) }
        book.promise(.post, ["/ledger/acquiring/notifications": "Takes the acquirer's notification about a card payment."])
    }
}
