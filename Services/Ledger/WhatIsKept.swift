import Directory
import Foundation
import Lists
import Postgres
import Web

/// What Ledger keeps about a child or an employee: his books, which name nobody (D-05) and stay by law.
enum WhatIsKept {
    private static let books = "The school's books stay by law; they name nobody."

    private static let ofAccount: @Sendable (UUID) -> SQL = { "t.account_id = any(array(select id from account where person_id = \($0)))" }

    private static let ofContract: @Sendable (UUID) -> SQL = {
        "t.contract_id = any(array(select contract_id from funding where person_id = \($0)))"
    }

    /// Charges have no index by person, which every sale would pay for: each kind is found by its account. One that was asked for
    /// before the account was opened has none.
    private static let charged: @Sendable (UUID) -> SQL = { child in
        let account: SQL = "(select id from meals_account where person_id = \(child))"
        return """
            t.id = any(array(
                select id from charge where payee_id is not null and account_id = \(account)
                union all select id from charge where payee_id is null and account_id = \(account)
                union all select id from charge where payee_id is null and account_id is null and person_id = \(child)))
            """
    }

    /// An employee's own file. A pupil who has a role at the school still reads nothing of his money (AC-06).
    static func file(ofStaff visit: Visit, _ database: Database) async throws -> Answer {
        guard !visit.viewer.isPupil else { throw Problem.notFound }
        let reading = KeptReading(of: visit.viewer.personID, by: visit.viewer, on: visit.today)
        return .json(try await database.read { try book.file(reading, service: "ledger", in: $0) })
    }

    static let book = KeptBook([
        KeptTable("meals_account", about: ["person_id"], .kept(books)),
        KeptTable("charge", about: ["person_id"], where: charged, .kept(books)),
        KeptTable("transfer", about: [], where: ofAccount, .kept(books)),
        KeptTable("budget_part", about: [], where: ofAccount, .kept(books)),
        KeptTable("correction", about: [], merely: ["made_by"], hides: ["reason"], where: ofAccount, .kept(books)),
        KeptTable("meal_decision", about: [], merely: ["made_by"], hides: ["reason"], where: ofAccount, .kept(books)),
        KeptTable("account_to_recount", about: [], where: ofAccount, .deleted),
        KeptTable("meal_entitlement", about: ["person_id"], .deleted),
        KeptTable("limit_change", about: [], where: ofAccount, .kept(books)),
        KeptTable("refund_request", about: [], where: ofAccount, .kept(books)),
        KeptTable(
            "recharge_request", about: [], merely: ["asked_by", "decided_by"], hides: ["reason", "answer"], where: ofAccount, .kept(books)),
        KeptTable("subscription", about: [], where: ofAccount, .kept(books)),
        KeptTable("service_due", about: [], where: ofAccount, .kept(books)),
        KeptTable("trip_place", about: ["person_id"], merely: ["leader_id"], isForGuardians: true, .kept(books)),
        KeptTable("subsidy", about: [], where: { "t.meals_id in (select id from account where person_id = \($0))" }, .kept(books)),
        KeptTable("supplier_payment", about: [], merely: ["made_by"], .kept(books)),
        KeptTable("provider_order", about: [], merely: ["made_by", "marked_by", "cancelled_by"], .kept(books)),
        KeptTable("holder_order", about: [], merely: ["made_by", "marked_by", "cancelled_by"], .kept(books)),
        KeptTable("money_holder", about: [], merely: ["made_by", "cancelled_by"], .kept(books)),
        KeptTable("act_decision", about: [], merely: ["decided_by"], .kept(books)),
        KeptTable("desk_owner", about: [], merely: ["made_by"], .kept(books)),
        KeptTable("cash_deposit", about: [], merely: ["made_by", "cancelled_by"], .kept(books)),
        KeptTable("opening_list", about: [], merely: ["sent_by", "decided_by"], .kept(books)),
        KeptTable("set_aside_payout", about: [], merely: ["asked_by", "confirmed_by"], .kept(books)),
        KeptTable("opening_line", about: ["person_id"], isForGuardians: true, .kept(books)),
        KeptTable("opening_balance", about: [], where: ofAccount, .kept(books)),
        KeptTable("school_crossing", about: [], where: ofAccount, .kept(books)),
        KeptTable("supply_party", about: [], merely: ["changed_by"], .kept("It names organisations; whoever entered it is a number.")),
        // Its details are those of a parent's account at a bank, and no part of the child's file.
        KeptTable("cash_out", about: [], hides: ["details"], where: ofAccount, .kept("An order to pay stays by law as it was given.")),
        KeptTable("compensation_rest", about: ["person_id"], merely: ["marked_by"], isForGuardians: true, .kept(books)),
        KeptTable("compensation", about: ["person_id"], merely: ["marked_by"], isForGuardians: true, .kept(books)),
        KeptTable(
            "payout_order", about: ["person_id"], merely: ["made_by"],
            hides: ["name", "inn", "account", "bank", "city", "bic", "correspondent", "payer"], isForGuardians: true,
            .kept("An order to pay stays by law as it was given.")),
        // What a payer wrote is his own, and no part of the child's file. `TendRegisters` erases it by age.
        KeptTable(
            "statement_payment", about: ["person_id"], merely: ["released_by"], hides: ["payer", "purpose", "payer_digest", "purpose_digest"],
            .blanked("payer = null, purpose = null, words_until = null, payer_digest = '', purpose_digest = ''")),
        KeptTable("payment_part", about: [], where: ofAccount, .kept(books)),
        KeptTable("top_up_part", about: [], where: ofAccount, .kept(books)),
        KeptTable("register_decision", about: [], merely: ["decided_by"], .kept(books)),
        KeptTable("bank_explanation", about: [], merely: ["made_by"], .kept(books)),
        KeptTable("funding", about: ["person_id"], .kept(books)),
        KeptTable("funding_month", about: [], where: ofContract, .kept(books)),
        KeptTable("funding_movement", about: [], where: ofContract, .kept(books)),
        KeptTable("closed_register", about: [], merely: ["closed_by"], .kept(books)),
        KeptTable("closed_register_line", about: [], where: ofContract, .kept(books)),
        KeptTable("register_payment", about: [], merely: ["made_by"], .kept(books)),
        KeptTable("register_party", about: [], merely: ["changed_by"], .kept(books)),
        KeptTable("card_payment", about: ["person_id"], hides: ["pay_at", "receipt"], .kept(books)),
        // The payer's address goes when it ends, which it does with his access and with the account.
        KeptTable(
            "auto_top_up", about: ["person_id"], merely: ["by_id", "ended_by"], hides: ["method", "link_at"], isForGuardians: true,
            owner: "by_id", .kept("A consent to debits stays as the proof of them.")),
        KeptTable(
            "auto_debit", about: [], merely: ["by_id"], isForGuardians: true, owner: "by_id", where: ofAccount,
            .kept(books)),
        // The address in a receipt is the payer's own, and no part of the child's file.
        KeptTable("card_advance", about: ["person_id", "payer_id"], hides: ["receipt"], .deleted),
        KeptTable("card_offset", about: ["person_id", "payer_id"], hides: ["receipt"], .blanked("receipt = null")),
        KeptTable("card_advance_review", about: [], where: ofAccount, .deleted),
        KeptTable("chargeback_reversal", about: [], merely: ["made_by"], where: ofAccount, .kept(books)),
        KeptTable("lost_payment", about: [], merely: ["checked_by"], where: ofAccount, .blanked("roster_number = null, class_name = null")),
        KeptTable("card_difference", about: [], merely: ["ended_by"], where: ofAccount, .kept(books)),
        KeptTable("certificate", about: ["person_id"], .kept(books)),
        KeptTable("chosen_programme", about: ["person_id"], .kept(books)),
        // Its number stays: the monthly registers of organisations name it.
        KeptTable(
            "certificate_account", about: ["person_id"],
            .blanked(
                """
                is_erased = true, last_on = null, requested_number = null, requested_last_on = null, declined_reason = null,
                declined_on = null
                """)),
        KeptTable("certificate_claim", about: ["person_id"], .deleted),
        KeptTable("certificate_command", about: ["person_id"], merely: ["given_by"], .kept(books)),
        KeptTable("certificate_told", about: ["person_id"], .kept(books)),
        KeptTable("meal_signers", about: [], merely: ["set_by"], .kept("It says who signs a school's papers; whoever entered it is a number.")),
        KeptTable("closed_month", about: [], merely: ["closed_by"], .kept("A closed month stays by law, with the names of those who signed.")),
        // Canteen says when the child is forgotten.
        KeptTable("coming_meals", about: ["person_id"], .deleted),
        KeptTable("known_bans", about: ["person_id"], .blanked("bans = '[]'")),
        ListTables.kept,
    ])
}
