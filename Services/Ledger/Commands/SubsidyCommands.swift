import ArgumentParser
import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Tables

/// `ledger import-subsidies FILE`
struct ImportSubsidiesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import-subsidies",
        abstract: "Bring in certificates: account,title,certificate,issuer,valid_from,valid_until,pays_for,amount,every.",
        discussion: "account is the account number or the pupil code; pays_for is collective or any; every is schoolDay, month or once. "
            + "A certificate that a child has already is left as it is.")

    @OptionGroup var options: ServiceOptions
    @Argument(help: "The list.") var file: String

    func run() async throws {
        let table = try NamedRows(contentsOfFile: file, as: LedgerLists.subsidies)
        let report = try await withParts(of: LedgerService.self, options) { parts in
            try await ImportSubsidies(table).run(parts.database, parts.outbox, at: Date())
        }
        print("\(report.entered) entered, \(report.known) known before, \(report.bad.count) bad lines")
        for line in table.account.lines { print(line) }
        try RefusedLines.report(report.bad)
    }
}

/// Certificates from a list, line by line: a bad line holds nobody up.
struct ImportSubsidies {
    struct Report: Equatable {
        var entered = 0
        var known = 0
        var bad: [String] = []
    }

    let table: NamedRows

    init(_ table: NamedRows) { self.table = table }

    /// Why a line is not taken.
    struct LineRefused: Error, CustomStringConvertible {
        let description: String
    }

    func run(_ database: Database, _ outbox: Outbox? = nil, at now: Date) async throws -> Report {
        var report = Report(bad: table.damage.map { "line \($0.line): \($0.reason)" })
        for row in table.rows {
            do {
                let isNew = try await database.transaction { try Self.enter(row, in: $0, outbox, at: now) }
                if isNew { report.entered += 1 } else { report.known += 1 }
            } catch let refusal as LineRefused {
                report.bad.append("line \(row.line): \(refusal)")
            }
        }
        return report
    }

    /// - Returns: whether it is new.
    static func enter(_ row: Table.Row, in transaction: borrowing Transaction, _ outbox: Outbox?, at now: Date) throws -> Bool {
        guard let from = Day(row["valid_from"]), let until = Day(row["valid_until"]), let amount = Money(row["amount"]),
            let purpose = SubsidyPurpose(rawValue: row["pays_for"]), let rhythm = SubsidyRhythm(rawValue: row["every"])
        else { throw LineRefused(description: "days, sum, pays_for or every cannot be read") }
        let code = row["account"].trimmed.replacing(" ", with: "")
        // A point is a spreadsheet's, and does not group digits.
        let number = code.contains(".") ? code : code.groupedDigits ?? code
        guard !code.isEmpty,
            let account = try transaction.pupilsAccounts(.code(LostZeros.account(number)), at: now).first
        else {
            throw LineRefused(description: "no account «\(code)»")
        }
        guard try !transaction.hasSubsidy(account.id, certificate: row["certificate"]) else { return false }
        do {
            try GrantSubsidy(
                id: .derived(from: account.id, "subsidy.\(row["certificate"])"), child: account.personID, title: row["title"],
                certificate: row["certificate"], issuer: row["issuer"], validFrom: from, validUntil: until, purpose: purpose,
                amount: amount, rhythm: rhythm, by: nil
            ).run(in: transaction, outbox, at: now)
        } catch let refusal as SubsidyRefused {
            let reason: String =
                switch refusal {
                case .incomplete: "title, certificate and issuer must each have 1 to \(GrantSubsidy.longestText) characters"
                case .notAnAmount: "amount must be above 0 and at most \(GrantSubsidy.most.kopecks / 100) roubles"
                case .termOutOfOrder: "valid_until is before valid_from"
                case .noAccount: "no account «\(code)»"
                case .certificateKnown, .repeatedWithOtherContents, .noSubsidy: "the child has another subsidy by this certificate"
                }
            throw LineRefused(description: reason)
        }
        return true
    }
}

/// `ledger import-calendar FILE`
struct ImportCalendarCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import-calendar", abstract: "Bring in exceptions to the journal's calendar, for accruals by school day: date,works_as,name.",
        discussion: "works_as is mon … sun, or holiday: the same list that the journal reads.")

    @OptionGroup var options: ServiceOptions
    @Argument(help: "The list.") var file: String
    @OptionGroup var school: SchoolOption

    func run() async throws {
        let table = try NamedRows(contentsOfFile: file, as: LedgerLists.calendar)
        let school = school
        let (count, bad) = try await withParts(of: LedgerService.self, options) { parts in
            let id: UUID = try await school.chosen(in: parts.database)
            let outcome = try await parts.database.transaction { try $0.remember(calendar: table, of: id) }
            try await ReviewSubsidies.run(parts.database, at: Date())
            return outcome
        }
        print("\(count) days")
        for line in Self.account(of: table).lines { print(line) }
        try RefusedLines.report(bad)
    }

    /// What of the list is not used; the names of days are the journal's.
    static func account(of table: NamedRows) -> CellAccount {
        var account = table.account
        account.skip(column: "name", at: 0, values: table.rows.map { $0["name"] }, why: Sentence("Subsidies count days and keep no names of them."))
        return account
    }
}

extension Transaction {
    /// Keeps the days that subsidies count otherwise than Journal's calendar says.
    ///
    /// - Returns: how many days the list names, and its lines that name none.
    @discardableResult
    func remember(calendar table: NamedRows, of school: UUID) throws -> (days: Int, bad: [String]) {
        var count = 0
        var bad = table.damage.map { "line \($0.line): \($0.reason)" }
        for row in table.rows {
            let worksAs = row["works_as"].lowercased()
            guard let day = Day(row["date"]), WeekdayName.number(worksAs) != nil || worksAs == "holiday" else {
                bad.append("line \(row.line): «\(row["date"])» is no day, or «\(row["works_as"])» neither mon … sun nor holiday")
                continue
            }
            let isSchoolDay = !["holiday", "sat", "sun"].contains(worksAs)
            try execute(
                """
                insert into school_calendar (school_id, day, is_school_day) values (\(school), \(day), \(isSchoolDay))
                on conflict (school_id, day) do update set is_school_day = excluded.is_school_day
                """)
            count += 1
        }
        try ReviewSubsidies.request(for: [school], in: self)
        return (count, bad)
    }
}
