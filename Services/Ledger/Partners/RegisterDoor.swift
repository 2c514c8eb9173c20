import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Tables
import Web

extension ListDoor {
    /// The import endpoint for settlement files of banks and terminals.
    /// The payers' names in them are not stored (D-05).
    static let registers = ListDoor(
        "/ledger/schools/{school}/register-lists", .topUpAtDesk,
        from: [Home("desk", "Registers of terminals and banks", "/ledger/desk/registers")],
        .init(
            title: "Load a register", field: "The register's file",
            hint:
                "Number, day, account and sum of each payment, or a bank's statement for 1C. It replaces what was known of its days, and is loaded whole or not at all."
        ),
        about: About("Whose register", nothing: "No terminal and no bank brings money here.") { _, tx in
            try tx.partners().map { Choice($0.name, $0.title) }
        }, kind: LedgerLists.register, reading: Reading(keepsOnlyKnown: true) { try BankStatement.table(of: $0) },
        example: [("Номер платежа", "100234"), ("Дата", "14.05.2026"), ("Лицевой счёт", "0270000001"), ("Сумма", "1250,00")]
    ) { table, context, tx, _ in
        guard let partner = try tx.partners().first(where: { $0.name == context.about }) else { throw Problem.notFound }
        let register = PartnerRegister(table)
        context.done.add(table.rows.count)
        let days = Set(register.lines.map(\.day))
        var own = register.account
        let named: [String] = register.lines.map(\.account)
        let found: [String] = try tx.rows("select number from meals_account where number = any(\(named))", as: String.self)
        let known = Set(found)
        for line in register.lines where !line.account.isEmpty && !known.contains(line.account) {
            own.guess(Sentence("Payment %@ waits: nobody has the account %@.", line.number, line.account))
        }
        let stored = register.lines.map { line in
            ListOutcome.Stored([
                ("Payment", line.number), ("Day", CellValue.day.shown(line.day.iso)), ("Account", line.account),
                ("Sum, ₽", CellValue.decimal.shown("\(line.amount)")),
            ])
        }
        func answer(_ more: [ListOutcome.Count] = [], isNews: Bool = false, _ remarks: Sentence...) -> ListOutcome {
            let bad = register.faults.map { ListOutcome.BadRow(line: $0.line, why: $0.why) }
            return ListOutcome(
                [.init("payments", register.lines.count), .init("days", days.count)] + more, isNews: isNews, bad: bad, remarks: remarks,
                account: own, stored: stored)
        }
        guard register.faults.isEmpty else {
            return answer([], Sentence("This list is loaded whole or not at all: mend the rows below and bring it again."))
        }
        let schools = try tx.deskSchools(of: context.viewer)
        if try tx.speaksOfOthers(register, of: partner, days: Array(days), than: schools) {
            return answer([], Sentence("It speaks of accounts of other schools too: the operator brings it in by a command."))
        }
        let before = try tx.registered(of: partner, on: days)
        try register.bring(of: partner, file: table.name, in: tx, at: context.now)
        let differing = try tx.registerDifferences(schools: schools).count { $0.name == partner.name && days.contains($0.day) }
        return answer([.init("differ from what came here", differing)], isNews: try tx.registered(of: partner, on: days) != before)
    }
}

extension Transaction {
    /// Returns the stored lines of a partner's settlement files for some days, as texts for comparing.
    fileprivate func registered(of partner: Partner, on days: Set<Day>) throws -> [String] {
        try rows(
            """
            select d.day::text || ' ' || coalesce(l.number || ' ' || l.account_number || ' ' || l.amount, '')
            from register_day d left join register_line l on l.partner_id = d.partner_id and l.day = d.day
            where d.partner_id = \(partner.id) and d.day = any(\(Array(days))) order by 1
            """, as: String.self)
    }
}
