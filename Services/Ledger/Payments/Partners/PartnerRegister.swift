import Foundation
import Kernel
import Messaging
import Postgres
import Tables

/// What a partner says it took, by one of its daily registers: `txn_id,date,account,sum`.
struct PartnerRegister: PaymentFile, Equatable {
    struct Line: Equatable, Sendable {
        let number: String
        let day: Day
        let account: String
        let amount: Money
    }

    /// What cannot be read; 0 is the register as a whole.
    struct Fault: Equatable, Codable, Sendable {
        let line: Int
        let why: Sentence
    }

    let lines: [Line]
    let faults: [Fault]
    private(set) var account = CellAccount()

    var listed: [Line] { lines }

    /// Reads a register whose columns were recognised; a total has to be that of all its lines, or of those since the total above.
    init(_ table: Table) {
        let register = PartnerRegister(NamedRows(table))
        let sum = register.lines.map(\.amount).total
        var faults: [Fault] = []
        var rest: ArraySlice<Table.Row> = table.rows[...]
        for total in table.totals {
            let part: ArraySlice<Table.Row> = rest.prefix { $0.line < total.line }
            rest = rest.dropFirst(part.count)
            guard let stated = Money(total["sum"]), stated != sum,
                part.isEmpty || stated != part.compactMap({ PartnerWords.amount($0["sum"]) }).total
            else { continue }
            faults.append(Fault(line: total.line, why: Sentence("The total says %@, and the rows make %@.", total["sum"], "\(sum)")))
        }
        self.init(lines: register.lines, faults: register.faults + faults)
        account = register.account
    }

    /// Reads the file of a partner, whatever program has made it.
    ///
    /// - Throws: `FileRefused`.
    static func read(_ file: Data, name: String, within budget: TableBudget = .page) throws(FileRefused) -> PartnerRegister {
        do {
            return PartnerRegister(try table(file, name: name, within: budget))
        } catch {
            // Nothing at all is the register of a day on which nothing was paid; and what is missing is said as it always was.
            guard !error.isTooLarge, let text = file.isEmpty ? "" : try? TableFile(file, name: name, within: budget).plainText
            else { throw error }
            let rows = text.allSatisfy(\.isWhitespace) ? "txn_id,date,account,sum" : text
            return PartnerRegister(try NamedRows(text: rows, using: keys, within: budget))
        }
    }

    static func table(_ content: Data, name: String, within budget: TableBudget = .page) throws(FileRefused) -> Table {
        try Table(TableFile(content, name: name, within: budget), as: [LedgerLists.register])
    }

    private static let keys = ["txn_id", "date", "account", "sum"]

    init(lines: [Line], faults: [Fault]) {
        self.lines = lines
        self.faults = faults
    }

    private init(_ table: NamedRows) {
        var faults = table.damage.map { Fault(line: $0.line, why: $0.why) }
        account = table.account
        let missing = Self.keys.filter { !table.columns.contains($0) }
        if !missing.isEmpty { faults.append(Fault(line: 0, why: Sentence("Columns are missing: %@.", missing.joined(separator: ", ")))) }
        var lines: [Line] = []
        var seen: Set<String> = []
        for row in missing.isEmpty ? table.rows : [] {
            func refuse(_ why: Sentence) { faults.append(Fault(line: row.line, why: why)) }
            guard let number = try? PartnerWords.number(NumberSpelling.whole(row["txn_id"])) else {
                refuse(Sentence("«%@» is no number of a payment.", row["txn_id"]))
                continue
            }
            guard let day = Self.day(row["date"]) else {
                refuse(Sentence("«%@» is no day: write it like 14.05.2026.", row["date"]))
                continue
            }
            guard let amount = PartnerWords.amount(row["sum"]), amount > .zero else {
                refuse(Sentence("«%@» is no sum.", row["sum"]))
                continue
            }
            // A bank may begin each day with 1.
            guard seen.insert(RegisterNumber.canHaveDay(number) ? "\(day) \(number)" : number).inserted else {
                refuse(Sentence("The payment %@ stands in the statement twice.", number))
                continue
            }
            if row["date"].count > 10 { account.guess(Sentence("Of a payment's time only the day is kept.")) }
            let digits: String = NumberSpelling.whole(row["account"])
            if LostZeros.account(digits) != digits {
                account.guess(Sentence("Account numbers of fewer than ten digits get zeros in front."))
            }
            lines.append(Line(number: number, day: day, account: LostZeros.account(digits), amount: amount))
        }
        self.lines = lines
        self.faults = faults
    }

    /// `2026-11-20`, `20.11.2026`, `20261120124700`, `20.11.2026_12:47:00`, or a day as in any other list; a time is left out.
    static func day(_ text: String) -> Day? {
        let first = text.prefix { $0 != " " && $0 != "T" }
        if let day = Day(String(first)) { return day }
        let parts = first.prefix(10).split(separator: ".")
        if parts.count == 3, let day = Day("\(parts[2])-\(parts[1])-\(parts[0])") { return day }
        return PartnerWords.date(String(first), .plain) ?? (try? WrittenDay(text))?.day
    }

    func bringAndReport(
        of partner: Partner, file: String, days: [Day] = [], by bringer: RegisterBringer, in tx: borrowing Transaction, at now: Date
    ) throws -> CellAccount {
        try bring(of: partner, file: file, days: days, by: bringer, in: tx, at: now)
        return account
    }

    /// Puts a register in the place of what was known of its days.
    ///
    /// - Parameter more: days that it speaks of though no line of it does.
    func bring(
        of partner: Partner, file: String, days more: [Day] = [], by bringer: RegisterBringer = RegisterBringer(),
        in transaction: borrowing Transaction, at now: Date
    ) throws {
        try transaction.lockRegisters()
        let owners: [String: UUID] = try bringer.owners(of: self.lines.map(\.account), in: transaction)
        let days = Array(Set(lines.map(\.day) + more))
        let lines = try numbered(of: partner, replacing: days, in: transaction)
        try transaction.execute("delete from register_day where partner_id = \(partner.id) and day = any(\(days))")
        try transaction.execute(
            """
            insert into register_day (partner_id, day, file, imported_at, school_id)
            select \(partner.id), day, \(file), \(now), \(bringer.school)::uuid from unnest(\(days)) as new(day)
            """)
        try transaction.execute(
            """
            insert into register_line (partner_id, day, number, account_number, amount, school_id)
            select \(partner.id), day, new.number, account, amount, coalesce(own.school_id, \(bringer.school)::uuid)
            from unnest(\(lines.map(\.day)), \(lines.map(\.number)), \(lines.map(\.account)), \(lines.map(\.amount)))
                as new(day, number, account, amount)
            left join unnest(\(owners.map(\.key)), \(owners.map(\.value))) as own(number, school_id)
                on own.number = new.account
            on conflict (partner_id, number) do update
            set day = excluded.day, account_number = excluded.account_number, amount = excluded.amount,
                school_id = excluded.school_id
            """)
        if bringer.school == nil { try TendRegisters.placeLines(in: transaction) }
    }
}

/// Where our payments and a partner's register do not say the same.
struct RegisterDifference: Equatable, Sendable {
    /// Its title, and its short name.
    let partner: String
    let name: String
    let number: String
    let day: Day
    /// Whether it came and was taken back by the partner.
    let isCancelled: Bool
    /// What we have; nil when we never saw it.
    let ours: Money?
    let ourAccount: String?
    /// What the register says; nil when it does not stand there.
    let theirs: Money?
    let theirAccount: String?
}

extension Transaction {
    /// Differences of all days whose register is here, newest first: of these schools' accounts and lines.
    func registerDifferences(schools: [UUID]) throws -> [RegisterDifference] {
        try records(
            """
            with ours as (
                select p.partner_id, p.number, p.partner_day, p.account_number, p.amount
                from partner_payment p
                left join partner_cancel c on c.partner_id = p.partner_id and c.number = p.number
                join register_day d on d.partner_id = p.partner_id and d.day = p.partner_day
                left join register_line l on l.partner_id = p.partner_id and l.number = p.number
                where l.number is null and c.number is null
            ), differing as (
                select l.partner_id, l.number, l.day, p.amount as our_amount, p.account_number as our_account, l.amount,
                    l.account_number, l.school_id
                from register_line l
                left join (
                    select p.* from partner_payment p
                    left join partner_cancel c on c.partner_id = p.partner_id and c.number = p.number
                    where c.number is null
                ) p on p.partner_id = l.partner_id and p.number = l.number
                \(ListedPayment.decision)
                where (p.amount, p.account_number) is distinct from (l.amount, l.account_number)
                    and (d.number is null or d.outcome <> 'assigned' and p.number is not null)
                union all
                select o.partner_id, o.number, o.partner_day, o.amount, o.account_number, null, null, null from ours o
            )
            select partner.title, partner.name, d.number, d.day,
                exists (select from partner_cancel c where c.partner_id = d.partner_id and c.number = d.number) as is_cancelled,
                d.our_amount, d.our_account, d.amount, d.account_number
            from differing d
            join partner on partner.id = d.partner_id
            left join meals_account m on m.number = d.our_account
            where coalesce(m.school_id, d.school_id) = any(\(schools))
            order by d.day desc, partner.name, d.number
            limit 500
            """
        ) { row in
            try RegisterDifference(
                partner: row["title"], name: row["name"], number: row["number"], day: row["day"],
                isCancelled: row["is_cancelled"], ours: row["our_amount"], ourAccount: row["our_account"],
                theirs: row["amount"], theirAccount: row["account_number"])
        }
    }
}
