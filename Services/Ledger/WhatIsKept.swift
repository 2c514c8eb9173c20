import Directory
import Foundation
import Lists
import Postgres

/// What Ledger keeps about a child: his books, which name nobody (D-05) and stay by law.
enum WhatIsKept {
    private static let books = "The school's books stay by law; they name nobody."

    private static let ofAccount: @Sendable (UUID) -> SQL = { "t.account_id in (select id from account where person_id = \($0))" }

    static let book = KeptBook([
        KeptTable("meals_account", about: ["person_id"], .kept(books)),
        KeptTable("charge", about: ["person_id"], .kept(books)),
        KeptTable("transfer", about: [], where: ofAccount, .kept(books)),
        KeptTable("limit_change", about: [], where: ofAccount, .kept(books)),
        KeptTable("refund_request", about: [], where: ofAccount, .kept(books)),
        KeptTable("subscription", about: [], where: ofAccount, .kept(books)),
        KeptTable("service_due", about: [], where: ofAccount, .kept(books)),
        KeptTable("subsidy", about: [], where: { "t.meals_id in (select id from account where person_id = \($0))" }, .kept(books)),
        // Its details are those of a parent's account at a bank, and no part of the child's file.
        KeptTable("cash_out", about: [], hides: ["details"], where: ofAccount, .kept("An order to pay stays by law as it was given.")),
        KeptTable("card_payment", about: ["person_id"], hides: ["pay_at", "receipt"], .kept(books)),
        KeptTable("certificate", about: ["person_id"], .kept(books)),
        KeptTable("chosen_programme", about: ["person_id"], .kept(books)),
        // Canteen says when the child is forgotten.
        KeptTable("known_bans", about: ["person_id"], .blanked("bans = '[]'")),
        ListTables.kept,
    ])
}
