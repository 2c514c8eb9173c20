import Directory
import Messaging
import Postgres
import Web

/// Where money moves between people: within a family, back for a mistake, out of an account, from the municipality.
extension LedgerRoutes {
    func addMoneyBetweenPeople(to book: inout RouteBook) {
        let database = database
        let transfers = TransferForm(database: database, outbox: outbox)
        book.page("/ledger/children/{child}/transfers", .moveMoney, about: .child(parameter: "child"), inputs: TransferForm.inputs.to) {
            try await TransferPage(for: $0, database)
        }
        book.form(
            "/ledger/children/{child}/transfers", .moveMoney, about: .child(parameter: "child"), inputs: TransferForm.inputs,
            again: { try await TransferPage(for: $0, database, wrong: $1) }
        ) { try await transfers.move($0) }
        addRefunds(to: &book)
        addCashOuts(to: &book)
        addSubsidies(to: &book)
        addCertificates(to: &book)
        RegisterRoutes(database: database, outbox: outbox).add(to: &book)
        PaidServiceRoutes(database: database, outbox: outbox).add(to: &book)
        book.page("/ledger/settlement", .topUpAtDesk, about: .anySchool, inputs: SettlementPage.query) {
            try await SettlementPage(for: $0, database)
        }
        book.file("/ledger/settlement.xlsx", .topUpAtDesk, about: .anySchool, holding: .noNames, inputs: SettlementPage.query) {
            try await SettlementPage.sheet($0, database)
        }
    }

    /// AC-12: whoever paid or sold asks; a tutor, an accountant or the director decides.
    private func addRefunds(to book: inout RouteBook) {
        let database = database
        let refunds = RefundForm(database: database, outbox: outbox)
        let query = AccountSearch.input.and(LatestRows.page).and(RefundsPage.decidedID)
        book.page("/ledger/refunds", .seeRefunds, about: .anySchool, inputs: query) { try await RefundsPage(for: $0, database) }
        book.page("/ledger/refunds/waiting", .seeRefunds, about: .anySchool) {
            try await WaitingRefunds(for: $0, database)
        }
        book.page("/ledger/class-balances", .watchBalances, about: .anySchool, inputs: ClassBalancesPage.askedClass) {
            try await ClassBalancesPage(for: $0, database)
        }
        book.page(
            "/ledger/children/{child}/charges/{charge}/refund", .askRefund, about: .child(parameter: "child"),
            inputs: RefundInputs.amount.optional
        ) {
            try await RefundFormPage(for: $0, database)
        }
        book.form(
            "/ledger/children/{child}/charges/{charge}/refund", .askRefund, about: .child(parameter: "child"),
            inputs: RefundInputs.ofRequest,
            again: { try await RefundFormPage(for: $0, database, wrong: $1) }
        ) { try await refunds.ask($0) }
        // No role reaches an employee as it does a pupil, so the accountant asks through the school.
        let ofStaff = "/ledger/schools/{school}/staff-charges/{charge}/refund"
        book.page(ofStaff, .topUpAtDesk, about: .school(parameter: "school"), inputs: RefundInputs.amount.optional) {
            try await RefundFormPage(for: $0, database)
        }
        book.form(
            ofStaff, .topUpAtDesk, about: .school(parameter: "school"), inputs: RefundInputs.ofRequest,
            again: { try await RefundFormPage(for: $0, database, wrong: $1) }
        ) { try await refunds.ask($0) }
        book.form(
            "/ledger/children/{child}/refunds/{refund}/confirmation", .confirmRefund, about: .child(parameter: "child"),
            again: { try await RefundsPage(for: $0, database, wrong: $1) }
        ) { try await refunds.confirm($0) }
        book.form(
            "/ledger/children/{child}/refunds/{refund}/refusal", .confirmRefund, about: .child(parameter: "child"),
            inputs: RefundInputs.answer,
            again: { try await RefundsPage(for: $0, database, wrong: $1) }
        ) { try await refunds.refuse($0) }
        // No role reaches a pupil who has left or moved: staff of the whole school decide about his requests.
        book.form(
            "/ledger/schools/{school}/refunds/{refund}/confirmation", .confirmRefund, about: .school(parameter: "school"),
            again: { try await RefundsPage(for: $0, database, wrong: $1) }
        ) { try await refunds.confirm($0) }
        book.form(
            "/ledger/schools/{school}/refunds/{refund}/refusal", .confirmRefund, about: .school(parameter: "school"),
            inputs: RefundInputs.answer,
            again: { try await RefundsPage(for: $0, database, wrong: $1) }
        ) { try await refunds.refuse($0) }
    }

    /// BY-04: a guardian asks, an accountant pays out.
    private func addCashOuts(to book: inout RouteBook) {
        let database = database
        let cashOuts = CashOutForm(database: database, outbox: outbox)
        book.page("/ledger/children/{child}/cash-outs", .takeMoneyOut, about: .child(parameter: "child")) {
            try await CashOutPage(for: $0, database)
        }
        book.form(
            "/ledger/children/{child}/cash-outs", .takeMoneyOut, about: .child(parameter: "child"), inputs: CashOutInputs.ofRequest,
            again: { try await CashOutPage(for: $0, database, wrong: $1) }
        ) { try await cashOuts.ask($0) }
        book.form(
            "/ledger/children/{child}/cash-outs/{request}/withdrawal", .takeMoneyOut, about: .child(parameter: "child"),
            again: { try await CashOutPage(for: $0, database, wrong: $1) }
        ) { try await cashOuts.withdraw($0) }
        book.page("/ledger/cash-outs", .topUpAtDesk, about: .anySchool) { try await CashOutsPage(for: $0, database) }
        book.form(
            "/ledger/schools/{school}/cash-outs/{request}/payment", .topUpAtDesk, about: .school(parameter: "school"),
            inputs: CashOutInputs.paper.and(CashOutInputs.wasSent),
            again: { try await CashOutsPage(for: $0, database, wrong: $1) }
        ) { try await cashOuts.pay($0) }
        book.form(
            "/ledger/schools/{school}/cash-outs/{request}/refusal", .topUpAtDesk, about: .school(parameter: "school"),
            inputs: CashOutInputs.answer,
            again: { try await CashOutsPage(for: $0, database, wrong: $1) }
        ) { try await cashOuts.refuse($0) }
    }

    /// AC-08: staff enters certificates, the family sees them.
    private func addSubsidies(to book: inout RouteBook) {
        let database = database
        let subsidies = SubsidyForm(database: database, outbox: outbox)
        book.page("/ledger/children/{child}/subsidies", .seeMoney, about: .child(parameter: "child")) {
            try await ChildSubsidiesPage(for: $0, database)
        }
        book.page("/ledger/subsidies", .manageSubsidies, about: .anySchool, inputs: AccountSearch.input) {
            try await SubsidiesPage(for: $0, database)
        }
        book.form(
            "/ledger/subsidies", .manageSubsidies, about: .anySchool, inputs: SubsidyInputs().ofGrant,
            again: { try await SubsidiesPage(for: $0, database, wrong: $1) }
        ) { try await subsidies.grant($0) }
        book.post("/ledger/schools/{school}/subsidies/{subsidy}/end", .manageSubsidies, about: .school(parameter: "school")) {
            try await subsidies.end($0)
        }
    }

    /// SE-02 to SE-07: staff enters what certificates can pay and what the Regulation says, the family sees it shrink.
    private func addCertificates(to book: inout RouteBook) {
        let database = database
        let certificates = CertificateForm(database: database, outbox: outbox)
        let regulationForm = RegulationForm(database: database, outbox: outbox)
        book.page("/ledger/children/{child}/certificate", .seeCertificate, about: .child(parameter: "child")) {
            try await CertificatePage(for: $0, database)
        }
        book.page(
            "/ledger/certificates", .manageSubsidies, about: .anySchool, inputs: AccountSearch.input.and(CertificateInputs.shownYear)
        ) {
            try await CertificatesPage(for: $0, database)
        }
        book.form(
            "/ledger/certificates", .manageSubsidies, about: .anySchool, inputs: CertificateInputs().ofEntry,
            again: { try await CertificatesPage(for: $0, database, wrong: $1) }
        ) { try await certificates.enter($0) }
        book.post(
            "/ledger/schools/{school}/certificate-cap", .manageSubsidies, about: .school(parameter: "school"),
            inputs: CertificateInputs.yearOfCap.and(CertificateInputs.isCapReached).conditional
        ) {
            try await certificates.noteCap($0)
        }
        let regulation = "/ledger/schools/{school}/certificate-regulation"
        let school = RouteSubject.school(parameter: "school")
        book.page(regulation, .manageSubsidies, about: school, inputs: Input.saved) { try await RegulationPage(for: $0, database) }
        book.form(
            regulation, .manageSubsidies, about: school, inputs: RegulationForm.inputs,
            again: { try await RegulationPage(for: $0, database, errors: $1) }
        ) { try await regulationForm.save($0) }
    }
}
